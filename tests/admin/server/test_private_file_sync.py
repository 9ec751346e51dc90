"""Lists and receipts reach a server, another clone and a pipeline with the records that name them."""

from __future__ import annotations

import os
import shutil
import stat
import subprocess
import sys
from pathlib import Path

import pytest

from generator.admin.server.nightly_job import NightlyJob
from generator.desk.submission_service import SubmissionService
from tests.support.cli import cunwu
from tests.support.git.repositories import Repo, left_alone
from tests.support.publish.office import LIST, LISTED, MONTH, PERSONS, WHERE, Office, append, commit, git
from tests.support.publish.shown_county import AUGUST, REGISTER


@pytest.fixture
def office(tmp_path: Path) -> Office:
    return Office(tmp_path)


@pytest.mark.soak
def test_one_push_brings_a_list_and_a_receipt_to_the_page_and_to_another_clone(office: Office):
    office.post_list()
    stored = office.attach()
    commit(office.root)

    git(office.root, "push", "origin", "main")
    other = office.folder / "other/county"
    git(office.folder, "clone", "--quiet", office.store, other)
    done = cunwu("sync", cwd=other)

    assert "向某甲" in office.page(LISTED)
    assert stored.name in office.page(MONTH)
    assert "票据图像暂缺" not in office.page(MONTH)
    assert done.returncode == 0, done.stderr
    assert (other / stored.relative_to(office.root)).read_bytes() == stored.read_bytes()
    assert (office.folder / "other/county-private" / LIST).read_text("utf-8") == PERSONS
    for name in ("county-private.git", "county-work/county-private", "county-keys"):
        assert stat.S_IMODE((office.folder / "srv" / name).stat().st_mode) == 0o700


@pytest.mark.soak
def test_a_later_push_brings_the_receipt_of_a_ledger_saved_as_utf_16(office: Office):
    commit(office.root)
    git(office.root, "push", "--set-upstream", "origin", "main")
    git(office.root, "pull", "--rebase")
    stored, ledger = office.attach(), office.root / AUGUST
    ledger.write_text(ledger.read_text("utf-8"), "utf-16")
    commit(office.root)

    git(office.root, "push")

    assert stored.name in office.page(MONTH)
    assert "票据图像暂缺" not in office.page(MONTH)


@pytest.mark.soak
def test_the_desk_sends_lists_and_receipts_and_another_desk_fetches_them(office: Office):
    commit(office.root)
    git(office.root, "push", "--no-verify", "--set-upstream", "origin", "main")
    other = office.folder / "other"
    for folder in (office.root, office.lists):
        shutil.copytree(folder, other / folder.name)
    office.post_list()
    stored = office.attach()
    commit(office.root)

    output = SubmissionService(office.root, office.folder / "home").sync.push()
    SubmissionService(other / "county", other / "home").sync.push()

    assert output.endswith("已送到县里")
    assert "向某甲" in office.page(LISTED)
    assert stored.name in office.page(MONTH)
    assert (other / stored.relative_to(office.folder)).is_file()
    assert (other / "county-private" / LIST).is_file()


@pytest.mark.soak
def test_a_push_without_the_hook_is_reported_and_a_sync_makes_it_good(office: Office):
    office.post_list()
    office.attach()
    commit(office.root)

    output = git(office.root, "push", "--no-verify", "origin", "main")
    assert "1 张票据图像不在这台机器上" in output
    assert "票据图像暂缺" in office.page(MONTH)
    office.run("sync")

    assert "向某甲" in office.page(LISTED)
    assert "票据图像暂缺" not in office.page(MONTH)


@pytest.mark.soak
def test_an_erased_receipt_leaves_the_server_and_no_stale_clone_sends_it_again(office: Office):
    stored = office.attach()
    blob = git(office.root, "hash-object", stored).strip()
    commit(office.root)
    office.run("sync")
    stale = shutil.copytree(office.root, office.folder / "stale/county")

    office.run("attach", "--erase", stored.name[:8])
    commit(office.root)
    office.run("sync")
    cunwu("sync", cwd=stale)

    for folder in (office.root, stale, office.folder / "srv/county-work", office.www / "current"):
        assert not list(folder.rglob(stored.name))
    for folder in (office.carrier, office.lists, office.root, office.folder / "srv/county-work/county"):
        git(folder, "cat-file", "-e", blob, may_fail=True)


