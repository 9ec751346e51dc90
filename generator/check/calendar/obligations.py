"""Works out which periods a village must disclose, and the status of each on a given day.

The register is the village's publications.csv. 本期无 ("nil") marks a period with nothing to report.

A "line" is a row of the register, and a record is "posted" when the register gives its first day of
display. A due date is "binding" if a statute sets it, and otherwise only a suggestion.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Sequence
from datetime import date, timedelta
from enum import StrEnum
from functools import partial
from typing import NamedTuple

from generator.core.config.catalogue.due_dates import DueDate
from generator.core.config.catalogue.statutes import StatuteArticle
from generator.core.config.county_config import CountyConfig
from generator.core.values.display_holds import Hold
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period, read_stem
from generator.core.values.resource import ONLINE, Package, Publication, RegisterKind, Resource, postings_of
from generator.core.values.village import Village
from generator.read.folders.find_files import LEDGER


class ObligationStatus(StrEnum):
    """The status of an obligation. Only a binding due date can make it LATE or OVERDUE.

    A record that is held back by an error does not count as published. Its status is HELD if it was posted on
    the notice board or is not required. Otherwise it is still due, as if the file were missing.
    """

    ON_TIME = "on-time"
    LATE = "late"
    POSTED = "posted"
    UNPOSTED = "unposted"
    NIL = "nil"
    OVERDUE = "overdue"
    DUE = "due"
    SUGGESTED = "suggested"
    HELD = "held"


class DisplayPeriod(NamedTuple):
    """How long a publication is displayed: ``days`` counts both ends; ``least`` is the legal minimum or 0.

    ``line`` is the publication's line number in publications.csv.
    """

    start: date
    end: date
    days: int
    least: int
    basis: str
    is_running: bool
    line: int = 1

    @property
    def is_short(self) -> bool:
        """Return whether the display is shorter than the statute requires."""
        return self.days < self.least


class Obligation(NamedTuple):
    """A village's duty to disclose one item for one period: the due date, the record and the status."""

    item: DisclosureItem
    period: Period
    state: ObligationStatus
    due: DueDate | None
    # The citation of the rule behind the due date.
    basis: str = ""
    resource: Resource | None = None
    publication: Publication | None = None
    corrections: tuple[Publication, ...] = ()
    display: DisplayPeriod | None = None
    # This is 0 unless the record is overdue or was posted late.
    days_late: int = 0
    # Whether publications.csv gives a posting date that is not in the future.
    is_posted: bool = False

    @property
    def lines(self) -> tuple[Publication, ...]:
        """Return the record's lines in publications.csv: its publication, then its corrections."""
        return (self.publication, *self.corrections) if self.publication else self.corrections

    @property
    def first_posting(self) -> Publication | None:
        """Return the record's first line in publications.csv that has a posting date.

        The date may be in the future, and the line may be a correction.
        """
        return next(iter(postings_of(self.lines)), None)

    @property
    def first_posted_on(self) -> date | None:
        """Return the date on which the record was, or will be, first posted."""
        line = self.first_posting
        return (line.first_day or line.posted_from) if line else None

    @property
    def displayed_from(self) -> date | None:
        """Return the first day of ``display`` that a page may state."""
        if self.display is None:
            return None
        days = (line.first_day for line in self.lines if line.line == self.display.line)
        return next(days, self.display.start)

    def last_day_of(self, line: Publication) -> date | None:
        """Return the last day that a page may state for one of ``lines``. Totals stay online for good."""
        if line.location == ONLINE and self.resource is not None and self.resource.shows_only_totals:
            return None
        return line.last_day

    @property
    def hold(self) -> Hold | None:
        """Return why a pipeline keeps the names of the record, a list of persons, offline."""
        hold = next((line.hold for line in self.lines if line.hold), None)
        if hold is None or self.resource is None or self.resource.shows_only_totals:
            return None
        return hold

    @property
    def is_open(self) -> bool:
        """Return whether the record still has to be published."""
        return self.state in (ObligationStatus.OVERDUE, ObligationStatus.DUE, ObligationStatus.SUGGESTED)

    @property
    def is_past_due(self) -> bool:
        """Return whether the record is unpublished after its due date, binding or not."""
        return self.state in (ObligationStatus.OVERDUE, ObligationStatus.SUGGESTED)


