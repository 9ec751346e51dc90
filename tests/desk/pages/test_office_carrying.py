"""The office between machines: pushing, two machines at once, and bundles that are carried."""

from __future__ import annotations

import subprocess
from datetime import date
from pathlib import Path

import pytest

from generator.desk.submission_service import (
    GitRefusedError,
    SubmissionService,
    SubmissionStatus,
)
from tests.support.desk.county import (
    CLERK,
    FINANCE,
    PASSPHRASE,
    DeskCounty,
    after,
    new_county,
)
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow

TODAY = date(2026, 10, 20)


@pytest.fixture
def far(tmp_path: Path) -> Repo:
    """Return the county's repository on a server."""
    county = new_county(tmp_path)
    far = Repo(tmp_path / "far.git", bare=True)
    county.repo.git("push", "--quiet", str(far.root), "main")
    return far


def test_a_submission_can_be_signed_off_on_another_machine(
    village: DeskCounty, township: DeskCounty, far: Repo
):
    handed = village.hand_in()
    village.office.sync.push()
    reviewer = township.enrol()
    assert "收到 1 份" in township.office.sync.push()
    assert [submission.name for submission in township.office.submissions()] == [handed.name]
    township.sign_off(handed.name, reviewer)
    township.office.sync.push()
    assert far.git("branch", "--list", "desk/*") == ""

    output = village.office.sync.push()

    assert "主线新增" in output
    (seen,) = village.office.submissions()
    assert (seen.name, seen.state) == (handed.name, SubmissionStatus.LANDED)
    assert village.read(FINANCE) == township.read(FINANCE)
    assert village.is_clean()
    assert village.repo.git("branch", "--list", "desk/*") == ""


def test_a_conflict_between_two_machines_loses_neither_table(village: DeskCounty, township: DeskCounty):
    first, second = village.enrol(), township.enrol(role="乡镇经管站")
    submission = village.sign_off(village.hand_in().name, first)
    other = township.table(content=township.read(FINANCE) + b"\n")
    township.sign_off(township.hand_in(other, minutes=1).name, second)
    township.office.sync.push()
    ours = village.read(FINANCE)

    with pytest.raises(GitRefusedError, match="两台电脑都改了同一份表"):
        village.office.sync.push()
    assert village.read(FINANCE) == ours
    village.office.undo(submission.name, CLERK, "另一台先公开了", after(9), first.name, PASSPHRASE)
    village.office.sync.push()

    assert village.read(FINANCE) == other.content
    assert village.office.details.tables_of(submission.name)[0][2] == ours
    assert village.is_clean()


def test_without_a_remote_or_a_network_the_bundle_is_offered(tmp_path: Path, village: DeskCounty):
    with pytest.raises(GitRefusedError, match="优盘"):
        new_county(tmp_path, "没有远端").office.sync.push()
    village.repo.git("remote", "set-url", "origin", str(tmp_path / "gone.git"))
    village.hand_in()
    with pytest.raises(GitRefusedError, match=r"连不上远端.*优盘"):
        village.office.sync.push()


def test_a_server_that_refuses_is_quoted(village: DeskCounty, far: Repo):
    hook = far.root / "hooks" / "pre-receive"
    hook.parent.mkdir(exist_ok=True)
    hook.write_text("#!/bin/sh\necho 今天不收 >&2\nexit 1\n", encoding="utf-8")
    hook.chmod(0o755)
    village.hand_in()

    with pytest.raises(GitRefusedError, match="今天不收"):
        village.office.sync.push()


def test_a_bundle_carries_what_waits_there_and_what_landed_back(
    tmp_path: Path, village: DeskCounty, township: DeskCounty
):
    handed = village.hand_in()
    (carried,) = village.office.sync.bundle(tmp_path / "优盘", TODAY)
    assert carried.name == "示范县-2026-10-20.bundle"
    reviewer = township.enrol()

    assert "收到 1 份" in township.office.sync.receive(carried)
    township.sign_off(handed.name, reviewer)
    (back,) = township.office.sync.bundle(tmp_path / "优盘", TODAY)
    assert back.name == "示范县-2026-10-20-2.bundle"
    assert "主线新增" in village.office.sync.receive(back)

    (seen,) = village.office.submissions()
    assert (seen.name, seen.state) == (handed.name, SubmissionStatus.LANDED)
    assert village.is_clean()
    assert village.repo.git("for-each-ref", "refs/remotes/carried") == ""


