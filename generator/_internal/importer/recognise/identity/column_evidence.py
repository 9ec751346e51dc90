"""Compares a table's village and period with its groups' names, and with the columns that are left out."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import islice
from string import digits

from generator._internal.formats.cells.grid import Grid, column_name
from generator._internal.formats.cells.normalise_label import normalise_label
from generator._internal.formats.cells.title_dates import as_quoted, written_time
from generator._internal.importer.cell_findings import CellFinding
from generator._internal.importer.recognise.identity.path_parts import GROUP, read_part
from generator._internal.importer.recognise.import_context import SheetContext
from generator._internal.importer.recognise.parsed_table import ParsedTable
from generator._internal.importer.recognise.split_tables import SheetTable
from generator._internal.system.lazy_regex import lazy_regex

_OF_PLACE = lazy_regex("^(?:所[在属]|行政|户籍)?(?:村|社区)(?:名称?|别|组|居)?$|所[在属]单位")
_OF_ANY_PERIOD = lazy_regex("所属(?:期间?|年?月份?|时间|季度|年[度份])")
_OF_PAID_PERIOD = lazy_regex("^(?:发放|补[贴助]|津贴)?(?:期[间别次]|时段|年?月份?|季度|年[度份])$")


def column_conflicts(
    draft: ParsedTable, grid: Grid, tables: Sequence[SheetTable], sheet: SheetContext, *, is_titled: bool
) -> Iterator[CellFinding]:
    """Yield an error for each column that names another village of the county or another period.

    Groups may be named after a neighbour where the title names the table's own village (``is_titled``).
    """
    index, village = sheet.context.directory, draft.village
    records = [record for record in draft.records if record.row < len(grid.rows) and not record.is_opening]
    table = next((table for table in tables if records and records[0].row in table.rows), None)
    imported_columns = {column for block in draft.columns for column in block.values()}
    reported = {found.cell.rstrip(digits) for found in draft.findings if found.finding.is_error}
    # Only an answer given in this import is about these very rows.
    answered = set(map(normalise_label, sheet.context.confirmed(None, draft.item.name).columns))
    is_of_persons = draft.item.schema.name_of("person") is not None
    has_known_village = village.kind not in ("village", "community") or any(
        record.village for record in records
    )
    if not has_known_village and not is_titled:
        yield from islice(_other_groups(draft, sheet), 1)
    for heading in table.heading.labels if table else ():
        label = normalise_label(heading.text)
        if heading.column in imported_columns or column_name(heading.column) in reported or label in answered:
            continue
        rows = {grid.rows[record.row][heading.column].text: record.row for record in reversed(records)}
        # A ledger or a contract may well name a neighbour as the other party.
        is_of_place = not has_known_village and (is_of_persons or _OF_PLACE.search(label))
        is_of_time = draft.item.layout != "ledger" and (
            _OF_ANY_PERIOD.search(label) or (is_of_persons and _OF_PAID_PERIOD.search(label))
        )
        for value, row in reversed(rows.items()):
            named = index.villages_called(value) if is_of_place else []
            named = [other for other in named if other.kind in ("village", "community")]
            # Under any other heading, 竹园 may be a group or a person.
            if named and village not in named and (named[0].name in value or _OF_PLACE.search(label)):
                code, one, other = "sheet-village-conflict", village.name, named[0].name
            elif is_of_time and not _fits_period(value, label, draft, sheet):
                code, one, other = "sheet-period-conflict", draft.period.title, written_time(value) or label
            else:
                continue
            yield sheet.reporter.finding(code, row, heading.column, one=one, other=as_quoted(other))
            break


def _other_groups(draft: ParsedTable, sheet: SheetContext) -> Iterator[CellFinding]:
    column, village = draft.item.schema.name_of("group") or "", draft.village
    for group, row in {record.cells.get(column, ""): record.row for record in draft.records}.items():
        name = GROUP.sub("", normalise_label(group))
        named = read_part(name, sheet.context.directory).villages if name else ()
        if named and village not in named:
            yield sheet.reporter.finding("sheet-village-conflict", row, one=village.name, other=named[0].name)


def _fits_period(value: str, label: str, draft: ParsedTable, sheet: SheetContext) -> bool:
    """Return whether a cell states no time outside the table's period; its heading may hold the unit."""
    unit = "季度" if "季" in label else "月" if "月" in label else ""
    parsed = read_part(
        value + unit if value.isalnum() and len(value) <= 2 else value, sheet.context.directory
    )
    period = draft.period
    months = parsed.months_in(period.start.year) if period.kind != "day" else set()
    return parsed.admits(period) and months <= set(range(period.start.month, period.end.month + 1))
