"""Chooses among columns that match the same field, by arithmetic or by asking the clerk.

Such columns are called rivals. ``draft`` is the column mapping in progress. The role ``standard`` is the rate
per unit, ``lead`` the row's main text, such as a transaction's summary.
"""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.language import _, join_list
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field
from generator.importer.recognise.columns.column_sums import (
    are_twins,
    is_in_ratio,
    product_of,
    sums_to,
)
from generator.read.formats.cells.grid import column_name, text_cell
from generator.read.formats.cells.header_names import side_in
from generator.read.formats.cells.normalise_label import without_brackets
from generator.read.grids.columns.column_contents import is_product, take_turns
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.columns.heading_hints import (
    ADDED,
    OTHER_TIME,
    PAID,
    counts_things,
    is_money_column,
)
from generator.read.grids.heading.header_rows import HeadingLabel

# A bank's own summary says how the money went, and the remark beside it what for.
_WAY_OF_PAYING = lazy_regex(
    "(?:网银|跨行|行内|超网|电子|手机)?(?:转[存支账入出]|汇[入出款兑]|[来往]账|现[存支]|代[发付扣收])"
)
# Removing these endings leaves what a column is about: 水稻面积 and 水稻补贴 both give 水稻 (rice).
_MEASURED = lazy_regex("(?:种植|补贴|补助|面积|亩数|数量|标准|金额|资金)+$")


def settle_rivals(draft: BlockDraft) -> None:
    """Reduce the columns that are mapped to each field to at most one."""
    # The amount comes first, since quantities are checked against it.
    for column in sorted(draft.vocabulary.schema.fields, key=lambda column: column.role != "amount"):
        matches = draft.labels_of(column.name)
        if any(mapped.shared for mapped in draft.columns if mapped.field is column):
            continue
        if column.role in ("quantity", "standard"):
            matches = _without_components(draft, matches)
        if len(matches) > 1:
            matches = _without_unchosen(draft, column, matches)
        if column.is_numeric:
            _choose_number_column(draft, column, matches)
        elif len(matches) > 1:
            _choose_text_column(draft, column, matches)
    _drop_misleading_rate(draft)


def _without_components(draft: BlockDraft, matches: Sequence[HeadingLabel]) -> list[HeadingLabel]:
    """Leave out the quantities and rates of parts of the amount: 水稻面积 beside the money for all crops."""
    amount = draft.in_role("amount")
    cells = draft.cells
    if amount is None or not draft.is_of_payments:
        return list(matches)
    stems = {label: _MEASURED.sub("", without_brackets(label.text)[0]) for label in draft.labels}
    money = [
        heading
        for heading in draft.labels
        if stems[heading] and is_money_column(heading, cells, cells.figures(amount))
    ]
    sums = (signs for signs in sums_to(amount, money, cells) if len(signs) > 1 and min(signs.values()) > 0)
    parts = {stems[heading] for heading in next(sums, {})}
    of_parts = [label for label in draft.labels if stems[label] in parts and counts_things(label)]
    if len({stems[label] for label in of_parts}) < 2:
        return list(matches)
    for label in (*matches, *draft.unplaced):
        if stems[label] in parts:
            draft.leave(label, _("The figure of one part only, while the amount is the sum of several"))
    return [label for label in matches if stems[label] not in parts]


def _without_unchosen(
    draft: BlockDraft, column: Field, matches: Sequence[HeadingLabel]
) -> list[HeadingLabel]:
    """Leave out the rivals of a column that the clerk has chosen, and rivals that are empty."""
    chosen = [label for label in matches if draft.vocabulary.is_confirmed(label.upper, label.lower)]
    filled = [
        label
        for label in matches
        if any(not draft.grid.rows[row][label.column].is_blank for row in draft.table.rows)
    ]
    kept = chosen or filled or [matches[0]]
    # A second column of a ledger's expenses, or a list's back pay, adds to its rival and cannot replace it.
    is_side = column in draft.vocabulary.sides.values()
    if chosen and (is_side or (column.role == "amount" and ADDED.search(chosen[0].lower))):
        kept = [label for label in matches if label in chosen or any(draft.cells.figures(label).values())]
    for label in matches:
        if label not in kept:
            draft.leave(
                label, _replaced_reason(chosen[0], column) if chosen else _("has a heading but no content")
            )
    return kept


def _replaced_reason(winner: HeadingLabel, column: Field) -> str:
    return _("“{column}” is taken from column {letters}").format(
        column=column.name, letters=column_name(winner.column)
    )


def _keep(draft: BlockDraft, column: Field, winner: HeadingLabel, rivals: Sequence[HeadingLabel]) -> None:
    if winner not in draft.labels_of(column.name):
        draft.take(winner, column)
    for label in rivals:
        if label != winner:
            draft.leave(label, _replaced_reason(winner, column))


