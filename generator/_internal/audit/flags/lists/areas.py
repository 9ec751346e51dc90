"""Areas on lists of subsidies that the household may not farm."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from decimal import Decimal
from itertools import accumulate
from operator import attrgetter, mul
from statistics import median

from generator._internal.audit.flags.land.leases import leases_of
from generator._internal.audit.flags.lists.list_entries import Household, ListEntry, scheme_of, subsidy_lists
from generator._internal.audit.flags.red_flag import RedFlag, title_of_rows
from generator._internal.checks.books.newest_rows import current_rows
from generator._internal.checks.books.phrases.household_names import head_of
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import party_of, plain
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _, translate_term
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.model.table import ZERO
from generator._internal.system.lazy_regex import lazy_regex

_NO_FIELD = lazy_regex("水面|建设用地|(?:[鱼堰水池山]塘|水库)(?!.*[田地土园林山坡])")
_AREAS = ("面积", "发包", "自用", "闲置")
_FEWEST = 5
_NEAR = Decimal("0.05")
# Why an area that would be asked about is only listed.
_RENTED = N_("合同表里有和这一户同名的承包方，面积也大致够，没有提出；是不是这一户、这块地，无法核对。")
_MOVED = N_(
    "一户的面积变大了，同组或全村别的户合起来相应减少，当作了流转；那些户是不是真的转出了地，无法核对。"
)
_Passed = dict[str, list[tuple[Row, Decimal]]]
# By what a household is known again under another head or group, the surest first.
_SAME_HOUSEHOLD: tuple[Callable[[ListEntry], Hashable], ...] = (
    lambda entry: entry.household[1],
    lambda entry: (entry.household[0], entry.quantity),
    lambda entry: entry.quantity,
)


class _Year:
    """One scheme's areas in one year: each household's largest entry, the median, and the usual top."""

    def __init__(self, entries: Sequence[ListEntry], before: _Year | None) -> None:
        ordered = sorted(entries, key=attrgetter("quantity"))
        self.before, self.ordered = before, ordered
        scheme = scheme_of(resource := ordered[0].resource)
        self.title = translate_term(resource.item.schemes.get(scheme, scheme) or resource.item.title)
        self.entries = {entry.household: entry for entry in ordered}
        self.usual = ordered[(len(ordered) - 1) // 2].quantity
        self.high = max(self.usual, ordered[max(0, min(len(ordered) * 9 // 10, len(ordered) - 4))].quantity)

    def history(self, household: Household) -> list[ListEntry]:
        """Return the household's entries of this year and those before it, newest first."""
        entry = self.entries.get(household)
        return [] if entry is None else [entry, *(self.before.history(household) if self.before else ())]


class _AreaFlag(RedFlag):
    """A red flag on areas, which lists the rows that it lets pass."""

    def notes(self, books: Books, passed: _Passed) -> Iterator[NotCompared]:
        """Yield a note for each reason, which is not translated yet, with its rows."""
        for reason, rows in passed.items():
            yield from self.unproved(books, _(reason), rows)


