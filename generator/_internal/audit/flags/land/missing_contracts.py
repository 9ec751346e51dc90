"""Land and buildings that the registers call let, and no contract covers."""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from math import log

from generator._internal.audit.flags.land.leases import BUILDINGS, Lease, kind_of, leases_of, ranked_by_area
from generator._internal.audit.flags.land.signs_of_letting import said_to_be_let
from generator._internal.audit.flags.red_flag import RedFlag, title_of_rows
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.newest_rows import current_rows
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import (
    are_alike,
    are_apart,
    pairs_of,
    places_of,
    plain,
    share_named,
    subject_of,
)
from generator._internal.checks.calendar.obligations import nil_lines
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.model.period import read_stem
from generator._internal.model.table import ZERO
from generator._internal.system.lazy_regex import lazy_regex

_LET = lazy_regex(r"(?<![未不待可拟])(?:发包|出租|承包|租赁|流转|外包)")
_NOT_BY_CONTRACT = affirmed(r"家庭承包|到户|部分")
# How many contracts that share one token are compared with a thing, so that time stays linear.
_MOST_COMPARED = 40
_QUANTITY = lazy_regex(r"(\d+(?:\.\d+)?)(\D*)")
_MACHINE = lazy_regex(r"[机车泵]$|\d[台辆]")


@dataclass(slots=True, eq=False)
class _Thing:
    """A resource or asset that is let: its ``area`` if stated, and the contracts that cover some of it.

    Of the area ``covered``, so much is ``doubted``: its contracts are cited, but seem to be for other things.
    """

    row: Row
    name: str
    area: Decimal | None
    leases: list[Lease] = field(default_factory=list)
    covered: Decimal = ZERO
    doubted: Decimal = ZERO
    guessed: list[Lease] = field(default_factory=list)

    @property
    def is_covered(self) -> bool:
        return bool(self.leases) and self.covered >= (self.area or ZERO)


