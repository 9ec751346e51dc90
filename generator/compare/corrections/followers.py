"""Separates corrections from "followers": later periods that only carry a corrected balance forward."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from math import inf

from generator.compare.changes.openings import BalanceStep, explain_openings
from generator.compare.changes.rows.file_diff import FileChanges
from generator.compare.corrections.correction_kinds import Correction, CorrectionKind


def line_of(correction: Correction) -> float:
    """Return the number of the log entry that published a correction, for sorting.

    The result is 0 if the correction predates the log, and infinity if it is not published yet.
    """
    return 0 if correction.after is None else correction.after.line or inf


def without_followers(corrections: Iterable[Correction]) -> tuple[Correction, ...]:
    """Return ``corrections``, newest first, without those that only carry a corrected balance forward.

    The corrections of each file must be passed newest first.
    """
    oldest_first = list(corrections)[::-1]
    results = explain_openings(list(map(_step, oldest_first)))
    kept = []
    for correction, result in zip(oldest_first, results, strict=True):
        followers = tuple((oldest_first[at].path, line_of(oldest_first[at])) for at in result.followers)
        explained = replace(correction, changes=result.rows, opened=result.opened)
        if not result.only_follows:
            kept.append(replace(explained, followers=followers, followed_by=len(followers)))
        elif correction.file_digest:
            kept.append(replace(correction, changes=FileChanges(), is_rearranged=True))
    kept.reverse()
    # The sort is stable, so a file's newest correction stays first even if a commit had a wrong date.
    kept.sort(key=lambda correction: correction.path)
    return tuple(sorted(kept, key=lambda correction: correction.since, reverse=True))


def _step(correction: Correction) -> BalanceStep:
    is_edit = correction.kind in (CorrectionKind.CHANGED, CorrectionKind.PUT_BACK)
    return BalanceStep(
        correction.subject,
        correction.changes,
        may_follow=is_edit and not correction.meanings,
        is_by_book=bool(correction.file_digest),
        when=(line_of(correction), correction.since),
    )