def _ask(draft: BlockDraft, column: Field, matches: Sequence[HeadingLabel]) -> None:
    """Ask once, at one column: to take it or to leave it out are both answers."""
    headings = join_list(f"{column_name(label.column)} {draft.heading(label)}" for label in matches)
    unanswered = [label for label in matches if not draft.vocabulary.is_confirmed(label.upper, label.lower)]
    # The hint offers to take the column that is asked about, so prefer the one that says what was paid.
    paid = [label for label in unanswered if PAID.search(label.lower)]
    asked = (paid or unanswered[1:] or unanswered or matches[1:])[0]
    others = [label for label in matches if label != asked]
    _keep(draft, column, others[0], others)
    is_money = column.role in ("income", "expense", "amount")
    first_hint = _("If these columns must be added up, put their sum in one column") if is_money else ""
    draft.ask("sheet-heading-twice", asked, column=column.name, headings=headings, first_hint=first_hint)


def _choose_number_column(draft: BlockDraft, column: Field, matches: list[HeadingLabel]) -> None:
    if len(matches) == 1 and draft.vocabulary.is_confirmed(matches[0].upper, matches[0].lower):
        return
    is_open = len(matches) > 1 or (draft.is_of_payments and bool(draft.unplaced))
    winner = _paid_quantity(draft, column, matches) if is_open and column.role == "quantity" else None
    if winner is None and len(matches) > 1 and are_twins(draft, matches):
        winner = matches[0]
    if winner is not None:
        _keep(draft, column, winner, matches)
    elif len(matches) > 1:
        _ask(draft, column, matches)


def _paid_quantity(draft: BlockDraft, column: Field, matches: Sequence[HeadingLabel]) -> HeadingLabel | None:
    """Return the quantity with which the item's product holds, or which has one rate in all rows."""
    product = product_of(draft)
    if not product or column.name not in product.of or not matches or not draft.labels_of(product.is_):
        return None
    cells = draft.cells
    amounts = cells.figures(draft.labels_of(product.is_)[0])
    rates = [
        cells.figures(label)
        for name in product.of
        if name != column.name
        for label in draft.labels_of(name)[:1]
    ]
    others = [label for label in draft.unplaced if cells.figures(label) and not OTHER_TIME.search(label.text)]
    counts = [label for label in others if not is_money_column(label, cells, amounts)]
    fitting = []
    for label in (*matches, *counts):
        figures = cells.figures(label)
        if is_product(amounts, [figures, *rates]) if rates else is_in_ratio(amounts, figures):
            fitting.append(label)
    # A heading that names the field comes before one that does not.
    fitting = [label for label in fitting if label in matches] or fitting
    return fitting[0] if fitting and are_twins(draft, fitting) else None


def _drop_misleading_rate(draft: BlockDraft) -> None:
    """Ignore the rate column if rate times quantity is the amount due, not the amount paid."""
    role_labels = [draft.in_role(role) for role in ("amount", "quantity", "standard")]
    amount, quantity, standard = role_labels
    if amount is None or quantity is None or standard is None or not draft.is_of_payments:
        return
    mapped = {column.index for column in draft.columns}
    others = [label for label in draft.labels if label.column not in mapped and label not in draft.unplaced]
    others = [label for label in others if not draft.vocabulary.personal_kind(label.upper, label.lower)]
    if not others:
        return
    cells = draft.cells
    factors = [cells.figures(quantity), cells.figures(standard)]
    if is_product(cells.figures(amount), factors):
        return
    due = next((label for label in others if is_product(cells.figures(label), factors)), None)
    if due is not None:
        why = _("this rate gives column {letters}, not what was paid")
        draft.leave(standard, why.format(letters=column_name(due.column)))


def _choose_text_column(draft: BlockDraft, column: Field, matches: list[HeadingLabel]) -> None:
    mapped = [mapped_column for mapped_column in draft.columns if mapped_column.field is column]
    if column.role == "lead" and take_turns(draft.grid, draft.table.rows, mapped):
        return
    if column.role == "lead" and draft.vocabulary.sides:
        _report_two_entries(draft, matches)
    if column.constraints.get("enum") and column.role != "account":
        _ask(draft, column, matches)
        return
    # The field's own name wins (摘要 over 项目), then a heading that holds it (标的物), else the first.
    # 户主姓名 and 入账日期 hold it too, but may be of another person or day than the heading before them.
    holding = [label for label in matches if column.name in label.text]
    first = holding[0] if holding and column.role not in ("person", "date") else matches[0]
    winner = next((label for label in holding if label.text == column.name), first)
    texts = draft.cells.texts(winner)
    if column.role == "lead" and all(_WAY_OF_PAYING.fullmatch(text) for text in texts.values()):
        winner = next(label for label in matches if label != winner)
        for row in texts.keys() - draft.cells.texts(winner).keys():
            draft.plan.cells[row, winner.column] = text_cell(texts[row])
    _keep(draft, column, winner, matches)
    for label in matches:
        if label != winner:
            draft.say_left(label)


def _report_two_entries(draft: BlockDraft, matches: Sequence[HeadingLabel]) -> None:
    """Report the first row that has a 收入项目 and a 支出项目: as one record, it would lose one of them."""
    by_side = {side_in(label.text): draft.cells.texts(label).keys() for label in matches}
    amounts = [
        draft.cells.figures(heading) for role in ("income", "expense") if (heading := draft.in_role(role))
    ]
    for row in sorted(set(by_side.get("income", ())) & set(by_side.get("expense", ()))):
        if len(amounts) == 2 and all(figures.get(row) for figures in amounts):
            draft.report("sheet-two-entries", row)
            return