def obligations_of(package: Package, config: CountyConfig, as_of: date) -> tuple[Obligation, ...]:
    """Return what the village must disclose and has disclosed, newest period first, then by item."""
    register: dict[tuple[str, str], list[Publication]] = {}
    for publication in package.publications:
        register.setdefault((publication.item, publication.stem), []).append(publication)
    obligations = []
    with_file = _covered_periods(package, config)
    for resource in package.resources:
        lines = register.get((resource.item.name, resource.stem), [])
        of_period = register.get((resource.item.name, resource.period.text), [])
        if not lines and resource.book_set != resource.slug:
            # The books of one period are posted together.
            lines = [line for line in of_period if line.kind == RegisterKind.PUBLISHED]
        was_nil = any(line.kind == RegisterKind.NOTHING_TO_REPORT for line in of_period)
        obligations.append(_obligation_with_file(resource, lines, config, as_of, was_nil=was_nil))
    required = {(item.name, period): item for item, period in _required_periods(package, config, as_of)}
    nil = _nil_by_period(package)
    for (_name, period), item in (required | _declared_nil(nil, config)).items():
        if (item.name, period) not in with_file:
            line = nil.get((item.name, period))
            obligations.append(_obligation_without_file(item, period, line, package, config, as_of))
    obligations.sort(
        key=lambda obligation: (
            obligation.period.end,
            obligation.item.name,
            obligation.resource.slug if obligation.resource else "",
        )
    )
    return tuple(reversed(obligations))


def missing_periods(
    package: Package, config: CountyConfig, as_of: date, items: Container[str]
) -> Iterator[tuple[DisclosureItem, Period]]:
    """Yield the periods of ``items`` that are past due, with no file and no "nothing to report" entry."""
    with_file = _covered_periods(package, config)
    nil = _nil_by_period(package)
    for item, period in _required_periods(package, config, as_of, items):
        if (item.name, period) not in with_file:
            line = nil.get((item.name, period))
            if _obligation_without_file(item, period, line, package, config, as_of).is_past_due:
                yield item, period


def _covered_periods(package: Package, config: CountyConfig) -> set[tuple[str, Period]]:
    """Return the items and periods that have a file.

    A yearly list covers all periods of its year, unless the village also has lists for those periods. A table
    with only the totals of a list of persons covers that list's periods too. For items that allow it, files
    of another length count, as three months do for a quarter. One month's payment of a scheme is enough for
    its quarter, because many schemes are not paid every month. A recovery says nothing about what was paid.
    """
    resources = [resource for resource in package.resources if not resource.is_recovery]
    covered = {(resource.item.name, resource.period) for resource in resources}
    for name, versions in config.catalogue.versions.items():
        if versions[-1].accepts.also_covers:
            covered |= {(name, period) for period in _covered_by_others(package, versions[-1])}
    for resource in resources:
        item, period = resource.item, resource.period
        if item.pays_in_batches and item.period_kind and period.kind == "month":
            covered.add((item.name, Period.holding(period.end, item.period_kind)))
    for resource in resources:
        item, year = resource.item, resource.period
        # The file covers a year, although the item is due more often.
        if item.period_kind and item.period_kind != year.kind == "year" and item.yearly:
            parts = {(item.name, part) for part in year.parts(item.period_kind)}
            if covered.isdisjoint(parts):
                covered |= parts - {(item.name, _nil_period(line)) for line in nil_lines(package, item.name)}
    for host in config.catalogue.latest():
        # ``host`` is an item of lists, and ``also_holds`` names the item that has only their totals.
        if host.is_private and host.accepts.also_holds and host.period_kind:
            totals = (
                hosted.period
                for hosted in package.of_item(host.accepts.also_holds)
                if host.takes(hosted.period.kind)
            )
            parts = {(host.name, part) for period in totals for part in period.parts(host.period_kind)}
            covered |= parts - {(host.name, _nil_period(line)) for line in nil_lines(package, host.name)}
    return covered