@pytest.mark.soak
def test_a_purged_list_leaves_the_server_and_no_stale_clone_merges_it_back(office: Office):
    office.post_list()
    commit(office.root)
    office.run("sync")
    blob = git(office.lists, "hash-object", LIST).strip()
    stale = shutil.copytree(office.lists, office.folder / "stale")
    why = ("--kind", "name", "--role", "县管理员", "--reason", "期满", "--unsigned", "--yes")
    for key, value in (("user.name", "管理员"), ("user.email", "a@example.invalid")):
        git(office.lists, "config", key, value)
    office.run("privacy", "purge", "--root", office.lists, "--file", LIST, *why)

    assert "git push --force" in cunwu("sync", cwd=office.root).stderr
    git(office.lists, "push", "--force", "origin", "main")
    git(stale, "pull", "--quiet", "--no-rebase", "--no-edit", "--allow-unrelated-histories")

    assert "清除以前的名单" in git(stale, "push", may_fail=True)
    kept = [path for path in (office.folder / "srv").rglob("index.html") if path.is_file()]
    assert kept
    assert not [path for path in kept if "向某甲" in path.read_text("utf-8")]
    for folder in (office.carrier, office.folder / "srv/county-work/county-private"):
        git(folder, "cat-file", "-e", blob, may_fail=True)


@pytest.mark.soak
def test_a_pipeline_in_a_fresh_clone_gets_lists_and_receipts_from_a_plain_host(office: Office):
    host = Repo(office.folder / "host/county.git", bare=True)
    lists = Repo(office.folder / "host/county-private.git", bare=True)
    git(office.root, "remote", "set-url", "origin", host.root)
    office.post_list()
    stored = office.attach()
    commit(office.root)
    git(office.root, "push", "origin", "main")
    job = office.folder / "job/county"
    git(office.folder, "clone", "--quiet", host.root, job)
    variables = {"CI": "1", "CUNWU_PRIVATE": str(lists.root), "CUNWU": f"{sys.executable} -m generator.cli"}

    subprocess.run(["sh", "ci/publish.sh", office.www], cwd=job, env=left_alone() | variables, check=True)

    assert "向某甲" in office.page(LISTED)
    assert stored.name in office.page(MONTH)


@pytest.mark.soak
def test_a_server_signs_even_where_git_distrusts_bare_repositories(office: Office):
    strict = {"GIT_CONFIG_COUNT": "1", "GIT_CONFIG_KEY_0": "safe.bareRepository"}
    strict = left_alone() | strict | {"GIT_CONFIG_VALUE_0": "explicit"}
    words = [sys.executable, "-m", "generator.cli", "install-server", office.store, office.www, "--no-night"]
    output = subprocess.run(words, env=strict, capture_output=True, text=True, check=True).stdout
    line = next(line for line in output.splitlines() if "allowed_signers" in line).partition("：")[2]
    append(office.root / "site_config/allowed_signers", f"{line}\n")
    commit(office.root)
    git(office.root, "-c", f"core.hooksPath={os.devnull}", "push", "origin", "main")

    subprocess.run(["sh", office.store / "hooks/cunwu-night"], env=strict, check=True)

    assert (office.store / "cunwu-night.good").is_file()
    assert (office.www / "current/disclosure-log.sig.jsonl").is_file()


@pytest.mark.soak
def test_more_receipts_than_a_cell_holds_are_refused_and_none_is_stored(office: Office):
    from PIL import Image

    pictures = [office.folder / f"{shade}.png" for shade in range(100, 170)]
    for picture in pictures:
        Image.new("L", (400, 300), int(picture.stem)).save(picture)
    before = (office.root / REGISTER).read_bytes()

    done = cunwu("attach", *pictures, *WHERE, cwd=office.root)

    assert done.returncode == 1
    assert "70 张票据" in done.stderr
    assert (office.root / REGISTER).read_bytes() == before
    assert not list(office.root.glob("receipts/*"))


def test_the_night_s_unit_quotes_its_script_and_has_a_name_that_systemd_takes():
    folder = Path("/srv/cun wu/示范县.git")

    units = NightlyJob(folder, folder / "hooks/cunwu-night", "git").units()

    assert list(units) == ["cunwu-_793a_8303_53bf.service", "cunwu-_793a_8303_53bf.timer"]
    assert 'ExecStart=/bin/sh "/srv/cun wu/示范县.git/hooks/cunwu-night"\n' in next(iter(units.values()))
