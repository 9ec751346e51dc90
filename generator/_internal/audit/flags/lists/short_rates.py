"""Lists that pay less than the county's standard."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from itertools import chain, groupby, islice
from operator import attrgetter
from typing import NamedTuple

from generator._internal.audit.flags.lists.list_entries import (
    Household,
    ListEntry,
    scheme_of,
    subsidy_lists,
    welfare_lists,
)
from generator._internal.audit.flags.red_flag import CountyRedFlag
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import plain
from generator._internal.checks.figures import money
from generator._internal.config.county_config import CountyConfig
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared, short_digest
from generator._internal.model.resource import Resource
from generator._internal.model.table import ZERO

_STEPS = (Decimal(1), Decimal("0.1"), Decimal("0.01"))
_WELFARE = "welfare_list"
# Each household gets what it is found to need, which may be less than the standard.
_MEANS_TESTED = ("低保", "临时救助")
_MOST_LINES = 8
_Rates = dict[tuple[str, int, str], dict[tuple[Decimal, bool], list[ListEntry]]]


class Standard(NamedTuple):
    """What the county pays for a ``unit`` of a ``scheme`` from ``year`` on; None in a table held back."""

    scheme: str
    year: int
    unit: str
    rate: Decimal | None


@dataclass(frozen=True, slots=True)
class PaidRate:
    """The ``count`` rows of a village's lists of a year that pay one ``rate``, for ``quantity`` in all.

    ``draft`` is a flag on the first of them in the newest list. A rate that ``is_derived`` comes from
    amounts, to the fen; rounding may have taken less than ``slack`` off their sum, ``amount``.
    ``lines`` are the first few of them in that list.
    """

    scheme: str
    year: int
    unit: str
    rate: Decimal
    is_derived: bool
    count: int
    quantity: Decimal
    amount: Decimal
    slack: Decimal
    draft: Flag
    lines: tuple[int, ...]


class RateBelowStandard(CountyRedFlag[Standard | PaidRate | NotCompared]):
    """A list's rate is below the county's."""

    name = "rate-below-standard"
    kind = N_("克扣补贴")
    title = N_("名单上的标准低于县里的标准")
    question = N_("少发的部分在哪里？什么时候补？")
    rule = N_(
        "名单上的标准（没有写就用金额除以数量）低于县里当年的补贴标准；当年的还没有公布，用以前最近一年的。"
        "分档的补贴，不等于任何一档的，和高一档比。"
        "备注写着补发、补差，又不超过前一笔一半的，加在前一笔上算。"
        "同一年另一份名单里同户、同数量的，也加在一起（按月发的要同一期）。算出来的标准只和最低一档比，"
        "金额抹去的零头不算少发。没有写数量的行，列为没有比对。"
        "抹去的零头，是指平均每行不到 1 元（金额写到角、分的，不到 1 角、1 分）。"
        "救助名单按类别比，金额按保障人数折成每人的。低保和临时救助按各户的情况核定，低于标准的列为没有比对。"
    )
    why = N_("每亩、每月少发一点，各户不容易发觉，合起来就不少。")
    innocent = N_(
        "先发一部分，以后补齐。同一年的名单里已经补齐的，不提出；只在备注里写以后补发的，仍然要问。"
    )
    look_at = N_("拿县里的拨款数和名单的合计比，问几户实际收到多少。")
    compares_villages = False
    needs = ("subsidy",)
    also_reads = ("subsidy_standard", _WELFARE)

    def find(self, books: Books) -> Iterator[NotCompared]:
        """Yield a note on the rows that have no quantity, and so no rate."""
        return self._without_quantity(books, books.once(subsidy_lists))

    def _without_quantity(
        self, books: Books, lists: Sequence[tuple[Resource, list[ListEntry]]]
    ) -> Iterator[NotCompared]:
        entries = (one for _resource, entries in lists for one in entries)
        rows = [(one.row, one.amount) for one in entries if one.amount and not one.quantity]
        return self.unproved(books, _("名单上有的行没有写数量，没有和标准比。"), rows)

    def facts(self, books: Books) -> Iterator[Standard | PaidRate | NotCompared]:
        """Yield the county's standards, or the rates of each of a village's schemes and years."""
        for row in books.rows("subsidy_standard"):
            year = row.resource.period.start.year
            yield Standard(plain(row.text("项目")), year, row.text("单位"), row.number("标准"))
        for resource in books.unusable("subsidy_standard"):
            yield Standard("", resource.period.start.year, "", None)
        # ``find`` does not run in a village that has only lists of welfare.
        yield from self._without_quantity(books, books.once(welfare_lists))
        found, later = _rates(books)
        for (scheme, year, unit), rates in found.items():
            for (rate, is_derived), entries in sorted(rates.items()):
                last = entries[-1].resource
                newest, *further = islice((one for one in entries if one.resource is last), _MOST_LINES)
                title = newest.resource.item.schemes.get(scheme, scheme)
                draft = _standing_for(self.flag([newest.row], None, ""), entries, f"{scheme}/{year}/{unit}")
                lines = tuple(last.table.lines[one.position] for one in (newest, *further))
                quantity = sum(map(attrgetter("quantity"), entries), ZERO)
                sums = [one.amount + later.get(one, ZERO) for one in entries] if is_derived else []
                amount = sum(sums, ZERO) if is_derived else rate * quantity
                slack = sum((next((step for step in _STEPS if not one % step), ZERO) for one in sums), ZERO)
                yield PaidRate(
                    title, year, unit, rate, is_derived, len(entries), quantity, amount, slack, draft, lines
                )

    def compare(
        self, facts: Sequence[Standard | PaidRate | NotCompared], config: CountyConfig
    ) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each village, scheme and year in which something was paid short."""
        yield from (fact for fact in facts if isinstance(fact, NotCompared))
        standards = [fact for fact in facts if isinstance(fact, Standard)]
        lists: dict[tuple[str, str, int, str], list[PaidRate]] = {}
        for fact in facts:
            if isinstance(fact, PaidRate):
                lists.setdefault((fact.draft.village, fact.scheme, fact.year, fact.unit), []).append(fact)
        for (village, *_list), paid in lists.items():
            first, name = paid[0], plain(paid[0].scheme)
            year = max((one.year for one in standards if one.year <= first.year), default=0)
            valid = [one for one in standards if one.year == year and one.unit == first.unit]
            named = [one for one in valid if one.scheme == name] or [
                one for one in valid if name and (name in one.scheme or one.scheme in name)
            ]
            grades = sorted(one.rate for one in named if one.rate)
            if not grades and any(one.scheme == name and one.year == year and one.rate for one in standards):
                reason = _("名单上有 {count} 行的单位和县里的标准不同，没有和标准比，如{row}。")
                said = reason.format(count=sum(one.count for one in paid), row=_first_row(first))
                total = round(sum((one.amount for one in paid), ZERO), 2)
                yield NotCompared(self.name, village, said, total, names_rows=True)
            elif not grades:
                reason = _("县里的补贴标准里，没有 {year} 年可用的、单位相同的「{scheme}」")
                scheme = first.scheme or first.draft.rows[0].title
                yield NotCompared(self.name, village, reason.format(year=first.year, scheme=scheme))
            elif short := [(one, due) for one in paid if (due := _due(one, grades))]:
                if first.scheme in _MEANS_TESTED:
                    yield NotCompared(self.name, village, _means_tested(short), names_rows=True)
                else:
                    yield _worded(short, year, grades[0])


