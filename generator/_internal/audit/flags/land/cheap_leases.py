"""Contracts for next to nothing: for decades, or far below the price of like things."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from statistics import median
from typing import NamedTuple

from generator._internal.audit.flags.flagged_rows import without_officers
from generator._internal.audit.flags.land.leases import (
    BUILDINGS,
    ENDLESS,
    KINDS,
    Lease,
    areas_in,
    kind_of,
    largest_named,
    leases_of,
    longest_named,
    ranked_by_area,
    renewal_of,
    years_in,
)
from generator._internal.audit.flags.land.named_areas import with_named_areas
from generator._internal.audit.flags.land.worded_rents import BESIDE_RENT, worded_rents
from generator._internal.audit.flags.meetings.uncounted_meetings import undecided
from generator._internal.audit.flags.red_flag import CountyRedFlag, RedFlag, title_of_rows
from generator._internal.audit.flags.sequels import with_quoted_meetings
from generator._internal.checks.books.decisions import OVERRUN, DecisionState, decision_of
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.phrases.own_sums import clauses_of
from generator._internal.checks.books.phrases.written_sums import sums_in
from generator._internal.checks.books.readings import readings_of, take_readings
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import names_matter, party_of, plain, subject_of
from generator._internal.checks.figures import money
from generator._internal.config.county_config import CountyConfig
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.model.table import ZERO
from generator._internal.system.lazy_regex import lazy_regex

_SHARING = affirmed(r"分红|分成")
_LETTING = lazy_regex("[发承]包|包给|租|流转")
_FREE = affirmed("无偿|免[租收交]|不收|分[红成]|分.成")
_KEY = lazy_regex(r"合同号? ?([A-Za-z0-9-]+)")
# The county's comparison can flag so many of a village's cheapest contracts of a kind, and of its largest.
_DRAFTED = 4
_OF_TIME = ("季", "年")


class LongCheapLease(RedFlag):
    """Something is let for decades, for a tiny rent or none, and no meeting decided it."""

    name = "long-cheap-lease"
    kind = N_("低价超长期发包")
    title = N_("期限很长，租金很少或者没有")
    question = N_("这么长的期限、这么低的租金，是谁定的？")
    rule = N_(
        "合同期限在 {years} 年以上，每亩每年不超过 {per_mu} 元（不按亩算的，"
        "一年不超过 {yearly} 元）或者没有写租金，也没有找到决定它的会议。会议要议的是把它包出去，"
        "写了期限、面积、租金的要和合同相符；"
        "没有写租金的，列为没有比对。已经到期、「状态」写着已终止的合同不查。"
        "写着已终止、最新的表里却还收着全年租金的，照样查。"
        "每亩每年不超过 {token_per_mu} 元的，{token_years} 年以上就问。"
        "{large_area} 亩以上、每亩不超过 {large_per_mu} 元的，也是这样。"
        "到期是指在最新的合同表那一年以前到期。租金低而看不出期限的，列为没有比对。"
        "没有写年租金的，"
        "用合同总额、单价或本年应收来算。有租金、而当时的会议记录不在这里的，列为没有比对。"
        "按平方米写的折成亩，两条线都查。"
        "按处、口写的，面积从标的、备注或资源表里同名的一行读；期限够长的土地、水面读不到面积的，列为没有比对。"
        "同一个人在一个月内签下、首尾相接的合同，名称相近或数量相同的，期限合在一起算；"
        "还没有开始、又没有写签订日的也算；隔了一个月以上才签的，各算各的，看不出来。"
        "「期限」或备注写着期满再续多少年的，加在一起算；没有写续多久的，和写着更长年数的，列为没有比对。"
        "期限够长、租金不低，而文字里另写着钱数、总价或一次付清的，连同原话列为没有比对。"
    )
    why = N_("租金越低，越碰不到「大额合同要开会」的线，而集体几十年都收不回这块地。")
    innocent = N_(
        "荒山荒地本来不值钱，或者另有分成。会议决定过的不提出；账上有它的分红分成收入的，列为没有比对。"
    )
    look_at = N_("看合同原件和当年的会议记录，到现场看地现在做什么用。")
    needs = ("contracts",)
    also_reads = ("meeting", "finance", "resources")
    reads_parties = False

    years: int = 20
    per_mu: Decimal = Decimal(50)
    yearly: Decimal = Decimal(1200)
    large_area: int = 500
    large_per_mu: Decimal = Decimal(20)
    token_years: int = 10
    token_per_mu: Decimal = Decimal(5)

    def applies_to(self, lease: Lease) -> bool:
        """Return whether a contract is that long and that cheap."""
        return (self.is_long(lease) and self._is_cheap(lease)) or self._is_token(lease)

    def _is_token(self, lease: Lease) -> bool:
        """Return whether land is let for next to nothing, and for years if not decades."""
        if lease.rent is None or not lease.area or (lease.years or ZERO) < self.token_years:
            return False
        return lease.rent <= self._token_rate(lease) * lease.area

    def _token_rate(self, lease: Lease) -> Decimal:
        return self.large_per_mu if (lease.area or ZERO) >= self.large_area else self.token_per_mu

    def is_long(self, lease: Lease) -> bool:
        """Return whether a contract is that long."""
        return (lease.years or ZERO) + self._renewal(lease) >= self.years

    def _renewal(self, lease: Lease) -> Decimal:
        """Return the years that the words of a shorter contract add after the last of its chain."""
        is_short = lease.years and lease.years < self.years
        return (renewal_of((lease.row, *lease.sequels)[-1]) if is_short else None) or ZERO

    def _may_be_long(self, lease: Lease) -> bool:
        """Return whether a cheap contract is short by its days, and may be longer by its words."""
        if lease.years is None or not self._is_cheap(lease) or self.applies_to(lease):
            return False
        return renewal_of(lease.row) == 0 or longest_named(lease.row) >= self.years

    def _is_cheap(self, lease: Lease) -> bool:
        most = self.per_mu * (lease.area or ZERO)
        most = most if most and lease.row.text("计量单位") == "亩" else max(most, self.yearly)
        return (lease.rent or ZERO) <= most

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such contract that is still running."""
        sized = books.once(with_named_areas)
        running = [sized.get(one, one) for one in _running(books)]
        termless = [(one.row, None) for one in running if one.years is None and self._is_cheap(one)]
        yield from self.unproved(books, _("有的合同租金很少或者没有写，又看不出期限。"), termless)
        reason = _("有的合同租金很少，按日子算期限不长，但写着续期或更长的年数，不知道一共包多久。")
        yield from self.unproved(
            books, reason, [(one.row, None) for one in running if self._may_be_long(one)]
        )
        long = [one for one in running if self.is_long(one) and not self.applies_to(one)]
        unsized = [(one.row, None) for one in long if not one.area and kind_of(one.name) not in BUILDINGS]
        yield from self.unproved(books, _("有的合同期限很长，没有写面积，不知道每亩的租金是多少。"), unsized)
        yield from worded_rents(self, books, long)
        asked = list(filter(self.applies_to, (sized.get(x, x) for x in _running(books, with_sequels=True))))
        sequels = {row for lease in asked for row in lease.sequels}
        for lease in (one for one in asked if self.is_long(one) or one.row not in sequels):
            renewal = self._renewal(lease)
            state = _decision(books, replace(lease, years=(lease.years or ZERO) + renewal))
            if state in (DecisionState.DECIDED, DecisionState.LIKELY):
                continue
            if _is_shared(books, lease):
                reason = _("合同期限长、租金低；账上有像是它的分成的收入，够不够数没有比对。")
                yield from self.unproved(books, reason, [(lease.row, round(lease.rent or ZERO, 2))])
                continue
            term = (
                _("没有尽头")
                if lease.years == ENDLESS
                else _("有 {years} 年").format(years=_short(lease.years))
            )
            what = _("{name}（{area} 亩）") if lease.area and not lease.is_area_named else "{name}"
            rent = _("没有写租金") if lease.rent is None else _("一年租金 {rent} 元")
            message = _(
                "「{what}」的期限{term}，{rent}（{years} 年以上、每亩 {per_mu} 元或一年 {yearly} 元以下就问，"
                "是程序的默认值）。"
            ).format(
                what=what.format(name=lease.name, area=_short(lease.area)),
                term=term,
                rent=rent.format(rent=money(round(lease.rent or ZERO, 2))),
                years=self.years,
                per_mu=self.per_mu,
                yearly=self.yearly,
            )
            if not self.is_long(lease):
                said = _("这样的面积，每亩不超过 {per_mu} 元的，{years} 年以上就问。")
                message += said.format(per_mu=self._token_rate(lease), years=self.token_years)
            joined = _("同时签下、首尾相接的几份合同，期限是合在一起算的。") if lease.sequels else ""
            if lease.is_guessed:
                joined = _(
                    "首尾相接的几份合同，期限是合在一起算的；名称不同或没有写签订日，不能肯定是同时签下的同一个标的。"
                )
            if renewal:
                said = _("表里写着期满再续 {years} 年，加在一起算；这是从文字里读的，可能读错。")
                joined += said.format(years=_short(renewal))
            joined += _said_of_area(lease.area) if lease.is_area_named else ""
            message += joined
            is_unknown = state is DecisionState.UNKNOWN
            if is_unknown and lease.rent:
                reason = joined + _("「{name}」期限长、租金低，当时的会议记录不在这里，无法核对")
                yield self.not_compared(books, reason.format(name=lease.name), round(lease.rent, 2))
                continue
            if is_unknown:
                message += _("当时的会议记录不在这里，无法核对。")
            else:
                aside = undecided(books, lease.row, _about(books, lease), None, lease.day)
                message += aside or _("没有找到决定它的会议。")
            is_likely = is_unknown or lease.is_guessed or lease.is_area_named or bool(renewal)
            flag = self.flag([lease.row, *lease.sequels], None, message, is_likely=is_likely)
            yield ranked_by_area(flag, lease.area)


