"""The records of purges say which commits beside the main branch were searched."""

from __future__ import annotations

from datetime import date

from generator.privacy.purge.purge_record import PurgeRecord
from generator.privacy.purge.replacements import Replacements

SEARCHED_ONCE = "a" * 40
SEARCHED_TWICE = "b" * 40
UNSEEN = "c" * 40


def purge_that_examined(*commits: str) -> PurgeRecord:
    return PurgeRecord(
        day=date(2026, 10, 20),
        kind="phone",
        role="maintainer",
        reason="A phone number was committed",
        paths=(),
        removed=(),
        unread=(),
        messages=0,
        is_clean=True,
        head_before="d" * 40,
        head_after="e" * 40,
        commits={},
        signer="",
        examined=commits,
    )


def test_a_commit_may_be_searched_by_some_purges_by_all_or_by_none():
    purges = [purge_that_examined(SEARCHED_ONCE, SEARCHED_TWICE), purge_that_examined(SEARCHED_TWICE)]

    replacements = Replacements(purges)

    assert replacements.is_searched_by_any(SEARCHED_ONCE)
    assert not replacements.is_searched_by_all(SEARCHED_ONCE)
    assert replacements.is_searched_by_all(SEARCHED_TWICE)
    assert not replacements.is_searched_by_any(UNSEEN)
