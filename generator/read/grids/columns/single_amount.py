"""Decides whether each entry is income or expense in a ledger with a single amount column.

Income and expense are the two sides. A mark is a cell that names the side: 收 (in), 支 (out), 借 (debit) or
贷 (credit). ``draft`` is the column mapping in progress.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal
from itertools import pairwise

from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.grid import Cell, text_cell
from generator.read.formats.cells.header_names import DEBIT, Vocabulary, side_in
from generator.read.grids.columns.bank_exports import is_bank_export
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.columns.side_words import answered_sides, proved_sides
from generator.read.grids.heading.header_rows import BY_CAPTION, BY_SIGN, HeadingLabel
from generator.read.grids.heading.row_kinds import caption_side

CREDIT = "贷"
_MARKS = {
    DEBIT: lazy_regex(r"借[方记]?[-/(]?(?:D[Rr]?\.?)?\)?|D[Rr]?\.?(?:借)?|[Dd]ebit"),
    CREDIT: lazy_regex(r"贷[方记]?[-/(]?(?:C[Rr]?\.?)?\)?|C[Rr]?\.?(?:贷)?|[Cc]redit"),
    "income": lazy_regex(r"收[入款方]?|[进入来][账帐]?|[转存汇]入|增加?|\+"),
    "expense": lazy_regex("支[出取付]?|付[出款方]?|[出往][账帐]?|[转汇取]出|开支|减少?"),
}
_WORDS = {"income": "收入", "expense": "支出"}
# Used in place of a side if the sign of each amount decides.
_SIGNED = "signed"
_REVERSAL = lazy_regex("冲|退|红字|更正|记错|多记")
_SIGNS = {"income": 1, "expense": -1}


def amount_column(draft: BlockDraft) -> HeadingLabel | None:
    """Return a ledger's single amount column, even if the clerk once mapped it to income or expense.

    Return None if there is no such column or several, or if another column holds income or expense.
    """
    vocabulary = draft.vocabulary
    side_labels = [label for side in vocabulary.sides.values() for label in draft.labels_of(side.name)]
    candidates = []
    for label in (*side_labels, *draft.unplaced):
        is_mapped = label in side_labels
        # "Amount" below "debit" is already income or expense. Reconsider a mapped column only if the clerk
        # mapped it.
        if is_mapped and not vocabulary.is_confirmed(label.upper, label.lower):
            continue
        is_plain = vocabulary.is_amount(label.lower) and not (is_mapped and side_in(label.upper))
        if is_plain or (vocabulary.is_signed_amount(label.text) and draft.cells.figures(label)):
            candidates.append(label)
    if not candidates and len(side_labels) < 2:
        # No heading says "amount", so look for a column whose numbers explain the changes in the balance.
        mapped = [
            label
            for label in side_labels
            if vocabulary.is_confirmed(label.upper, label.lower) and not side_in(label.text)
        ]
        if mapped and draft.answers.confirmed.headings:
            return mapped[0]
        candidates = [
            label for label in (mapped if side_labels else draft.unplaced) if _balance_changes(draft, label)
        ]
    return candidates[0] if len(candidates) == 1 and set(side_labels) <= set(candidates) else None


def mark_of(text: str) -> str:
    """Return "income", "expense", DEBIT or CREDIT if a cell's text means one of them, else ""."""
    return next((mark for mark, pattern in _MARKS.items() if pattern.fullmatch(text)), "")


def marks_in(draft: BlockDraft, amount: HeadingLabel) -> tuple[HeadingLabel, dict[int, str]] | None:
    """Return the column that marks rows as income or expense (or debit or credit), and each row's mark.

    Unless its heading says so, a column qualifies only if most rows have a mark. Return None if none does.
    """
    rows = draft.cells.figures(amount)
    named = [label for label in draft.labels if draft.vocabulary.states_side(label.text) and label != amount]
    categories = draft.labels_of(draft.vocabulary.schema.name_of("category"))
    for label in (*named, *draft.unplaced, *categories):
        marks = {}
        for row, text in draft.cells.texts(label).items():
            mark = mark_of(text)
            if label in named and not mark:
                mark = side_in(text)
            if mark:
                marks[row] = mark
        values = draft.answers.confirmed.values
        if answered := answered_sides(label.written, draft.cells.texts(label), values, draft.vocabulary):
            return label, marks | answered
        if label in named and _holds_categories(draft, label, amount):
            continue
        if marks and (label in named or 2 * len(marks) > len(rows)):
            return label, marks
    return None


