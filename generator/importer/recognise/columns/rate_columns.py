"""Prevents a unit rate, or a sum for another period, from being imported as a row's amount.

``draft`` is the column mapping in progress. The role ``standard`` is the rate per unit (标准). A rate's
denominators are the units that it is per: 亩 and 年 in 元/亩/年.
"""

from __future__ import annotations

import re
from decimal import Decimal

from generator.core.language import _, join_list
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field
from generator.importer.recognise.columns.column_sums import product_of, sums_of
from generator.importer.recognise.columns.other_columns import take_likely
from generator.read.formats.cells.counted_units import rate_units
from generator.read.formats.cells.grid import BLANK, text_cell
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.units import split_rate, unit_of_heading
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.columns.heading_hints import DEDUCTED, OTHER_TIME, OWN_COST
from generator.read.grids.columns.payment_units import (
    is_monthly_sum,
    unit_of_quantity,
    units_of_payment_rate,
)
from generator.read.grids.heading.header_rows import HeadingLabel

MONTHLY_ROLL = "sheet-monthly-roll"
# Words for money that a person is paid, such as 补 (subsidy) or 救助 (relief).
_BENEFIT = lazy_regex(
    "[补贴]|[合小]计|[救资]助|奖|发|保障|低保|供养|[领兑拨赔]|分[红配]|工资|抚恤|慰问|享受|[打付]款|到[账帐户]|实"
    "|(?i:(?<!un)paid|subsidy|grant|allowance|received)"
)
_STATED_RATE = lazy_regex("单位:?万?元([/每].{1,6})")
# A unit in brackets that is not yuan, such as (斤) or (美元).
_IN_KIND = lazy_regex(r"\([^()]*?(公?斤|千克|[吨担袋桶升株只件]|稻谷|[美港欧日]币|积分)")
# Words that say a rent is not for one year, such as 一次性 (lump sum) or 每月 (monthly).
_NOT_YEARLY = lazy_regex(
    "一次性|一次[付交缴]|趸[交缴]|总[额价]|总(?:租金|承包)|[每按/][月季]|[月季][付租]|(?<![上下])半年|^(?:月度?|季度?)$"
    "|(?<![0-9〇零二])(?:[两二三四五六七八九十2-9]|[1-9][0-9])年(?:一[付交缴]|共|合计|的?(?:租金|承包[费金款]))"
)
_YEARLY = lazy_regex("[每按/]年|(?<![半两二三四五六七八九十0-9])年[付租]|当年|本年|押金|保证金")
_BY_YEAR = lazy_regex("[每按/]年|一年一|(?<![半两二三四五六七八九十0-9])年[付租交缴]")
_YEARS = lazy_regex("(?<![0-9])(?:[2-9两二三四五六七八九十]|[1-9][0-9])年")
# A price per square metre, hectare, mu, room or machine.
_BY_SIZE = lazy_regex("(?:[/每按]|元一)(平方米|平米|公顷|[亩间台])")
_PRICE = lazy_regex(r"(?:(?<=[亩米间台年])|(?=[0-9.]+(?:元|/)))([0-9]+(?:\.[0-9]+)?)(?![0-9年月%])")
_OF_THE_YEAR = lazy_regex("[本当]年|年度|[0-9]年")
# A remark that some of a debt was repaid, such as 已还.
_REPAID = lazy_regex(
    "已经?[归偿]?[还付收交缴]|(?<![未没不])[还结付]清|[还付]了"
    "|(?<![未没不应拟定划期年前将需须])(?:[归偿]还|还[本款]|收回)(?=[^,;。]{0,4}[0-9])"
)
# Words that make a heading the amount still owed, as in 余额 or 尚欠.
_REMAINS = lazy_regex("余|尚|未|末|现")


def place_rates(draft: BlockDraft) -> None:
    """Move each rate that is mapped to an amount to the column of rates, or ask about it."""
    product = product_of(draft)
    for label, column in _money_columns(draft):
        denominators = _unresolved_denominators(draft, label, column)
        if not denominators or _is_rate(column) or _is_answered(draft, label, denominators):
            continue
        standard = draft.vocabulary.schema.name_of("standard")
        is_rate_unmapped = (
            product and product.is_ == column.name and standard is not None and not draft.labels_of(standard)
        )
        if is_rate_unmapped and denominators == {unit_of_quantity(draft)}:
            draft.take(label, draft.vocabulary.schema.field_named(str(standard)))
        elif any(
            not _unresolved_denominators(draft, other, column) for other in draft.labels_of(column.name)
        ):
            draft.leave(
                label, _("A price or a rate; “{column}” has a column of its own").format(column=column.name)
            )
        else:
            _ask_if_rate(draft, label, column, denominators)


