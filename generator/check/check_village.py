"""Runs all checks on a village's data, and computes which disclosures are due.

"Completed" resources have their derived cells filled in; see ``derived_cells``. A list of persons
``is_forgotten`` once it has expired and only its totals remain. ``nil`` holds the declarations that a
period has nothing to report.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date, timedelta
from itertools import groupby
from typing import NamedTuple

from generator.check.calendar.dates import ageing_days
from generator.check.calendar.obligations import (
    Obligation,
    nil_lines,
    obligations_of,
)
from generator.check.check_context import CheckContext
from generator.check.cross_checks.village_books import Books
from generator.check.derived_cells import complete_package
from generator.check.elections.announced_runoffs import readable_elections, with_announced_runoffs
from generator.check.ledger_mistakes import check_ledgers
from generator.check.reading_doubts import with_judged_doubts
from generator.check.registry import (
    BOOKS_CHECKS,
    CALENDAR_CHECKS,
    ELECTION_CHECKS,
    RULES_CHECKS,
    TABLE_CHECKS,
    VALID_TABLE_CHECKS,
    VILLAGE_CHECKS,
    check_resource,
    check_sequence,
    findings_of,
)
from generator.check.sibling_files import PeriodFiles
from generator.core.config.county_config import CountyConfig
from generator.core.values.finding import Finding
from generator.core.values.period import Period, read_stem
from generator.core.values.resource import Package, Publication, Resource, only_held_back
from generator.read.tables.row_doubts import BESIDE_THE_ROWS
from generator.subjects.rules.edition import RULES

_ONE_DAY = timedelta(days=1)


class CheckedVillage(NamedTuple):
    """A village's records with all their findings, and what the village must disclose as of one date.

    ``next_change`` is the first later date on which the same records would give a different result.
    """

    package: Package
    obligations: tuple[Obligation, ...]
    as_of: date
    next_change: date | None

    @property
    def findings(self) -> tuple[Finding, ...]:
        """Return every finding about the village, sorted by file and position."""
        findings = list(self.package.findings)
        for resource in self.package.resources:
            # If the published version stands in for a newer file with an error, report on the newer file.
            of_resource = resource.waiting or resource.findings
            # An error in mappings.yaml also holds back the ledgers that need it, but is reported once.
            findings += [finding for finding in of_resource if finding.code != "mapping-invalid"]
        return tuple(sorted(findings, key=lambda finding: finding.place.sort_key))


def check_tables(package: Package, config: CountyConfig, as_of: date) -> Package:
    """Return a copy of ``package`` with derived cells filled in and findings added to its resources.

    This runs every check whose errors can keep a resource off the site.
    """
    context = replace(CheckContext.of(config, as_of), shown=package.shown)
    package, completed = check_ledgers(package)
    checked = _checked_resources(completed, context, config)
    held = {resource.path: resource.errors for resource in only_held_back(checked)}
    # Derive and check again: empty cells may have been computed from a balance that has now proved wrong.
    if held and (revised := complete_package(package, held)) != completed:
        checked = _checked_resources(revised, context, config)
    return replace(package, resources=checked)


def check_village(package: Package, config: CountyConfig, as_of: date) -> CheckedVillage:
    """Return a fully checked copy of ``package``, and what the village must disclose as of ``as_of``."""
    return with_obligations(check_tables(package, config, as_of), config, as_of)


def with_obligations(package: Package, config: CountyConfig, as_of: date) -> CheckedVillage:
    """Finish checking a package from ``check_tables``: compute what is due, and run the remaining checks."""
    package = _with_books_findings(package, config, as_of)
    obligations = obligations_of(package, config, as_of)
    findings = (
        *package.findings,
        *findings_of(VILLAGE_CHECKS, package, config),
        *findings_of(CALENDAR_CHECKS, package, obligations, config),
    )
    next_change = _next_change(package, obligations, config, as_of)
    return CheckedVillage(replace(package, findings=findings), obligations, as_of, next_change)


def _with_books_findings(package: Package, config: CountyConfig, as_of: date) -> Package:
    """Return ``package`` with each finding of ``BOOKS_CHECKS`` added to the resource that it points at."""
    books = Books(package, config, as_of)
    by_path = _by_path(findings_of(BOOKS_CHECKS, books))
    books.forget()
    if not by_path:
        return package
    resources = tuple(
        _with_findings(resource, by_path.get(resource.path, ())) for resource in package.resources
    )
    return replace(package, resources=resources)


def _checked_resources(package: Package, context: CheckContext, config: CountyConfig) -> tuple[Resource, ...]:
    """Check each table on its own, then against other periods, then against other items."""
    records = with_announced_runoffs(package.resources)
    context = replace(context, ledgers=_ledger_periods(records), elections=readable_elections(records))
    resources = [_with_findings(record, _single_table_findings(record, context)) for record in records]
    resources = [with_judged_doubts(record, package, config) for record in resources]
    checked: list[Resource] = []
    for name, group in groupby(resources, key=lambda resource: resource.item.name):
        of_item = _with_sequence_findings(list(group), nil_lines(package, name))
        checked.extend(_with_subject_findings(of_item, package))
    context = replace(context, others=_usable_by_item(checked))
    for index, resource in enumerate(checked):
        if not resource.private_list.is_forgotten:
            checked[index] = _with_findings(resource, check_resource(resource, context, across=True))
    return tuple(checked)


def _ledger_periods(resources: Iterable[Resource]) -> dict[tuple[str, Period], PeriodFiles]:
    periods: dict[tuple[str, Period], PeriodFiles] = {}
    for resource in resources:
        if resource.item.is_ledger:
            periods.setdefault((resource.item.name, resource.period), PeriodFiles()).files.append(resource)
    return periods


def _single_table_findings(resource: Resource, context: CheckContext) -> list[Finding]:
    """Return the findings of the checks that need no other table."""
    if resource.private_list.is_forgotten:
        return []
    if resource.item.schema.currency:
        context = replace(context, thresholds={})  # the thresholds are in yuan
    findings = findings_of(TABLE_CHECKS, resource)
    findings += check_resource(_for_schema_checks(resource), context, across=False)
    if not resource.is_held_back and not any(finding.is_error for finding in findings):
        findings += findings_of(VALID_TABLE_CHECKS, resource)
    return findings


def _for_schema_checks(resource: Resource) -> Resource:
    """Return ``resource``, without its findings if it is held back although its rows were read correctly.

    The schema's checks skip a table that is held back. But a wrong total or an extra column leaves the rows
    intact, so the mistakes in the rows can be reported in the same run.
    """
    if not resource.is_held_back:
        return resource
    has_intact_rows = all(
        finding.code in BESIDE_THE_ROWS for finding in resource.findings if finding.is_error
    )
    return replace(resource, findings=()) if has_intact_rows and _has_all_derived(resource) else resource


def _has_all_derived(resource: Resource) -> bool:
    table = resource.table
    return all(None not in table.column(field.name) for field in table.schema.fields if field.is_derived)


def _usable_by_item(resources: Iterable[Resource]) -> dict[str, list[Resource]]:
    """Return each item's resources, without those held back, expired or in a currency of their own."""
    by_item: dict[str, list[Resource]] = {}
    for resource in resources:
        if not (resource.is_held_back or resource.private_list.is_forgotten or resource.item.schema.currency):
            by_item.setdefault(resource.item.name, []).append(resource)
    return by_item