def _holds_categories(draft: BlockDraft, label: HeadingLabel, amount: HeadingLabel) -> bool:
    """Return whether a column headed "type" holds categories, only some of which mention a side.

    The running balances must then show which entries are income and which are expense.
    """
    texts = draft.cells.texts(label)
    if any(map(mark_of, texts.values())):
        return False
    changes = _balance_changes(draft, amount)
    return any(changes.get(row) and not side_in(text) for row, text in texts.items())


def place_amount(draft: BlockDraft) -> int | None:
    """Map a ledger's single amount column. Return how to tell income from expense (``TableBlock.sides``).

    The result is None if there is no such column, or if it holds only income or only expenses.
    """
    amount = amount_column(draft)
    if amount is None:
        _place_by_neighbours(draft)
        return None
    sides = draft.vocabulary.sides
    answered = next((side for side, column in sides.items() if amount in draft.labels_of(column.name)), "")
    draft.take(amount, sides["income"])
    changes = _balance_changes(draft, amount)
    figures = draft.cells.figures(amount)
    marks = marks_in(draft, amount)
    # If every row says "debit" while the balance rises and falls, the mark describes the balance. Ignore it.
    # This contains True if a balance moves as its amount's sign says, and False if one moves the other way.
    sign_agreements = {change * figures[row] > 0 for row, change in changes.items()}
    if marks and (len(set(marks[1].values())) > 1 or len(sign_agreements) < 2 or min(figures.values()) < 0):
        return _by_marks(draft, marks[0], marks[1], changes)
    if any(caption_side(draft.grid.rows[row]) for row in draft.table.rows):
        return BY_CAPTION
    side = _stated_side(draft, amount, answered)
    if side in sides and all(change * figures[row] * _SIGNS[side] > 0 for row, change in changes.items()):
        draft.take(amount, sides[side])
        return None
    # A balance that contradicts one sign among many is a typo to report, not a reason to flip it.
    if side == _SIGNED and sign_agreements != {False}:
        if not (answered or changes or _explains_signs(draft, amount)):
            draft.plan.signed_amount = amount
        return BY_SIGN
    if changes:
        _by_balance(draft, amount, changes)
    elif any(figures.values()):
        draft.say("sheet-side-unknown", amount)
    return BY_SIGN


def _explains_signs(draft: BlockDraft, amount: HeadingLabel) -> bool:
    """Return whether the sheet itself shows that the column holds both sides, and is not a list of one."""
    has_plus = any(text.startswith("+") for text in draft.cells.texts(amount).values())
    return has_plus or _is_of_bank(draft) or draft.vocabulary.is_signed_amount(amount.text)


def _place_by_neighbours(draft: BlockDraft) -> None:
    """Map two "amount" columns by their left neighbours: income item, amount, expense item, amount."""
    sides = draft.vocabulary.sides
    sided_labels = [
        (side_in(left.text), label)
        for left, label in pairwise(draft.labels)
        if label in draft.unplaced and draft.vocabulary.is_amount(label.lower)
    ]
    if sorted(side for side, _label in sided_labels) != sorted(sides) or any(map(draft.in_role, sides)):
        return
    for side, label in sided_labels:
        draft.take(label, sides[side])


def _is_of_bank(draft: BlockDraft) -> bool:
    return is_bank_export([*(label.text for label in draft.labels), *draft.above])