def _standing_for(draft: Flag, entries: Sequence[ListEntry], subject: str) -> Flag:
    """Return a flag on one row so that its digest changes with the household of any of ``entries``."""
    row, names = draft.rows[0], ",".join(chain.from_iterable(map(attrgetter("household"), entries)))
    unsealed = row.unsealed and short_digest(row.unsealed, names)
    row = row._replace(digest=short_digest(row.digest, names), unsealed=unsealed)
    return replace(draft, subject=subject, rows=(row,))


def _due(paid: PaidRate, grades: Sequence[Decimal]) -> Decimal | None:
    """Return the grade that a rate falls short of, if any."""
    if paid.rate in grades or any(abs(grade * paid.quantity - paid.amount) < paid.slack for grade in grades):
        return None
    # Two payments together may exceed a grade without being meant for the next.
    return next((grade for grade in (grades[:1] if paid.is_derived else grades) if grade > paid.rate), None)


def _first_row(paid: PaidRate) -> str:
    row = paid.draft.rows[0]
    return _("「{table}」第 {line} 行").format(table=row.title, line=row.line)


def _means_tested(short: Sequence[tuple[PaidRate, Decimal]]) -> str:
    first, due = short[0]
    return _(
        "{scheme}有 {count} 行，折成每人的低于县里的标准，如{row}每{unit} {rate} 元，标准是 {due} 元；"
        "这类救助按各户的情况核定，看不出是不是少发。"
    ).format(
        scheme=first.scheme,
        count=sum(one.count for one, _grade in short),
        row=_first_row(first),
        unit=first.unit,
        rate=money(first.rate),
        due=money(due),
    )


