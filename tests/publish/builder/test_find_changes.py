"""Git vouches for a village's files only where it really watches them."""

from __future__ import annotations

import shutil
from contextlib import ExitStack
from pathlib import Path

import pytest

from generator.core.git import run_git
from generator.core.git.queries import read_head_state
from generator.core.git.work_tree import index_digests
from generator.core.system.cache_database import open_database
from generator.publish.builder import find_changes
from generator.publish.builder.find_changes import ContentRoot
from tests.support.git.recording import Records
from tests.support.git.repositories import Repo

FOLDERS = {"dong/xi", "dong/xi-2", "nan/xi"}
LEDGER = "content/dong/xi/finance/2026-01.csv"
FAR_FUTURE = 2**62


@pytest.fixture
def records(tmp_path: Path) -> Records:
    repository = Records(tmp_path / "county")
    for folder in FOLDERS:
        for name in ("village.yaml", "finance/2026-01.csv", 'finance/换\n行\t"表.csv'):
            repository.write(f"content/{folder}/{name}", "1\n")
    repository.write("content/dong/township.yaml", "1\n")
    repository.write(".gitignore", "*-02.csv\n/ignored/\n")
    repository.commit("2026-02-01")
    return repository


def digests(records: Records, content: str = "content") -> dict[str, str]:
    path = records.root / content
    with open_database(records.root.parent / "cache") as cache, ExitStack() as stack:
        root = ContentRoot(path, read_head_state(path), FAR_FUTURE, stack)
        root.ask_git(FOLDERS, cache, "index")
        return {folder: root.digest(folder) for folder in FOLDERS}


def changed_since(before: dict[str, str], records: Records, content: str = "content") -> set[str]:
    return {folder for folder, digest in digests(records, content).items() if digest != before[folder]}


def checked_out_with_crlf(records: Records) -> None:
    records.write(".gitattributes", "*.csv text eol=crlf\n")
    (records.root / LEDGER).unlink()
    records.git("checkout", "--", LEDGER)
    assert (records.root / LEDGER).read_bytes() == b"1\r\n"
    assert not records.git("status", "--porcelain", "content")


CHANGES = {
    "edited within the second": lambda records: records.write(LEDGER, "2\n"),
    "committed": lambda records: (records.write(LEDGER, "2\n"), records.commit("2026-02-02")),
    "deleted": lambda records: (records.root / LEDGER).unlink(),
    "untracked": lambda records: records.write(LEDGER.replace("-01", "-03"), "1\n"),
    "ignored": lambda records: records.write(LEDGER.replace("-01", "-02"), "1\n"),
    "empty folder": lambda records: (records.root / "content/dong/xi/new").mkdir(),
    "line ends": checked_out_with_crlf,
}


@pytest.mark.parametrize("change", CHANGES)
def test_a_change_is_seen_in_its_village_and_in_no_other(records: Records, change: str):
    before = digests(records)
    CHANGES[change](records)

    assert changed_since(before, records) == {"dong/xi"}


@pytest.mark.parametrize("flag", ["--assume-unchanged", "--skip-worktree"])
def test_a_file_that_git_is_set_to_overlook_is_still_watched(records: Records, flag: str):
    records.git("update-index", flag, LEDGER)
    before = digests(records)
    records.write(LEDGER, "22\n")

    assert changed_since(before, records) == {"dong/xi"}


@pytest.mark.parametrize("folder", ["dong", "dong/xi"])
def test_records_inside_a_submodule_are_watched(records: Records, folder: str):
    records.git("rm", "-r", "--cached", f"content/{folder}")
    Records(records.root / "content" / folder).commit("2026-02-02")
    records.commit("2026-02-02")
    before = digests(records)
    records.write(LEDGER.replace("-01", "-03"), "1\n")

    assert changed_since(before, records) == {"dong/xi"}


def test_a_root_inside_an_ignored_folder_is_watched(records: Records):
    shutil.copytree(records.root / "content", records.root / "ignored/content")
    before = digests(records, "ignored/content")
    records.write(f"ignored/{LEDGER}", "22\n")

    assert changed_since(before, records, "ignored/content") == {"dong/xi"}


def test_python_stats_no_file_of_a_committed_village(records: Records, monkeypatch):
    monkeypatch.setattr(find_changes, "tree_stats", None)

    assert all(digests(records).values())


@pytest.mark.parametrize("size", [1, 97])
def test_the_index_gives_the_same_digests_wherever_its_listing_is_cut(records: Records, monkeypatch, size):
    whole = index_digests(records.root / "content")
    monkeypatch.setattr(run_git, "_PIECE", size)

    assert index_digests(records.root / "content") == whole
    assert set(whole) == FOLDERS | {"dong/township.yaml"}


def test_clones_share_their_digests_unless_one_converts_line_ends(tmp_path):
    origin = Repo(tmp_path / "origin")
    origin.write("dong/xi/a.csv", "a\nb\n")
    origin.commit("记录")
    origin.git("clone", ".", "../same")
    origin.git("clone", "--config", "core.autocrlf=true", ".", "../converted")

    digests = {folder.name: index_digests(folder, across_clones=True) for folder in tmp_path.iterdir()}

    assert digests["origin"] == digests["same"] != digests["converted"]
