"""Gathering: a village's part of the history, made alone, is what reading the whole of it would tell."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from pathlib import Path
from random import Random

import pytest

from generator.compare.versions.history_cache import HistoryCache, PackedHistory
from generator.compare.versions.history_index import read_timeline
from generator.compare.versions.timeline import FileVersion, Timeline, add_version, main_line, passed_by
from generator.core.git.git_log import Commit, list_commits, stream_commits
from generator.core.git.queries import read_head_state
from generator.core.system.cache_database import open_database
from tests.support.git.last_commits import read_versions
from tests.support.git.recording import Records

pytestmark = pytest.mark.slow

FOLDERS = ["dong/xi", "dong/bei", "dong/_township", "_county"]
LEDGER = "content/dong/xi/finance/2026-01.csv"
ROWS = "".join(f"{number:03},甲,{number}.00\n" for number in range(1, 30))


@pytest.fixture
def records(tmp_path: Path) -> Records:
    return Records(tmp_path / "county")


class CachedHistory:
    """The history as a build gets it, through the cache in the file ``memory``."""

    def __init__(self, root: Path, place: str, memory: Path) -> None:
        memory.parent.mkdir(parents=True, exist_ok=True)
        state = read_head_state(root / place)
        with open_database(memory) as cache:
            history = HistoryCache(root / place, place, state, cache, "setup")
            self._packed = {folder: history.packed(folder) for folder in FOLDERS}
        self.head, self.digests = state.head, history.digests

    def of(self, folder: str):
        commits, timeline = PackedHistory(self.head, self._packed[folder], frozenset()).part()
        return commits.by_path, timeline.by_path


def last_commits(root: Path) -> dict[str, str]:
    """Return of each path the newest commit that touched it and was no merge, by the order of descent."""
    first_commits: dict[str, str] = {}
    for commit in list_commits(root):
        for change in commit.changes if len(commit.parents) < 2 else ():
            first_commits.setdefault(change.path, commit.id)
            first_commits.setdefault(change.former, commit.id)
    return first_commits


def followed(commits: list[Commit], place: str) -> Timeline:
    """Return the versions of every file from whole commits, all of them in memory: slow, large and plain."""
    chains: dict[str, list[FileVersion]] = {}
    latest = date.min
    for commit, brought in main_line(commits):
        latest = max(latest, commit.day)
        sources: dict[str, Commit] = {}
        passed: dict[str, dict[str, None]] = {}
        for brought_commit in brought:
            for change in brought_commit.changes:
                sources.setdefault(change.path, replace(brought_commit, changes=()))
                if change.blob:
                    passed.setdefault(change.path, {})[change.blob] = None
        for change in commit.changes:
            source = sources.get(change.path) or sources.get(change.former)
            bare_commit, blobs = replace(commit, changes=()), passed_by(change, passed)
            add_version(
                chains, change, FileVersion(change.path, change.blob, bare_commit, source, latest, blobs)
            )
    inside = {path: tuple(chain) for path, chain in sorted(chains.items()) if path.startswith(f"{place}/")}
    return Timeline(commits[0].id, False, inside)


def require_same(root: Path, place: str, memory: Path) -> None:
    """Hold each folder's part against what git tells of all files at once."""
    whole = followed(list_commits(root), place)
    assert read_timeline(root / place, place) == whole
    lines = whole.split_by_folder(FOLDERS, place)
    history, last = CachedHistory(root, place, memory), last_commits(root)
    for folder in FOLDERS:
        versions, chains = history.of(folder)
        own_paths = {path for path in last if path.startswith(f"{place}/{folder}/")}
        assert {p: last[p][: len(v.commit)] for p, v in versions.items()} == {
            path: version.commit for path, version in versions.items()
        }
        assert set(versions) == own_paths
        assert Timeline(history.head, False, chains) == lines[folder]
        assert list(chains) == list(lines[folder].by_path)


