"""Inspects unmapped columns, and decides whether to ignore each or ask the clerk about it.

``draft`` is the column mapping in progress; ``vocabulary.sides`` (income and expense) is set for ledgers. A
register is a table that is neither a ledger nor a list of payments, such as assets or contracts.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from decimal import Decimal
from itertools import combinations

from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field
from generator.importer.recognise.columns.column_sums import (
    are_equal,
    are_twins,
    is_in_ratio,
    sums_to,
)
from generator.importer.recognise.columns.other_columns import take_likely
from generator.importer.recognise.meanings.payment_states import (
    is_all_done,
    report_states,
    says_settled,
)
from generator.importer.recognise.meanings.remark_meanings import report_remarks
from generator.importer.recognise.row_batches import DAY_OF_PAYING
from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.counted_units import rate_units
from generator.read.formats.cells.grid import Grid, text_cell
from generator.read.formats.cells.header_names import Vocabulary, is_serial
from generator.read.formats.cells.normalise_label import folded, normalise_label
from generator.read.formats.cells.quoting import is_long_number
from generator.read.formats.cells.title_dates import find_dates
from generator.read.formats.cells.units import MEASURES, measure_in, money_factor
from generator.read.formats.money.currencies import is_foreign_currency
from generator.read.grids.columns.bank_exports import is_bank_export
from generator.read.grids.columns.column_contents import is_product
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.columns.heading_hints import (
    ADDED,
    DEDUCTED,
    OF_OTHERS,
    OTHER_TIME,
    OWN_COST,
    PAID,
    REPAID,
    TOTAL,
    counts_things,
    is_money_column,
    names_money,
)
from generator.read.grids.columns.mapped_headings import heads_people
from generator.read.grids.columns.supplements import may_be_part
from generator.read.grids.columns.vouchers.money_accounts import account_named
from generator.read.grids.heading.header_rows import HeadingLabel
from generator.read.grids.heading.split_tables import SheetTable

_MONTH = lazy_regex(r"(?:([12][0-9]{3})[-./年]?)?(0?[1-9]|1[0-2])(月份?)?")
# Money that changes none of a register's figures.
_UNRELATED_MONEY = lazy_regex("押金|保证金|质保金|残值|[年月]折旧")
# What was paid too much or too little at another time is settled with this payment.
_ADJUSTMENT = lazy_regex("^(?!.*(?:累计|已)).*(?:扣[回除减款]|[抵代应]扣|追回|补发)")
_MONTHS_PAID = lazy_regex("月数|几个月|个月")
_OF_OWNER = lazy_regex("(?:产权|权属|所有)(?!.*[证号])|归属")
_MAX_PAYMENT_RUN_DAYS = 45
_MONEY = ("income", "expense", "amount", "balance")
_VOUCHER = lazy_regex(r"[^\W\d_]{0,3}[-第]?[0-9]{1,6}号?")


def check_dropped_columns(draft: BlockDraft) -> None:
    """Map, ignore or ask about every column that is still undecided."""
    for check in (read_unit_column, _map_enum_column):
        for label in list(draft.unplaced):
            check(draft, label)
    for label in list(draft.unplaced):
        vocabulary = draft.vocabulary
        is_hushed = folded(label.text) in map(folded, vocabulary.schema.unshown)
        is_unpublished = is_hushed or vocabulary.is_unshown(label.upper, label.lower)
        may_be_field = not (is_unpublished or _is_count(draft, label) or _names_party(draft, label))
        if draft.is_of_payments:
            # Any column of a list, even that of the signatures, may say what was actually paid.
            report_remarks(draft, label)
        if report_states(draft, label) or is_all_done(draft, label):
            draft.leave(label, _("a status, for which the site has no column"))
        elif (may_be_field and may_be_missing(draft, label)) or _resembles_figure(draft, label):
            draft.ask_for_field(label)
        elif content := _significant_content(draft, label):
            draft.ask("sheet-column-matters", label, holds=content, **_supplement_hints(draft, label))
        elif is_unpublished:
            if "科目" in label.text and vocabulary.sides:
                why = _("an account, used only to choose the category")
            else:
                why = _("Handled by, approved by, receipts and the like: the pages have no such column")
            draft.leave(label, why)
        elif _holds_personal_numbers(draft, label):
            draft.leave(label, _("personal information, not read"))
            draft.report("sheet-personal-column", None, label.column, kind=_("long numbers"))
        else:
            draft.leave(label, _("the page has no such column"))
            draft.say_left(label)
            if not draft.is_of_payments:
                report_remarks(draft, label)


def _resembles_figure(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether a column of figures has the name of a missing field in its heading: 水稻种植面积."""
    fields = draft.vocabulary.schema.fields
    missing = [field.name for field in fields if field.is_numeric and not draft.labels_of(field.name)]
    if draft.vocabulary.sides or not draft.cells.figures(label):
        return False
    return draft.vocabulary.likely(label.text, missing) is not None


