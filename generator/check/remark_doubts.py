"""Finds the remarks that contradict their row, such as 实付2800元 (actually paid 2,800) beside 3,200.

A *register* is a table of assets, debts or contracts, as opposed to a ledger or a list of payments.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date
from decimal import Decimal

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.entry_mark import REMARKS, has_mark
from generator.core.values.finding import Finding, Place
from generator.core.values.item import TableSchema
from generator.core.values.resource import Resource
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.units import money_factor
from generator.read.grids.columns.state_words import DISPOSED

_FIGURE = r"([0-9]+(?:\.[0-9]+)?)"
# Amounts in a remark: 实发400元 (actually paid), 每月150元 (per month) and, in ``_SUM``, 共400元 (in
# total).
_PAID = lazy_regex(rf"实际?[发付领]放?:?{_FIGURE}(?:元|$|[,;。)](?![0-9]))")
_MONTHLY = lazy_regex(rf"(?:每人?月|月标准):?{_FIGURE}元?|{_FIGURE}元?/(?:人[/·.]?)?月")
_EACH_MONTH = lazy_regex("(?:每月|/月|月标准)(?![^,;。]*[0-9])")
_SUM = lazy_regex(
    rf"(?<![年0-9.])(?<!年度)(?<!累计)(?:(?:[一总]?共计?|[合总]计|总额):?{_FIGURE}(?:元|$|[,;。)]))"
)
# 租金已付清 and 部分已出售 leave the row in the register.
_ENDED = lazy_regex(
    rf"(?:^|[,;。(]|[年月日])((?:已经?)?(?:全部|提前)?(?:{DISPOSED}|卖[掉出给]|拆除|[丢灭]失|被盗|划[转拨]给)"
    r"|已经?(?:全部)?(?:[还收]清|收回|调出|征[收用]|被征))(?![^,;。]*[0-9](?:元|万|台|亩))"
)
# A debt was repaid or waived (已还, 减免), unless the remark also matches ``_PARTIAL`` (部分, 一半).
_NO_LONGER_OWED = lazy_regex(
    "(已经?(?:全[部额])?[归偿支]?[还付收交缴结免核抵]|[还付结两]清|[付收]讫|放弃|不[用再需必][还付交要]|[豁减]免|免[除去])"
)
_PARTIAL = lazy_regex("[0-9](?:元|万|千|$|[,;。)])|部分|一半|息|[余剩尚]|[未没拟待应]|前|计划")
# A remark that explains the row's figure, as in 金额系… ("the amount is …"), by another way of counting.
_POINTS_AT_OTHER_COUNT = lazy_regex(
    "(?:^|[,;。(])(?:(?:此|该|所[填列]|表[中内列])?(?:数[额字据]?|金额|面积|租金)[均都]?[为系是指]|此[为系是])"
    ".*(?:半年|[0-9两二三四五六七八九十]个?年|[每单全月季]|累计|[万千美港][元币]|预[计算估]|[估暂应欠])"
)
# A rent for another time than one year, with its figure if there is one: 半年租金6000.
_RENT_OF_SPAN = lazy_regex(
    "(?:(?<![上下])半年|(?<![0-9〇零二])(?:[两二三四五六七八九十2-9]|[1-9][0-9])个?[年月]|(?<![0-9一二三四])(?:每?月|每?季度?))"
    f"(?:的?(?:租金?|承包[费金款])|共计?|合计|总[额价共]):?{_FIGURE}?(?![付交缴收])"
)
_MONEY = lazy_regex(
    r"(?:(?<=[付欠收还发退扣余剩了])|(?<![0-9.])(?=[0-9.]+[万千元块]))([0-9]+(?:\.[0-9]+)?)([万千]?)(?:元|块)?"
    r"(?![0-9.]*[年月日号户人个笔次期季批亩台斤吨%瓦米方])"
)
# Words before a sum that make it a part or something else, such as 含 (including) or 押金 (deposit).
_INCLUDED = lazy_regex("(?:(?<!不)含|包括|其中|已扣|押金|保证金|利息|全年|最[大小多少高低])[^,;。]*$")
_ACTUAL = "实"
_REMAINDER = lazy_regex("[余尚剩末]|[还仍下]欠|未[还付收]")
_RATE = lazy_regex("[每/×*]|[月年]租|标准|单价|按")
_THOUSANDS_COMMA = lazy_regex("(?<=[0-9]),(?=[0-9]{3})")


def remark_doubts(resource: Resource) -> Iterator[Finding]:
    """Yield a doubt for each row whose remark contradicts it, unless the clerk has confirmed the row.

    The doubt quotes nothing, because a published one is shown on the page, where the remark may be masked.
    """
    table = resource.table
    if resource.is_held_back or resource.item.is_document:
        return
    columns = {field.name: table.column(field.name) for field in table.schema.fields if field.is_numeric}
    span = (resource.period.start, resource.period.end)
    for row, remark in enumerate(table.texts.get(REMARKS, ())):
        if not remark or has_mark(remark):
            continue
        figures = {name: column[row] for name, column in columns.items()}
        if contradicts_row(remark, figures, table.schema, span):
            yield Finding.of("remark-differs", Place(resource.path, table.lines[row], REMARKS), is_newer=True)


def contradicts_row(
    remark: str, figures: Mapping[str, Decimal | None], schema: TableSchema, span: tuple[date, date] | None
) -> bool:
    """Return whether a remark contradicts the ``figures`` of its row, which are by field name.

    ``span`` is the first and the last date of the table's period.
    """
    stated = {name: abs(figure) for name, figure in figures.items() if figure}
    if not any(schema.field_named(name).unit in ("元", "亩") for name in stated):
        return False
    text = _THOUSANDS_COMMA.sub("", normalise_label(remark))
    amount = stated.get(schema.name_of("amount") or "")
    if schema.name_of("income") and schema.name_of("expense"):
        return _has_other_entry(text, stated)
    if _POINTS_AT_OTHER_COUNT.search(text):
        return True
    if schema.name_of("person") and amount:
        is_for_one_month = span is None or span[0].month == span[1].month
        return _has_other_payment(text, amount) or (not is_for_one_month and _is_monthly(text, amount))
    closing = schema.name_of("closing")
    if closing is None:
        return bool(_ENDED.search(text)) or _has_other_rent(text, stated)
    return closing in stated and _has_other_debt(text, stated)


def _has_other_entry(text: str, figures: Mapping[str, Decimal]) -> bool:
    """Return whether a ledger's remark calls another sum the actual one.

    Honest remarks give other sums too, such as a contract's price or what is still owed.
    """
    if _ACTUAL not in text or _RATE.search(text):
        return False
    sums = _sums_in(text)
    return bool(sums) and sums.isdisjoint(figures.values())


def _sums_in(text: str) -> set[Decimal]:
    """Return a remark's sums of money, apart from those that it calls a part or a deposit."""
    sums = set()
    for match in _MONEY.finditer(text):
        if not _INCLUDED.search(text, 0, match.start()):
            sums.add(Decimal(match[1]) * (money_factor(f"{match[2]}元") or 1))
    return sums


