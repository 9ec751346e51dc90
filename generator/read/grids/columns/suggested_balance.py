"""Tests by arithmetic whether a column such as Net is a ledger's running balance.

The glossary has words for a closing row, such as Net and End. Above a column, they mean other things too.
``draft`` is the column mapping in progress.
"""

from __future__ import annotations

from generator.core.language import _
from generator.core.values.table import ZERO
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.normalise_label import without_brackets
from generator.read.grids.columns.column_contents import figure_in
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.heading.header_rows import HeadingLabel

# The glossary's translation of every word for a closing row.
_CLOSING_ROW = "本月结余"


def only_suggests_balance(heading: str, vocabulary: Vocabulary) -> bool:
    """Return whether a heading is a word for a closing row that does not itself say "balance"."""
    translated = vocabulary.in_chinese(heading)
    if translated == heading or without_brackets(translated)[0] != _CLOSING_ROW:
        return False
    return "balance" not in heading.lower() and "余" not in heading


def release_unproved_balance(draft: BlockDraft) -> None:
    """Undo the mapping of a column whose heading only suggests a balance, unless its figures agree."""
    for label in draft.labels_of(draft.vocabulary.schema.name_of("balance")):
        if not only_suggests_balance(label.written, draft.vocabulary) or _is_running_balance(draft, label):
            continue
        if _repeats_amounts(draft, label):
            draft.leave(label, _("only the difference between each row's money in and money out"))
        else:
            draft.release(label)
            draft.unplaced.append(label)


def _is_running_balance(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether most figures differ from another one of the column by an amount in their own row."""
    amounts = [draft.cells.figures(other) for other in draft.labels if other != label]
    entries = [row for row in draft.cells.entries if any(column.get(row) for column in amounts)]
    balances = draft.cells.figures(label)
    rows = [row for row in entries if row in balances]
    if entries and 2 * len(rows) <= len(entries):
        # Balances that are stated only now and then are compared with the entries by a later check.
        return bool(balances) or not draft.cells.texts(label)
    earlier = {figure_in(draft.grid.rows[row][label.column]) for row in draft.table.rows}
    earlier |= {*balances.values(), *draft.answers.openings()}
    explained = 0
    for row in rows:
        # An amount that equals the figure beside it explains nothing: both may be the same payment.
        steps = {abs(column.get(row, ZERO)) for column in amounts} - {ZERO, abs(balances[row])}
        explained += any(balances[row] + sign * step in earlier for step in steps for sign in (1, -1))
    # The first balance of each book follows no other. A committed file with nothing more may be published.
    testable = len(rows) - _count_books(draft)
    if testable <= 0:
        return explained > 0 or (bool(rows) and draft.answers.is_record)
    return 2 * explained >= testable


def _count_books(draft: BlockDraft) -> int:
    labels = filter(None, map(draft.in_role, ("entity", "account")))
    names = [draft.cells.texts(label) for label in labels]
    return len({tuple(texts.get(row) for texts in names) for row in draft.cells.entries})


def _repeats_amounts(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether a column is the money in less the money out of each row."""
    income = draft.in_role("income")
    expense = draft.in_role("expense")
    if income is None or expense is None:
        return False
    received, paid, figures = map(draft.cells.figures, (income, expense, label))
    return bool(figures) and all(
        received.get(row, ZERO) - paid.get(row, ZERO) == figure for row, figure in figures.items()
    )
