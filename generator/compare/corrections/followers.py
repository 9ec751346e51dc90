"""Separates corrections from "followers": changes that only carry a balance forward or repeat a sum.

For example, March's expense is corrected by 50 yuan, and April's opening balance is edited to match. The edit
of April is a follower, and the two count as one mistake.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from datetime import date
from math import inf

from generator.compare.changes.mistakes import explain_changes
from generator.compare.changes.money_steps import MoneyStep
from generator.compare.changes.rows.file_diff import FileChanges, is_entered
from generator.compare.corrections.correction_kinds import Correction, CorrectionKind
from generator.compare.corrections.lent_reasons import with_lent_reasons
from generator.core.values.table import ZERO


def line_of(correction: Correction) -> float:
    """Return the number of the log entry that published a correction, for sorting.

    The result is 0 if the correction predates the log, and infinity if it is not published yet.
    """
    return 0 if correction.after is None else correction.after.line or inf


def newness(correction: Correction) -> tuple[date, int]:
    """Return a key that sorts a village's corrections by date, and those of one date by publication."""
    return correction.since, correction.position


def with_followers_marked(corrections: Iterable[Correction]) -> tuple[Correction, ...]:
    """Return ``corrections``, newest first, with ``only_follows`` set on those that are not mistakes.

    The corrections of each file must be passed newest first.
    """
    oldest_first = list(corrections)[::-1]
    results = explain_changes(list(map(_step, oldest_first)))
    with_rows = [
        replace(correction, changes=result.rows, opened=result.opened)
        for correction, result in zip(oldest_first, results, strict=True)
    ]
    followed = {index: result.causes for index, result in enumerate(results) if result.only_follows}
    kept = []
    for explained, result in zip(with_lent_reasons(with_rows, followed), results, strict=True):
        followers = tuple(
            (oldest_first[index].path, line_of(oldest_first[index])) for index in result.followers
        )
        if not result.only_follows:
            chain = explained.chain._replace(followers=followers, followed_by=len(followers))
            kept.append(replace(explained, chain=chain))
        # ``file_digest`` is set if rows moved between files. Without a manual edit, nothing else happened.
        elif explained.file_digest and not is_entered(result.rows):
            kept.append(replace(explained, changes=FileChanges(), opened=ZERO, is_rearranged=True))
        else:
            causes = tuple(dict.fromkeys(oldest_first[index].path for index in result.causes))
            kept.append(explained.as_follower_of(causes))
    kept.reverse()
    # The sort is stable, so a file's newest correction stays first even if a commit had a wrong date.
    kept.sort(key=lambda correction: correction.path)
    return tuple(sorted(kept, key=newness, reverse=True))


def _step(correction: Correction) -> MoneyStep:
    is_edit = correction.kind in (CorrectionKind.CHANGED, CorrectionKind.PUT_BACK)
    return MoneyStep(
        correction.subject,
        correction.changes,
        may_follow=is_edit and not correction.meanings,
        is_by_book=bool(correction.file_digest),
        meanings=correction.meanings,
        gone=correction.gone,
        when=(line_of(correction), correction.since),
        since_line=correction.before.line if correction.before else -1,
    )