def _has_other_payment(text: str, amount: Decimal) -> bool:
    matches = (_PAID.search(text), _SUM.search(text))
    return any(match and Decimal(match[1]) != amount for match in matches)


def _is_monthly(text: str, amount: Decimal) -> bool:
    """Return whether a remark says that the amount is for one month: 每月, or 每月150元 beside 150."""
    if monthly := _MONTHLY.search(text):
        return Decimal(monthly[1] or monthly[2]) == amount
    return bool(_EACH_MONTH.search(text))


def _has_other_debt(text: str, figures: Mapping[str, Decimal]) -> bool:
    """Return whether a remark says that a debt has ended, or that another sum remains."""
    if _ENDED.search(text) or (_NO_LONGER_OWED.search(text) and not _PARTIAL.search(text)):
        return True
    remainder = _REMAINDER.search(text)
    sums = _sums_in(text[remainder.start() :]) if remainder else set()
    return bool(sums) and sums.isdisjoint(figures.values())


def _has_other_rent(text: str, figures: Mapping[str, Decimal]) -> bool:
    """Return whether a remark says that a yearly rent is for another time. 月租1000 only explains 12000."""
    rents = [figure for name, figure in figures.items() if name.startswith("年租")]
    match = _RENT_OF_SPAN.search(text)
    if not rents or match is None:
        return False
    return not match[1] or Decimal(match[1]) in rents