def settle_worded_rates(draft: BlockDraft) -> None:
    """Reduce a list's rates of 300元/亩 to their figures; ``settle_row_rates`` checks each row's unit."""
    rate, amount = map(draft.in_role, ("standard", "amount"))
    if rate is None or not draft.is_of_payments:
        return
    figures = draft.cells.figures(rate)
    parts = {row: split_rate(text) for row, text in draft.cells.texts(rate).items()}
    units = {unit for _figure, unit in parts.values() if unit}
    has_measure = draft.vocabulary.schema.name_of("measure") and draft.vocabulary.schema.name_of("quantity")
    if (amount and units and has_measure) or units == {unit_of_quantity(draft)}:
        for row, (figure, unit) in parts.items():
            if unit:
                draft.plan.cells[row, rate.column] = text_cell(figure)
            elif amount and row not in figures:
                draft.plan.cells[row, rate.column] = BLANK
    elif amount and parts and (units or not figures):
        draft.leave(rate, _("the page has no such column"))
        draft.say_left(rate)


def _is_answered(draft: BlockDraft, label: HeadingLabel, denominators: set[str]) -> bool:
    """Return whether the clerk has mapped a rate; an answer for a month may not hold for a quarter."""
    if draft.is_of_payments and denominators & {"月", "季"}:
        return draft.is_just_mapped(label)
    return draft.vocabulary.is_confirmed(label.upper, label.lower)


def take_monthly_sum(draft: BlockDraft) -> None:
    """Map a list's one monthly benefit as its rate, if no column is the rate or the amount."""
    name = draft.vocabulary.schema.name_of("standard")
    if not name or not draft.is_of_payments or draft.in_role("standard") or draft.in_role("amount"):
        return
    numeric = [label for label in draft.unplaced if draft.cells.figures(label)]
    monthly = [label for label in numeric if is_monthly_sum(label) and _BENEFIT.search(label.text)]
    if len(monthly) != 1 or any(words.search(monthly[0].text) for words in (OTHER_TIME, OWN_COST, DEDUCTED)):
        return
    take_likely(draft, monthly[0], draft.vocabulary.schema.field_named(name))


def place_monthly_sum(draft: BlockDraft) -> None:
    """Read 月保障金 as the amount of a list for one month that has no other.

    A longer period is narrowed to a month, or asked about where the item has no lists by month.
    """
    label = draft.in_role("standard")
    schema = draft.vocabulary.schema
    if label is None or not draft.is_of_payments or draft.span is None:
        return
    if draft.in_role("amount") or draft.in_role("quantity") or not is_monthly_sum(label):
        return
    column = schema.field_named(str(schema.name_of("amount")))
    item = draft.answers.item
    is_longer = draft.span_word != "月"
    if is_longer and not (item and item.takes("month")):
        _ask_if_rate(draft, label, column, {"月"})
        return
    household_sizes = {
        size
        for heading in draft.labels
        if re.search("人[数口]", heading.text)
        for size in draft.cells.figures(heading).values()
    }
    # The same figure for families of any size is a rate per person.
    may_be_rate = bool(household_sizes - {1}) and len(set(draft.cells.figures(label).values())) == 1
    if not may_be_rate and not draft.vocabulary.is_confirmed(label.upper, label.lower):
        draft.take(label, column)
        if is_longer:
            draft.say(MONTHLY_ROLL, label, column.name, column=column.name)
    elif is_longer:
        _ask_if_rate(draft, label, column, {"月"})


def doubt_amounts(draft: BlockDraft) -> None:
    """Ask about each amount whose meaning another column puts in doubt."""
    _check_product_units(draft)
    _check_remainder(draft)
    _check_cumulative_rent(draft)
    _check_repaid_in_remarks(draft)
    _check_idle_land(draft)
    for label, column in _money_columns(draft):
        if "元" not in label.text and (measure := _IN_KIND.search(label.text)):
            draft.ask_meaning(label, column, _("is counted in {unit}, not in yuan").format(unit=measure[1]))
        if not column.name.startswith("年租") or draft.vocabulary.is_confirmed(label.upper, label.lower):
            continue
        if unit := _rate_in_rows(draft, label):
            _ask_if_rate(draft, label, column, {unit})
        elif re.search("[年月]", label.text) or rate_units(label.text):
            continue
        elif word := _non_annual_words(draft):
            doubt = _("does not say that it is for one year, and the sheet says “{word}”")
            draft.ask_meaning(label, column, doubt.format(word=word))
        elif _may_cover_whole_term(draft, label):
            doubt = _(
                "does not say whether it is for one year or for the whole term (which is the contract's"
                " total)"
            )
            draft.ask_meaning(label, column, doubt)