class CollectiveFieldArea(_AreaFlag):
    """A household's area is that of a field of the collective."""

    name = "collective-field-area"
    kind = N_("虚报面积")
    title = N_("一户的面积正好是集体的一块地")
    question = N_("这一户报的是不是集体的地？补贴归了谁？")
    rule = N_(
        "名单上一户的面积，等于资源表里一块地的面积，或者它发包、自用、闲置的面积。"
        "在常见范围里的面积容易碰巧相同，只和耕地比，而且要大于中位数；不止一户是这个面积的，列为没有比对。"
        "水面和建设用地不比；耕地的补贴不和林地比。"
        "特别大的面积，相差 0.05 亩以内也算。只比每种补贴最近一年按亩写了数量的行，"
        "一户有几行的取最大的一行。承包合同够八成面积就算有，水面的合同不算。金额是这一行的全部补贴。"
        "「特别大」是指超过从小到大排在九成处的那一户（至多取第四大的）的 1.2 倍，其余是常见范围。"
        "常见范围里超过中位数的 1.5 倍、和一块耕地相差 0.05 亩以内的，列为没有比对。"
        "一份名单里同名的几行都大于中位数、合起来正好是一块耕地的，不论在哪个组，也问。"
    )
    why = N_("把集体的地报在个人名下，补贴就进了个人的账户。")
    innocent = N_("这一户承包了这块地，或者只是碰巧。合同表里有这一户的承包合同的，列为没有比对。")
    look_at = N_("看这一户的承包地确权证，问这块地是谁在种。")
    needs = ("subsidy", "resources")
    also_reads = ("contracts",)
    names_persons = True

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such household."""
        passed: _Passed = {}
        for year, entry, field, excuse in _collective_fields(books):
            if excuse:
                passed.setdefault(excuse, []).append((entry.row, entry.amount))
                continue
            areas = filter(None, map(field.number, _AREAS))
            _gap, nearest = min((abs(one - entry.quantity), one) for one in areas)
            message = _area_of(entry.row, entry.quantity) + (
                _("这和集体的「{name}」登记的一个面积相同，也可能是碰巧。")
                if nearest == entry.quantity
                else _(
                    "这和集体的「{name}」登记的 {nearest} 亩"
                    "相差不超过 {near} 亩（程序的默认值），也可能是碰巧。"
                )
            ).format(name=field.text("名称"), nearest=money(nearest), near=_NEAR)
            yield self.flag(
                [entry.row, field],
                entry.amount,
                message,
                known_by=year.history(entry.household)[-1].row,
                is_likely=True,
            )
        for own, field, area in _divided_fields(books):
            if _rents(books, own[0], area):
                passed.setdefault(_RENTED, []).extend((one.row, one.amount) for one in own)
                continue
            rows = [one.row for one in own]
            message = _(
                "{rows}的户主同名，面积合计 {area} 亩，和集体的「{name}」登记的一个面积相同，也可能是碰巧。"
            ).format(rows=title_of_rows(rows), area=money(area), name=field.text("名称"))
            yield self.flag([*rows, field], sum((one.amount for one in own), ZERO), message, is_likely=True)
        yield from self.notes(books, passed)


class GrowingArea(_AreaFlag):
    """A household's area grows from year to year, and nobody's shrinks."""

    name = "growing-area"
    kind = N_("虚报面积")
    title = N_("一户的面积逐年变大")
    question = N_("多出来的地是从哪里来的？")
    rule = N_(
        "同一种补贴，一户的面积最近两年连续增加、一共多了 {percent}% 以上，"
        "或者比以前哪一年多了 {jump_percent}% 以上，"
        "而且至少多 {least} 亩。全村普遍增加的部分不算，因此没有过线的，列为没有比对。"
        "名称是合作社、农场或公司的，列为没有比对。"
        "只比每种补贴最近一年按亩写了数量的行，一户有几行的取最大的一行。承包合同够八成面积就算有，"
        "水面的合同不算。金额是增加的面积领到的补贴。"
        "同组或全村别的户减少的够八成，就算相应减少。上一年名单上没有的户，和换了组、改了名的，不比。"
        "新上名单的户，面积抵掉别的户的减少；和下了名单的一户同名或面积相同的，算在那一户的组里。"
    )
    why = N_("每年多报一点，单看哪一年都不显眼。")
    innocent = N_("种了别人的地。别的户相应减少了，或者合同表里有这一户的承包合同的，列为没有比对。")
    look_at = N_("看流转协议，问转出的农户，到地里量一量。")
    needs = ("subsidy",)
    also_reads = ("contracts",)
    names_persons = True

    percent: int = 20
    jump_percent: int = 50
    least: Decimal = Decimal(1)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such household."""
        for year in (one for one in books.once(_newest_years) if one.before is None):
            reason = _("「{scheme}」只有一年按亩发的名单，没有往年的可比")
            yield self.not_compared(books, reason.format(scheme=year.title))
        passed: _Passed = {}
        for year, run, excuse in self.runs(books):
            entry = run[0]
            more = round(entry.amount * (1 - run[-1].quantity / entry.quantity), 2)
            if excuse:
                passed.setdefault(excuse, []).append((entry.row, more))
                continue
            message = _(
                "{row}这一户的面积，从 {year} 年的 {first} 亩增加到 {area} 亩，多了 "
                "{percent}% 以上（程序的默认值），别的户合起来没有相应减少。往年的行是按组和姓名对上的。"
            ).format(
                row=title_of_rows([entry.row]),
                year=run[-1].resource.period.start.year,
                first=money(run[-1].quantity),
                area=money(entry.quantity),
                percent=self.percent if len(run) > 2 else self.jump_percent,
            )
            yield self.flag(
                [one.row for one in run],
                more,
                message,
                known_by=year.history(entry.household)[-1].row,
                is_likely=True,
            )
        yield from self.notes(books, passed)

    def runs(self, books: Books) -> Iterator[tuple[_Year, list[ListEntry], str]]:
        """Yield each household's entries that grew, newest first, with what excuses that, if anything."""
        for year in books.once(_newest_years):
            steps = _Steps(year)
            for household in year.entries if year.before else ():
                history = year.history(household)
                run, more = self._growth(history, steps.ratios)
                excuse = ""
                if not run:
                    run, more = self._growth(history, [Decimal(1)] * len(history))
                    excuse = N_(
                        "一户的面积变大了，名单上的面积普遍都在变大，没有提出；为什么变大，看不出来。"
                    )
                elif steps.is_transfer(household, len(run) - 1, more):
                    excuse = _MOVED
                elif _rents(books, run[0], more):
                    excuse = _RENTED
                elif run[0].is_firm:
                    excuse = N_("一户的面积变大了；只有名称说它是合作社、农场或公司，无法核对。")
                if run:
                    yield year, run, excuse

    def _growth(self, history: list[ListEntry], ratios: Sequence[Decimal]) -> tuple[list[ListEntry], Decimal]:
        """Return the entries that grew faster than ``ratios`` and by how many 亩; none below the line."""
        run, expected = history[:1], Decimal(1)
        for earlier, ratio in zip(history[1:], ratios, strict=False):
            if run[-1].quantity <= earlier.quantity * ratio:
                break
            run.append(earlier)
            expected *= ratio
        usual = run[-1].quantity * expected
        more, percent = run[0].quantity - usual, self.percent if len(run) > 2 else self.jump_percent
        if more >= self.least and more * 100 >= usual * percent:
            return run, more
        # An earlier rise counts for as long as the household keeps the area.
        for at, (earlier, ratio) in enumerate(zip(history[1:], accumulate(ratios, mul), strict=False), 2):
            usual = earlier.quantity * ratio
            if (more := history[0].quantity - usual) >= max(self.least, usual * self.jump_percent / 100):
                return history[:at], more
        return [], ZERO