@pytest.mark.parametrize("content", [b"", b"PK\x03\x04 no bundle", b"# v2 git bundle\n" + b"x" * 50])
def test_a_file_that_is_no_bundle_is_refused(tmp_path: Path, content: bytes):
    county = new_county(tmp_path)
    path = tmp_path / "x.bundle"
    path.write_bytes(content)

    with pytest.raises(GitRefusedError):
        county.office.sync.receive(path)


def test_a_bundle_cut_short_is_refused(tmp_path: Path, village: DeskCounty, township: DeskCounty):
    village.hand_in()
    (carried,) = village.office.sync.bundle(tmp_path, TODAY)
    carried.write_bytes(carried.read_bytes()[:-40])

    with pytest.raises(GitRefusedError, match="坏了"):
        township.office.sync.receive(carried)
    assert township.office.submissions() == []


def test_a_landing_whose_text_was_altered_after_signing_is_not_taken_in(
    tmp_path: Path, village: DeskCounty, township: DeskCounty
):
    reviewer = village.enrol()
    village.sign_off(village.hand_in().name, reviewer)
    raw = village.repo.git("cat-file", "commit", "HEAD").replace("漏记一笔", "一切正常") + "\n"
    command = ["git", "-C", str(village.root), "hash-object", "-t", "commit", "-w", "--stdin"]
    forged = subprocess.run(command, input=raw.encode(), capture_output=True, check=True).stdout.decode()
    village.repo.git("update-ref", "refs/heads/main", forged.strip())
    (carried,) = village.office.sync.bundle(tmp_path, TODAY)
    before = township.repo.git("rev-parse", "main")

    with pytest.raises(GitRefusedError, match="签名对不上"):
        township.office.sync.receive(carried)
    assert township.repo.git("rev-parse", "main") == before


def test_a_bundle_that_changes_more_than_records_moves_nothing(
    tmp_path: Path, village: DeskCounty, township: DeskCounty
):
    village.hand_in()
    village.repo.write("site_config/theme/main.html", "{{ 1 }}")
    village.repo.git("add", "site_config")
    village.repo.git("commit", "--quiet", "-m", "主题")
    (carried,) = village.office.sync.bundle(tmp_path, TODAY)

    with pytest.raises(GitRefusedError, match=r"收到 1 份.*公开内容以外的文件"):
        township.office.sync.receive(carried)
    assert not (township.root / "site_config/theme/main.html").exists()
    assert len(township.office.submissions()) == 1


def test_a_submission_with_personal_data_is_not_taken_from_a_bundle(
    tmp_path: Path, village: DeskCounty, township: DeskCounty
):
    phone = "1" + "39" + "1234" + "5678"
    handed = village.hand_in()
    village.repo.git("checkout", "--quiet", handed.name)
    village.repo.write(FINANCE, village.read(FINANCE) + f"099,2026-09-30,,电话{phone},,,,,,,\n".encode())
    message = village.repo.git("log", "-1", "--format=%B")
    village.repo.git("commit", "--quiet", "--all", "--amend", "-m", message)
    village.repo.git("checkout", "--quiet", "main")
    (carried,) = village.office.sync.bundle(tmp_path, TODAY)

    output = township.office.sync.receive(carried)

    assert "收到 0 份" in output
    assert "2026-09.csv" in output
    assert phone not in output
    assert township.office.submissions() == []


def test_a_private_repository_travels_in_a_bundle_of_its_own(tmp_path: Path):
    from tests.support.desk.lists import NEW, apart, brought

    county, lists = apart(tmp_path, has_git=True)
    public, private = county.repo.root, lists
    reviewer = county.enrol()
    other = tmp_path / "另一台"
    for source, name in ((public, "县"), (private, "名单/content_private")):
        (other / name).parent.mkdir(parents=True, exist_ok=True)
        Repo(tmp_path / "git").git("clone", "--quiet", "--origin", "far", str(source), str(other / name))
    handed = county.hand_in(brought(county, lists, NEW))
    bundles = county.office.sync.bundle(tmp_path / "stick", TODAY)
    there = SubmissionService(other / "县", county.home)

    assert [("名单" in path.name) for path in bundles] == [False, True]
    for path in bundles:
        there.sync.receive(path)

    landed = there.sign_off(handed.name, reviewer.name, PASSPHRASE, after(4))
    assert not isinstance(landed, tuple)
    assert landed.state is SubmissionStatus.LANDED
    assert (other / "名单" / NEW).is_file()
