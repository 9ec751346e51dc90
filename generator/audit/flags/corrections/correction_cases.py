"""Pairs each correction with the dates on which its record and the next period's record were posted."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import NamedTuple

from generator.check.calendar.obligations import Obligation
from generator.compare.corrections.correction_kinds import Correction
from generator.compare.corrections.mistakes import without_repeats


class CorrectionCase(NamedTuple):
    """A correction with its record's first posting, and the day on which the next period was posted.

    ``earlier`` are the file's corrections before it.
    """

    correction: Correction
    posted_from: date | None
    posted_to: date | None
    next_posted: date | None
    earlier: Sequence[Correction] = ()


def correction_cases(
    corrections: Sequence[Correction], obligations: Sequence[Obligation], online: Mapping[str, date]
) -> Iterator[CorrectionCase]:
    """Yield a case for each of a village's ``corrections``, which are newest first, without repeats.

    ``online`` maps a path to its date of publication, which is used if no posting was registered.
    """
    if not corrections:
        return
    corrections = without_repeats(corrections)
    owed = {duty.resource.path: duty for duty in obligations if duty.resource is not None}
    first_days = {
        (duty.item.name, duty.period, duty.resource.slug): duty.first_posted_on
        or online.get(duty.resource.path)
        for duty in obligations
        if duty.resource
    }
    waiting: dict[str, list[Correction]] = {}
    for current in reversed(corrections):
        waiting.setdefault(current.path, []).append(current)
    for correction in corrections:
        waiting[correction.path].pop()
        posting = following = None
        if (obligation := owed.get(correction.path)) and obligation.resource:
            posting = obligation.first_posting
            following = first_days.get(
                (obligation.item.name, obligation.period.following, obligation.resource.slug)
            )
        yield CorrectionCase(
            correction,
            posting.posted_from if posting else online.get(correction.path),
            posting.online_until if posting else None,
            following,
            tuple(waiting[correction.path]),
        )