def _check_cumulative_rent(draft: BlockDraft) -> None:
    """Ask whether a mere 应收 or 已收 is this year's, if it exceeds the rent or appears beside a 累计."""
    money = _money_columns(draft)
    rents = next(
        (draft.cells.figures(label) for label, column in money if column.name.startswith("年租")), {}
    )
    if not rents:
        return
    for rule in sums_of(draft):
        due = [(label, column) for label, column in money if column.name in rule.of]
        parts = due or [pair for pair in money if pair[1].name in (rule.is_, *rule.less)]
        is_stated = any(
            _OF_THE_YEAR.search(label.text) or draft.vocabulary.is_confirmed(label.upper, label.lower)
            for label, _column in parts
        )
        if is_stated or not parts or not rule.of[0].startswith("本年"):
            continue
        figures = [draft.cells.figures(label) for label, _column in parts]
        exceeds = any(
            sum(part_figures.get(row, 0) for part_figures in figures) > rent for row, rent in rents.items()
        )
        if exceeds or any("累计" in label.text for label in draft.labels):
            draft.ask_meaning(
                *parts[0], _("does not say whether it is for this year or is a cumulative total")
            )


def _check_repaid_in_remarks(draft: BlockDraft) -> None:
    """Ask whether a mere 金额 is what remains, where a remark says that some of it was repaid."""
    closing = draft.in_role("closing")
    if closing is None or _REMAINS.search(closing.text) or draft.in_role("opening"):
        return
    texts = (text for label in draft.labels for text in draft.cells.texts(label).values())
    repaid = next(filter(None, map(_REPAID.search, texts)), None)
    if repaid and not draft.vocabulary.is_confirmed(closing.upper, closing.lower):
        column = draft.vocabulary.schema.field_named(str(draft.vocabulary.schema.name_of("closing")))
        doubt = _("does not show whether what the sheet calls “{word}” has been taken off")
        draft.ask_meaning(closing, column, doubt.format(word=repaid[0]))


def _check_idle_land(draft: BlockDraft) -> None:
    """Ask whether land that is not let is idle, where no column has what the collective uses itself."""
    if draft.labels_of("自用"):
        return
    for label in draft.labels_of("闲置"):
        if "未发包" in label.text and not draft.vocabulary.is_confirmed(label.upper, label.lower):
            draft.ask_meaning(
                label,
                draft.vocabulary.schema.field_named("闲置"),
                _("may also be land that the collective uses itself"),
            )


def _money_columns(draft: BlockDraft) -> list[tuple[HeadingLabel, Field]]:
    labels = {label.column: label for label in draft.labels}
    return [(labels[column.index], column.field) for column in draft.columns if column.field.unit == "元"]


def _is_rate(column: Field) -> bool:
    return column.role == "standard" or re.search("每|均|标准", column.name) is not None


def _unresolved_denominators(draft: BlockDraft, label: HeadingLabel, column: Field) -> set[str]:
    denominators = rate_units(label.text) or _implied_denominators(draft, label)
    return {unit for unit in denominators if not _is_single_unit(draft, unit, column)}


def _implied_denominators(draft: BlockDraft, label: HeadingLabel) -> set[str]:
    """Return the denominators implied by 月合计, or by 单位：元/月 above the table."""
    if draft.is_of_payments and (units := units_of_payment_rate(label)):
        return units
    if len(_money_columns(draft)) > 1 or unit_of_heading(label.lower):
        return set()
    stated = filter(None, (_STATED_RATE.search(normalise_label(text)) for text in draft.above))
    return {unit for match in stated for unit in rate_units(match[1])}


def _is_single_unit(draft: BlockDraft, unit: str, column: Field) -> bool:
    """Return whether every row has just one of ``unit``, so that a rate by it is the amount."""
    counts = [label for label in draft.labels if label.lower.startswith("数量") or f"{unit}数" in label.text]
    if unit in ("月", "季", "年"):
        counts = [label for label in counts if unit in label.text]
        if column.name.startswith(("年", "本年")):
            return unit == "年"
        if not counts and draft.span is not None:
            return unit == draft.span_word
    elif unit == "人":
        counts += [label for label in draft.labels if "人口" in label.text]
    if not counts:
        return draft.is_of_payments and unit in ("人", "户", "次")
    return all(set(draft.cells.figures(label).values()) == {1} for label in counts)


