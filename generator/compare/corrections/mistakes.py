"""Groups the corrections that fix one mistake, so that pages list each mistake once."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from generator.check.arithmetic.cross_table import CrossTotal
from generator.compare.corrections.correction_kinds import Correction, CorrectionKind
from generator.compare.corrections.followers import line_of


class Mistake(NamedTuple):
    """A correction, and the corrections of the ``statements`` that sum up its record."""

    correction: Correction
    statements: list[Correction]


def mistakes_of(corrections: Sequence[Correction]) -> list[Mistake]:
    """Return the mistakes behind ``corrections``. Both are ordered newest first."""
    mistakes = [Mistake(correction, []) for correction in corrections]
    ledgers = [one for one in mistakes if not _summed_items(one.correction)]
    kept = []
    for mistake in mistakes:
        statement = mistake.correction
        candidates = ledgers if _summed_items(statement) else ()
        cause = next((one for one in candidates if _repeats(statement, one.correction)), None)
        if cause is None:
            kept.append(mistake)
        else:
            cause.statements.append(statement)
    return kept


def _summed_items(correction: Correction) -> set[str]:
    item = correction.subject.item
    return {rule.item for rule in item.rules(CrossTotal)} if item else set()


def _repeats(statement: Correction, ledger: Correction) -> bool:
    """Return whether a statement was corrected for the same mistake as a ledger.

    Where the publication log has both versions, ``follows`` decides by the figures. For earlier corrections,
    the village must have given the same reason on the same date.
    """
    if statement.before is not None:
        return ledger.path in statement.follows and line_of(ledger) <= line_of(statement)
    period = statement.subject.period
    return (
        statement.kind == ledger.kind == CorrectionKind.CHANGED
        and bool(statement.reason)
        and (statement.day, statement.reason) == (ledger.day, ledger.reason)
        and ledger.subject.name in _summed_items(statement)
        and period.start <= ledger.subject.period.start <= period.end
    )
