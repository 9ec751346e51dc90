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
    DEDUCTED,
    DUE,
    OTHER_TIME,
    OWN_COST,
    PAID,
    PART,
    TOTAL,
    counts_things,
    is_money_column,
)
from generator.read.grids.heading.header_rows import HeadingLabel

# A bank's own summary says how the money went, and the remark beside it what for.
_WAY_OF_PAYING = lazy_regex(
    "(?:网银|跨行|行内|超网|电子|手机)?(?:转[存支账入出]|汇[入出款兑]|[来往]账|现[存支]|代[发付扣收])"
)
# The heading of a total or of a subsidy, such as 合计 or 补贴金额.
_SUM_PAID = lazy_regex(
    r"(?:.*[合小总共]计|总[金]?额|总数|.*(?:[补津]贴|补[助偿]|奖补|发放).*)(?:金额)?(?:\(.*\))?"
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
    for label in matches:
        if label not in kept:
            draft.leave(
                label, _replaced_reason(kept[0], column) if chosen else _("has a heading but no content")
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
    """Ask once, at the second column: to take it or to leave it out are both answers."""
    headings = join_list(f"{column_name(label.column)} {draft.heading(label)}" for label in matches)
    _keep(draft, column, matches[0], matches[2:])
    draft.ask("sheet-heading-twice", matches[1], column=column.name, headings=headings)


def _choose_number_column(draft: BlockDraft, column: Field, matches: list[HeadingLabel]) -> None:
    cells, vocabulary = draft.cells, draft.vocabulary
    if len(matches) == 1 and vocabulary.is_confirmed(matches[0].upper, matches[0].lower):
        return
    allow_unmapped = column.role in ("amount", "quantity") and draft.is_of_payments
    if len(matches) < 2 and not (allow_unmapped and draft.unplaced):
        return
    others = [label for label in draft.unplaced if cells.figures(label) and not OTHER_TIME.search(label.text)]
    amount = draft.in_role("amount")
    amounts = cells.figures(amount) if amount else {}
    money = [label for label in others if is_money_column(label, cells, amounts)]
    paid_out = [label for label in money if not OWN_COST.search(label.text)]
    if column.role == "quantity":
        winner = _by_product(draft, column, matches, [label for label in others if label not in money])
    else:
        winner = _by_sum(
            draft, matches, paid_out if allow_unmapped else others, allow_unmapped=allow_unmapped
        )
    if winner is None and matches and are_twins(draft, matches):
        winner = matches[0]
    if winner is None and len(matches) > 1 and column.role != "quantity":
        winner = _by_product(draft, column, matches, ())
    if winner is not None:
        _keep(draft, column, winner, matches)
    elif len(matches) > 1:
        _ask(draft, column, matches)


def _by_sum(
    draft: BlockDraft,
    matches: Sequence[HeadingLabel],
    others: Sequence[HeadingLabel],
    *,
    allow_unmapped: bool,
) -> HeadingLabel | None:
    """Return the column that is worked out from the others: what was paid, or the total of parts.

    应发 ＝ 扣款 ＋ 实发 holds as well as 合计 ＝ 甲 ＋ 乙, so the words must say which way a sum runs. With
    ``allow_unmapped`` the column may be one of ``others``, whose headings name no field.
    """
    cells = draft.cells
    terms = [*matches, *others]
    candidates = [
        label for label in (terms if allow_unmapped else matches) if not DEDUCTED.search(label.lower)
    ]
    for label in sorted(candidates, key=lambda label: (not PAID.search(label.lower), -label.column)):
        for signs in sums_to(label, terms, cells):
            less = [term for term, sign in signs.items() if sign < 0]
            rivals = [claim for claim in matches if claim != label]
            if len(signs) == 1 and (label not in matches or not TOTAL.search(label.lower)):
                continue
            if not less:
                is_result = _is_total(draft, label, list(signs), rivals)
            else:
                is_net = PAID.search(label.lower) or all(DEDUCTED.search(term.lower) for term in less)
                is_result = bool(is_net) and not any(PAID.search(rival.lower) for rival in rivals)
            if is_result:
                _ignore_terms(draft, label, list(signs))
                return label
    return None


def _is_total(
    draft: BlockDraft, label: HeadingLabel, parts: Sequence[HeadingLabel], rivals: Sequence[HeadingLabel]
) -> bool:
    """Return whether a sum of ``parts`` is the figure that counts, and none of the ``rivals`` is."""
    if _cannot_be_total(draft, label, parts, rivals):
        return False
    is_paid_now = PAID.search(label.lower) is not None
    is_named = draft.vocabulary.field_of(label.upper, label.lower) is not None
    if draft.is_of_payments and not (is_named or is_paid_now or _SUM_PAID.fullmatch(label.lower)):
        return False  # of a 总费用 (total cost), perhaps only one part was paid out
    if is_paid_now:
        return True
    if TOTAL.search(label.lower):
        if is_named or not rivals:
            return True
        # A total replaces a column headed as the amount only if its other terms were clearly paid too.
        return all(part in rivals or ADDED.search(part.lower) or PART.search(part.lower) for part in parts)
    # A computed column is right of its terms; one left of them may be the amount due, not the amount paid.
    is_last = all(part.column < label.column for part in parts)
    are_parts = all(part.upper or PART.search(part.lower) for part in parts)
    is_only_sum = are_parts and not rivals and not DUE.search(label.lower)
    return is_named and (is_last or is_only_sum)


def _cannot_be_total(
    draft: BlockDraft, label: HeadingLabel, parts: Sequence[HeadingLabel], rivals: Sequence[HeadingLabel]
) -> bool:
    """Return whether the other columns show that a sum is not the amount paid in this period."""
    if any(PAID.search(other.lower) or DEDUCTED.search(other.lower) for other in (*parts, *rivals)):
        return True
    is_paid_now = PAID.search(label.lower) is not None
    of_other_periods = (draft.is_of_other_period(part) and not ADDED.search(part.text) for part in parts)
    if not is_paid_now and any(of_other_periods):
        return True  # for example, the third plus the fourth quarter in the list of one quarter
    whole = draft.cells.figures(label)
    return any(
        figure > whole.get(row, 0) for rival in rivals for row, figure in draft.cells.figures(rival).items()
    )


def _ignore_terms(draft: BlockDraft, result: HeadingLabel, terms: Sequence[HeadingLabel]) -> None:
    why = _("checked in every row: it is counted in column {letters}").format(
        letters=column_name(result.column)
    )
    for label in terms:
        if label in draft.unplaced:
            draft.leave(label, why)


def _by_product(
    draft: BlockDraft, column: Field, matches: Sequence[HeadingLabel], others: Sequence[HeadingLabel]
) -> HeadingLabel | None:
    """Return the column with which the item's product holds, or which has one rate in all rows."""
    product = product_of(draft)
    if not product or column.name not in (*product.of, product.is_) or not matches:
        return None
    cells = draft.cells
    fitting = []
    for label in (*matches, *others):
        figures = {
            name: cells.figures(heading)
            for name in (*product.of, product.is_)
            for heading in draft.labels_of(name)[:1]
        }
        figures[column.name] = cells.figures(label)
        factors = [figures[name] for name in product.of if name in figures]
        if product.is_ not in figures or not factors:
            return None
        if len(factors) == len(product.of):
            fits = is_product(figures[product.is_], factors)
        else:
            fits = column.role == "quantity" and is_in_ratio(figures[product.is_], figures[column.name])
        if fits:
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
        winner = next((label for label in matches if _is_uncontradicted(draft, column, label, matches)), None)
        if winner is None:
            _ask(draft, column, matches)
        else:
            _keep(draft, column, winner, matches)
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


def _is_uncontradicted(
    draft: BlockDraft, column: Field, label: HeadingLabel, matches: Sequence[HeadingLabel]
) -> bool:
    """Return whether a column of enum values is nowhere contradicted by a rival that is as explicit.

    出租 is a value and prevails over 正常使用, which is only an alias; 闲置 beside 自用 is a conflict.
    """
    allowed = column.constraints["enum"]

    def meant(text: str) -> tuple[int, str]:
        """Return how explicit a cell is (2 for the value itself, 1 for an alias, else 0), and its value."""
        word = text if text in allowed else draft.answers.spellings.get((column.name, text), "")
        if not word:
            return 0, word
        return (2 if word in text else 1), word

    texts = draft.cells.texts(label)
    for rival in matches:
        for row, text in draft.cells.texts(rival).items():
            explicitness, word = meant(texts.get(row, ""))
            rival_explicitness, rival_word = meant(text)
            if word != rival_word and explicitness <= rival_explicitness:
                return False
    return True
