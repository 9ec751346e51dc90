"""Groups a village's corrections by mistake. Every page, report and flag lists and counts these groups.

For example, a corrected ledger entry and the quarterly statement that was edited to match are one mistake.
See ``followers`` for how such changes are recognised.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from generator.compare.corrections.correction_kinds import Correction, CorrectionKind
from generator.compare.corrections.followers import line_of


class Mistake(NamedTuple):
    """A correction, and its ``repeats``: the listed changes that result from it in other records."""

    correction: Correction
    repeats: list[Correction]


def mistakes_of(corrections: Sequence[Correction]) -> list[Mistake]:
    """Return the mistakes behind ``corrections``. Both are ordered newest first."""
    mistakes = [Mistake(correction, []) for correction in corrections]
    kept = []
    for mistake in mistakes:
        cause = _cause_of(mistake.correction, mistakes)
        if cause is None:
            kept.append(mistake)
        else:
            # A statement may follow a ledger that only received an entry from another period.
            first = _cause_of(cause.correction, mistakes) or cause
            first.repeats.append(mistake.correction)
    return kept


def without_repeats(corrections: Sequence[Correction]) -> list[Correction]:
    """Return one correction for each mistake."""
    return [mistake.correction for mistake in mistakes_of(corrections)]


def count_mistakes(corrections: Sequence[Correction]) -> int:
    """Return the number of mistakes. The progress of a plan is listed with them, but is not one."""
    return sum(not correction.is_progress for correction in without_repeats(corrections))


def _cause_of(repeat: Correction, mistakes: Sequence[Mistake]) -> Mistake | None:
    if sources := repeat.only_receives_from:
        of_sources = (other for other in mistakes if other.correction.path in sources)
        return next((other for other in of_sources if _are_simultaneous(other.correction, repeat)), None)
    if not repeat.chain.follows:
        return None
    return next((other for other in mistakes if _is_cause(other.correction, repeat)), None)


def _are_simultaneous(first: Correction, second: Correction) -> bool:
    """Return whether one publication made both corrections or, before the log began, one commit."""
    if line_of(first) != line_of(second):
        return False
    return bool(line_of(first)) or first.origin.commits == second.origin.commits


def _is_cause(cause: Correction, repeat: Correction) -> bool:
    # The corrected rows may since have moved to another file, and the correction with them.
    is_followed = cause.path in repeat.chain.follows or cause.former_path in repeat.chain.follows
    if cause.chain.only_follows or not is_followed or line_of(cause) > line_of(repeat):
        return False
    # Before the log began, only the dates order the corrections.
    return bool(line_of(repeat)) or cause.since <= repeat.since or repeat.kind == CorrectionKind.REGISTERED
