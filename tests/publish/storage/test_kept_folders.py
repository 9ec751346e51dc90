"""Kept folders: which releases, villages and records are remembered, and which are looked at anew."""

from __future__ import annotations

import hashlib
from datetime import date
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.publish.releases.record_hashes import record_hashes
from generator.publish.storage.release_folders import (
    activate,
    begin_release,
    current_release,
    kept_releases,
    log_line_number,
    name_of,
    open_target,
    place_release,
    prepare_symlink,
    read_rules,
    remove_older,
)
from generator.publish.storage.village_trees import (
    TREES,
    DisplayedList,
    begin_tree,
    garbage_collect,
    link_tree,
    list_trees,
    place_tree,
    read_tree,
    trees_of,
)
from tests.support.counties import county_at

HASH = "0f" * 32
PART = "xi/manifest.json"


@pytest.fixture
def target(tmp_path: Path) -> Path:
    """Return a folder with releases 1 to 4, of which 2 is served."""
    target = tmp_path / "www"
    open_target(target)
    for number in range(1, 5):
        folder = begin_release(target, name_of(number, HASH))
        place_release(target, folder, f"rules {number}")
    (second,) = (folder for folder in kept_releases(target) if log_line_number(folder) == 2)
    activate(target, prepare_symlink(target, second))
    return target


@pytest.mark.parametrize(
    ("keep", "after", "left"),
    [
        (9, 0, [4, 3, 2, 1]),
        (3, 0, [4, 3, 2]),
        (2, 0, [4, 2]),
        (1, 0, [2]),
        (9, 3, [4, 2]),  # line 3 was a purge: what was public before it goes, but for what is served
        (9, 4, [2]),
    ],
)
def test_the_newest_releases_stay_and_always_the_one_that_is_served(
    target: Path, keep: int, after: int, left: list[int]
):
    assert [log_line_number(folder) for folder in remove_older(target, keep, after)] == left

    assert [log_line_number(folder) for folder in kept_releases(target)] == left
    assert [read_rules(folder) for folder in kept_releases(target)] == [f"rules {number}" for number in left]
    assert len(list((target / "releases").iterdir())) == 2 * len(left)


def test_a_link_to_a_release_that_is_gone_serves_nothing(target: Path):
    served = current_release(target)
    assert served is not None

    served.rename(served.with_name("elsewhere"))

    assert current_release(target) is None


def test_the_last_tree_of_a_village_is_taken_and_a_damaged_one_is_none(target: Path):
    for turn in (0, 1, 10, 2):
        tree = begin_tree(target, PART, HASH, ["xi/index.html", "en/xi/index.html", "index.html"], turn)
        (tree.files / "xi").mkdir(parents=True)
        (tree.files / PART).write_text("{}", encoding="ascii")
        place_tree(tree.update_metadata(rules_digest="", lists=(), register=""))

    trees = list_trees(target)
    kept_tree = trees.find(PART, HASH)
    assert kept_tree is not None
    assert (kept_tree.name.rpartition(".")[2], kept_tree.metadata.tops) == ("10", ("en/xi", "xi"))
    assert (trees.next_turn(PART, HASH), trees.next_turn(PART, "a" * 64)) == (11, 0)
    assert trees.find(PART, "a" * 64) is None

    (release, *_others) = kept_releases(target)
    link_tree(release, kept_tree)
    assert list(trees_of(release)) == [PART]
    garbage_collect(target)
    assert [folder.name for folder in (target / TREES).iterdir()] == [kept_tree.name]

    (kept_tree.files / PART).unlink()
    assert read_tree(kept_tree.folder) is None
    assert trees_of(release) == {}


@pytest.mark.parametrize(
    ("day", "now", "is_over"),
    [
        ("2026-03-10", None, False),
        ("2026-03-11", None, True),
        ("2026-03-09", "2026-03-08", True),  # the register was put right: it hung shorter
        ("2026-03-11", "2026-03-20", True),  # what was made for the tenth is not shown for longer
    ],
)
def test_a_list_is_over_on_the_earlier_of_two_days(day: str, now: str | None, is_over: bool):
    shown = DisplayedList("subsidy", "2026Q1", "2026-03-10", ())

    assert shown.is_over(date.fromisoformat(day), None if now is None else date.fromisoformat(now)) is is_over


def test_a_record_that_changed_is_hashed_anew_and_hidden_files_are_none(tmp_path: Path):
    root = county_at(tmp_path)
    config = load_config(root)
    file, hidden = "content/dong/xi/village.yaml", "content/dong/.draft.csv"
    (root / hidden).write_text("x", encoding="ascii")

    first = record_hashes(config)
    (root / file).write_bytes((root / file).read_bytes() + b"# more\n")
    second = record_hashes(config)

    assert hidden not in first
    assert second[file] == hashlib.sha256((root / file).read_bytes()).hexdigest()
    assert {name for name in first if first[name] != second[name]} == {file}
    assert set(first) == {
        path.relative_to(root).as_posix()
        for path in (root / "content").rglob("*")
        if path.is_file() and path.name != ".draft.csv"
    }