def _covered_by_others(package: Package, item: DisclosureItem) -> set[Period]:
    """Return the required periods that periods of another length cover, as three months do a quarter."""
    others = [resource.period for resource in package.of_item(item.name) if not resource.is_recovery]
    others += map(_nil_period, nil_lines(package, item.name))
    months = {
        month
        for period in others
        if period.kind in item.accepts.also_covers
        for month in period.parts("month")
    }
    owed = {Period.holding(month.start, item.period_kind or "month") for month in months}
    return {period for period in owed if months.issuperset(period.parts("month"))}


def _nil_period(line: Publication) -> Period:
    return read_stem(line.stem)[0]


def _nil_by_period(package: Package) -> dict[tuple[str, Period], Publication]:
    """Return the first standing "nothing to report" line of each item and period."""
    first: dict[tuple[str, Period], Publication] = {}
    for line in standing_nil_lines(package.publications):
        first.setdefault((line.item, _nil_period(line)), line)
    return first


def _declared_nil(
    periods: Iterable[tuple[str, Period]], config: CountyConfig
) -> dict[tuple[str, Period], DisclosureItem]:
    """Return the periodic item for each of the ``periods`` with nothing to report, even if not yet due."""
    declared = {}
    for name, period in periods:
        item = config.catalogue.governing(name, period)
        if item is not None and item.period_kind and item.takes(period.kind):
            declared[item.name, period] = item
    return declared


def first_day_of(village: Village, config: CountyConfig) -> date:
    """Return the date from which a village is required to disclose."""
    return max(config.settings.disclosure_start, village.valid_from or date.min)


def first_owed_day(package: Package, config: CountyConfig, item: str) -> date:
    """Return the date from which a village owes the periods of ``item``.

    A village that was added later begins with that month, unless its ledgers or the item's records begin
    earlier.
    """
    village = package.village
    earliest = first_day_of(village, config)
    if village.added_on is None:
        return earliest
    starts = [village.added_on.replace(day=1)]
    starts += (resource.period.start for resource in (*package.of_item(LEDGER), *package.of_item(item)))
    starts += (_nil_period(line).start for line in nil_lines(package, item))
    return max(earliest, min(starts))


def _required_periods(
    package: Package, config: CountyConfig, as_of: date, only: Container[str] | None = None
) -> Iterator[tuple[DisclosureItem, Period]]:
    village = package.village
    for name, versions in config.kept_items():
        if only is not None and name not in only:
            continue
        start = first_owed_day(package, config, name)
        for kind in sorted({version.period_kind for version in versions if version.period_kind is not None}):
            period = Period.holding(start, kind)
            if period.start < start:
                period = period.following
            while period.end < as_of and (village.valid_to is None or period.end <= village.valid_to):
                item = config.catalogue.governing(name, period)
                if item is not None and item.period_kind == kind and village.kind in item.applies_to:
                    yield item, period
                period = period.following


