"""Maps the columns of a ledger whose headings are unknown, where their cells prove what they are.

``draft`` is the column mapping in progress.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import pairwise, permutations

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.table import ZERO
from generator.read.formats.cells.date_parser import read_day
from generator.read.formats.cells.header_names import side_in
from generator.read.formats.cells.row_words import Role, proposed_role
from generator.read.formats.money.currencies import split_at_currencies
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.columns.extra_columns import is_about_persons, unmapped_findings
from generator.read.grids.columns.heading_hints import OTHER_TIME
from generator.read.grids.heading.header_rows import HeadingLabel

_MONEY_ROLES = ("income", "expense", "balance")
_MOST_CANDIDATES = 6
# Debts, budgets and amounts in another unit have running balances too, so arithmetic cannot rule them out.
_OTHER_FIGURES = lazy_regex(r"[应欠未债借贷万千百亿]|预算|计划|[A-Za-z]|\((?!元\))")


def take_proved_columns(draft: BlockDraft) -> None:
    """Map a ledger's dates, descriptions and amounts by their cells, for commits and imports alike."""
    if not draft.vocabulary.sides:
        return
    _take_dates(draft)
    _take_summaries(draft)
    # A column that can safely be ignored stays ignored, so that published tables read the same.
    if any(finding.is_error for finding in unmapped_findings(draft)):
        _take_money(draft)


def _take_dates(draft: BlockDraft) -> None:
    """Map the only column that holds dates of the file's period, if no heading names the date."""
    if _is_missing(draft, "date"):
        _take_only(draft, "date", [label for label in draft.unplaced if _holds_dates(draft, label)])


def _take_summaries(draft: BlockDraft) -> None:
    """Map the only column that names the opening balance, if there is neither a summary nor a category."""
    if not _is_missing(draft, "lead") or draft.in_role("category"):
        return
    labels = [label for label in draft.unplaced if not is_about_persons(label.text)]
    _take_only(draft, "lead", [label for label in labels if _opening_row(draft, label) is not None])


def _take_money(draft: BlockDraft) -> None:
    """Map money in, money out and the balance, if just one choice of columns explains every balance."""
    lead = draft.in_role("lead")
    opening = _opening_row(draft, lead) if lead else None
    candidates = [label for label in draft.unplaced if _may_hold_yuan(draft, label)]
    if opening is None or len(candidates) > _MOST_CANDIDATES:
        return
    known = {role: label for role in _MONEY_ROLES if (label := draft.in_role(role))}
    missing = [role for role in _MONEY_ROLES if _is_missing(draft, role)]
    choices = (dict(zip(missing, labels, strict=True)) for labels in permutations(candidates, len(missing)))
    proved = [choice for choice in choices if _explains_balances(draft, known | choice, opening)]
    for role in missing:
        _take_only(draft, role, [choice[role] for choice in proved])


def _is_missing(draft: BlockDraft, role: str) -> bool:
    name = draft.vocabulary.schema.name_of(role)
    return name is not None and name not in draft.supplied and not draft.labels_of(name)


def _take_only(draft: BlockDraft, role: str, labels: Sequence[HeadingLabel]) -> None:
    schema = draft.vocabulary.schema
    if len(labels) == 1:
        draft.take(labels[0], schema.field_named(schema.name_of(role) or ""))


def _holds_dates(draft: BlockDraft, label: HeadingLabel) -> bool:
    if draft.span is None or draft.cells.figures(label):
        return False
    first, last = draft.span
    try:
        days = [read_day(text, first.year) for text in draft.cells.texts(label).values()]
    except ValueError:
        return False
    # One date in all rows may be the date on which the table was made.
    return len(set(days)) > 1 and all(first <= day <= last for day in days)


def _opening_row(draft: BlockDraft, label: HeadingLabel) -> int | None:
    """Return the table's first row if this column calls it the opening balance."""
    row = min(draft.cells.entries, default=0)
    text = draft.cells.texts(label).get(row, "")
    return row if proposed_role(text) is Role.OPENING else None


def _may_hold_yuan(draft: BlockDraft, label: HeadingLabel) -> bool:
    # Another period's figures have running balances too. A published ledger keeps its reading.
    if OTHER_TIME.search(label.text) and not draft.answers.is_published:
        return False
    is_other = _OTHER_FIGURES.search(label.text) or any(split_at_currencies(label.written))
    return bool(draft.cells.figures(label)) and not is_other


def _explains_balances(draft: BlockDraft, columns: Mapping[str, HeadingLabel], opening: int) -> bool:
    """Return whether each balance is the one above it, plus the money in and minus the money out."""
    if len(columns) < len(_MONEY_ROLES):
        return False
    if side_in(columns["income"].text) == "expense" or side_in(columns["expense"].text) == "income":
        return False
    income, expense, balances = (draft.cells.figures(columns[role]) for role in _MONEY_ROLES)
    rows = sorted({opening, *income, *expense})
    if any(row not in balances for row in rows):
        return False
    changes = [balances[row] - balances[above] for above, row in pairwise(rows)]
    flows = [income.get(row, ZERO) - expense.get(row, ZERO) for row in rows[1:]]
    return any(changes) and changes == flows
