"""The public branch decides which version of a list is published, expired and backed up."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.admin.backups.make_backup import drop_expired
from generator.admin.backups.published_lists import as_published, save_published
from generator.check.kept_versions import check_as_shown
from generator.core.config.county_config import load_config
from generator.publish.erasure.purge_lists import with_former_names
from generator.publish.expire_lists import expire_lists
from generator.publish.verify.verify_commitments import verify_lists
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from tests.support.counties import county_at
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow

LIST = "dong/xi/subsidy/2025Q4--elderly.csv"
SALT = LIST.replace(".csv", ".salt")
SEAL = "content/dong/xi/subsidy/2025Q4--elderly.sealed.yaml"
REGISTER = "content/dong/xi/publications.csv"


class County:
    """A sealed list of three rows, on display from 10 to 25 January 2026, in a repository of its own."""

    def __init__(self, folder: Path) -> None:
        self.root = county_at(folder)
        self.lists = Repo(self.root / "content_private")
        self.first = (self.lists.root / LIST).read_bytes()
        self.salt = (self.lists.root / SALT).read_bytes()
        self.config = load_config(self.root)
        self.village = walk_county(self.config).village_named("xi")
        self.reader = PackageReader(self.config)

    def send(self, rows: int, name: str = LIST) -> None:
        self.lists.write(name, b"".join(self.first.splitlines(keepends=True)[: rows + 1]))
        self.lists.commit("名单")

    def send_new_list(self) -> None:
        self.lists.write(SALT.replace("elderly", "farmland"), self.salt)
        self.send(2, LIST.replace("elderly", "farmland"))

    def shown(self) -> tuple[list[int], list[str]]:
        """Return the number of rows in each published list, and the codes of the findings about lists."""
        checked = check_as_shown(self.reader.read_package(self.village), self.config, date(2026, 1, 20))
        rows = [
            len(resource.table)
            for resource in checked.package.of_item("subsidy")
            if not resource.is_held_back
        ]
        return rows, [finding.code for finding in checked.findings if "/subsidy/" in finding.place.file]

    def expire(self, day: str) -> list[str]:
        deleted = expire_lists(self.config, walk_county(self.config), date.fromisoformat(day))
        return [Path(resource.path).stem for resource in deleted]


@pytest.fixture
def county(tmp_path: Path) -> County:
    county = County(tmp_path)
    county.send(3)
    return county


def test_the_merged_version_is_shown_and_verified_while_corrections_wait(county: County):
    county.send(2)
    county.send(1)

    assert county.shown() == ([3], ["list-waiting"])
    assert verify_lists(county.reader, county.village) == [None]


def test_an_uncommitted_edit_is_an_error_that_removes_nothing(county: County):
    county.send(2)
    county.lists.git("reset", "--quiet", "HEAD^")

    assert county.shown() == ([3], ["seal-stale"])
    assert county.expire("2026-01-26") == []


def test_a_version_under_a_former_name_is_found_and_purged(county: County):
    renamed = LIST.replace("2025Q4", "2025年第四季度")
    (county.lists.root / LIST).unlink()
    county.send(2, renamed)

    assert county.shown() == ([3], ["list-waiting"])
    assert with_former_names(county.lists.root, (renamed,)) == (renamed, LIST)


def test_a_deleted_list_does_not_return_when_another_version_arrives(county: County):
    (county.lists.root / LIST).unlink()
    county.lists.commit("删去")
    county.send(2)

    assert county.shown() == ([0], ["list-missing", "list-waiting"])
    assert verify_lists(county.reader, county.village) == []


def test_a_list_is_withheld_if_no_version_matches(tmp_path: Path):
    county = County(tmp_path)
    county.send(2)

    assert county.shown() == ([], ["seal-stale"])


def test_new_lists_that_the_public_branch_does_not_know_are_left_out(county: County):
    county.send_new_list()
    county.send(1, LIST.replace("elderly", "paddy-rice"))

    assert county.shown() == ([3], ["list-waiting"] * 2)


def test_a_registered_list_without_a_commitment_stays_while_its_first_one_waits(tmp_path: Path):
    county = County(tmp_path)
    (county.root / SEAL).unlink()
    (county.lists.root / SALT).unlink()
    county.send(3)
    county.lists.write(SALT, county.salt)
    county.send(2)

    assert county.shown() == ([3], ["list-waiting", "seal-missing"])


def test_a_waiting_correction_expires_with_its_list(county: County):
    county.send(2)

    assert county.expire("2026-01-25") == []
    assert county.expire("2026-01-26") == ["2025Q4--elderly"]
    assert county.shown()[0] == [0]


def test_an_unmerged_list_expires_after_the_last_day_on_its_branch(county: County):
    public = Repo(county.root)
    public.write(".gitignore", b"content_private\n")
    public.commit("开始")
    public.git("switch", "--quiet", "--create", "request")
    register = (county.root / REGISTER).read_bytes()
    public.write(REGISTER, register.replace(b"elderly", b"farmland").replace(b"2026-01-25", b"2026-02-10"))
    public.commit("交表")
    public.git("switch", "--quiet", "-")
    county.send_new_list()

    assert county.expire("2026-02-10") == ["2025Q4--elderly"]
    assert county.expire("2026-02-11") == ["2025Q4--farmland"]


def test_a_list_on_no_known_branch_expires_thirty_days_after_its_commit(county: County):
    county.send_new_list()
    sent = date.fromisoformat(county.lists.git("log", "-1", "--format=%cs").strip()).toordinal()

    assert "2025Q4--farmland" not in county.expire(str(date.fromordinal(sent + 30)))
    assert "2025Q4--farmland" in county.expire(str(date.fromordinal(sent + 31)))


def test_a_backup_has_the_published_version_until_it_expires(county: County, tmp_path: Path):
    county.send(2)
    stage = tmp_path / "stage"

    save_published(county.config, county.lists.root, stage / "published-lists")

    with as_published(county.lists.root, stage / "published-lists") as restored:
        assert (restored / LIST).read_bytes() == county.first
        assert (restored / SALT).read_bytes() == county.salt
    drop_expired(stage, {f"lists/{LIST}": "2026-01-25"}, date(2026, 1, 25))
    assert list(stage.rglob("*.csv"))
    drop_expired(stage, {f"lists/{LIST}": "2026-01-25"}, date(2026, 1, 26))
    assert not list(stage.rglob("*.csv"))
