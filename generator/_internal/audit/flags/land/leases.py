"""Reads a contract's term, area and rent, however its row states them."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from decimal import Decimal

from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.newest_rows import newest_rows
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import are_alike, is_description, party_of, plain, subject_of
from generator._internal.checks.figures import money
from generator._internal.formats.cells.numerals import read_sum
from generator._internal.messages import _
from generator._internal.model.flag import Flag
from generator._internal.system.lazy_regex import lazy_regex

_SQUARE_METRES_IN_MU = Decimal(2000) / 3
_YEAR = lazy_regex(r"(?<!\d)(?:19|20|21)\d\d")
_YEARS = lazy_regex(
    r"(?<![\d.])(\d{1,3}(?:\.\d+)?)(?:周?年|$)|([一二两三四五六七八九十百壹贰叁肆伍陆柒捌玖拾佰]+)年"
)
_END_YEAR = lazy_regex(r"(?<![\d.])(2[01]\d\d)(?=年|[-./]\d\d?[-./]|$)")
_NO_TERM = lazy_regex("[第前头每满].{1,3}?年|(?<![十限期])一年")
_AREA = lazy_regex(
    r"(?<![\d.元每/])(\d+(?:,\d{3})*(?:\.\d+)?|[一二两三四五六七八九十百千][零一二两三四五六七八九十百千]*)"
    r"[多余来]?(亩(?![产均])|平方米|平米|m2|公顷)"
)
_ENDLESS = lazy_regex(r"长期|永久|无限期")
_RENEWAL = affirmed("(?<!优先)(?:自动)?(?:续[期签租包约]|顺延|延续|延长)")
_AT_END = lazy_regex("期满|到期|届满|自动")
ENDLESS = Decimal("Infinity")
_STAND_IN_PER_MU = 300
_CLOSE = timedelta(31)
_IN_YEAR = {"年": 1, "季": 4}
# The first that fits is a thing's kind; those of land are spelt as in the register of resources.
KINDS = tuple(
    (kind, lazy_regex(words))
    for kind, words in (
        ("门面", "门面|门市|[商店]铺|[铺店]面"),
        ("厂房仓库", "厂房|仓库|库房|车间"),
        ("大棚", "棚"),
        ("房屋", "[房屋楼]"),
        ("四荒地", "荒"),
        ("水面", "塘|水库|水面|鱼池|[堰湖]$|水产|养[鱼虾蟹]|渔"),
        ("园地", "[果茶桑橘梨桃]园|园地"),
        ("滩涂", "滩"),
        ("林地", "林|山场"),
        ("耕地", "田|耕地|旱地|菜地|机动地"),
    )
)
BUILDINGS = ("门面", "厂房仓库", "房屋")


@dataclass(slots=True, eq=False)
class Lease:
    """A contract's newest row. ``area`` is in 亩 and ``rent`` for a year; None is what it does not say.

    Its ``years`` include those of its ``sequels``, which the same tenant signed with it. That
    ``is_guessed`` if one has another name, or no day of signing. It ``is_area_named`` if its area does not
    come from its quantity.
    """

    row: Row
    name: str
    years: Decimal | None
    area: Decimal | None
    rent: Decimal | None
    sequels: tuple[Row, ...] = ()
    is_guessed: bool = False
    is_area_named: bool = False

    @property
    def day(self) -> date:
        """Return the day on which it was let, or else the first of its table's period."""
        return self.row.day("签订日") or self.row.day("开始日") or self.row.resource.period.start


def leases_of(books: Books) -> Sequence[Lease]:
    """Return each contract that the village has ever listed."""
    leases = [lease_of(row) for row in newest_rows(books, "contracts")]
    # Each chain's first and last contract, by tenant and by about when it was signed and ends.
    runs: dict[tuple[str, int], dict[int, dict[Lease, Lease]]] = {}
    for lease in sorted(leases, key=lambda one: one.row.day("开始日") or date.min):
        if not lease.years:
            continue
        tenant, first = party_of(lease.row.text("承包方")), lease
        start, end = lease.row.day("开始日"), lease.row.day("到期日")
        near = (
            chains
            for ends in (_months_around(start) if start else ())
            for signed, chains in runs.get((tenant, ends), {}).items()
            if _is_undated(lease) or signed in _months_around(lease.day)
        )
        fitting = (
            (likeness, one, chains)
            for chains in near
            for one, last in chains.items()
            if _continues(one, last, lease) and (likeness := _likeness(last, lease))
        )
        if best := max(fitting, key=lambda one: one[0], default=None):
            first = best[1]
            del best[2][first]
            first.years = (first.years or 0) + lease.years
            first.sequels = (*first.sequels, lease.row)
            first.is_guessed |= plain(first.name) != plain(lease.name) or _is_undated(lease)
        if end:
            runs.setdefault((tenant, _month(end)), {}).setdefault(_month(first.day), {})[first] = lease
    return leases


def _month(day: date) -> int:
    return day.toordinal() // _CLOSE.days


def _months_around(day: date) -> range:
    return range(_month(day) - 1, _month(day) + 2)


def _is_undated(lease: Lease) -> bool:
    """Return whether a contract is listed before it begins, without the day on which it was signed."""
    return not lease.row.day("签订日") and lease.day > lease.row.resource.period.end