def _obligation_with_file(
    resource: Resource, lines: Sequence[Publication], config: CountyConfig, as_of: date, *, was_nil: bool
) -> Obligation:
    item, period = resource.item, resource.period
    first = next((line for line in lines if line.kind == RegisterKind.PUBLISHED), None)
    corrections = tuple(line for line in lines if line.kind == RegisterKind.CORRECTED)
    if first is None and was_nil:
        # The period was first declared to have nothing to report, so its first correction is the table's
        # first publication.
        first = next(iter(corrections), None)
    due, basis = due_of(item, period, resource.village.kind, config)
    obligation = partial(
        Obligation,
        item,
        period,
        due=due,
        basis=basis,
        resource=resource,
        publication=first,
        corrections=corrections,
    )
    posted = postings_of(lines, as_of)
    if not posted:
        if not resource.is_held_back:
            # A list of persons always needs a posting date in publications.csv, because its names are
            # displayed only between the dates given there.
            is_awaited = config.settings.requires_register or item.is_private
            return obligation(ObligationStatus.UNPOSTED if is_awaited else ObligationStatus.POSTED)
        if due is None or item.period_kind is None or period.start < first_day_of(resource.village, config):
            return obligation(ObligationStatus.HELD)
        state, days = _unpublished_status(due, as_of)
        return obligation(state, days_late=days)
    display = _display(item, posted[-1], resource.village.kind, config, as_of)
    if display is not None and resource.shows_only_totals:
        display = display._replace(is_running=False)
    if due is None or not due.is_binding:
        state = ObligationStatus.POSTED
        days = 0
    else:
        days = max(0, ((posted[0].posted_from or as_of) - due.day).days)
        state = ObligationStatus.LATE if days else ObligationStatus.ON_TIME
    if resource.is_held_back:
        state = ObligationStatus.HELD
    return obligation(state, display=display, days_late=days, is_posted=True)


def _obligation_without_file(
    item: DisclosureItem,
    period: Period,
    nil: Publication | None,
    package: Package,
    config: CountyConfig,
    as_of: date,
) -> Obligation:
    due, basis = due_of(item, period, package.village.kind, config)
    if nil is not None:
        return Obligation(item, period, ObligationStatus.NIL, due, basis, publication=nil)
    # A periodic item always has a due date, even if that date is only a suggestion.
    assert due is not None
    if not due.is_binding and _is_filed_by_quarter(item, period, package):
        due = due._replace(day=due.day + (Period.holding(period.end, "quarter").end - period.end))
    state, days = _unpublished_status(due, as_of)
    return Obligation(item, period, state, due, basis, days_late=days)


def _is_filed_by_quarter(item: DisclosureItem, period: Period, package: Package) -> bool:
    """Return whether a month is expected in a quarter's file, because the newest file is at least as long."""
    if period.kind != "month" or "quarter" not in item.accepts.also_covers:
        return False
    files = package.of_item(item.name)
    return bool(files) and files[-1].period.kind != "month" and files[-1].period < period


def _unpublished_status(due: DueDate, as_of: date) -> tuple[ObligationStatus, int]:
    """Return the status of a record that is unpublished on ``as_of``, and how many days it is overdue."""
    if as_of <= due.day:
        return ObligationStatus.DUE, 0
    if not due.is_binding:
        return ObligationStatus.SUGGESTED, 0
    return ObligationStatus.OVERDUE, (as_of - due.day).days


def due_of(
    item: DisclosureItem, period: Period, kind: str, config: CountyConfig
) -> tuple[DueDate | None, str]:
    """Return when ``period`` is due from a village of ``kind``, and the article that says so ("": none).

    The date is None if the item has no due date. Without an article in force, it is only a suggestion.
    """
    is_monthly_batch = item.pays_in_batches and period.kind == "month"
    if (period.kind in item.accepts.also_covers or is_monthly_batch) and item.period_kind:
        # If an item is required quarterly, a monthly table is not due until its quarter is due.
        period = Period.holding(period.end, item.period_kind)
    due = config.profile.due_date(item.name, item.cadence, period, kind)
    if due is None or not due.is_binding:
        return due, ""
    article = config.law.articles[due.basis]
    if not article.is_in_force_on(period.end):
        return DueDate(due.day, ""), ""
    return due, article.citation