def _supplement_hints(draft: BlockDraft, label: HeadingLabel) -> dict[str, str]:
    """Return how to prove that a list's unexplained money was paid; nothing for any other column."""
    if not (draft.is_of_payments and _is_unexplained_money(draft, label)) or not may_be_part(draft, label):
        return {}
    if DEDUCTED.search(label.lower) or TOTAL.search(label.lower) or rate_units(label.text):
        return {}
    return {
        "option_hint": _(
            "If this money was paid on top of the amounts, give the total of both with --against"
        ),
        "first_hint": _("If this money was paid on top of the amounts, add a column with each row's total"),
    }


def _holds_personal_numbers(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether a column of a list of persons has only long numbers, such as bank accounts."""
    texts = draft.cells.texts(label).values()
    are_numbers = all(is_long_number(text) and text.replace("-", "").isdigit() for text in texts)
    return draft.vocabulary.of_persons and bool(texts) and are_numbers


def _names_party(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether a column is headed as people in a ledger that has its descriptions elsewhere."""
    vocabulary = draft.vocabulary
    return bool(vocabulary.sides and draft.in_role("lead")) and heads_people(label.text, vocabulary)


def _is_count(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether a column counts things in a list, or in a ledger that has its amounts."""
    has_both = draft.in_role("income") is not None and draft.in_role("expense") is not None
    is_counted = draft.is_of_payments or (has_both and "数" in label.lower and "号" not in label.text)
    return is_counted and counts_things(label)


def _map_enum_column(draft: BlockDraft, label: HeadingLabel) -> None:
    """Map a column whose cells are all values of a field that has no column."""
    texts = set(draft.cells.texts(label).values())
    if not texts or OF_OTHERS.search(label.text) or _is_of_bank(draft):
        return
    fitting = []
    for column in draft.vocabulary.schema.fields:
        allowed = column.constraints.get("enum", ())
        if not allowed or draft.labels_of(column.name) or column.name in draft.plan.stated:
            continue
        if column.role == "account":
            fits = all(map(account_named, texts)) and not _is_one_account(draft, texts)
        elif column.role == "entity":
            fits = all(text in allowed or (column.name, text) in draft.answers.spellings for text in texts)
            # One body in every row may be who approved it, unless the heading says otherwise.
            is_named = draft.vocabulary.likely(label.text, [column.name]) is not None
            fits = fits and (len(texts) > 1 or is_named)
        else:
            # 是 and 否 answer any question, and a ledger's 科目 is not yet a category.
            fits = texts <= set(allowed) - {"是", "否"} and "科目" not in label.text
        if fits:
            fitting.append(column)
    if len(fitting) == 1:
        column = fitting[0]
        take_likely(draft, label, column)
        if column.role == "account":
            for row, text in draft.cells.texts(label).items():
                draft.plan.cells[row, label.column] = text_cell(account_named(text))


def _is_of_bank(draft: BlockDraft) -> bool:
    return bool(draft.vocabulary.sides) and is_bank_export(
        [*(label.text for label in draft.labels), *draft.above]
    )


def _is_one_account(draft: BlockDraft, texts: set[str]) -> bool:
    """Return whether a title names the account, and the column names another one or the same throughout."""
    named = {account for account in ("现金", "银行") if any(account in text for text in draft.above)}
    return len(named) == 1 and len(set(map(account_named, texts))) == 1


def _significant_content(draft: BlockDraft, label: HeadingLabel) -> str:
    """Return what a column holds that may change the meaning of the table's figures, or ""."""
    if draft.is_of_payments and (_has_other_months(draft, label) or _has_other_days(draft, label)):
        return _("months outside this period")
    if draft.is_of_payments and _has_other_categories(draft, label):
        return _("a different category from the title")
    if draft.is_of_payments and _has_unexplained_months(draft, label):
        return _("a number of months, and it is unclear whether the amounts are for one month or all")
    if draft.is_of_payments and _changes_quantity(draft, label):
        return _("quantities that were added or subtracted to calculate the amounts")
    if draft.vocabulary.sides and not OF_OTHERS.search(label.text) and not _is_of_bank(draft):
        accounts = {account_named(text) for text in draft.cells.texts(label).values()}
        if accounts == {"现金", "银行"} and draft.in_role("account") is None:
            return _("two accounts, cash and bank")
    if draft.is_of_payments and _is_unexplained_money(draft, label) and rate_units(label.text):
        return _("a rate that does not give the amounts")
    if (draft.is_of_payments or draft.vocabulary.sides) and _is_unexplained_money(draft, label):
        return _("amounts that do not add up with the other columns")
    is_register = not draft.is_of_payments and not draft.vocabulary.sides
    if is_register and _is_unreconciled_money(draft, label):
        return _("amounts that do not add up with the other columns")
    if is_register and says_settled(draft, label):
        return _("which rows are settled, disposed of or ended")
    if is_register and _OF_OWNER.search(label.text) and len(set(draft.cells.texts(label).values())) > 1:
        return _("who owns each row")
    return ""


def _has_unexplained_months(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether a column counts several months, and no product shows that the amounts hold them."""
    amount = draft.in_role("amount")
    months = draft.cells.figures(label)
    if amount is None or not _MONTHS_PAID.search(label.text) or set(months.values()) <= {0, 1}:
        return False
    amounts = draft.cells.figures(amount)
    other_labels = [heading for heading in draft.labels if heading not in (label, amount)]
    others = list(filter(None, map(draft.cells.figures, other_labels)))
    factors = (*combinations(others, 1), *combinations(others, 2))
    is_due = any(is_product(due, [months, *factor]) for due in (amounts, *others) for factor in factors)
    # Amounts that differ just as the months do are one rate times the months.
    return not is_due and not (len(set(months.values())) > 1 and is_in_ratio(amounts, months))


def _has_other_categories(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether a column gives some persons another category than the title gives all."""
    schema = draft.vocabulary.schema
    kind = schema.name_of("category")
    if kind is None or draft.labels_of(kind):
        return False
    allowed = schema.field_named(kind).constraints.get("enum", ())
    texts = set(draft.cells.texts(label).values())
    named = {text if text in allowed else draft.answers.spellings.get((kind, text)) for text in texts}
    for word in named:
        if not word or word == draft.plan.stated.get(kind):
            continue
        if not any(word[:2] in text for text in draft.above):
            return True
    return False


def _is_unreconciled_money(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether a register's column holds money that no sum or product ties to the published figures."""
    cells = draft.cells
    indexes = {
        column.index for column in draft.columns if column.field.unit == "元" or column.field.is_foreign_money
    }
    money = [heading for heading in draft.labels if heading.column in indexes]
    figures = cells.figures(label)
    if (
        not money
        or not any(figures.values())
        or not names_money(label)
        or _UNRELATED_MONEY.search(label.text)
    ):
        return False
    if draft.vocabulary.is_unshown(label.upper, label.lower):
        return False
    others = [heading for heading in draft.labels if heading != label and cells.figures(heading)]
    if REPAID.search(label.text):
        # Only a remainder is reconciled by a repayment, although 金额 ＝ 已还 ＋ 尚欠 also holds for the
        # original amount.
        remainders = [heading for heading in money if REPAID.search(heading.text) or "欠" in heading.text]
        return not any(
            label in signs for heading in remainders for signs in sums_to(heading, [label, *others], cells)
        )
    if OTHER_TIME.search(label.text):
        return False
    for heading in money:
        if any(label in signs for signs in sums_to(heading, [label, *others], cells)):
            return False
        if any(is_product(cells.figures(heading), [figures, cells.figures(count)]) for count in others):
            return False
    return True


def _has_other_days(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether a list's days of payment lie further apart than one round of payment takes."""
    if draft.span is None or not DAY_OF_PAYING.fullmatch(label.lower.strip()):
        return False
    first, last = draft.span
    texts = set(draft.cells.texts(label).values())
    days = [span[0] for text in texts for span in find_dates(text).spans]
    is_outside = any(not first <= day <= last for day in days)
    return is_outside and (max(days) - min(days)).days > _MAX_PAYMENT_RUN_DAYS


def _changes_quantity(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether the amounts follow the quantity only once this column is added or taken off."""
    amount = draft.in_role("amount")
    quantity = draft.in_role("quantity")
    if amount is None or quantity is None or not draft.cells.figures(label):
        return False
    amounts, quantities, changes = map(draft.cells.figures, (amount, quantity, label))
    changed = (
        {row: quantity + sign * changes.get(row, 0) for row, quantity in quantities.items()}
        for sign in (1, -1)
    )
    return not is_in_ratio(amounts, quantities) and any(is_in_ratio(amounts, counts) for counts in changed)


def _has_other_months(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether a column puts some rows into the table's period and others outside it."""
    if draft.span is None or re.search("出生|起|始|止|享受|纳入|申请|批|购|数$", label.text):
        return False
    first, last = ((day.year, day.month) for day in draft.span)
    inside = set()
    for text in set(draft.cells.texts(label).values()):
        match = _MONTH.fullmatch(text)
        spans = find_dates(text if "年" in text else f"{first[0]}年{text}").spans if "季" in text else ()
        if match and (match[1] or match[3] or "月" in label.text):
            inside.add(first <= (int(match[1] or first[0]), int(match[2])) <= last)
        elif spans:
            inside.add(first <= (spans[0][0].year, spans[0][0].month) <= last)
        else:
            return False
    return len(inside) > 1


def _is_unexplained_money(draft: BlockDraft, label: HeadingLabel) -> bool:
    cells, vocabulary = draft.cells, draft.vocabulary
    money = [heading for role in ("amount", "income", "expense") if (heading := draft.in_role(role))]
    if not money or not cells.figures(label):
        return False
    if OTHER_TIME.search(label.text) and not (draft.is_of_payments and _ADJUSTMENT.search(label.text)):
        return False
    amounts = {row: figure for heading in money for row, figure in cells.figures(heading).items() if figure}
    if vocabulary.is_unshown(label.upper, label.lower) or not is_money_column(label, cells, amounts):
        return False
    if are_equal(cells.figures(label), amounts) and (vocabulary.sides or are_twins(draft, [money[0], label])):
        return False
    if vocabulary.sides:
        # Beside a single amount, a column that fills the other entries is the other side. The first row
        # is ignored, because it may be an opening balance.
        if len(money) == 1:
            other_entries = (row for row in cells.entries[1:] if row not in amounts)
            if any(map(cells.figures(label).get, other_entries)):
                return True
        # A running balance would break if the column were part of the entries.
        return draft.in_role("balance") is None
    return _may_change_amount(draft, label, money[0], amounts)


def _may_change_amount(
    draft: BlockDraft, label: HeadingLabel, amount: HeadingLabel, amounts: Mapping[int, Decimal]
) -> bool:
    """Return whether an unmapped money column of a list suggests that ``amount`` is not what was paid."""
    cells = draft.cells
    if OWN_COST.search(label.text):
        return False
    if any(located.finding.code == "sheet-heading-twice" for located in draft.plan.findings):
        return False
    if PAID.search(amount.lower):
        return label.column > amount.column and bool(ADDED.search(label.lower))
    is_change = any(words.search(label.lower) for words in (DEDUCTED, ADDED, PAID))
    if draft.vocabulary.is_confirmed(amount.upper, amount.lower):
        if label.column < amount.column:
            return False
        # The clerk's answer about one column says nothing about the next, unless a sum ties the two.
        if any(label in signs and len(signs) > 1 for signs in sums_to(amount, draft.labels, cells)):
            return is_change
    factors = [
        cells.figures(heading)
        for heading in (draft.in_role("quantity"), draft.in_role("standard"))
        if heading
    ]
    if len(factors) == 2 and is_product(amounts, factors):
        return is_change or label.column > amount.column or bool(TOTAL.search(label.lower))
    # The column is only a rate if multiplying it by another column gives the amount.
    counts = [cells.figures(heading) for heading in draft.labels if heading not in (label, amount)]
    return is_change or not any(is_product(amounts, [cells.figures(label), count]) for count in counts)


def read_unit_column(draft: BlockDraft, label: HeadingLabel) -> None:
    """Write a row's unit of money beside its amounts; report a unit that no field counts in."""
    texts = draft.cells.texts(label)
    units = set(texts.values())
    numeric = [column for column in draft.columns if column.field.is_numeric and column.field.unit]
    money = [column for column in numeric if column.field.unit == "元"]
    is_of_money = label.text.endswith("单位") and any(map(money_factor, units))

    def is_not_yuan(unit: str) -> bool:
        return is_foreign_currency(unit) or (is_of_money and "元" not in unit)

    if money and (foreign := next(filter(is_not_yuan, sorted(units)), "")):
        draft.ask("sheet-unit", label, unit=foreign, column=money[0].field.name, expected="元")
    elif money and units and all(money_factor(unit) for unit in units):
        draft.leave(label, _("the unit of each row's amounts"))
        _append_units(draft, texts, [column.index for column in money])
    elif units and all(measure_in(f"1{unit}") in MEASURES for unit in units):
        # Only the figure beside the unit is counted in it.
        for column in numeric:
            other = sorted(units - {column.field.unit})
            if other and column not in money and abs(column.index - label.column) == 1:
                draft.ask(
                    "sheet-unit", label, unit=other[0], column=column.field.name, expected=column.field.unit
                )
                return


def _append_units(draft: BlockDraft, units: Mapping[int, str], columns: list[int]) -> None:
    """Append each row's unit to its bare numbers in ``columns``, so that no title or heading scales them."""
    for row, unit in units.items():
        for column in columns:
            cell = draft.grid.rows[row][column]
            text = cell.text.strip() if cell.number is None else f"{cell.number:f}"
            if text[-1:].isdigit():
                draft.plan.cells[row, column] = text_cell(text + unit)


def may_be_missing(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether an unknown heading may be that of a column which the table lacks."""
    taken = {column.field.name for column in draft.columns} | draft.supplied
    return may_match_unmapped_field(draft.grid, label, draft.table, draft.vocabulary, taken)


def may_match_unmapped_field(
    grid: Grid, label: HeadingLabel, table: SheetTable, vocabulary: Vocabulary, taken: Collection[str]
) -> bool:
    """Return whether a heading and its cells may be those of a column that is not ``taken``."""
    unmapped = [
        field for field in vocabulary.schema.fields if field.name not in taken and not is_serial(field)
    ]
    cells = [grid.rows[index][label.column] for index in table.rows]
    is_number = any(cell.number is not None or read_amount(cell.text) is not None for cell in cells)
    is_voucher = all(_VOUCHER.fullmatch(normalise_label(cell.text)) for cell in cells if not cell.is_blank)
    for column in unmapped:
        if _may_match(column, is_number=is_number, is_ledger=bool(vocabulary.sides)):
            return True
        if is_voucher and column.role == "voucher":
            return True
    return False


def _may_match(column: Field, *, is_number: bool, is_ledger: bool) -> bool:
    """Return whether an unknown heading may stand for the missing ``column``."""
    if column.is_numeric:
        is_ledger_money = is_ledger and column.role in _MONEY
        return is_number and (column.is_required or is_ledger_money)
    return column.is_required and not column.constraints.get("enum") and not is_number