class LetWithoutContract(RedFlag):
    """Something is let, and no contract covers it, or only a part."""

    name = "let-without-contract"
    kind = N_("账外发包")
    title = N_("包出去了，合同表里却没有")
    question = N_("包给了谁？合同在哪里，租金交到了哪里？")
    rule = N_(
        "资源表写着发包、资产表写着出租，合同表里却没有那一年还有效的合同；或者发包的面积里，"
        "有 {percent}% 以上、至少 {least} 亩没有合同。没有填发包面积、「经营方式」写着家庭承包或到户的，"
        "只凭字面就不查。只看最新的资源表和资产表。各年的合同表都算，那一年以前就到期或终止的除外；"
        "合同在那一年里到期或终止、又没有续签的，合同没有写面积的，和出租的数量比合同多的，列为没有比对。"
        "备注里写的合同，标的在别的组或者是另一类东西的，"
        "面积够了列为没有比对，不够就不算。"
        "没有登记为发包或出租，备注却写着有人承包、租用，或者账上收了它的租金，又没有合同的，列为没有比对。"
        "登记为闲置、备注却写着有人在种在用的，和备注写着每年交钱的，也是这样；别的说法认不出。"
        "合同多于 40 份时，名称不同的只和字词、坐落或面积相同的前 40 份比。"
    )
    why = N_("没有登记的合同，租金就可以不进账。")
    innocent = N_(
        "合同用了别的名字。名称只差括号、编号或少写组别的，和备注里写了合同号的，都算有合同；"
        "一个名称包含另一个的，和只有字眼、面积或坐落相同的，列为没有比对；"
        "按次出租的机器，账上有它的收入就不提出。"
    )
    look_at = N_("到现场问是谁在用，钱交给了谁，有没有收据。")
    needs = ()
    also_reads = ("resources", "assets", "contracts", "finance")
    reads_parties = False

    percent: int = 20
    least: Decimal = Decimal(2)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each resource or asset that contracts do not cover."""
        land, assets = current_rows(books, "resources"), current_rows(books, "assets")
        if not land and not assets and books.village.kind == "village":
            yield self.not_compared(books, _("没有可用的资源表和固定资产表"))
        for register, things in ((land, list(_let_land(land))), (assets, list(_let_assets(books, assets)))):
            yield from self._unregistered(books, register, things)
            if not things:
                continue
            start = things[0].row.resource.period.start
            known = [resource.period for resource in books.resources("contracts")]
            known += [read_stem(line.stem)[0] for line in nil_lines(books.package, "contracts")]
            is_unread = any(resource.period.end >= start for resource in books.unusable("contracts"))
            if is_unread or all(period.end < start for period in known):
                yield self.not_compared(books, _("有发包、出租的资产资源，但那一年以来的合同表不全或不能用"))
                continue
            leases = [one for one in books.once(leases_of) if _runs_on(one, start)]
            _cover(things, leases)
            running = set(leases)
            passed = []
            for thing in things:
                if self._falls_short(thing):
                    yield from self._ask(books, thing, running)
                else:
                    passed.append(thing)
            reason = _("有的资产资源登记为发包或出租，合同却在那一年里已经到期或终止，没有找到续签的。")
            yield from self.unproved(books, reason, self._outlasting(books, passed, leases))
            unsized = [one for one in passed if one.area and any(not lease.area for lease in one.leases)]
            reason = _("有的发包的资源，合同没有按亩或平方米写面积，不知道是不是全部都有合同。")
            yield from self.unproved(books, reason, [(one.row, None) for one in unsized])
            reason = _("有的出租的资产资源，数量比对上的合同里的多，不知道是不是每一处都有合同。")
            yield from self.unproved(books, reason, [(one.row, None) for one in _outnumbering(passed)])
            reason = _(
                "有的发包的资产资源，全部或一部分只是按字眼、面积、坐落或备注配上了名称不同的合同（{rows}），不能肯定。"
            )
            if guessed := [thing for thing in passed if thing.guessed]:
                rows = title_of_rows([lease.row for thing in guessed for lease in thing.guessed])
                yield from self.unproved(
                    books, reason.format(rows=rows), [(one.row, None) for one in guessed]
                )

    def _unregistered(
        self, books: Books, register: Sequence[Row], let: Sequence[_Thing]
    ) -> Iterator[NotCompared]:
        """Yield a note on what is let only by its remark or by the ledger, and has no sure contract."""
        known = {one.row for one in let}
        rows = [
            row for row in register if row not in known and row.text("使用状况") not in ("出租", "已处置")
        ]
        if not rows:
            return
        leases = [one for one in books.once(leases_of) if _runs_on(one, rows[0].resource.period.start)]
        signs = {_Thing(row, row.text("名称"), None): own for row, own in said_to_be_let(books, rows, leases)}
        if signs:
            _cover([*(_Thing(one.row, one.name, one.area) for one in let), *signs], leases)
        bare = [one for one in signs if one.leases == one.guessed]
        reason = _("有的资产资源没有登记为发包或出租，备注却像是说有人承包或租用；没有找到能肯定是它的合同。")
        yield from self.unproved(books, reason, [(one.row, None) for one in bare if not signs[one]])
        reason = _("有的资产资源没有登记为发包或出租，账上却像是收了它的租金；没有找到能肯定是它的合同。")
        rents = {entry.row: entry.amount for one in bare for entry in signs[one]}
        yield from self.unproved(
            books, reason, [*((one.row, None) for one in bare if signs[one]), *rents.items()]
        )

    def _outlasting(
        self, books: Books, things: Sequence[_Thing], leases: Sequence[Lease]
    ) -> list[tuple[Row, None]]:
        """Return the rows of the things that lack a contract when their register's period ends."""
        end = min([books.as_of, *(one.row.resource.period.end for one in things)])
        lasting = [one for one in leases if _runs_on(one, end) and one.row.text("状态") != "已终止"]
        if set(lasting).issuperset(lease for one in things for lease in one.leases):
            return []
        again = [_Thing(one.row, one.name, one.area) for one in things]
        _cover(again, lasting)
        return [(one.row, None) for one in again if self._falls_short(one)]

    def _falls_short(self, thing: _Thing) -> bool:
        area = thing.area or ZERO
        missing = area - thing.covered
        return not thing.leases or (missing >= self.least and missing * 100 >= area * self.percent)

    def _ask(self, books: Books, thing: _Thing, running: set[Lease]) -> Iterator[Flag]:
        area, missing = thing.area or ZERO, (thing.area or ZERO) - thing.covered
        index = books.once(_by_name_and_key)
        cited = (
            one for key in _cited(thing) for one in index.get(key, [])[:_MOST_COMPARED] if one in running
        )
        others = [one for one in dict.fromkeys((*thing.guessed, *cited)) if _is_cited_for_other(thing, one)]
        own = [one for one in thing.leases if one not in others]
        same = dict.fromkeys(
            one
            for token in (subject_of(thing.name), *_cited(thing))
            for one in index.get(token, [])[:_MOST_COMPARED]
            if one not in thing.leases and not are_apart(thing.name, one.name)
        )
        aside = ""
        if ended := [one.row for one in same if one not in running]:
            aside += _("{rows}像是它的合同，但已经到期或终止，没有算。").format(rows=title_of_rows(ended))
        if taken := [one.row for one in same if one in running and plain(one.name) == plain(thing.name)]:
            aside += _("{rows}和它同名，但已经算给了别的行，或者面积是 0。").format(rows=title_of_rows(taken))
        if aside and not own:
            message = _("「{name}」登记为已经发包或出租。")
        elif not own:
            message = (
                _("「{name}」发包了 {area} 亩，合同表里没有找到它的合同。")
                if area
                else _("「{name}」登记为已经发包或出租，合同表里没有找到它的合同。")
            )
        else:
            message = _(
                "「{name}」发包了 {area} 亩，合同只有 {covered} 亩，相差 {percent}% 以上（程序的默认值）。"
            )
        if others:
            aside += _("备注把它和{rows}连在一起，但那里的标的像是别的东西，没有算。").format(
                rows=title_of_rows([one.row for one in others])
            )
        flag = self.flag(
            [thing.row, *(lease.row for lease in (*own, *others))],
            None,
            message.format(
                name=thing.name,
                area=money(area),
                covered=money(round(thing.covered - thing.doubted, 2)),
                percent=self.percent,
            )
            + aside
            + _("合同是按名称和面积找的，也可能用了别的名字。"),
            is_likely=True,
        )
        yield ranked_by_area(flag, missing + thing.doubted)


