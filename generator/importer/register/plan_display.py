"""Decides on which days imported lists of persons show their names, and which may not be displayed.

A *display* is the time for which a list's names are shown, online or on the village's board.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import date, timedelta
from functools import cache
from pathlib import Path

from generator.check.calendar.obligations import least_display, nil_lines
from generator.core.config.county_config import CountyConfig
from generator.core.language import _
from generator.core.values.finding import Severity
from generator.core.values.resource import ONLINE, Package, RegisterKind, postings_of
from generator.importer.import_results import ImportedTable, ImportReport
from generator.importer.recognise.identity.stated_scheme import UNKNOWN_SCHEME, repeats
from generator.importer.register.edit_register import RegisterStatement, StatementError, with_statement
from generator.importer.staging.import_target import ImportState
from generator.importer.staging.register_entry import register_path
from generator.read.package_reader import PackageReader
from generator.read.registers.publications_file import empty_register

_USUAL_DAYS = 15  # where no statute sets a minimum
# The findings that a list's commitment is missing or out of date. They are dropped from the report.
_SETTLED = ("seal-missing", "seal-stale")


def plan_displays(
    report: ImportReport, config: CountyConfig, *, today: date, until: date | None, replaces: bool
) -> dict[Path, bytes]:
    """Return the registers that give the report's lists their days; hold all back if one has an error.


    Unless the clerk ``replaces`` it, raises StatementError for a list that may not be a correction of the
    stored one.
    """
    for table in report.placed:
        # Only a person can give the reason for a correction, where the county asks for one.
        is_correction = table.state == ImportState.REPLACED and table.entry and "说明" in table.entry.missing
        settled = _SETTLED if is_correction and until is None else (*_SETTLED, "sheet-register-open")
        # Without its name, one subsidy would replace another of the same period.
        table.findings = [
            finding._replace(finding=replace(finding.finding, severity=Severity.ERROR))
            if finding.finding.code == UNKNOWN_SCHEME
            else finding
            for finding in table.findings
            if finding.finding.code not in settled
        ]
        table.is_registered = False
    if report.has_errors:
        for table in report.placed:
            table.state = ImportState.HELD
        return {}
    read_package = cache(PackageReader(config).read_package)
    registers: dict[Path, bytes] = {}
    for table in report.placed:
        draft = table.draft
        package = read_package(table.draft.village)
        if not replaces:
            _require_no_twin(table, package)
            _require_not_expired(table, package)
        if statement := _statement(table, package, config, today, until):
            path = register_path(draft, config)
            empty = empty_register(config.catalogue.register.schema, config.settings.language)
            registers[path] = with_statement(
                registers.get(path, package.register or empty),
                config.display_path(path),
                item=draft.item,
                stem=draft.stem,
                statement=statement,
                catalogue=config.catalogue,
            )
    return registers


def _require_no_twin(table: ImportedTable, package: Package) -> None:
    """Raise StatementError where a list that gained or lost its scheme's name would be published twice."""
    draft = table.draft
    if table.state != ImportState.NEW:
        return
    for other in package.of_item(draft.item.name):
        if other.period == draft.period and not (other.slug and draft.slug) and repeats(draft, other):
            text = _(
                "Most rows in this list are also in {path}. If it is a correction of that list, "
                "use the same subsidy name; if it is a different list, add --replace"
            )
            raise StatementError(text.format(path=other.path))


def _require_not_expired(table: ImportedTable, package: Package) -> None:
    """Raise StatementError where a list was deleted after its display, so that nothing shows what differs."""
    draft = table.draft
    if any(
        resource.stem == draft.stem and resource.private_list.is_forgotten
        for resource in package.of_item(draft.item.name)
    ):
        raise StatementError(
            _(
                "This list has been displayed before, but the earlier version is no longer available "
                "for comparison. If this is a correction, add --replace"
            )
        )


def _statement(
    table: ImportedTable, package: Package, config: CountyConfig, today: date, until: date | None
) -> RegisterStatement | None:
    """Return what the register lacks of a list's display: the sheet's own days, or else days online."""
    draft, footer = table.draft, table.draft.footer
    lines = [
        publication
        for publication in package.publications
        if (publication.item, publication.stem) == (draft.item.name, draft.stem)
    ]
    last = next(reversed(postings_of(lines)), None)
    if last is not None and last.posted_to is not None:
        if until in (None, last.posted_to):
            return None
        if last.location == ONLINE and today <= last.posted_to and last is lines[-1]:
            return RegisterStatement(posted_to=until)
    start = max(today, footer.posted_from or today)
    days = least_display(draft.item, draft.village.kind, config, start)[0] or _USUAL_DAYS
    online = RegisterStatement(
        posted_from=start, posted_to=until or start + timedelta(days=days - 1), location=ONLINE
    )
    if last is not None:
        return replace(online, kind=RegisterKind.CORRECTED, note=_("Displayed again"))
    cells = table.entry.cells if table.entry is not None else {}
    was_nil = any(
        publication.stem in (draft.stem, draft.period.text)
        for publication in nil_lines(package, draft.item.name)
    )
    statement = replace(
        online,
        kind=RegisterKind.CORRECTED if was_nil else "",
        prepared_by=footer.prepared_by,
        reviewed_by=footer.reviewed_by,
        reviewed_on=footer.reviewed_on if footer.reviewed_by else None,
        note=cells.get("说明", ""),
    )
    if footer.posted_from is None or footer.posted_to is None or until is not None:
        return statement
    return replace(
        statement, posted_from=footer.posted_from, posted_to=footer.posted_to, location=cells.get("地点", "")
    )