def _stated_side(draft: BlockDraft, amount: HeadingLabel, answered: str) -> str:
    """Return "income" or "expense" if that applies to all rows, _SIGNED if signs decide, or "" if unknown.

    The sheet's own text overrides the clerk's answer, which may have been given for another sheet.
    """
    figures = draft.cells.figures(amount)
    texts = draft.cells.texts(amount)
    negative = [row for row, figure in figures.items() if figure < 0]
    is_of_bank = _is_of_bank(draft)
    title_side = next((side for text in (amount.upper, *draft.above) if (side := side_in(text))), "")
    if any(text.startswith("+") for text in texts.values()):
        return _SIGNED
    if answered == "expense" and draft.answers.confirmed.headings and not is_of_bank:
        return title_side or answered
    if negative and (is_of_bank or max(figures.values()) <= 0):
        return _SIGNED
    if draft.vocabulary.is_signed_amount(amount.text):
        return _SIGNED if negative else answered
    # Ignore the other headings of a bank export: it says "purpose" or "payee" for incoming money too.
    labels = [amount] if is_of_bank else draft.labels
    heading_sides = amount_sides(labels, draft.vocabulary, draft.above)
    side = (title_side or answered) if answered else heading_sides.get(amount.column, "")
    rows = (draft.grid.rows[row][draft.first : draft.last + 1] for row in negative)
    if title_side or all(map(_is_reversal, rows)):
        if not side and negative and not draft.answers.is_record:
            return _SIGNED
        return side
    # A minus in a row that is not a reversal marks an expense, unless all rows are stated to be expenses.
    return _SIGNED if side != "expense" or "交易" in amount.text else answered


def _is_reversal(cells: Sequence[Cell]) -> bool:
    return any(_REVERSAL.search(cell.text) for cell in cells)


def _balance_changes(draft: BlockDraft, amount: HeadingLabel) -> dict[int, Decimal]:
    """Return the change in the balance at each row, or {} unless most changes equal the row's amount."""
    balance = draft.in_role("balance")
    if balance is None:
        return {}
    amounts = draft.cells.figures(amount)
    balances = draft.cells.figures(balance)
    rows = [row for row in draft.cells.entries if row in amounts or row in balances]
    candidates = []
    for order in (rows, rows[::-1]):
        changes: dict[int, Decimal] = {}
        for before, row in pairwise(order):
            if amounts.get(row) and before in balances and row in balances:
                changes[row] = balances[row] - balances[before]
        if order and amounts.get(first := order[0]) and first in balances:
            steps = {balances[first] - opening for opening in draft.answers.openings()}
            if len(fitting := [step for step in steps if abs(step) == abs(amounts[first])]) == 1:
                changes[first] = fitting[0]
        fits = sum(abs(change) == abs(amounts[row]) for row, change in changes.items())
        candidates.append((fits, changes if 2 * fits > len(changes) else {}))
    # Equal amounts fit both row orders, with income and expense swapped. The dates then decide the order.
    if candidates[0][0] == candidates[1][0] and _is_newest_first(draft, rows):
        return candidates[1][1]
    return max(candidates, key=lambda candidate: candidate[0])[1]


def _is_newest_first(draft: BlockDraft, rows: Sequence[int]) -> bool:
    day = draft.in_role("date")
    texts = draft.cells.texts(day) if day else {}
    days = [[int(part) for part in re.findall("[0-9]+", texts[row])] for row in rows if row in texts]
    return bool(days) and days[0] > days[-1]


def _by_balance(draft: BlockDraft, amount: HeadingLabel, changes: Mapping[int, Decimal]) -> None:
    """Give each amount the sign of its balance change; report rows whose side nothing shows.

    A row without a balance before it takes the side that the other rows prove for the word of its type.
    """
    balance = draft.in_role("balance")
    balances = draft.cells.figures(balance) if balance else {}
    figures = draft.cells.figures(amount)
    ends = (min(figures), max(figures))
    proved: dict[int, str] = {}
    for label in draft.labels:
        if draft.vocabulary.states_side(label.text):
            proved |= proved_sides(draft.cells.texts(label), changes)
    for row, figure in figures.items():
        text = draft.cells.texts(amount)[row]
        if change := changes.get(row):
            if change * figure < 0:
                draft.plan.cells[row, amount.column] = text_cell(
                    text[1:] if text[0] == "-" else f"-{text.lstrip('+')}"
                )
        elif figure > 0 and text[0] != "+" and not (row in ends and balances.get(row) == figure):
            if row not in proved:
                draft.report("sheet-side-open", row, amount.column)
            elif proved[row] == "expense":
                draft.plan.cells[row, amount.column] = text_cell(f"-{text}")