def _runs_on(lease: Lease, day: date) -> bool:
    """Return whether a contract may still run on ``day``; no cell says when one was broken off."""
    is_broken_off = lease.row.text("状态") == "已终止" and lease.row.resource.period.end < day
    return (lease.row.day("到期日") or day) >= day and not is_broken_off


def _outnumbering(things: Sequence[_Thing]) -> Iterator[_Thing]:
    """Yield the things without an area that are more than the contracts which they share are for."""
    sharing: dict[frozenset[Lease], list[_Thing]] = {}
    for thing in things:
        if not thing.area:
            sharing.setdefault(frozenset(thing.leases), []).append(thing)
    for leases, own in sharing.items():
        let, had = [_quantity(one.row) for one in own], [_quantity(one.row) for one in leases]
        if len({unit for _count, unit in (*let, *had)} - {""}) > 1:
            yield from own if len(let) > len(had) else ()
        elif sum(count for count, _unit in let) > sum(count for count, _unit in had):
            yield from own


def _quantity(row: Row) -> tuple[Decimal, str]:
    """Return a row's number and unit, which the register of assets has in one cell; else 1 of no unit."""
    match = _QUANTITY.fullmatch(plain(row.text("数量") + row.text("计量单位")))
    return (Decimal(match[1]), match[2]) if match else (Decimal(1), "")


def _by_name_and_key(books: Books) -> dict[str, list[Lease]]:
    index: dict[str, list[Lease]] = {}
    for lease in books.once(leases_of):
        for token in {subject_of(lease.name), lease.row.text("合同号")} - {""}:
            index.setdefault(token, []).append(lease)
    return index


def _let_land(rows: Sequence[Row]) -> Iterator[_Thing]:
    for row in rows:
        area, use = row.number("发包"), row.text("经营方式")
        if area:
            yield _Thing(row, row.text("名称"), area)
        elif area is None and _LET.search(use):
            if not _NOT_BY_CONTRACT.search(use):
                yield _Thing(row, row.text("名称"), row.number("面积"))
            elif "部分" in use:
                yield _Thing(row, row.text("名称"), None)
        elif _LET.search(use) and not _NOT_BY_CONTRACT.search(use):
            # 发包 is 0 against the row's own words, so how much is let is unknown.
            yield _Thing(row, row.text("名称"), None)


def _let_assets(books: Books, rows: Sequence[Row]) -> Iterator[_Thing]:
    """Yield the assets that are let, less machines that are hired by the job and earn in the ledger."""
    for row in rows:
        if row.text("使用状况") == "出租":
            name = row.text("名称")
            is_machine = _MACHINE.search(plain(row.text("数量") + row.text("计量单位") + name))
            if not (is_machine and any(share_named(name, e.summary) >= 0.4 for e in books.incomes)):
                yield _Thing(row, name, None)


def _cover(things: Sequence[_Thing], leases: Sequence[Lease]) -> None:
    """Give each thing its contracts, the surest links first. No 亩 of a contract counts twice."""
    left = {lease: lease.area for lease in leases}
    named: dict[str, list[Lease]] = {}
    for lease in leases:
        named.setdefault(plain(lease.name), []).append(lease)
    for fits in _LINKS:
        spent: set[Lease] = set()
        uncovered = [thing for thing in things if not thing.is_covered]
        offer = _Offer(left) if fits and uncovered and len(left) > _MOST_COMPARED else None
        for thing in uncovered:
            near = offer.near(thing) if offer else left
            for lease in named.get(plain(thing.name), ()) if fits is None else near:
                area = left[lease]
                if area == 0 or lease in thing.leases or not (fits is None or fits(thing, lease)):
                    continue
                thing.leases.append(lease)
                # A longer name may be that of a neighbour.
                is_longer = fits is _is_named and subject_of(thing.name) != subject_of(lease.name)
                if is_longer or fits in (_is_alike, _is_cited_for_other, _is_under_another_name):
                    thing.guessed.append(lease)
                if area is None or thing.area is None:
                    thing.covered = thing.area or ZERO
                    spent.add(lease)
                else:
                    taken = min(area, thing.area - thing.covered)
                    thing.covered, left[lease] = thing.covered + taken, area - taken
                    if _is_cited_for_other(thing, lease):
                        thing.doubted += taken
                    if fits is _is_under_another_name:
                        # It was taken for this one thing by its size; the 亩 to spare are no other's.
                        left[lease] = ZERO
        left = {lease: area for lease, area in left.items() if area != 0 and lease not in spent}


