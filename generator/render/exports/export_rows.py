"""Produces one village's rows for each table of an export; lists of persons are never included."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date
from decimal import Decimal
from typing import Any

from generator.check.arithmetic.balances import RunningBalance
from generator.check.arithmetic.stray_totals import entry_rows
from generator.core.language import _, translate_message
from generator.core.values.names import Names, names_in
from generator.core.values.publication_log import LogEntry
from generator.core.values.resource import ONLINE, UNREGISTERED, UNSTATED, Publication, Resource
from generator.core.values.table import Table
from generator.core.values.village import Village
from generator.read.folders.stored_files import canonical_path
from generator.render.data.village_data import VillageData
from generator.render.exports.correction_rows import correction_rows
from generator.render.exports.export_tables import (
    LEDGER,
    LIST_TOTALS,
    LOG,
    LOG_CHANGES,
    NUMBER,
    PERIODS,
    PUBLICATIONS,
    ROW_KINDS,
    STRING,
    SUBSIDIES,
    VILLAGES,
    Cell,
    ExportColumn,
    ExportTable,
    ItemTables,
    Row,
    columns_by_field,
    period_and_slug,
)
from generator.render.parts.place_names import KIND_TITLES
from generator.subjects.finance.ledger_file import LedgerFile
from generator.subjects.finance.rows import EntryKind
from generator.subjects.subsidies.batch import LISTS, list_batch


def village_rows(village: Village) -> Iterator[tuple[str, Row]]:
    """Yield the village's row in the table of villages, with the name of that table."""
    kind = translate_message(KIND_TITLES[village.kind])
    yield (
        VILLAGES,
        (
            *(village.slug, village.code, village.name, kind, village.township),
            *(" ".join(village.former_codes), village.valid_from, village.valid_to),
            " ".join(village.successors),
        ),
    )


def village_data_rows(
    village_data: VillageData, tables: ItemTables, language: str = ""
) -> Iterator[tuple[str, Row]]:
    """Yield every row of a checked village with the name of its table. Choices are in ``language``.

    A held-back table appears among the periods but has no rows; lists of persons appear in neither.
    A ledger in a currency of its own has no rows either, since the county's columns are added up as yuan.
    """
    village = village_data.village
    village_cells = (village.slug, village.code, village.name)
    for resource in village_data.checked_village.package.resources:
        yield from summable_rows(resource, language)
        if (resource.item.name, "") not in tables:
            continue
        yield PERIODS, (*village_cells, *_period(village_data, resource))
        if resource.is_held_back or resource.item.schema.currency:
            continue
        parts = {"": resource.table, **resource.parts}
        for part, rows in parts.items():
            table = tables[resource.item.name, part]
            before = (*village_cells, resource.filed_period.text, resource.slug)
            names = names_in(language, rows.schema)
            for row in _record_rows(rows, table, names, numbered=resource.item.is_document):
                yield table.name, (*before, *row)
    own_names = names_in(language)
    for line in village_data.checked_village.package.publications:
        yield PUBLICATIONS, (*village_cells, *_publication(line, own_names))
    yield from correction_rows(village_data, tables)


def log_rows(entries: Iterable[LogEntry]) -> Iterator[tuple[str, Row]]:
    """Yield each entry of the publication log, and the changed files that it records."""
    for entry in entries:
        moment = entry.moment.strftime("%Y-%m-%dT%H:%M:%SZ")
        details = (entry.engine, entry.site, entry.before, entry.digest, entry.record)
        yield LOG, (entry.number, entry.kind, moment, entry.as_of, *details)
        for path, digest in sorted(entry.changes.items()):
            # A cell must be UTF-8 but a file name need not be: escape other bytes as the log does.
            yield LOG_CHANGES, (entry.number, path.encode("utf-8", "backslashreplace").decode(), digest)


def _period(village_data: VillageData, resource: Resource) -> Row:
    period, is_held = resource.period, resource.is_held_back
    return (
        *(
            resource.item.name,
            resource.filed_period.text,
            resource.slug,
            resource.title,
            period.start,
            period.end,
        ),
        _("Awaiting correction") if is_held else _("Published"),
        None if is_held else len(resource.table),
        *(canonical_path(resource.unique_path), resource.sha256, village_data.resource_url(resource)),
    )


def _publication(line: Publication, names: Names) -> Row:
    def marker(text: str) -> str:
        """Return the name of a text that cunwu wrote into the register. Typed text is unchanged."""
        return names.choice(text) if text in (UNREGISTERED, UNSTATED, ONLINE) else text

    return (
        *(line.item, *period_and_slug(line.stem), line.line, line.attempt, names.choice(line.kind)),
        *(marker(line.prepared_by), marker(line.reviewed_by)),
        *(line.reviewed_on, line.posted_from, line.posted_to, marker(line.location), line.note),
    )


def _record_rows(rows: Table, table: ExportTable, names: Names, *, numbered: bool) -> Iterator[Row]:
    """Yield the line, cells and position of each row. If ``numbered``, the position serves as the line."""
    columns = [_cells(rows, column, names) for column in columns_by_field(table).values()]
    for index in range(len(rows)):
        line = index + 1 if numbered else rows.lines[index]
        yield line, *(cells[index] for cells in columns), index + 1


def _cells(rows: Table, column: ExportColumn, names: Names) -> list[Cell]:
    if column.original not in rows.values:
        return [None] * len(rows)
    cells = (_cell(value, column.kind) for value in rows.written_words(column.original))
    return [names.cell(column.original, cell) if isinstance(cell, str) else cell for cell in cells]


def _cell(value: Any, kind: str) -> Cell:
    if value is None:
        return None
    if kind == NUMBER:
        return Decimal(value)
    if kind != STRING:
        cell: Cell = value
        return cell
    if isinstance(value, Decimal):
        return format(value, "f")
    return value.isoformat() if isinstance(value, date) else str(value)


def summable_rows(resource: Resource, language: str = "") -> Iterator[tuple[str, Row]]:
    """Yield what ``resource`` adds to the tables of row kinds and list totals, with the table's name.

    The export's views of finances and subsidies add up these rows.
    """
    if resource.is_held_back or resource.item.schema.currency:
        return
    item = resource.item
    names = names_in(language)
    place = (resource.village.slug, resource.filed_period.text, resource.slug)
    if item.name == LISTS and resource.private_list.commitment:
        batch = list_batch(resource)
        amount = batch.amount
        if amount and batch.is_recovery:
            amount = -amount
        scheme = names.choice(batch.name) or None
        yield LIST_TOTALS, (*place, resource.title, batch.rows, amount, scheme, batch.kind.value)
    elif item.name in (LEDGER, SUBSIDIES) and not item.is_private:
        for index, kind, category in _entries(resource):
            standard = category and names.choice(category)
            yield ROW_KINDS, (*place, item.name, resource.table.lines[index], kind, standard, index + 1)


def _entries(resource: Resource) -> Iterator[tuple[int, str, str | None]]:
    """Yield index, kind and standard category of each row that is not a total, an opening or a transfer."""
    table = resource.table
    if not resource.item.has_check(RunningBalance):
        yield from ((index, "standard", None) for index in entry_rows(resource.item, table))
        return
    file = LedgerFile(resource)
    for index, (kind, category) in enumerate(zip(file.kinds, file.filed_as, strict=True)):
        if kind not in (EntryKind.OPENING, EntryKind.TRANSFER):
            yield index, kind.value, None if kind is EntryKind.UNCLASSIFIED else category