def _ask_if_rate(draft: BlockDraft, label: HeadingLabel, column: Field, denominators: set[str]) -> None:
    draft.ask_meaning(label, column, _("is a figure per {unit}").format(unit=join_list(sorted(denominators))))


def _check_product_units(draft: BlockDraft) -> None:
    """Ask before a register's amount is computed from a rate and a quantity in different units."""
    if draft.is_of_payments:
        return  # the reader settles the rates of lists, for commits too
    product = product_of(draft)
    standard = draft.in_role("standard")
    unit = unit_of_quantity(draft)
    if not product or standard is None or not unit or draft.labels_of(product.is_):
        return
    column = draft.vocabulary.schema.field_named(product.is_)
    denominators = _unresolved_denominators(draft, standard, column)
    if denominators - {unit}:
        _ask_if_rate(draft, standard, column, denominators)


def _non_annual_words(draft: BlockDraft) -> str:
    """Return the words by which a cell or a title says that a rent is not that of one year, or ""."""
    rows = (draft.grid.rows[row] for row in (*draft.table.title_rows, *draft.table.rows))
    texts = (normalise_label(cell.text) for cells in rows for cell in cells)
    matches = (_NOT_YEARLY.search(text) for text in texts if not _YEARLY.search(text))
    return next((match[0] for match in matches if match), "")


def _rate_in_rows(draft: BlockDraft, label: HeadingLabel) -> str:
    """Return the unit by which another cell of its row says that a rent is counted, or ""."""
    quantity = draft.in_role("quantity")
    counts = draft.cells.figures(quantity) if quantity else {}
    if draft.in_role("standard") is not None:
        return ""
    other_labels = [heading for heading in draft.labels if heading != label]
    for row, figure in draft.cells.figures(label).items():
        for heading in other_labels:
            text = draft.cells.texts(heading).get(row, "")
            prices = set(map(Decimal, _PRICE.findall(text)))
            match = _BY_SIZE.search(text)
            if not match or counts.get(row) == 1:
                continue
            # A different price, such as 每亩600元 beside 12000, only explains how the rent was computed.
            if not prices or figure in prices:
                return match[1]
    return ""


def _may_cover_whole_term(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether a contract runs for years, and nothing in the sheet says that its rent is yearly."""
    cells = draft.cells
    rents = draft.cells.figures(label)
    if draft.in_role("standard") or draft.labels_of("合同总额") or any(map(_BY_YEAR.search, draft.above)):
        return False
    of_a_year = [
        cells.figures(heading) for heading in draft.labels if re.search("[本当]年|年度", heading.text)
    ]
    terms = [heading for name in ("期限", "开始日", "到期日") for heading in draft.labels_of(name)]
    for row, rent in rents.items():
        if any(figures.get(row) == rent for figures in of_a_year):
            return False
        if any(_BY_YEAR.search(cells.texts(heading).get(row, "")) for heading in draft.labels):
            return False
    return any(
        _runs_for_years(" ".join(cells.texts(heading).get(row, "") for heading in terms)) for row in rents
    )


def _runs_for_years(term: str) -> bool:
    years = [int(year) for year in re.findall("(?<![0-9])(?:19|20)[0-9]{2}", term)]
    if len(set(years)) > 1:
        # A year from one summer to the next has two numbers as well.
        is_two_years = (
            re.search("12[-./月]31", term) is not None and re.search("[-./年]0?1[-./月]", term) is not None
        )
        return max(years) - min(years) > 1 or is_two_years
    return _YEARS.search(term) is not None


def _check_remainder(draft: BlockDraft) -> None:
    """Ask whether a mere 金额 beside what was repaid is the sum before or after that."""
    schema = draft.vocabulary.schema
    closing = draft.in_role("closing")
    opening = draft.in_role("opening")
    for rule in sums_of(draft):
        less = [label for name in rule.less for label in draft.labels_of(name)]
        if rule.is_ != schema.name_of("closing") or not less:
            continue
        if closing is None and opening and draft.vocabulary.is_confirmed(opening.upper, opening.lower):
            draft.plan.stated |= {name: "0" for name in rule.of if not draft.labels_of(name)}
        if closing is None or opening is not None or _REMAINS.search(closing.text):
            continue
        is_answered = draft.vocabulary.is_confirmed(closing.upper, closing.lower)
        if not is_answered and any(draft.cells.figures(less[0]).values()):
            doubt = _("may be the sum before or after “{less}” is taken off (the sum before is “{opening}”)")
            doubt = doubt.format(less=draft.heading(less[0]), opening=schema.name_of("opening"))
            draft.ask_meaning(closing, schema.field_named(rule.is_), doubt)