def _by_marks(
    draft: BlockDraft, label: HeadingLabel, marks: Mapping[int, str], changes: Mapping[int, Decimal]
) -> int:
    """Replace each mark, such as "debit", by the word for income or expense. Return the marks' column."""
    draft.leave(label, _("used to tell income from expense"))
    side_by_mark = {side: side for side in _WORDS}
    if {DEBIT, CREDIT} & set(marks.values()):
        debit = _side_of_debit(draft, label, marks, changes)
        side_by_mark |= {DEBIT: debit, CREDIT: "income" if debit == "expense" else "expense"}
    amount = draft.in_role("income")
    figures = draft.cells.figures(amount) if amount else {}
    paid = [row for row, mark in marks.items() if side_by_mark[mark] == "expense" and figures.get(row)]
    # If every row marked as an expense also has a minus, the minus is redundant and is not a reversal.
    is_repeated = all(figures[row] < 0 and changes.get(row, -1) < 0 for row in paid)
    if amount is not None and is_repeated and (len(paid) > 1 or changes or _is_of_bank(draft)):
        for row in paid:
            draft.plan.cells[row, amount.column] = text_cell(draft.cells.texts(amount)[row].lstrip("-−"))
    for row, mark in marks.items():
        draft.plan.cells[row, label.column] = text_cell(_WORDS[side_by_mark[mark]])
    return label.column


def _side_of_debit(
    draft: BlockDraft, label: HeadingLabel, marks: Mapping[int, str], changes: Mapping[int, Decimal]
) -> str:
    """Return whether debit means "income" or "expense".

    The running balances decide first. Failing that, debit is an expense in a bank export. Otherwise use the
    clerk's answer, or ask for one.
    """
    # A vote is True if the row shows that a debit raises the balance. The majority decides.
    votes = [
        (change > 0) == (marks[row] == DEBIT)
        for row, change in changes.items()
        if marks.get(row) in (DEBIT, CREDIT)
    ]
    if 2 * sum(votes) != len(votes):
        return "income" if 2 * sum(votes) > len(votes) else "expense"
    if _is_of_bank(draft):
        return "expense"
    texts = draft.cells.texts(label)
    written = next((texts[row] for row, mark in marks.items() if mark == DEBIT and row in texts), DEBIT)
    answered = (word for word in (written, DEBIT) if draft.vocabulary.is_confirmed("", word))
    answer = next((draft.vocabulary.field_of("", word) for word in answered), None)
    if answer is None or answer.role not in _WORDS:
        draft.say("sheet-debit-unknown", label, heading=written)
        return "income"
    return str(answer.role)


def amount_sides(
    labels: Sequence[HeadingLabel], vocabulary: Vocabulary, around: Iterable[str]
) -> dict[int, str]:
    """Return {column index: "income" or "expense"} for a sole amount column, or {} if no text says which.

    ``around`` are the titles and the sheet and file names, nearest first.
    """
    fields = [vocabulary.field_of(label.upper, label.lower) for label in labels]
    amounts = [
        label
        for label, field in zip(labels, fields, strict=True)
        if field is None and vocabulary.is_amount(label.lower)
    ]
    side_fields = [field for field in fields if field is not None and field in vocabulary.sides.values()]
    if len(amounts) != 1 or side_fields:
        return {}
    headings = "".join(label.text for label in labels)
    side = next(
        (named_side for text in (amounts[0].upper, headings, *around) if (named_side := side_in(text))), ""
    )
    return {amounts[0].column: side} if side else {}
