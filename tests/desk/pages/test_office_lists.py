"""The office and lists of persons: they land in their private root, wherever that lies, and nowhere else."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from generator.check.kept_versions import tables_as_shown
from generator.core.config.county_config import load_config
from generator.desk.submission_service import (
    GitRefusedError,
    NewSubmission,
    SubmissionStatus,
)
from generator.read.package_reader import PackageReader
from tests.support.desk.county import CLERK, LIST, MORNING, PASSPHRASE, DeskCounty, after
from tests.support.desk.lists import NEW, apart, brought, listing
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow


def is_sealed(county: DeskCounty, stem: str) -> bool:
    """Return whether the seal of a list is that of its rows, as the county reads it."""
    package = PackageReader(load_config(county.root)).read_package(county.villages()["qingxi/qingshi"])
    (resource,) = [r for r in package.resources if (r.item.name, r.stem) == ("subsidy", stem)]
    assert resource.private_list.commitment is not None
    return not [finding for finding in resource.findings if "seal" in finding.code]


def test_a_new_list_gets_a_salt_that_only_the_private_root_keeps(tmp_path: Path):
    county, lists = apart(tmp_path, has_git=True)
    reviewer = county.enrol()
    table = brought(county, lists, NEW)

    county.sign_off(county.hand_in(table).name, reviewer)

    salt = (lists / "qingxi/qingshi/subsidy/2026Q4--farmland.salt").read_text().strip()
    assert len(salt) == 64
    assert is_sealed(county, "2026Q4--farmland")
    assert salt.encode() not in county.repo.stored()


def test_a_list_lands_in_its_own_repository_and_no_row_of_it_in_the_public_one(tmp_path: Path):
    county, lists = apart(tmp_path, has_git=True)
    private, reviewer = Repo(lists), county.enrol()
    table = brought(county, lists, NEW)
    row = table.content.splitlines()[1]

    handed = county.hand_in(table, county.table())

    assert handed.paths == ("content/qingxi/qingshi/finance/2026-09.csv", NEW)
    assert private.git("branch", "--list", handed.name).strip() == handed.name
    assert county.office.submissions()[0].state is SubmissionStatus.WAITING
    landed = county.sign_off(handed.name, reviewer)
    assert landed.state is SubmissionStatus.LANDED
    assert listing(lists, NEW) == table.content
    assert private.git("status", "--porcelain") == ""
    assert county.is_clean()
    assert private.git("branch", "--list", "desk/*") == ""
    assert row not in county.repo.git("log", "-p", "-1", "-m").encode()
    county.office.undo(handed.name, CLERK, "核对", after(9), reviewer.name, PASSPHRASE)
    assert listing(lists, NEW) == b""
    assert private.git("status", "--porcelain") == ""
    assert county.is_clean()


def test_a_list_in_a_folder_without_git_waits_at_home_and_is_written_at_the_landing(tmp_path: Path):
    county, lists = apart(tmp_path, has_git=False)
    reviewer = county.enrol()
    before, table = listing(lists), brought(county, lists)

    handed = county.hand_in(table)

    assert listing(lists) == before
    kept = [path for path in county.home.rglob("*.csv") if path.is_file()]
    assert all(path.stat().st_mode & 0o777 == 0o600 for path in kept)
    assert (county.home / "held").stat().st_mode & 0o077 == 0
    assert county.office.details.tables_of(handed.name) == ((LIST, before, table.content),)
    county.sign_off(handed.name, reviewer)
    assert listing(lists) == table.content
    assert is_sealed(county, "2026Q1--farmland")
    county.office.undo(handed.name, CLERK, "核对", after(9), reviewer.name, PASSPHRASE)
    assert listing(lists) == before
    assert county.is_clean()


def test_a_list_that_expired_in_a_folder_without_git_is_kept_at_home_no_longer(tmp_path: Path):
    county, lists = apart(tmp_path, has_git=False)
    reviewer = county.enrol()
    county.sign_off(county.hand_in(brought(county, lists)).name, reviewer)
    assert list(county.home.rglob("*.csv"))
    (lists / Path(LIST).relative_to("content_private")).unlink()

    county.hand_in(minutes=7)

    assert list(county.home.rglob("*.csv")) == []


def test_a_list_changed_since_in_a_folder_without_git_clashes(tmp_path: Path):
    county, lists = apart(tmp_path, has_git=False)
    reviewer = county.enrol()
    handed = county.hand_in(brought(county, lists))
    path = lists / Path(LIST).relative_to("content_private")
    path.write_bytes(path.read_bytes() + b"\n")

    submission = county.office.sign_off(handed.name, reviewer.name, PASSPHRASE, after(1))

    assert isinstance(submission, tuple)
    assert [clash.path for clash in submission] == [LIST]
    assert path.read_bytes().endswith(b"\n\n")


def test_without_the_list_on_this_machine_its_submission_cannot_be_signed(tmp_path: Path):
    county, lists = apart(tmp_path, has_git=True)
    reviewer, handed = county.enrol(), county.hand_in(brought(county, lists))
    Repo(lists).git("branch", "-D", handed.name)

    with pytest.raises(GitRefusedError, match="名单不在这台电脑上"):
        county.office.sign_off(handed.name, reviewer.name, PASSPHRASE, after(1))


def test_a_list_with_a_privacy_finding_is_refused(tmp_path: Path):
    county, lists = apart(tmp_path, has_git=True)
    table = brought(county, lists)
    phone = "1" + "39" + "1234" + "5678"
    bad = replace(table, content=table.content[:-1] + f"手机{phone}\n".encode())

    with pytest.raises(GitRefusedError, match="不该公开的个人信息"):
        county.office.hand_in(NewSubmission((bad,), CLERK), MORNING)
    assert phone.encode() not in Repo(lists).stored()


def test_an_approval_that_reached_only_the_private_repository_changes_no_list(tmp_path: Path):
    county, lists = apart(tmp_path, has_git=True)
    reviewer = county.enrol()

    def published() -> dict[str, str]:
        config = load_config(county.root)
        package = PackageReader(config).read_package(county.villages()["qingxi/qingshi"])
        shown = tables_as_shown(package, config, MORNING.date()).of_item("subsidy")
        return {resource.stem: resource.sha256 for resource in shown if not resource.is_held_back}

    before = published()
    county.sign_off(county.hand_in(brought(county, lists), brought(county, lists, NEW)).name, reviewer)
    assert len(published().items() - before.items()) == 2

    county.repo.git("reset", "--quiet", "--hard", "HEAD^")

    assert published() == before