def _with_findings(resource: Resource, findings: Iterable[Finding]) -> Resource:
    new_findings = tuple(findings)
    return resource.with_findings((*resource.findings, *new_findings)) if new_findings else resource


def _with_sequence_findings(resources: list[Resource], nil: Sequence[Publication]) -> list[Resource]:
    by_path = _by_path(check_sequence(resources, frozenset(read_stem(line.stem) for line in nil)))
    return [_with_findings(resource, by_path.get(resource.path, ())) for resource in resources]


def _with_subject_findings(records: list[Resource], package: Package) -> list[Resource]:
    """Return the records of one item, with the findings of the checks for all rules or all elections."""
    item = records[0].item
    if item.name != RULES and item.layout != "election":
        return records
    checks = RULES_CHECKS if item.name == RULES else ELECTION_CHECKS
    by_path = _by_path(findings_of(checks, records, package.shown))
    return [_with_findings(resource, by_path.get(resource.path, ())) for resource in records]


def _by_path(findings: Iterable[Finding]) -> dict[str, list[Finding]]:
    by_path: dict[str, list[Finding]] = {}
    for finding in findings:
        by_path.setdefault(finding.place.file, []).append(finding)
    return by_path


def _day_after(day: date | None) -> date | None:
    return None if day is None or day == date.max else day + _ONE_DAY


def _next_change(
    package: Package, obligations: Iterable[Obligation], config: CountyConfig, as_of: date
) -> date | None:
    """Return the first day after ``as_of`` on which the same records give a different result."""
    days: set[date] = set()
    for obligation in obligations:
        if obligation.due is not None and (obligation.resource is None or obligation.is_open):
            days.add(obligation.due.day + _ONE_DAY)
    for line in package.publications:
        days |= {day for day in (line.posted_from, _day_after(line.online_until)) if day is not None}
    for resource in package.resources:
        days |= ageing_days(resource)
    days.update(filter(None, [_day_after(package.village.valid_to)]))
    if not package.village.is_closed_on(as_of):
        for versions in config.catalogue.versions.values():
            kinds = {version.period_kind for version in versions}
            days |= {Period.holding(as_of, kind).end + _ONE_DAY for kind in kinds if kind is not None}
    return min((day for day in days if day > as_of), default=None)
