"""Identifies the totals and breakdowns in a financial statement, so that each amount is counted once."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from decimal import Decimal
from itertools import accumulate, takewhile

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import TableSchema
from generator.core.values.table import ZERO
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.row_words import Role, proposed_role
from generator.read.grids.statements.statement_lines import (
    CLOSING,
    EXPENSE,
    INCOME,
    KINDS,
    OPENING,
    SIDES,
    StatementLine,
    kind_named,
    side_named,
)

# A row whose amount is wrong, with the expected amount. That is None if the row could not be classified.
Fault = tuple[StatementLine, Decimal | None]
# Words that mark a real balance. Without one, 本期结余 (surplus for the period) may be income minus expense.
_MONEY_HELD = lazy_regex("(?i)余额|[末底存转]|closing")


def settle_lines(
    lines: Sequence[StatementLine], schema: TableSchema
) -> tuple[dict[str, list[StatementLine]], list[Fault]]:
    """Return the rows to keep, grouped by kind with at most one total each, and the rows that are wrong.

    All ``lines`` must belong to the same entity.
    """
    _give_sides(lines, schema)
    _split_by_result(lines)
    kinds = _group_by_kind(lines)
    opening, income, expense = (_total(kinds[kind]) for kind in KINDS[:3])
    net = income - expense
    closing = opening + income - expense
    # An unclassified row with one of these amounts only repeats a result.
    repeats = {net, closing, opening + income}
    is_closed = bool(kinds[CLOSING])
    unclassified = [line for line in lines if not line.kind]
    faults: list[Fault] = [(line, None) for line in unclassified if line.amount not in repeats or not expense]
    faults += _remove_net_results(kinds, net)
    for kind, kind_lines in kinds.items():
        total = _total(kind_lines)
        stated = [line for line in kind_lines if line.is_sum and line.amount == total]
        if kind in SIDES and not stated:
            faults += _doubts(kind_lines, (net, closing) if kind_lines[-1:] == lines[-1:] else ())
        # Some forms make both sides equal: opening balance + income = expense + closing balance.
        may_include_balance = kind == INCOME or (kind == EXPENSE and is_closed)
        accepted = (total, opening + income) if may_include_balance else (total,)
        for statement_line in _wrong_sums(kind_lines, accepted, schema=schema, has_total=bool(stated)):
            # Only the first fault is reported, and a figure of unknown kind may explain a wrong sum.
            after_unknown = sum(not line.kind for line, _figure in faults)
            faults.insert(after_unknown, (statement_line, total))
        kinds[kind] = [line for line in kind_lines if not line.is_sum] + stated[-1:]
    return kinds, faults


def _group_by_kind(lines: Sequence[StatementLine]) -> dict[str, list[StatementLine]]:
    """Group the figures by kind, drop a minus that every expense has, and mark breakdown rows."""
    kinds = {kind: [line for line in lines if line.kind == kind] for kind in KINDS}
    if all(line.amount <= 0 for line in kinds[EXPENSE]):
        for line in kinds[EXPENSE]:
            line.amount = abs(line.amount)
    for kind_lines in kinds.values():
        _mark_parts(kind_lines)
    return kinds


def _remove_net_results(kinds: Mapping[str, list[StatementLine]], net: Decimal) -> list[Fault]:
    """Remove each supposed closing balance that is really ``net``, the income minus the expense.

    Without an opening balance, an ambiguously labelled figure that differs from ``net`` may be a mistake or
    the money held. Return those figures as unclassified.
    """
    faults: list[Fault] = []
    ambiguous = [line for line in kinds[CLOSING] if line.is_sum and not _MONEY_HELD.search(line.label)]
    for line in ambiguous:
        if line.amount == net:
            kinds[CLOSING].remove(line)
        elif not kinds[OPENING]:
            faults.append((line, None))
    return faults


def _wrong_sums(
    lines: Sequence[StatementLine], accepted: Sequence[Decimal], *, schema: TableSchema, has_total: bool
) -> Iterator[StatementLine]:
    """Yield each sum that is neither an ``accepted`` amount nor a subtotal of the rows next to it."""
    for index, statement_line in enumerate(lines):
        if not statement_line.is_sum or statement_line.amount in accepted:
            continue
        may_be_subtotal = statement_line.kind in SIDES and (
            has_total or "小计" in statement_line.label or kind_named(statement_line.label, schema) is None
        )
        above = takewhile(lambda line: not line.is_sum, reversed(lines[:index]))
        below = takewhile(lambda line: not line.is_sum, lines[index + 1 :])
        if not (may_be_subtotal and statement_line.amount in (_added(above), _added(below))):
            yield statement_line


def _added(lines: Iterable[StatementLine]) -> Decimal:
    return sum((line.amount for line in lines if not line.is_sum and not line.is_part), ZERO)


def _total(lines: Sequence[StatementLine]) -> Decimal:
    has_entries = any(not line.is_sum and not line.is_part for line in lines)
    return _added(lines) if has_entries or not lines else lines[0].amount


def _give_sides(lines: Sequence[StatementLine], schema: TableSchema) -> None:
    """Classify rows outside any section as income or expense: by the total below, by sign or by label."""
    entries = [line for line in lines if not line.is_sum and line.kind in ("", *SIDES)]
    has_sections = any(entry.kind for entry in entries)
    is_signed = not has_sections and any(entry.amount < 0 for entry in entries)
    below: list[StatementLine] = []
    for index, statement_line in reversed(list(enumerate(lines))):
        if statement_line.is_sum:
            below = list(takewhile(lambda line: line.is_sum and line.kind in SIDES, lines[index:]))
        elif not statement_line.kind and len(below) == 1:
            statement_line.kind = below[0].kind
        elif not statement_line.kind:
            statement_line.kind = (
                SIDES[statement_line.amount < 0] if is_signed else side_named(statement_line.label, schema)
            )


def _split_by_result(lines: Sequence[StatementLine]) -> None:
    """Split the unclassified rows into income followed by expense, so that the closing balance matches.

    This sets their ``kind`` in place. Nothing changes if there is no closing balance, or no split fits it.
    """
    entries = [line for line in lines if not line.is_sum and not line.is_part and line.kind in ("", *SIDES)]
    opening, closing = ([line for line in lines if line.kind == kind] for kind in (OPENING, CLOSING))
    # The entries add up to income plus expense, and the balance changes by income minus expense.
    income = (_added(entries) + _total(closing) - _total(opening)) / 2
    cuts = list(accumulate((entry.amount for entry in entries), initial=ZERO))
    if closing and income in cuts:
        cut = cuts.index(income)
        for index, line in enumerate(entries):
            if not line.kind:
                line.kind = INCOME if index < cut else EXPENSE


def _mark_parts(lines: Sequence[StatementLine]) -> None:
    """Mark the rows that break down the row above. Rows that add up to a total stay ordinary data rows."""
    for index, statement_line in enumerate(lines):
        below = list(takewhile(lambda line: not line.is_sum, lines[index + 1 :]))
        if not below or statement_line.is_part:
            continue
        ranks = {line.rank for line in lines[: index + 1] if not (line.is_part or line.is_sum)}
        next_sibling = next((number for number, line in enumerate(below) if line.rank in ranks), len(below))
        deeper = below[:next_sibling]
        runs = (below[:end] for end in range(1, len(below) + 1)) if below[0].is_part else [deeper]
        whole = next((run for run in runs if sum(line.amount for line in run) == statement_line.amount), [])
        for line in whole:
            line.is_part = not statement_line.is_sum
        if (
            statement_line.rank
            and not statement_line.is_sum
            and not any(statement_line.rank.startswith(line.rank) for line in deeper)
        ):
            for line in deeper:
                line.is_part = True


def _doubts(lines: Sequence[StatementLine], results: Iterable[Decimal]) -> Iterator[Fault]:
    """Yield the rows that may really be a total or a balance, in a section that has no correct total."""
    entries = [line for line in lines if not line.is_sum and not line.is_part and line.amount]
    for entry in entries:
        is_last = entry is entries[-1] and len(entries) > 1
        # If the last expense leaves exactly 0, it may be the remaining balance and not an expense.
        is_rest = is_last and entry.kind != INCOME and ZERO in results
        is_sum = is_last and len(entries) > 2 and 2 * entry.amount == _added(entries)
        if is_rest or is_sum or proposed_role(normalise_label(entry.label)) in (Role.OPENING, Role.CLOSING):
            yield entry, None
