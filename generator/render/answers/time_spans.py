"""Says which time and which tables an answer rests on, and which it leaves out.

A period's table may be split into several files, such as a cash book and a bank book. Each is then a "part",
and has a ``position`` from 1. A file's "slug" is what follows the period in its name. ``Resource.strand``
separates the tables that repeat each other, such as a year's totals and those of its quarters.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import date

from generator.core.language import _, join_list, ngettext, with_period
from generator.core.values.period import Period, month_name
from generator.core.values.resource import Resource, postings_of
from generator.render.answers.later_votes import vote_kind
from generator.render.data.item_coverage import item_coverage
from generator.render.data.village_data import VillageData
from generator.render.data.withdrawals import withdrawn_periods
from generator.render.parts.number_text import day, join_words, month_day, month_text
from generator.subjects.finance.coverage import Coverage
from generator.subjects.rules.edition import read_edition

_MONTHS = 12
# Where ledgers are missing, a year's page (its "bill") is made from this item's summary statements.
STATEMENTS = "finance_summary"
DEBTS = "debts"


def bill_url(village_data: VillageData, ledger: str, year: int) -> str:
    """Return the address of a year's page. The newest year is at ``year/``."""
    resources = (*village_data.items.get(ledger, ()), *village_data.items.get(STATEMENTS, ()))
    is_newest = all(resource.period.end.year <= year for resource in resources)
    return f"{village_data.url}year/" + ("" if is_newest else f"{year}/")


def dated(text: str, span: str, *, is_recorded: bool = False) -> str:
    """Return ``text`` opened by its time, or by the time at which it ``is_recorded``."""
    return (_("As of {span}: {text}") if is_recorded else _("{span}: {text}")).format(span=span, text=text)


def months_of(periods: Iterable[Period]) -> set[int]:
    """Return the numbers of the months that periods of one year cover."""
    return {month for period in periods for month in range(period.start.month, period.end.month + 1)}


def counted_once(resources: Sequence[Resource]) -> list[Resource]:
    """Return one item's tables without overlaps, preferring a published table and then a longer one."""
    if not any(resource.strand for resource in resources):
        return list(resources)
    kept: list[Period] = []
    for resource in sorted(
        resources, key=lambda resource: (resource.is_held_back, -len(resource.period.months))
    ):
        if not any(map(resource.period.overlaps, kept)):
            kept.append(resource.period)
    return [resource for resource in resources if resource.period in kept]


def months_text(months: Iterable[int]) -> str:
    """Return months with their gaps, such as "January–March, July"."""
    runs: list[list[int]] = []
    for month in sorted(months):
        if runs and runs[-1][1] == month - 1:
            runs[-1][1] = month
        else:
            runs.append([month, month])
    return join_list(_run_text(first, last) for first, last in runs)


def _run_text(first: int, last: int) -> str:
    if first == last:
        return month_text(first)
    return _("{first_name}–{last_name}").format(
        first=first, last=last, first_name=month_name(first), last_name=month_name(last)
    )


def year_span(village_data: VillageData, resources: Sequence[Resource], empty: Iterable[int] = ()) -> str:
    """Return the months of one year's tables, with its ``empty`` ones, and whether the last table is over."""
    last = resources[-1].period
    months = months_of(resource.period for resource in resources).union(empty)
    if len(months) == _MONTHS:
        span = _("January–December {year}").format(year=last.end.year)
    else:
        span = _("{months} {year}").format(year=last.end.year, months=months_text(months))
    if not village_data.is_past(last.end):
        return _("{span} (the last period is not yet over)").format(span=span)
    if not village_data.is_whole(resources[-1]):
        return _recorded_until(village_data, span, resources[-1])
    return span


def covered_span(village_data: VillageData, coverage: Coverage, year: int) -> str:
    """Return in words the months of a year that the books cover. The year has a published file."""
    return year_span(village_data, coverage.files(year), coverage.empty_months(year))


def covered_days(village_data: VillageData, coverage: Coverage, year: int) -> tuple[date, date | None]:
    """Return the days on which a year's opening and closing balances apply; the second may be unknown."""
    files = coverage.files(year)
    first = max(coverage.quiet_since(files[0].period.start), date(year, 1, 1))
    newest = coverage.files(year, [files[-1].period.end.month])
    last = max(filter(None, map(village_data.covered_until, newest)), default=None)
    return first, min(coverage.quiet_until(last), date(year, 12, 31)) if last else None