def test_the_part_of_a_village_is_the_same_whether_git_or_the_memory_tells_it(
    records: Records, tmp_path: Path
):
    records.write(LEDGER, ROWS)
    records.write("notes.csv", "1\n")
    records.commit("2026-02-01")
    records.git("checkout", "--quiet", "-b", "submission")
    records.write(LEDGER, ROWS + "x\n")
    records.commit("2026-02-02")
    records.git("checkout", "--quiet", "main")
    records.write("content/dong/xi/notice/2026-02-01.yaml", "标题: 通知\n")
    records.commit("2026-02-03")
    records.merge("submission", "2026-02-04", "采用")
    (records.root / LEDGER).rename(records.root / "content/dong/xi/finance/2026-02.csv")
    records.commit("2026-02-05")
    memory = tmp_path / "memory" / "commits"

    for _again in range(2):
        require_same(records.root, "content", memory)
    versions, chains = CachedHistory(records.root, "content", memory).of("dong/xi")
    assert (
        versions
        == read_versions(records.root / "content", "content")
        .split_by_folder(FOLDERS, "content")["dong/xi"]
        .by_path
    )
    chain = chains["content/dong/xi/finance/2026-02.csv"]
    assert [version.since for version in chain] == [date(2026, 2, 1), date(2026, 2, 4), date(2026, 2, 5)]


def test_the_commits_of_one_day_keep_their_order_across_cached_builds(records: Records, tmp_path: Path):
    paths = [f"content/dong/xi/finance/2026-0{month}.csv" for month in (3, 1, 2)]
    for path in paths:
        records.write(path, path)
        records.commit("2026-04-01")
        _commits, chains = CachedHistory(records.root, "content", tmp_path / "cache").of("dong/xi")

    assert [chains[path][0].commit.position for path in paths] == [1, 2, 3]


def test_a_village_has_its_own_versions_wherever_the_records_lie(records: Records, tmp_path: Path):
    for place in ("content", "records/of/2026"):
        records.write(f"{place}/dong/xi/finance/2026-01.csv", ROWS)
        records.write(f"{place}/_county/finance/2026-01.csv", ROWS)
        records.commit("2026-02-01")
        records.write(f"{place}/dong/xi/finance/2026-01.csv", ROWS + "030,乙,1.00\n")
        records.commit("2026-02-09")

        require_same(records.root, place, tmp_path / place)
        history = CachedHistory(records.root, place, tmp_path / place)
        assert len(history.of("dong/xi")[1][f"{place}/dong/xi/finance/2026-01.csv"]) == 2
        assert set(history.of("_county")[1]) == {f"{place}/_county/finance/2026-01.csv"}


def test_each_part_of_the_index_matches_the_whole_after_moves_merges_and_removals(
    records: Records, tmp_path: Path
):
    chance = Random(0)
    names = [
        f"{top}/{item}/2026-0{n}.csv"
        for top in ("content/dong/xi", "content/dong/bei", "content/_county", "content/gone/cun", "old")
        for item in ("finance", "assets")
        for n in (1, 2)
    ]
    for step in range(16):
        day = f"2026-03-{chance.randint(1, 28):02}"
        is_side = step > 2 and chance.random() < 0.3
        if is_side:
            records.git("checkout", "--quiet", "-b", f"side{step}", f"HEAD~{chance.randint(0, 2)}")
        for _change in range(chance.randint(1, 4)):
            path, other = (records.root / chance.choice(names) for _end in range(2))
            if path.exists() and chance.random() < 0.4 and not other.exists():
                other.parent.mkdir(parents=True, exist_ok=True)
                path.rename(other)
            elif path.exists() and chance.random() < 0.3:
                path.unlink()
            else:
                records.write(path.relative_to(records.root).as_posix(), f"{ROWS}{chance.random()}\n")
        records.write("content/dong/_township/notice/1.yaml", f"标题: {step}\n" * 3 if not is_side else "a")
        records.commit(day, f"记\n\n更正原因: 第 {step} 次\n")
        if is_side:
            records.git("checkout", "--quiet", "main")
            records.git("merge", "--quiet", "--no-ff", "-X", "ours", "-m", "采用", f"side{step}", day=day)
        require_same(records.root, "content", tmp_path / "memory")


