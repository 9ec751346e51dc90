"""The commits of a checkout, replayed after the sample's invented history."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.admin.county.checkout_history import replay_checkout
from generator.admin.county.checkout_versions import MAINTENANCE_LIST
from generator.compare.versions.history_index import read_timeline
from generator.compare.versions.timeline import FileVersion
from generator.core.git.run_git import git_text
from tests.support.git.plain_repository import Repository

pytestmark = pytest.mark.slow

TODAY = date(2026, 10, 20)
JULY = "content/dong/xi/finance/2026-07.csv"
AUGUST = "content/dong/xi/finance/2026-08.csv"


@pytest.fixture
def clone(tmp_path: Path) -> Repository:
    """Return a checkout in which July changed once before the maintenance list began."""
    (tmp_path / "checkout").mkdir()
    repository = Repository(tmp_path / "checkout")
    commit(repository, {JULY: "draft", AUGUST: "august"})
    commit(repository, {JULY: "july"}, "An early change")
    commit(repository, {MAINTENANCE_LIST: "# A comment.\ncontent/  # the beginning\n"})
    return repository


def commit(clone: Repository, files: dict[str, str], reason: str = "", day: str = "2027-01-04") -> None:
    for name, text in files.items():
        clone.write(name, text)
    clone.git("add", "--all")
    message = f"Edit\n\nCorrection-Reason: {reason}" if reason else "Edit"
    clone.git("commit", "--message", message, day=day)


def listing(clone: Repository, path: str) -> dict[str, str]:
    """Return the maintenance list with a further line for ``path``."""
    return {MAINTENANCE_LIST: f"{(clone.root / MAINTENANCE_LIST).read_text('utf-8')}{path}  # why\n"}


def replayed(checkout: Path) -> Path:
    county = checkout.with_name("county")
    county.mkdir()
    replay_checkout(checkout, county, {"mkdocs.yml": b""}, TODAY)
    return county


def versions(county: Path, name: str) -> tuple[FileVersion, ...]:
    return read_timeline(county, "").of(name)


def story(county: Path, name: str) -> list[tuple[str, str]]:
    """Return the text and the reason of each version of a file, as the corrections log reads them."""
    return [
        (version.blob and git_text(county, "cat-file", "blob", version.blob), version.reason)
        for version in versions(county, name)
    ]


def test_changes_before_the_maintenance_list_began_are_not_replayed(clone: Repository):
    assert story(replayed(clone.root), JULY) == [("july", "")]


def test_each_commit_is_replayed_with_or_without_a_reason_and_uncommitted_edits_last(clone: Repository):
    commit(clone, {JULY: "first"}, "A typo")
    commit(clone, {JULY: "second"})
    clone.git("revert", "--no-edit", "HEAD")
    clone.write(JULY, "uncommitted")

    assert story(replayed(clone.root), JULY) == [
        ("july", ""),
        ("first", "A typo"),
        ("second", ""),
        ("first", ""),
        ("uncommitted", ""),
    ]


def test_a_commit_keeps_its_roles_and_loses_its_author(clone: Repository):
    clone.write(JULY, "first")
    message = "Olive's edit\n\n审核: 监委会\nSigned-off-by: Olive <olive@example.invalid>"
    clone.git("commit", "--all", "--author", "Olive <olive@example.invalid>", "--message", message)

    county = replayed(clone.root)

    assert versions(county, JULY)[-1].trailers.reviewed == "监委会"
    assert "olive" not in git_text(county, "log", "--format=raw").lower()


def test_added_deleted_and_renamed_files_are_replayed(clone: Repository):
    september = JULY.replace("07", "09")
    june = JULY.replace("07", "06")
    commit(clone, {september: "september"})
    clone.git("rm", AUGUST)
    commit(clone, {}, "Posted twice")
    clone.git("mv", JULY, june)
    commit(clone, {}, "The wrong month")

    county = replayed(clone.root)

    assert story(county, september) == [("september", "")]
    assert story(county, AUGUST) == [("august", ""), ("", "Posted twice")]
    assert story(county, june) == [("july", ""), ("july", "The wrong month")]


def test_a_merge_keeps_the_reason_of_the_commit_that_it_brings(clone: Repository):
    clone.git("switch", "--create", "fix")
    commit(clone, {JULY: "first"}, "On a branch")
    clone.git("switch", "main")
    commit(clone, {AUGUST: "later"}, "On main")
    clone.git("merge", "--no-edit", "fix")

    county = replayed(clone.root)

    assert story(county, JULY) == [("july", ""), ("first", "On a branch")]
    assert story(county, AUGUST) == [("august", ""), ("later", "On main")]
    assert git_text(county, "for-each-ref", "--format=%(refname)") == "refs/heads/main"


def test_maintenance_replaces_the_history_of_the_listed_file_only(clone: Repository):
    commit(clone, {JULY: "first", AUGUST: "corrected"}, "A typo")
    commit(clone, {JULY: "maintained"} | listing(clone, JULY))
    commit(clone, {JULY: "second"}, "Another typo")

    county = replayed(clone.root)

    assert story(county, JULY) == [("maintained", ""), ("second", "Another typo")]
    assert story(county, AUGUST) == [("august", ""), ("corrected", "A typo")]