class LargeArea(_AreaFlag):
    """A household's area is far above the usual."""

    name = "large-area"
    kind = N_("虚报面积")
    title = N_("一户的面积比别人大得多")
    question = N_("这一户真的种了这么多地吗？")
    rule = N_(
        "一户的面积超过同一名单中位数的 {times} 倍，也超过九成农户的面积的 {times_high} 倍。"
        "不满五户的名单，过了线的列为没有比对。只比每种补贴最近一年按亩写了数量的行，一户有几行的取最大的一行。"
        "承包合同够八成面积就算有，水面的合同不算。金额是这一行的全部补贴。"
        "合同的面积，和别的户减少的面积，只和超出这条线的部分比，不和全部面积比。"
        "大户多、没有过第二条线，却超过第一条线的两倍的，列为没有比对。"
    )
    why = N_("补贴按亩发，多报一亩就多领一亩的钱。")
    innocent = N_(
        "种了别人的地。合同表里有这一户的承包合同、别的户相应减少了的，"
        "别的户写明转给了这一户的，以及合作社、农场，列为没有比对；只在自己的备注里写「代耕」不算。"
    )
    look_at = N_("看确权证和流转协议，问转出的农户，到地里量一量。")
    needs = ("subsidy",)
    also_reads = ("contracts",)
    names_persons = True

    times: Decimal = Decimal(3)
    times_high: Decimal = Decimal("1.8")

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such household."""
        passed: _Passed = {}
        for year in books.once(_newest_years):
            line = max(year.usual * self.times, year.high * self.times_high)
            large = [entry for entry in year.entries.values() if entry.quantity > line]
            if len(year.entries) < _FEWEST:
                reason = N_("一户的面积比别人大得多；名单不满五户，比不出一般的户有多少地。")
                passed.setdefault(reason, []).extend((one.row, one.amount) for one in large)
                continue
            hidden = (
                one for one in year.entries.values() if 2 * year.usual * self.times < one.quantity <= line
            )
            reason = N_("有几户的面积都比一般的户大得多，互相比不出来，没有提出。")
            passed.setdefault(reason, []).extend((one.row, one.amount) for one in hidden)
            if not large:
                continue
            steps, remarks = _Steps(year), [one for one in year.entries.values() if one.remark]
            for entry in large:
                more, history = entry.quantity - line, year.history(entry.household)
                is_named = any(
                    one is not entry and entry.household[1] in plain(one.remark) for one in remarks
                )
                grown = entry.quantity - history[-1].quantity
                excuse = ""
                if grown >= more and steps.is_transfer(entry.household, len(history) - 1, grown):
                    excuse = _MOVED
                elif _rents(books, entry, more):
                    excuse = _RENTED
                elif is_named or entry.is_firm:
                    excuse = N_("一户的面积比别人大得多；只有名称或别户的备注说它种了别人的地，无法核对。")
                if excuse:
                    passed.setdefault(excuse, []).append((entry.row, entry.amount))
                    continue
                message = _area_of(entry.row, entry.quantity) + _(
                    "这是名单中位数 {usual} 亩的 {times} 倍（同类相比）。"
                )
                yield self.flag(
                    [entry.row],
                    entry.amount,
                    message.format(
                        usual=money(year.usual),
                        times=round(entry.quantity / year.usual, 1),
                    ),
                    known_by=history[-1].row,
                )
        yield from self.notes(books, passed)


class _Steps:
    """What changed from each year to the next, newest first: the usual ratio, and each household's 亩."""

    def __init__(self, year: _Year) -> None:
        self.ratios: list[Decimal] = []
        self._changes: list[tuple[dict[Household, Decimal], dict[str | None, Decimal]]] = []
        while year.before is not None:
            now, then = year.entries, year.before.entries
            ratios = [now[key].quantity / then[key].quantity for key in then if key in now]
            self.ratios.append(max(median(ratios), Decimal(1)) if len(ratios) >= _FEWEST else Decimal(1))
            own = {key: (now[key].quantity if key in now else 0) - then[key].quantity for key in then}
            totals: dict[str | None, Decimal] = {}
            for group, change in (*((key[0], one) for key, one in own.items()), *_newcomers(now, then)):
                for scope in (group, None):
                    totals[scope] = totals.get(scope, ZERO) + change
            self._changes.append((own, totals))
            year = year.before

    def is_transfer(self, household: Household, years: int, area: Decimal) -> bool:
        """Return whether the others of its group or village lost most of ``area`` in those years."""
        changes = self._changes[:years]
        return any(
            sum(own[household] - totals[scope] for own, totals in changes) * 5 >= area * 4
            for scope in (household[0], None)
        )


