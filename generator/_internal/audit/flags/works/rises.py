"""Finds the prices that rose, and shares out among them what meetings approved, each yuan once."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal

from generator._internal.audit.flags.works.projects import Project, projects_of, side_of
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.phrases.tender_sides import hints_at_letting
from generator._internal.checks.books.phrases.written_sums import in_figures, sums_in
from generator._internal.checks.books.readings import Reading, readings_of, take_readings
from generator._internal.checks.books.resolutions import Passage, granted, resolved_on
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import plain
from generator._internal.model.table import ZERO
from generator._internal.system.lazy_regex import lazy_regex

_BUILDER_PAYS = lazy_regex(
    r"(?:^|[，,。])(?:(?![超其另余])[^，,。])*(?:费用|[钱款元])[，,]?(?:[均全都]|同意)?由(?:施工|承[包建]|乙)(?:方|单位|队)(?:自行|自己)?(?:[承负]担|自理)"
)
CHANGE = affirmed(r"变更|追加|增加|新增|增项|增建|加[做修建长宽]|签证|超出|调增|结算价|调整(?:为|到|合同)")
_NEW_PRICE = lazy_regex(r"(?:[整更增加改调][为到至]|后[^,\d]{0,6})([\d.]*\d)元")


@dataclass(slots=True, eq=False)
class Rise:
    """A price that went from ``before`` to ``after``, as ``rows`` show; meetings count from ``since`` on.

    ``passages`` are their words on it, and ``taken`` is what it uses of the addition that each grants.
    ``rivals`` are the other rises that use those too.
    """

    rows: list[Row]
    before: Decimal
    after: Decimal
    since: date | None
    project: Project | None = None
    is_settlement: bool = False
    passages: Sequence[Passage] = ()
    readings: Sequence[Reading] = ()
    taken: dict[Passage, Decimal] = field(default_factory=dict)
    rivals: list[Rise] = field(default_factory=list)

    @property
    def allowed(self) -> Decimal:
        """Return the price that meetings allowed, as such or as an addition; ``after`` if none is named."""
        sums = [one for passage in self.passages for one in sums_in(passage.words, with_rates=False)]
        if self.passages and not sums:
            return self.after
        return max([self.before + sum(self.taken.values(), ZERO), *sums])

    def take(self, rises: Sequence[Rise], fits: Callable[[Passage], bool] = bool) -> None:
        """Use as much as is needed of the additions that ``fits``, and that other ``rises`` have left."""
        for passage, amount in granted(self.passages, self.before).items():
            # 追加 8600 元，调整为 134600 元 grants nothing beyond that price.
            prices = map(Decimal, _NEW_PRICE.findall(in_figures(passage.words)))
            if passage in self.taken or not fits(passage) or self.before in prices:
                continue
            if self.allowed >= self.after and not any(one >= self.after for one in sums_in(passage.words)):
                continue
            rivals = [one for one in rises if one.taken.get(passage) and not self._is_same(one)]
            left = amount - sum(one.taken[passage] for one in rivals)
            self.taken[passage] = max(ZERO, min(left, self.after - self.before - sum(self.taken.values())))
            self.rivals += rivals

    def _is_same(self, other: Rise) -> bool:
        """Return whether both are one rise of one project, as two tables show it."""
        ours, theirs = (one.project.row if one.project else one.rows[0] for one in (self, other))
        return ours is theirs and self.before < other.after and other.before < self.after


def rises_of(books: Books) -> Sequence[Rise]:
    """Return the rises of contracts and settlements; ask through ``books.once``, and list their readings."""
    rises, earlier = [*_contracts(books), *_settlements(books)], take_readings(books)
    for rise in rises:
        rise.passages = _at_our_cost(
            resolved_on(books, rise.rows[0], rise.after - rise.before, CHANGE, rise.since)
        )
        rise.readings = take_readings(books)
    books.once(readings_of).extend(earlier)
    approved = [rise for rise in rises if rise.passages]
    # What was approved after the signing, or for the settlement, is the settlement's first.
    for rise in approved:
        if rise.is_settlement and rise.project:
            days = [*(one.day("合同签订日") for one in rise.project.tenders), rise.project.row.day("开工日")]
            signed = next(filter(None, days), date.max)
            rise.take(approved, lambda one: one.day > signed or "结算" in one.words)  # noqa: B023
    for rise in approved:
        rise.take(approved)
    return rises


def allowed_price(
    books: Books, row: Row, before: Decimal, after: Decimal, since: date | None, day: date | None = None
) -> Decimal:
    """Return the price that meetings allowed for a project on ``day``, less what other rises used."""
    rise = Rise([row], before, after, since)
    rise.passages = _at_our_cost(resolved_on(books, row, after - before, CHANGE, since, day=day))
    rise.take(books.once(rises_of) if rise.passages else ())
    return rise.allowed


def _at_our_cost(passages: Sequence[Passage]) -> list[Passage]:
    """Return the passages less those in which the builder bears the cost of the change."""
    return [one for one in passages if not _BUILDER_PAYS.search(one.words)]


def _contracts(books: Books) -> Iterator[Rise]:
    """Yield each project whose contract is above its offers, and each tender by which it rose more."""
    asked: dict[Row, Decimal] = {}
    projects = {tender: project for project in books.once(projects_of) for tender in project.tenders}
    for project in books.once(projects_of):
        lots, agreed = _lots(project.tenders), project.row.number("合同价") or ZERO
        offered = sum((lot.number("中选价") or ZERO for lot in lots), ZERO)
        if agreed > offered > 0:
            asked |= dict.fromkeys(lots, agreed - offered)
            yield Rise([project.row, *lots], offered, agreed, lots[-1].day("开标日"), project)
    for tender in books.rows("tenders"):
        offered, agreed = tender.number("中选价") or ZERO, tender.number("合同价") or ZERO
        if offered > 0 and agreed - offered > asked.get(tender, ZERO) and not _is_letting(books, tender):
            yield Rise([tender], offered, agreed, tender.day("开标日"), projects.get(tender))


def _is_letting(books: Books, tender: Row) -> bool:
    """Return whether the village is paid by a tender; prices alone are too little to let a rise pass."""
    side = side_of(books, tender)
    return side.is_let and (
        not side.is_guessed or hints_at_letting(tender.text("项目"), tender.text("评选办法"))
    )


def _settlements(books: Books) -> Iterator[Rise]:
    for project in books.once(projects_of):
        row = project.row
        final = row.number("结算价") or row.number("已付")
        tenders = [] if row.number("合同价") else _lots(project.tenders)
        agreed = row.number("合同价") or sum(
            (tender.number("合同价") or tender.number("中选价") or ZERO for tender in tenders), ZERO
        )
        if final and agreed and final > agreed:
            yield Rise([row, *tenders], agreed, final, project.opened, project, is_settlement=True)


def _lots(tenders: list[Row]) -> list[Row]:
    """Return the tenders of a project, less those that were held again under the same name."""
    return list({plain(tender.text("项目")): tender for tender in tenders}.values())