def _recorded_until(village_data: VillageData, span: str, resource: Resource) -> str:
    last = village_data.covered_until(resource) or resource.period.start
    return _("{period} (as of {day})").format(period=span, day=month_day(last))


def unfinished_gaps(village_data: VillageData, counted: Sequence[Resource]) -> Iterator[str]:
    """Yield a remark on the tables before the last that stop short of their period's end."""
    short = [resource for resource in counted[:-1] if resource.path in village_data.unfinished]
    if spans := [_recorded_until(village_data, resource.period.title, resource) for resource in short]:
        yield _("The tables for {months} were submitted before the period ended. ").format(
            months=join_list(spans)
        )


def year_gaps(
    village_data: VillageData,
    counted: Sequence[Resource],
    held: Sequence[Resource],
    stated: Iterable[Period] = (),
) -> Iterator[str]:
    """Yield a remark on the tables that are ``held`` back, and on owed months that have none or only sums."""
    last = counted[-1].period
    coverages = [item_coverage(village_data, name) for name in {resource.item.name for resource in counted}]
    empty = months_of(period for coverage in coverages for period in coverage.empty_in(last.end.year))
    until = max({last.end.month, *empty})
    earlier = (Period.holding(date(last.end.year, month, 1), last.kind) for month in range(1, until))
    first_day = village_data.first_day(counted[0].item.name)
    owed = months_of(period for period in earlier if period.start >= first_day)
    if held:
        yield awaiting_remark([resource.title for resource in held])
    known = months_of(resource.period for resource in (*counted, *held)).union(empty)
    summed = months_of(stated) - known
    missing = owed - known - summed
    removed = withdrawn_periods(village_data, counted[-1].item.name)
    withdrawn = missing & months_of(period for period in removed if period.end.year == last.end.year)
    if withdrawn:
        yield _("The figures exclude {months}, for which the table was withdrawn.").format(
            months=months_text(withdrawn)
        )
    if missing := missing - withdrawn:
        yield _("The figures exclude {months}, for which no table was published.").format(
            months=months_text(missing)
        )
    if summed:
        yield _("The figures exclude {months}, for which there are only summary statements.").format(
            months=months_text(summed)
        )


def begun(village_data: VillageData, resources: Sequence[Resource]) -> list[Resource]:
    """Return those of ``resources`` that have begun or taken effect, or else the first to come."""
    records = [(resource, read_edition(resource)) for resource in resources]
    final = [(resource, rules) for resource, rules in records if rules is None or not rules.is_draft]
    starts = []
    for resource, rules in final or records:
        starts.append((resource, rules.earliest_start if rules else resource.period.start))
    first = min((start for _resource, start in starts), default=date.min)
    return [resource for resource, start in starts if village_data.has_come(start) or start == first]


def series_of(village_data: VillageData, resource: Resource) -> list[Resource]:
    """Return the records of the item, or of the scheme, of ``resource``."""
    resources = village_data.items[resource.item.name]
    return [other for other in resources if other.slug == resource.slug or not resource.item.schemes]


def files_by_period(village_data: VillageData, item_name: str) -> dict[Period, list[Resource]]:
    """Return an item's records by period, oldest first."""
    files: dict[Period, list[Resource]] = {}
    for resource in village_data.items.get(item_name, ()):
        files.setdefault(resource.period, []).append(resource)
    return files


def one_of_each_period(resources: Iterable[Resource]) -> list[Resource]:
    """Return ``resources`` with only one of those that are files of the same period and item."""
    return list(
        {
            (resource.item.name, resource.period) if resource.position else resource.path: resource
            for resource in resources
        }.values()
    )


def files_of(village_data: VillageData, resource: Resource) -> list[Resource]:
    """Return ``resource``, or all files into which its period's table is split."""
    if not is_part(resource):
        return [resource]
    return village_data.once(files_by_period, resource.item.name)[resource.period]


def ledgers_together(village_data: VillageData, resource: Resource) -> list[Resource]:
    """Return the published ledgers of a period that one page shows together, or []."""
    item = resource.item
    if not is_part(resource) or not item.is_ledger or item.is_private:
        return []
    if item.layout != "ledger" or item.schema.row is not None:
        return []
    published = village_data.once(_published_files, files_of(village_data, resource)[0])
    return published if len(published) > 1 else []