def _continues(first: Lease, last: Lease, lease: Lease) -> bool:
    """Return whether ``lease`` may have been signed with ``first``, and begins when ``last`` ends."""
    end, start = last.row.day("到期日"), lease.row.day("开始日")
    is_together = abs(lease.day - first.day) <= _CLOSE or _is_undated(lease)
    return bool(end and start and abs(start - end) <= _CLOSE and is_together)


def _likeness(last: Lease, lease: Lease) -> int:
    """Return how much speaks for two contracts being on one thing; 0 if nothing does."""
    # One of anything is no size, and two tenants who are only described may be two persons.
    ours, theirs = ((one.area or one.row.number("数量") or Decimal(1)) for one in (last, lease))
    is_as_large = (
        ours != 1
        and abs(ours - theirs) * 50 <= ours
        and (bool(last.area and lease.area) or last.row.text("计量单位") == lease.row.text("计量单位"))
        and not is_description(lease.row.text("承包方"))
    )
    return 4 * (plain(last.name) == plain(lease.name)) + 2 * are_alike(last.name, lease.name) + is_as_large


def kind_of(name: str) -> str:
    """Return the kind of thing that ``name`` tells, if any."""
    subject = subject_of(name)
    return next((kind for kind, words in KINDS if words.search(name) or words.search(subject)), "")


def ranked_by_area(flag: Flag, area: Decimal | None) -> Flag:
    """Return a flag on ``area`` 亩 that has no amount, with a stand-in to rank it by."""
    if not area:
        return flag
    stand_in = area * _STAND_IN_PER_MU
    note = _("这一条没有金额，排先后时按每亩 {rate} 元、共 {amount} 元算（程序的默认值，不是估价）。")
    note = note.format(rate=_STAND_IN_PER_MU, amount=money(round(stand_in, 2)))
    return replace(flag, stand_in=stand_in, message=flag.message + note)


def years_in(text: str) -> list[Decimal]:
    """Return the terms, in years, that a meeting's words name."""
    found = _YEARS.findall(_NO_TERM.sub("", plain(text)) + "。")
    return [
        years for figure, words in found if (years := Decimal(figure) if figure else read_sum(f"{words}元"))
    ]


def renewal_of(row: Row) -> Decimal | None:
    """Return for how many years a row's words renew it at its end, if they do; 0 if they name no term."""
    for sentence in re.split("[;。]", plain(f"{row.text('期限')};{row.text('备注')}")):
        if (match := _RENEWAL.search(sentence)) and _AT_END.search(sentence, 0, match.end()):
            return max(years_in(sentence[match.end() :].partition(",")[0]), default=Decimal(0))
    return None


def longest_named(row: Row) -> Decimal:
    """Return the longest term that 期限 or 备注 names, in years or by its end, whatever is said of it."""
    texts = (row.text("期限"), row.text("备注"))
    years = [one for text in texts for one in years_in(text)]
    if start := row.day("开始日"):
        years += (Decimal(int(end) - start.year) for text in texts for end in _END_YEAR.findall(plain(text)))
    return ENDLESS if _ENDLESS.search(texts[0]) else max(years, default=Decimal(0))


def largest_named(row: Row) -> Decimal:
    """Return in 亩 the largest area that 标的 or 备注 names, whatever is said of it."""
    return max(areas_in(f"{row.text('标的')};{row.text('备注')}"), default=Decimal(0))


def areas_in(text: str) -> list[Decimal]:
    """Return in 亩 each area that ``text`` names."""
    areas = []
    for number, unit in _AREA.findall(plain(text)):
        size = (
            Decimal(number.replace(",", "")) if number[0].isdigit() else read_sum(f"{number}元") or Decimal(0)
        )
        areas.append(size if unit == "亩" else size * 15 if unit == "公顷" else size / _SQUARE_METRES_IN_MU)
    return areas


def lease_of(row: Row) -> Lease:
    """Return what one row says of its contract."""
    years, quantity, unit = _years(row), row.number("数量"), row.text("计量单位")
    area = (
        quantity
        if unit == "亩"
        else quantity / _SQUARE_METRES_IN_MU
        if quantity and unit == "平方米"
        else None
    )
    rent, price, total = row.number("年租金"), row.number("单价"), row.number("合同总额")
    if price and unit in _IN_YEAR and not (row.text("年租金") or total):
        # The quantity may be the whole term.
        rent = price * _IN_YEAR[unit]
    if not rent and total and years and years != ENDLESS:
        rent = total / years
    if rent is None:
        rent = price * quantity if price is not None and quantity else row.number("本年应收")
    return Lease(row, row.text("标的"), years, area or None, rent)


def _years(row: Row) -> Decimal | None:
    start, end = row.day("开始日") or row.day("签订日"), row.day("到期日")
    if start and end and start < end:
        return round(Decimal((end - start).days + 1) / Decimal("365.25"), 1)
    term = plain(row.text("期限"))
    named = [int(year) for year in _YEAR.findall(term)]
    if len(named) > 1:
        return Decimal(named[-1] - named[0])
    # Beside a date, a bare number is its day.
    if (match := _YEARS.search(term)) and (not named or match[0].endswith("年")):
        return Decimal(match[1]) if match[1] else read_sum(f"{match[2]}元")
    if _ENDLESS.search(term):
        return ENDLESS
    # With only one end known, the term is at least what is known of it.
    last = end.year if end else named[0] if named else 0
    first = (start or row.resource.period.end).year
    return Decimal(last - first) if last > first else None