def _newcomers(
    now: Mapping[Household, ListEntry], then: Mapping[Household, ListEntry]
) -> Iterator[tuple[str, Decimal]]:
    """Yield the area of each household that is new on a list, with the group of the one that it may be.

    A household whose head or group changed leaves one list and enters the next, and has given up nothing.
    """
    left = [entry for key, entry in then.items() if key not in now]
    entered = [entry for key, entry in now.items() if key not in then]
    for mark_of in _SAME_HOUSEHOLD:
        waiting: dict[Hashable, list[ListEntry]] = {}
        for entry in left:
            waiting.setdefault(mark_of(entry), []).append(entry)
        unpaired = []
        for entry in entered:
            if earlier := waiting.get(mark_of(entry)):
                yield earlier.pop().household[0], entry.quantity
            else:
                unpaired.append(entry)
        left, entered = [entry for own in waiting.values() for entry in own], unpaired
    yield from ((entry.household[0], entry.quantity) for entry in entered)


def _newest_years(books: Books) -> list[_Year]:
    """Return the last year of each scheme that is paid by area."""
    lists: dict[tuple[str, int], list[ListEntry]] = {}
    for resource, entries in books.once(subsidy_lists):
        if by_area := [entry for entry in entries if entry.unit == "亩" and entry.quantity]:
            lists.setdefault((scheme_of(resource), resource.period.start.year), []).extend(by_area)
    newest: dict[str, _Year] = {}
    for (scheme, _year), entries in lists.items():
        newest[scheme] = _Year(entries, newest.get(scheme))
    return list(newest.values())


