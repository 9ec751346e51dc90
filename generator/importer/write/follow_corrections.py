"""Adds to an import the existing tables whose derived amounts it changes, and reports them.

Such a table *follows* the imported one: its balances and totals are recomputed.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import date

from generator.compare.changes.later_changes import ClosingKind, LaterChange
from generator.core.config.county_config import CountyConfig
from generator.core.config.county_language import county_language
from generator.core.language import _, join_list
from generator.core.values.fixed_reasons import following_note
from generator.core.values.resource import Package, RegisterKind, Resource
from generator.core.values.village import Village
from generator.importer.import_results import ImportedTable, ImportReport
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.staging.import_target import ImportState, TargetFile
from generator.importer.staging.register_entry import (
    entry_for,
    register_line_text,
)
from generator.importer.staging.table_csv import difference, parse_table_rows
from generator.importer.write.later_tables import (
    CarriedTable,
    Consequences,
    consequences_of,
    rests_on,
)
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.heading.footers import Footer
from generator.read.stems.standing_files import stored_table


def follow_corrections(
    report: ImportReport,
    read_package: Callable[[Village], Package],
    config: CountyConfig,
    as_of: date,
    *,
    replaces: bool,
) -> None:
    """Fill ``report.following``, and hold back each table that would take another period off the site."""
    for village in dict.fromkeys(table.draft.village for table in report.placed):
        tables = [table for table in report.placed if table.draft.village == village]
        package = read_package(village)
        while True:
            changed = [table for table in tables if table.state in (ImportState.NEW, ImportState.REPLACED)]
            consequences = consequences_of(package, [table.staged for table in changed], config, as_of)
            if (cause := _table_to_hold(consequences, changed, replaces=replaces)) is None:
                break
            cause.hold()
        refused = [table for table in tables if table.state == ImportState.DIFFERENT]
        if refused:
            # Nothing changes yet, but the clerk must see the consequences before asking to replace.
            changed += refused
            consequences = consequences_of(package, [table.staged for table in changed], config, as_of)
        for broken in consequences.broken:
            message_args = {"title": broken.resource.title, "problem": broken.finding.message}
            _causes(broken.resource, changed)[-1].report("sheet-other-wrong", **message_args)
        for carried in consequences.carried:
            causes = _causes(carried.resource, changed)
            report.following.append(_follow_up_table(carried, causes, package, config, is_written=replaces))
        for table in changed:
            later = [
                change for change in consequences.later if _causes(change.resource, changed)[-1] is table
            ]
            if later:
                table.report("sheet-later-follows", title=later[0].resource.title, change=_all_changes(later))
            table.later = tuple(later)


def _all_changes(later: Sequence[LaterChange]) -> str:
    """Return how the first table changes, and the titles of the rest: a year of figures would bury it.

    A table whose stated closing balance is replaced has its figures too.
    """
    rest = [
        change.titled_text if change.closing is ClosingKind.STATED else change.resource.title
        for change in later[1:]
    ]
    if not rest:
        return later[0].text
    return _("{change}; also recalculated: {rest}").format(change=later[0].text, rest=join_list(rest))


def _causes(resource: Resource, changed: Sequence[ImportedTable]) -> list[ImportedTable]:
    """Return the imported tables from which ``resource`` takes a figure, oldest first."""
    causes = [table for table in changed if rests_on(resource, [table.staged])]
    return sorted(causes or changed, key=lambda table: table.draft.period.start)


def _table_to_hold(
    consequences: Consequences, changed: Sequence[ImportedTable], *, replaces: bool
) -> ImportedTable | None:
    """Return one table that cannot be written, with the reason added to its findings."""
    for broken in consequences.broken:
        same_file = [table for table in changed if table.target.display_path == broken.resource.path]
        if same_file:
            same_file[0].findings.append(CellFinding(broken.finding, same_file[0].draft.sheet))
            return same_file[0]
        if broken.is_same_item:
            causes = _causes(broken.resource, changed)
            causes[-1].report(
                "sheet-later-wrong", title=broken.resource.title, problem=broken.finding.message
            )
            return causes[-1]
    if consequences.carried and not replaces:
        first = next(change for change in consequences.later if change.is_rewritten)
        causes = _causes(first.resource, changed)
        titles = join_list(carried.resource.title for carried in consequences.carried)
        causes[-1].report("sheet-later-differs", title=first.resource.title, change=first.text, all=titles)
        return causes[-1]
    return None


def _follow_up_table(
    carried: CarriedTable,
    causes: Sequence[ImportedTable],
    package: Package,
    config: CountyConfig,
    *,
    is_written: bool,
) -> ImportedTable:
    """Return a later table whose balances change; it names the sheets that cause the change."""
    resource, cause = carried.resource, causes[0]
    item, signed = resource.item, cause.draft.footer
    draft = ParsedTable(
        sheet=cause.draft.sheet,
        item=item,
        village=resource.village,
        period=resource.period,
        slug=resource.slug,
        records=(),
        columns=(),
        footer=Footer(
            prepared_by=signed.prepared_by, reviewed_by=signed.reviewed_by, reviewed_on=signed.reviewed_on
        ),
        parts=tuple(sheet for table in causes for sheet in table.sheets),
    )
    old = parse_table_rows(resource.committed or b"", item.schema, resource.path, resource.mappings) or []
    new = parse_table_rows(carried.content, item.schema, resource.path, resource.mappings) or []
    path = stored_table(config.settings.content / resource.village.folder, item.name, draft.stem, config)
    changes = difference(item.schema, old, new, item)
    target = TargetFile(
        path, resource.path, carried.content, ImportState.DIFFERENT, changes, resource.mappings
    )
    table = ImportedTable(
        cause.file, draft, target, ImportState.REPLACED if is_written else ImportState.DIFFERENT
    )
    entry = entry_for(
        draft, package.publications, is_correction=True, config=config, hides=lambda _text: False
    )
    if is_written and entry is not None and entry.cells["类型"] == RegisterKind.CORRECTED:
        with county_language(config.root):
            note = following_note(cause.draft.period, cause.draft.item.title)
        missing = tuple(name for name in entry.missing if name != "说明")
        table.entry = replace(entry, cells={**entry.cells, "说明": note}, missing=missing)
        table.register = register_line_text(table.entry)
        table.is_registered = not missing
    return table