def _worded(short: Sequence[tuple[PaidRate, Decimal]], year: int, lowest: Decimal) -> Flag:
    first, due = short[0]
    missing = round(sum((grade * one.quantity - one.amount for one, grade in short), ZERO), 2)
    message = _(
        "{row}按每{unit} {rate} 元发，{year} 年的标准是 {due} 元（县里定的）。"
        "低于标准的至少有 {count} 行，共少 {missing} 元。"
    ).format(
        row=_first_row(first),
        unit=first.unit,
        rate=money(first.rate),
        year=year,
        due=money(due),
        count=sum(one.count for one, _grade in short),
        missing=money(missing),
    )
    if len(first.lines) > 1:
        said = _("这份名单里按这个数发的，前几行是第 {lines} 行；每种标准只列出一行。")
        message += said.format(lines=_("、").join(map(str, first.lines)))
    if first.draft.rows[0].item == _WELFARE:
        message += _("这是{scheme}每人的钱数，按保障人数折算；没有写人数的当作一人。").format(
            scheme=first.scheme
        )
    elif first.is_derived:
        message += _("这一行的标准是用金额除以数量算的，四舍五入到分。")
    is_likely = year != first.year or due != lowest
    if is_likely:
        message += _("名单没有写明用哪一年、哪一档的标准，这里是推测的。")
    rows = tuple(one.draft.rows[0] for one, _grade in short)
    return replace(first.draft, amount=missing, message=message, rows=rows, is_likely=is_likely)


def _lists(books: Books) -> Iterator[tuple[str, Resource, list[ListEntry]]]:
    """Yield each list's entries with their scheme, which for welfare is their category."""
    yield from ((scheme_of(resource), resource, entries) for resource, entries in books.once(subsidy_lists))
    for resource, entries in books.once(welfare_lists):
        categories: dict[str, list[ListEntry]] = {}
        for entry in entries:
            categories.setdefault(entry.row.text("类别"), []).append(_by_person(entry))
        yield from ((category, resource, own) for category, own in categories.items())


def _by_person(entry: ListEntry) -> ListEntry:
    """Return an entry of welfare, whose rate is a household's, with the months of all its persons."""
    persons = entry.row.number("保障人数") or 1
    return entry if persons == 1 else replace(entry, quantity=entry.quantity * persons, rate=None)


def _rates(books: Books) -> tuple[_Rates, dict[ListEntry, Decimal]]:
    """Return the entries by scheme, year and unit, and then by their rate and whether that is derived.

    What a household gets later for the same thing counts for its first entry, and is returned too.
    """
    schemes: dict[str, dict[Household, ListEntry]] = {}
    later: dict[ListEntry, Decimal] = {}
    kept: list[tuple[str, int, list[ListEntry]]] = []
    for scheme, resource, entries in _lists(books):
        own: list[ListEntry] = []
        firsts = schemes.setdefault(scheme, {})
        kept.append((scheme, resource.period.start.year, own))
        for entry in entries:
            first = firsts.get(entry.household)
            if first is not None and _is_rest(first, entry):
                later[first] = later.get(first, ZERO) + entry.amount
            elif entry.quantity:
                firsts[entry.household] = entry
                own.append(entry)
    found: _Rates = {}
    for scheme, year, own in kept:
        for (unit, stated), run in groupby(own, key=attrgetter("unit", "rate")):
            rates, usual = found.setdefault((scheme, year, unit), {}), None
            for entry in run:
                if stated is None or entry in later:
                    rate = round((entry.amount + later.get(entry, ZERO)) / entry.quantity, 2)
                    rates.setdefault((rate, True), []).append(entry)
                else:
                    usual = usual or rates.setdefault((stated, False), [])
                    usual.append(entry)
    return found, later


def _is_rest(first: ListEntry, entry: ListEntry) -> bool:
    """Return whether ``entry`` pays the rest of ``first``, and is no new month, year or plot."""
    if (
        entry.remark
        and ("补发" in entry.remark or "补差" in entry.remark)
        and entry.amount * 2 <= first.amount
    ):
        return True
    if first.quantity != entry.quantity or first.resource is entry.resource:
        return False
    before, now = first.resource.period, entry.resource.period
    return before == now if entry.unit == "月" else before.start.year == now.start.year