class Rents(NamedTuple):
    """A village's ``prices`` of one ``kind`` and unit, ascending, and its unflagged contracts.

    Each of those is a price and a quantity. The ``drafted`` have a flag with the contract's name for a
    message, or the note on the minutes that speak for it; the ``rest`` only the title of their row. If the
    village has too few to compare them with, and no note says so yet, ``alone`` is the title of their rows.
    """

    village: str
    kind: tuple[str, str]
    prices: tuple[Decimal, ...]
    drafted: tuple[tuple[Decimal, Decimal, Flag | NotCompared], ...]
    rest: tuple[tuple[Decimal, Decimal, str], ...]
    alone: str = ""


class LowRent(CountyRedFlag[Rents]):
    """Something is let for under half the price of like things, in its village or else in the county."""

    name = "low-rent"
    kind = N_("低价出租")
    title = N_("租金比同类的低很多")
    question = N_("为什么比同类的便宜这么多？有没有公开竞价？")
    rule = N_(
        "单价不到同类合同中位数的 {percent}%。同类是种类和计量单位都相同；单价是年租金除以数量，"
        "没有写年租金的，用合同总额、单价或本年应收来算。先和本村的比（至少另有 {in_village} 份），"
        "再和全县别的村比（至少 {in_county} 份）；两处都不够的，"
        "和计量单位跟本村同类合同不同的，列为没有比对。和全县比时，"
        "一个村的一类合同里最便宜的和数量最大的各四份逐份提出，其余偏低的列为没有比对。种类先看资源表，"
        "再看名称；认不出种类、本村也没有叫法相同的，和本村计量单位相同的全部合同比，"
        "不算低的也列为没有比对。最新的合同表那一年以前到期、「状态」写着已终止的，"
        "和一包几十年、账上另有分成的合同，不查。没有写数量、计量单位或租金的，"
        "和标的、备注里写的面积比数量大的，列为没有比对。"
        "写着已终止、最新的表里却还收着全年租金的，照样查。"
        "文字里另写着钱数、总价或一次付清的，连同原话列为没有比对。"
        "问的是合同定的价，"
        "所以一份合同只问一次，金额是一年少收的钱。按平方米写的土地、水面和大棚，折成亩再比。"
        "按处、口写，本村这样写的又不够比的，用标的、备注或资源表里的面积折成亩。"
    )
    why = N_("低价租给熟人，差价就是集体少收的钱，账上却看不出错。")
    innocent = N_(
        "位置差，或者由承租人出钱修。会议定过这份合同的租金的，不提出；只同意发包的，列为没有比对。"
    )
    look_at = N_("到现场和同类的比一比，问承租人实际交多少、有没有转租。")
    needs = ("contracts",)
    also_reads = ("meeting", "finance", "resources")
    reads_parties = False

    percent: int = 50
    in_village: int = 2
    in_county: int = 3

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each contract that is cheap within its village."""
        kinds = books.once(_priced)
        known = {one[2].row for priced in kinds.values() for one in priced}
        reason = _("有的合同没有写数量、计量单位或租金，算不出单价。")
        yield from self.unproved(
            books, reason, [(one.row, None) for one in _running(books) if one.row not in known]
        )
        odd = [(one[2].row, None) for kind in kinds if self._has_odd_unit(books, kind) for one in kinds[kind]]
        yield from self.unproved(books, _("有的合同和本村同类合同的计量单位不同，租金没有和它们比对。"), odd)
        # Another unit is rounded.
        larger = [
            one for one in _running(books) if one.area and largest_named(one.row) * 100 > one.area * 101
        ]
        reason = _("有的合同，标的或备注里写的面积比「数量」大；单价是按「数量」算的，实际可能更低。")
        yield from self.unproved(books, reason, [(one.row, None) for one in larger])
        yield from worded_rents(self, books, (x for x in _running(books) if not LongCheapLease().is_long(x)))
        for kind, priced in kinds.items():
            prices, is_known = self._beside(books, kind)
            reason = _("同一个承包方的几份合同，租金都比别人的低很多；它们拉低了中位数，没有逐份提出。")
            yield from self.unproved(books, reason, list(self._hidden_by_own(priced, prices)))
            for price, quantity, lease in priced:
                usual = self._undercut(price, prices, [price], self.in_village)
                if usual is None and not is_known:
                    reason = _("{rows}的标的认不出是哪一类，租金没有和本村同类的合同比对。")
                    yield self.not_compared(books, reason.format(rows=title_of_rows([lease.row])))
                for draft in () if usual is None else self._drafts(books, lease):
                    message = _(
                        "「{name}」{price}，本村另外 {count} 份同类合同的中位数是 {usual} 元，"
                        "不到它的 {percent}%（同类相比）。"
                    ) + ("" if is_known else _("认不出它是哪一类，比的是计量单位相同的全部合同。"))
                    yield self._worded(
                        draft, message, kind, (price, quantity, usual or ZERO), len(prices) - 1
                    )

    def _hidden_by_own(
        self, priced: Sequence[tuple[Decimal, Decimal, Lease]], prices: Sequence[Decimal]
    ) -> Iterator[tuple[Row, Decimal]]:
        """Yield the contracts that are cheap only beside other tenants', each with what it brings in less."""
        tenants: dict[str, list[tuple[Decimal, Decimal, Lease]]] = {}
        for one in priced:
            tenants.setdefault(party_of(one[2].row.text("承包方")), []).append(one)
        for own in (own for own in tenants.values() if len(own) > 1):
            usual = self._undercut(ZERO, prices, [one[0] for one in own], self.in_village) or ZERO
            for price, quantity, lease in own:
                is_low = price * 100 < usual * self.percent
                if is_low and self._undercut(price, prices, [price], self.in_village) is None:
                    yield lease.row, round((usual - price) * quantity, 2)

    def _has_odd_unit(self, books: Books, kind: tuple[str, str]) -> bool:
        """Return whether only their unit keeps those of ``kind`` from being compared in the village."""
        priced = books.once(_priced)
        if kind[0] not in books.once(_known_kinds) or len(priced[kind]) > self.in_village:
            return False
        others = (own for other, own in priced.items() if other[0] == kind[0] and other != kind)
        return sum(map(len, others)) >= self.in_village

    def _beside(self, books: Books, kind: tuple[str, str]) -> tuple[list[Decimal], bool]:
        """Return the village's prices that those of ``kind`` are held against, and whether they are of it."""
        priced = books.once(_priced)
        is_known = kind[0] in books.once(_known_kinds) or len(priced[kind]) > self.in_village
        return [one[0] for one in priced[kind]] if is_known or not kind[1] else books.once(_by_unit)[
            kind[1]
        ], is_known

    def facts(self, books: Books) -> Iterator[Rents]:
        """Yield the village's prices of each kind."""
        for kind, priced in books.once(_priced).items():
            prices, is_known = self._beside(books, kind)
            is_alone = is_known and len(prices) <= self.in_village and not self._has_odd_unit(books, kind)
            unflagged = [
                (price, quantity, lease)
                for price, quantity, lease in sorted(priced, key=lambda one: (one[0], -one[1]))
                if self._undercut(price, prices, [price], self.in_village) is None
            ]
            others = sorted(unflagged[_DRAFTED:], key=lambda one: -one[1])
            chosen = unflagged[:_DRAFTED] + others[:_DRAFTED]
            yield Rents(
                books.village.slug,
                kind,
                tuple(one[0] for one in priced),
                tuple((p, q, draft) for p, q, lease in chosen for draft in self._drafts(books, lease)),
                tuple((p, q, title_of_rows([lease.row])) for p, q, lease in others[_DRAFTED:]),
                title_of_rows([one[2].row for one in priced]) if is_alone else "",
            )

    def compare(self, facts: Sequence[Rents], config: CountyConfig) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each contract that is cheap beside those of the other villages."""
        county: dict[tuple[str, str], list[Decimal]] = {}
        for fact in facts:
            county.setdefault(fact.kind, []).extend(fact.prices)
        for prices in county.values():
            prices.sort()
        alone: dict[str, list[str]] = {}
        for fact in facts:
            if fact.alone and len(county[fact.kind]) - len(fact.prices) < self.in_county:
                alone.setdefault(fact.village, []).append(fact.alone)
        for village, titles in alone.items():
            reason = _("{rows}的租金没有比对：种类和计量单位都相同的合同，本村和全县都太少。")
            yield NotCompared(self.name, village, reason.format(rows=_("、").join(titles)))
        for fact in facts:
            prices = county[fact.kind]
            # The median is the same for all of them, and nothing costs less than 0.
            middle = self._undercut(ZERO, prices, fact.prices, self.in_county) or ZERO
            if rest := [one for one in fact.rest if one[0] * 100 < middle * self.percent]:
                reason = _("{rows}的租金也比全县同类的低很多，没有逐份提出，也没有查会议记录。")
                short = round(sum(((middle - price) * quantity for price, quantity, _row in rest), ZERO), 2)
                rows = _("、").join(one[2] for one in rest)
                yield NotCompared(self.name, fact.village, reason.format(rows=rows), short)
            for price, quantity, draft in fact.drafted:
                if price * 100 < middle * self.percent:
                    message = _(
                        "「{name}」{price}，全县别的村 {count} 份同类合同的中位数是 {usual} 元，"
                        "不到它的 {percent}%（同类相比）。"
                    )
                    count = len(prices) - len(fact.prices)
                    yield self._worded(draft, message, fact.kind, (price, quantity, middle), count)

    def _undercut(
        self, price: Decimal, prices: Sequence[Decimal], own: Sequence[Decimal], least: int
    ) -> Decimal | None:
        """Return the median of ``prices`` less ``own``, both ascending, if ``price`` is far below it."""
        count = len(prices) - len(own)
        if count < max(least, 1):
            return None
        middle, at = [(count - 1) // 2, count // 2], -1
        for one in own:
            at = max(at + 1, bisect_left(prices, one))
            middle = [index + (at <= index) for index in middle]
        usual = median(prices[index] for index in middle)
        return usual if price * 100 < usual * self.percent else None

    def _drafts(self, books: Books, lease: Lease) -> Iterator[Flag | NotCompared]:
        """Yield a draft, or the note on a meeting that let the thing; nothing for a noted share."""
        if not (LongCheapLease().applies_to(lease) and _is_shared(books, lease)):
            state, readings = _decision(books, lease), take_readings(books)
            if state in (DecisionState.DECIDED, DecisionState.LIKELY):
                yield from self.on_minutes(books, readings)
            else:
                aside = undecided(books, lease.row, _about(books, lease), None, lease.day)
                # The name and the minutes, which ``_worded`` puts into the message.
                draft = self.flag([lease.row], None, f"{lease.name}\0{aside}", is_likely=lease.is_area_named)
                yield without_officers(with_quoted_meetings(draft, books), books)

    def _worded(
        self,
        draft: Flag | NotCompared,
        message: str,
        kind: tuple[str, str],
        figures: tuple[Decimal, ...],
        count: int,
    ) -> Flag | NotCompared:
        """Return the flag with its message. Its amount is what a year brings less than the usual price."""
        price, quantity, usual = figures
        short = round((usual - price) * quantity, 2)
        if isinstance(draft, NotCompared):
            lost = _("照中位数算，一年少收 {amount} 元。").format(amount=money(short))
            return draft._replace(reason=draft.reason + lost, amount=short)
        each = _("每{unit}每年 {price} 元") if kind[1] else _("一年 {price} 元")
        name, _between, aside = draft.message.partition("\0")
        worded = message.format(
            name=name,
            price=each.format(unit=kind[1], price=money(round(price, 2))),
            count=count,
            usual=money(round(usual, 2)),
            percent=self.percent,
        )
        worded += _("照中位数算，一年少收 {amount} 元。").format(amount=money(short))
        worded += _said_of_area(quantity) if draft.is_likely else ""
        return replace(draft, amount=short, message=worded + aside, is_estimate=True)


def _short(number: Decimal | None) -> str:
    return f"{number or ZERO:,.2f}".rstrip("0").rstrip(".")


def _said_of_area(area: Decimal | None) -> str:
    return _("面积 {area} 亩是从标的、备注或资源表里读的，不一定都包了出去。").format(area=_short(area))


def _running(books: Books, *, with_sequels: bool = False) -> list[Lease]:
    """Return the contracts that ran in the last period on file, or ``with_sequels`` whose chain did."""
    leases = books.once(leases_of)
    start = max((lease.row.resource.period.start for lease in leases), default=books.as_of)
    return [
        lease
        for lease in leases
        if ((lease.row, *lease.sequels)[-1 if with_sequels else 0].day("到期日") or start) >= start
        and (lease.row.text("状态") != "已终止" or _is_still_paid(lease, start))
    ]


def _is_still_paid(lease: Lease, start: date) -> bool:
    """Return whether a whole year's rent is due or received in the table that begins on ``start``."""
    most = max(lease.row.number(column) or ZERO for column in ("本年应收", "已收"))
    return lease.row.resource.period.start >= start and ZERO < (lease.rent or ZERO) <= most


