"""Checks a village's register of postings (publications.csv) against its files and its due dates.

Findings point at the register's columns 期间 (period), 张贴起 (posted from) and 张贴止 (posted until).
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, timedelta

from generator.check.calendar.obligations import (
    Obligation,
    ObligationStatus,
    first_day_of,
    legal_basis_of,
    standing_nil_lines,
)
from generator.core.config.county_config import CountyConfig
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem
from generator.core.values.period import read_stem
from generator.core.values.resource import Package, RegisterKind


def register_findings(package: Package, config: CountyConfig) -> Iterator[Finding]:
    """Yield findings where publications.csv lists a missing file, or says "nothing to report" despite one."""
    files = {(resource.item.name, resource.stem): resource.path for resource in package.resources}
    standing_nil = set(standing_nil_lines(package.publications))
    for line in package.publications:
        path = files.get((line.item, line.stem))
        if path is None and line.kind == RegisterKind.NOTHING_TO_REPORT:
            period, slug = read_stem(line.stem)
            for resource in package.of_item(line.item):
                is_within = period.start <= resource.period.start <= resource.period.end <= period.end
                if resource.item.accepts.also_covers and resource.slug == slug and is_within:
                    path = resource.path
                    break
        place = Place(package.publications_path, line.line, "期间")
        if path is not None and line in standing_nil:
            yield Finding.of("register-contradiction", place, file=path)
        elif line.kind != RegisterKind.NOTHING_TO_REPORT and path is None:
            title = config.catalogue.versions[line.item][-1].title
            yield Finding.of("register-stray", place, item=title, period=line.stem)


def calendar_findings(
    package: Package, obligations: Sequence[Obligation], config: CountyConfig
) -> Iterator[Finding]:
    """Yield a warning for each obligation that is overdue, late, unposted or displayed too briefly.

    A missing file is reported at the folder where it belongs. A missing posting date is reported only for a
    list of persons, or if the county requires postings to be registered.
    """
    register = package.publications_path
    for obligation in obligations:
        message_args = {
            "item": obligation.item.title,
            "period": obligation.period.title,
            "basis": obligation.basis,
        }
        if obligation.due is not None:
            message_args["due"] = obligation.due.day.isoformat()
        if obligation.is_past_due and obligation.resource is None:
            code = "period-overdue" if obligation.state is ObligationStatus.OVERDUE else "period-suggested"
            yield Finding.of(code, Place(_folder_of(package, obligation.item, config)), **message_args)
        elif (
            not obligation.is_posted
            and obligation.resource is not None
            and (config.settings.requires_register or obligation.item.is_private)
            and not _is_announced(obligation)
            and not _is_archived(obligation, first_day_of(package.village, config))
        ):
            yield Finding.of("publication-missing", Place(obligation.resource.path), **message_args)
        elif obligation.is_posted and obligation.days_late and obligation.first_posting is not None:
            place = Place(register, obligation.first_posting.line, "张贴起")
            posted = obligation.first_posted_on
            yield Finding.of(
                "publication-late", place, posted=posted, days=obligation.days_late, **message_args
            )
        yield from _display_findings(obligation, register)
        yield from _unknown_holiday_findings(obligation, package, config)


def _unknown_holiday_findings(
    obligation: Obligation, package: Package, config: CountyConfig
) -> Iterator[Finding]:
    """Yield a warning where a due date or a display counts working days of a year with unknown holidays."""
    item = obligation.item
    kind = package.village.kind
    display = obligation.display
    rule = config.profile.rule_for(item.name, item.cadence)
    days = rule.days_after_end if rule and rule.in_workdays and kind in rule.applies_to else 0
    years = {config.workdays.lacking_year(obligation.period.end, days)}
    if display is not None:
        for article in legal_basis_of(item, kind, config, display.start):
            if workdays := article.number("display_workdays"):
                years.add(config.workdays.lacking_year(display.start - timedelta(days=1), workdays))
    # ``lacking_year`` returns 0 if the holidays are known.
    for year in sorted(years - {0}):
        path = obligation.resource.path if obligation.resource else _folder_of(package, item, config)
        yield Finding.of("holidays-unknown", Place(path), year=year)


def _folder_of(package: Package, item: DisclosureItem, config: CountyConfig) -> str:
    settings = config.settings
    base = settings.private_content if item.is_private and settings.private_content else settings.content
    return config.display_path(base / package.village.folder / item.name)


def _is_announced(obligation: Obligation) -> bool:
    """Return whether publications.csv gives a posting date for the record, even a future one."""
    return obligation.first_posting is not None


def _is_archived(obligation: Obligation, first_day: date) -> bool:
    """Return whether a registered record predates the village's duty to disclose, and so needs no posting."""
    return obligation.publication is not None and obligation.period.end < first_day


def _display_findings(obligation: Obligation, register: str) -> Iterator[Finding]:
    display = obligation.display
    if display is None:
        return
    place = Place(register, display.line, "张贴止")
    if display.days < 1:
        yield Finding.of("display-order", place, start=display.start, end=display.end)
    elif display.is_short:
        message_args = {
            "item": obligation.item.title,
            "period": obligation.period.title,
            "basis": display.basis,
        }
        yield Finding.of("display-short", place, days=display.days, least=display.least, **message_args)