def _display(
    item: DisclosureItem, line: Publication, kind: str, config: CountyConfig, as_of: date
) -> DisplayPeriod | None:
    end = line.online_until
    if line.posted_from is None or end is None:
        return None
    least, basis = least_display(item, kind, config, line.posted_from)
    return DisplayPeriod(
        start=line.posted_from,
        end=end,
        days=(end - line.posted_from).days + 1,
        least=least,
        basis=basis,
        is_running=line.hold is None and line.posted_from <= as_of <= end,
        line=line.line,
    )


def least_display(item: DisclosureItem, kind: str, config: CountyConfig, start: date) -> tuple[int, str]:
    """Return the legal minimum of days to display a record from ``start``, and its citation; or (0, "")."""
    least = 0
    basis = ""
    for required_by in legal_basis_of(item, kind, config, start):
        for article in config.law.extended(required_by, start):
            days = _display_days(article, start, config)
            if days > least:
                least, basis = days, article.citation
    return least, basis


def _display_days(article: StatuteArticle, start: date, config: CountyConfig) -> int:
    """Return how many calendar days ``article`` requires a record to be displayed, from ``start``.

    Working days are converted to calendar days. The result is 0 if the article sets no minimum, or counts
    working days in a year whose holidays are unknown.
    """
    workdays = article.number("display_workdays")
    last = config.workdays.after(start - timedelta(days=1), workdays) if workdays else None
    return max(article.display_days, 0 if last is None else (last - start).days + 1)


def legal_basis_of(
    item: DisclosureItem, kind: str, config: CountyConfig, day: date
) -> tuple[StatuteArticle, ...]:
    """Return the articles that required this item of a village of ``kind`` on ``day``."""
    return config.law.in_force(item.basis.get(kind, ()), day)


def standing_nil_lines(register: Sequence[Publication]) -> list[Publication]:
    """Return the lines that declare "nothing to report", and that no later correction has replaced."""
    last_attempts: dict[tuple[str, str], int] = {}
    for line in register:
        if line.kind == RegisterKind.CORRECTED:
            for stem in (line.stem, line.stem.partition("--")[0]):
                last_attempts[line.item, stem] = max(line.attempt, last_attempts.get((line.item, stem), 0))
    declared = [line for line in register if line.kind == RegisterKind.NOTHING_TO_REPORT]
    return [line for line in declared if last_attempts.get((line.item, line.stem), 0) <= line.attempt]


def nil_lines(package: Package, item: str) -> list[Publication]:
    """Return the item's "nothing to report" lines in publications.csv that no correction has replaced."""
    return standing_nil_lines([line for line in package.publications if line.item == item])


class UpcomingPeriod(NamedTuple):
    """One period of one item that will have to be disclosed; ``basis`` cites the rule for the due date."""

    item: DisclosureItem
    period: Period
    due: DueDate
    basis: str


def coming_of(village: Village, config: CountyConfig, as_of: date) -> tuple[UpcomingPeriod, ...]:
    """Return what ``village`` must disclose for the rest of the year, earliest due date first.

    A table that is ``updated_quarterly`` is also suggested for the end of each quarter within its period.
    """
    last = Period.holding(as_of, "year").end
    upcoming = []
    for name, versions in config.kept_items():
        kind = versions[-1].period_kind
        if kind is None:
            continue
        period = Period.holding(as_of, kind)
        while period.end <= last and village.is_open_on(period.end):
            item = config.catalogue.governing(name, period)
            if item is not None and village.kind in item.applies_to:
                due, basis = due_of(item, period, village.kind, config)
                if due is not None:
                    upcoming.append(UpcomingPeriod(item, period, due, basis))
                quarter = Period.holding(max(as_of, period.start), "quarter")
                while village.kind in item.updated_quarterly and quarter.end < period.end:
                    upcoming.append(UpcomingPeriod(item, quarter, DueDate(quarter.end, ""), ""))
                    quarter = quarter.following
            period = period.following
    return tuple(sorted(upcoming, key=lambda coming: (coming.due.day, coming.item.name)))