def _priced(books: Books) -> dict[tuple[str, str], list[tuple[Decimal, Decimal, Lease]]]:
    """Return price, quantity and contract, cheapest first, by kind and unit. A whole thing has no unit."""
    resources = [row for row in books.rows("resources") if row.text("种类") not in ("", "其他")]
    registered = {plain(row.text("名称")): row.text("种类") for row in resources}
    by_subject = {subject_of(name): kind for name, kind in registered.items()}
    by_key = {key: row.text("种类") for row in resources for key in _KEY.findall(row.text("备注"))}
    found: dict[tuple[str, str], list[tuple[Decimal, Decimal, Lease]]] = {}
    for lease in _running(books):
        unit, quantity, rent = lease.row.text("计量单位"), lease.row.number("数量"), lease.rent
        subject = subject_of(lease.name)
        kind = (
            registered.get(plain(lease.name))
            or kind_of(lease.name)
            or by_key.get(lease.row.text("合同号"))
            or (subject and by_subject.get(subject))
            or subject[-2:]
            or lease.name
        )
        if unit in _OF_TIME:
            price = lease.row.number("单价")
            rent = price * 4 if price and unit == "季" else rent
            unit, quantity = "", Decimal(1)
        elif lease.area and kind not in BUILDINGS and kind in books.once(_known_kinds):
            unit, quantity = "亩", lease.area
        elif not unit:
            continue
        if kind and quantity and rent is not None:
            found.setdefault((kind, unit), []).append((rent / quantity, quantity, lease))
    sized = books.once(with_named_areas)
    for (kind, unit), few in [one for one in found.items() if len(one[1]) <= LowRent().in_village]:
        found[kind, unit] = [one for one in found[kind, unit] if one[2] not in sized]
        for price, quantity, lease in few:
            if lease in sized and (area := sized[lease].area):
                found.setdefault((kind, "亩"), []).append((price * quantity / area, area, sized[lease]))
    return {kind: sorted(priced, key=lambda one: one[0]) for kind, priced in found.items() if priced}