def _published_files(village_data: VillageData, first: Resource) -> list[Resource]:
    return [resource for resource in files_of(village_data, first) if resource.path in village_data.summaries]


def whole_period_url(village_data: VillageData, resource: Resource) -> str:
    """Return the address of the page with all ``ledgers_together``; "" if there are none."""
    files = ledgers_together(village_data, resource)
    if not files:
        return ""
    if files_of(village_data, resource)[0].slug:
        # Every file has a slug, so the period's own address is free.
        return f"{village_data.item_url(resource.item.name)}{resource.period.text}/"
    return village_data.resource_url(files[0])


def shows_whole_period(village_data: VillageData, resource: Resource) -> bool:
    """Return whether a ledger's page also shows the other ledgers of its period."""
    if not is_part(resource):
        return False
    return whole_period_url(village_data, resource) == village_data.resource_url(resource)


def previous(village_data: VillageData, resource: Resource) -> list[Resource]:
    """Return the files of the record before ``resource``; of periods only the directly preceding one."""
    series = series_of(village_data, resource)
    earlier = [
        record for record in series if record.period < resource.period and record.strand == resource.strand
    ]
    if not earlier:
        return []
    if resource.item.period_kind is None:
        return [] if resource.position or earlier[-1].position else earlier[-1:]
    is_next = earlier[-1].period.leads_to(resource.period)
    return files_of(village_data, earlier[-1]) if is_next else []


def source_of(village_data: VillageData, resource: Resource) -> str:
    """Return the title of a table, with the day on which it was last posted."""
    obligation = village_data.obligations.get(resource.path)
    postings = postings_of(obligation.lines, village_data.checked_village.as_of) if obligation else []
    title = with_period(vote_kind(resource) or resource.subject, resource.period.title)
    if not postings or postings[-1].first_day is None:
        return title
    return _("{title}, published on {day}").format(title=title, day=day(postings[-1].first_day))


def awaiting_remark(titles: Sequence[str]) -> str:
    """Return the remark that a figure leaves out the held-back tables with these ``titles``."""
    wording = ngettext(
        "{title} is awaiting correction and is not included.",
        "{title} are awaiting correction and are not included.",
        len(titles),
    )
    return wording.format(title=join_words(titles))


def is_part(resource: Resource) -> bool:
    """Return whether ``resource`` is one of several files of a month, a quarter or a year."""
    return bool(resource.position) and resource.item.period_kind is not None


def part_span(span: str, resource: Resource) -> str:
    """Return a span of time, with which of its period's files is meant."""
    return resource.as_part(span) if is_part(resource) else span


def other_files(village_data: VillageData, resource: Resource) -> Iterator[str]:
    """Yield a remark if ``resource`` is one of several files into which a period's table is split."""
    if is_part(resource):
        count = len(files_of(village_data, resource))
        yield _("This period has {count} tables; only one of them is counted here.").format(count=count)


def events_of(village_data: VillageData, resource: Resource) -> Sequence[Resource]:
    """Return the tables of an item that is disclosed by event; none for any other."""
    if resource.item.cadence != "event" or resource.item.is_document:
        return ()
    # A period's totals are not events, because a year's totals may contain a quarter's.
    if any(
        version[-1].accepts.also_holds == resource.item.name
        for version in village_data.config.catalogue.versions.values()
    ):
        return ()
    # A list under one scheme's name may add to a list of all.
    if resource.item.is_private:
        return village_data.items[resource.item.name]
    return series_of(village_data, resource)


def events_of_year(village_data: VillageData, resource: Resource) -> list[Resource]:
    """Return the ``events_of`` a record's year."""
    return [
        record
        for record in events_of(village_data, resource)
        if record.period.end.year == resource.period.end.year
    ]


def other_events(village_data: VillageData, resource: Resource) -> Iterator[str]:
    """Yield a remark if the year has more tables of an event than ``resource``."""
    if (count := len(events_of_year(village_data, resource)) - 1) > 0:
        wording = ngettext(
            "{year} has {count} other record, which is not counted.",
            "{year} has {count} other records, which are not counted.",
            count,
        )
        if resource.item.is_private:
            # Another list may hold the same households again.
            wording = ngettext(
                "This covers one list only; there is {count} other list for {year}.",
                "This covers one list only; there are {count} other lists for {year}.",
                count,
            )
        yield wording.format(year=resource.period.end.year, count=count)