def test_a_village_s_mark_changes_with_its_own_part_and_with_no_other(records: Records, tmp_path: Path):
    def marks() -> dict[str, str]:
        history = CachedHistory(records.root, "content", tmp_path / "memory")
        return {folder: history.digests.get(folder, "") for folder in FOLDERS}

    records.write(LEDGER, ROWS)
    records.write("content/dong/bei/finance/2026-01.csv", ROWS.replace("甲", "乙"))
    records.commit("2026-02-01")
    first = marks()
    records.write(LEDGER, f"{ROWS}030,甲,1.00\n")
    records.commit("2026-02-02")
    second = marks()
    records.write(LEDGER, ROWS)
    records.commit("2026-02-03")
    third = marks()
    records.git("checkout", "--quiet", "-b", "side", "HEAD~1")
    records.write("content/dong/bei/finance/2026-01.csv", ROWS)
    records.commit("2026-02-04")
    records.git("checkout", "--quiet", "main")
    records.merge("side", "2026-02-05", "采用")
    fourth = marks()

    folder, other = "dong/xi", "dong/bei"
    assert len({first[folder], second[folder], third[folder]}) == 3
    assert first[other] == second[other] == third[other] != fourth[other]
    assert third[folder] == fourth[folder]


@pytest.mark.usefixtures("system_tools")  # macOS refuses names that are no UTF-8
def test_only_new_commits_are_read_until_the_history_is_rewritten(
    records: Records, tmp_path: Path, monkeypatch
):
    def watched(folder, revision, *, since, last_day):
        starts.append(since)
        return stream_commits(folder, revision, since=since, last_day=last_day)

    starts, commits, memory = [], [], tmp_path / "cache"
    for day, amends in (("2026-02-09", False), ("2026-02-02", False), ("2026-02-03", True)):
        if amends:
            records.git("reset", "--quiet", "--soft", "HEAD~1")
        records.write(LEDGER, ROWS + day)
        records.write("content/dong/xi/caf\udce9.csv", day)
        commits.append(records.commit(day))
        with monkeypatch.context() as patch:
            patch.setattr("generator.core.git.git_log.stream_commits", watched)
            CachedHistory(records.root, "content", memory)
            CachedHistory(records.root, "content", memory)
        require_same(records.root, "content", memory)

    assert starts == ["", commits[0], ""]


def test_a_cached_commit_that_a_merge_pushed_off_the_main_line_is_read_anew(records: Records, tmp_path: Path):
    records.write(LEDGER, ROWS)
    records.commit("2026-02-01")
    records.git("checkout", "--quiet", "-b", "side")
    records.write(LEDGER, ROWS + "x\n")
    records.commit("2026-02-02")
    require_same(records.root, "content", tmp_path / "cache")
    records.git("checkout", "--quiet", "main")
    records.merge("side", "2026-02-04", "采用")

    require_same(records.root, "content", tmp_path / "cache")


def test_a_shallow_history_that_was_deepened_is_read_anew(records: Records, tmp_path: Path):
    for day in ("2026-02-01", "2026-02-02", "2026-02-03"):
        records.write(LEDGER, ROWS + day)
        records.commit(day)
    clone = tmp_path / "clone"
    records.git("clone", "--quiet", "--depth=1", f"file://{records.root}", str(clone))
    for depth in (1, 2):
        records.git("-C", str(clone), "fetch", "--quiet", f"--depth={depth}")

        assert len(CachedHistory(clone, "content", tmp_path / "cache").of("dong/xi")[1][LEDGER]) == depth