def _known_kinds(books: Books) -> set[str]:
    return ({kind for kind, _words in KINDS} | {row.text("种类") for row in books.rows("resources")}) - {
        "",
        "其他",
    }


def _by_unit(books: Books) -> dict[str, list[Decimal]]:
    found: dict[str, list[Decimal]] = {}
    for (_kind, unit), priced in books.once(_priced).items():
        found.setdefault(unit, []).extend(one[0] for one in priced)
    return {unit: sorted(prices) for unit, prices in found.items()}


def _about(books: Books, lease: Lease) -> str:
    return f"{lease.name}（{books.cited_as.get('contracts', '')} {lease.row.text('合同号')}）"


def _decision(books: Books, lease: Lease) -> DecisionState:
    """Return whether a meeting decided to let the thing on these terms; LIKELY if it names no rent."""
    row, rent = lease.row, lease.rent or ZERO
    cited = row.text("决议") or row.text("备注")
    decision = decision_of(books, cited, _about(books, lease), None, lease.day, _LETTING, row=row)
    if decision.state not in (DecisionState.DECIDED, DecisionState.LIKELY):
        return decision.state
    years, readings = years_in(decision.passed), books.once(readings_of)
    sums = [
        one for said in clauses_of(decision.passed) if not BESIDE_RENT.search(said) for one in sums_in(said)
    ]
    readings[-1] = readings[-1]._replace(amount=round(rent, 2), sums=tuple(sums))
    if years and lease.years and lease.years > max(years) + 1:
        return DecisionState.OTHER_MATTER
    if 0 < sum(set(areas_in(decision.passed))) * OVERRUN < (lease.area or ZERO):
        return DecisionState.OTHER_MATTER
    quantity = lease.area if lease.area and "亩" in decision.passed else row.number("数量")
    price, agreed = rent / (quantity or 1), (rent, row.number("单价"), row.number("合同总额"))
    if _FREE.search(decision.passed) or any(one <= price + 1 or one in agreed for one in sums):
        return DecisionState.DECIDED
    return DecisionState.OTHER_MATTER if sums else DecisionState.LIKELY


def _is_shared(books: Books, lease: Lease) -> bool:
    """Return whether the ledger has a share of what the thing earns."""
    return any(
        _SHARING.search(one.summary) and names_matter(one.summary, lease.name) for one in books.incomes
    )