class _Offer:
    """Finds among very many contracts those that share a number, a word, a place or an area with a thing."""

    def __init__(self, left: Mapping[Lease, Decimal | None]) -> None:
        self._left, self._order = left, {lease: at for at, lease in enumerate(left)}
        self._index: dict[object, deque[Lease]] = {}
        for lease in left:
            words = _tokens(lease.name, lease.row.text("备注"))
            for token in {lease.row.text("合同号"), _size(lease.area), *words}:
                self._index.setdefault(token, deque()).append(lease)

    def near(self, thing: _Thing) -> list[Lease]:
        """Return the first few of each token that are not used up, in the table's order."""
        size = _size((thing.area or ZERO) - thing.covered)
        words = _tokens(thing.name, thing.row.text("坐落"), thing.row.text("备注"))
        found: set[Lease] = set()
        for token in (*_cited(thing), *words, *(() if size is None else (size - 1, size, size + 1))):
            leases = self._index.get(token, deque())
            first = [leases.popleft() for _at in range(min(len(leases), _MOST_COMPARED))]
            first = [lease for lease in first if self._left[lease] != 0]
            leases.extendleft(reversed(first))
            found.update(first)
        return sorted(found, key=self._order.__getitem__)


def _tokens(*texts: str) -> set[object]:
    return {token for text in texts for token in (*subject_of(text), *pairs_of(text), *places_of(text))}


def _size(area: Decimal | None) -> int | None:
    """Return a number that differs by at most 1 for areas within 2 % of each other."""
    return round(log(area, 1.03)) if area and area > 0 else None


def _cited(thing: _Thing) -> list[str]:
    before, word, after = thing.row.text("备注").partition("合同")
    keys = re.findall(r"[A-Za-z0-9]++-[A-Za-z0-9-]+" + ("|[A-Za-z0-9]++(?= ?号? ?$)" if word else ""), before)
    return [*keys, *re.findall(r"[A-Za-z0-9-]+", after)]


def _is_linked(thing: _Thing, lease: Lease) -> bool:
    return lease.row.text("合同号") in _cited(thing) or plain(thing.name) in plain(lease.row.text("备注"))


def _is_other_thing(thing: _Thing, lease: Lease) -> bool:
    """Return whether the names tell of different places, or have nothing in common and tell of two kinds."""
    kinds = {kind_of(thing.name), kind_of(lease.name)}
    is_other_kind = len(kinds - {""}) > 1 and not kinds.issubset(BUILDINGS)
    return are_apart(thing.name, lease.name) or (is_other_kind and not are_alike(thing.name, lease.name))


def _is_cited(thing: _Thing, lease: Lease) -> bool:
    return _is_linked(thing, lease) and not _is_other_thing(thing, lease)


def _is_cited_for_other(thing: _Thing, lease: Lease) -> bool:
    return _is_linked(thing, lease) and _is_other_thing(thing, lease)


def _is_named(thing: _Thing, lease: Lease) -> bool:
    short, long = sorted((subject_of(thing.name), subject_of(lease.name)), key=len)
    return bool(short) and short in long and not are_apart(thing.name, lease.name)


def _is_alike(thing: _Thing, lease: Lease) -> bool:
    return are_alike(thing.name, lease.name)


def _is_under_another_name(thing: _Thing, lease: Lease) -> bool:
    if any(one.row.text("合同号") in _cited(thing) for one in thing.leases):
        return False
    if thing.area and lease.area:
        return abs(thing.area - thing.covered - lease.area) * 50 <= lease.area
    is_built_on = thing.row.resource.item.name == "assets" or thing.row.text("种类") == "集体建设用地"
    return is_built_on and are_alike(lease.name, f"{thing.row.text('坐落')}，{thing.row.text('备注')}")


# None stands for the very same name.
_LINKS: tuple[Callable[[_Thing, Lease], bool] | None, ...] = (
    None,
    _is_cited,
    _is_named,
    _is_alike,
    _is_cited_for_other,
    _is_under_another_name,
)