def _collective_fields(books: Books) -> list[tuple[_Year, ListEntry, Row, str]]:
    """Return each entry whose area is that of a field of the collective, the field's row, and any excuse."""
    fields: dict[Decimal, Row] = {}
    for row in sorted(current_rows(books, "resources"), key=lambda row: row.text("种类") == "耕地"):
        if not _NO_FIELD.search(row.text("种类").replace("其他", "") or row.text("名称")):
            fields |= {area: row for column in _AREAS if (area := row.number(column))}
    found = []
    for year in books.once(_newest_years) if fields else ():
        same: dict[Decimal, list[ListEntry]] = {}
        unusual = year.high * Decimal("1.2")
        for entry in (entry for entry in year.entries.values() if entry.quantity > year.usual):
            area = entry.quantity
            if area > unusual:
                area = next((one for one in fields if abs(one - area) <= _NEAR), area)
            if area in fields and (fields[area].text("种类"), scheme_of(entry.resource)) != (
                "林地",
                "farmland",
            ):
                same.setdefault(area, []).append(entry)
            elif area * 2 > year.usual * 3:
                near = (row for one, row in fields.items() if abs(one - area) <= _NEAR)
                if field := next((row for row in near if row.text("种类") == "耕地"), None):
                    found.append((year, entry, field, N_("一户的面积和集体的一块耕地差不多，可能是碰巧。")))
        for area, entries in same.items():
            for one in entries if area > unusual or fields[area].text("种类") == "耕地" else ():
                excuse = _RENTED if _rents(books, one, area) else ""
                if area <= unusual and len(entries) > 1:
                    excuse = N_("有几户的面积都和集体的一块耕地相同；这个面积常见，可能是碰巧。")
                found.append((year, one, fields[area], excuse))
    return found


def _divided_fields(books: Books) -> Iterator[tuple[list[ListEntry], Row, Decimal]]:
    """Yield one name's large entries on a list that add up to a field's area, its row, and that area."""
    farmland = (row for row in current_rows(books, "resources") if row.text("种类") == "耕地")
    fields = {area: row for row in farmland for area in map(row.number, _AREAS) if area}
    for year in books.once(_newest_years) if fields else ():
        by_name: dict[tuple[str, str], list[ListEntry]] = {}
        for entry in (one for one in reversed(year.ordered) if one.quantity > year.usual):
            by_name.setdefault((entry.resource.path, entry.household[1]), []).append(entry)
        for own in (own for own in by_name.values() if len(own) > 1):
            if (area := sum((one.quantity for one in own), ZERO)) in fields:
                yield own, fields[area], area


def _rents(books: Books, entry: ListEntry, area: Decimal) -> bool:
    """Return whether the household has contracts with the collective for most of ``area``."""
    name, start = party_of(entry.household[1]), entry.resource.period.start
    own = (
        lease.area or ZERO
        for lease in books.once(leases_of)
        if head_of(lease.row.text("承包方")).endswith(name)
        and not _NO_FIELD.search(lease.row.text("标的"))
        and (lease.row.day("到期日") or start) >= start
        and (lease.row.text("状态") != "已终止" or lease.row.resource.period.end >= start)
    )
    return sum(own, ZERO) * 5 >= area * 4


def _area_of(row: Row, area: Decimal) -> str:
    """Return the sentence with which both red flags begin, and which a joined flag says once."""
    return _("{row}的面积是 {area} 亩。").format(row=title_of_rows([row]), area=money(area))
