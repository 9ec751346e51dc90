"""Finds references to contracts, projects, vouchers, meetings or records that match nothing, or several.

A ledger row cites a contract in a cell such as 合同 2024-03. The meetings' part 决定 (decisions) has such
cells too.
"""

from __future__ import annotations

from collections.abc import Iterator

from generator.check.cross_checks.meetings import meetings_of
from generator.check.cross_checks.things import things_of
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.core.values.finding import Finding, Place
from generator.subjects.finance.citations import ITEM_OF, VOUCHER, read_refs, split_cell
from generator.subjects.finance.net_entries import Vouchers
from generator.subjects.finance.rows import Row


def broken_links(books: Books) -> Iterator[Finding]:
    """Yield a warning for each reference that matches no record, or several.

    A missing target is not reported if a table that might contain it is held back.
    """
    for row in (*_rows_with(books, "link"), *books.rows("meeting", "决定")):
        day = row.day(row.table.schema.name_of("date")) or row.resource.period.end
        for ref in read_refs(row.role("link")):
            if ref.word == VOUCHER:
                # Several rows may share a voucher, so a reference to one is never ambiguous.
                count = min(1, len(books.once(_vouchers).named(ref, day)))
            else:
                count = len(things_of(books).named(ref, day))
            if count > 1 or not (count or books.unusable(ITEM_OF.get(ref.word, LEDGER))):
                written = ref.written_in(books.config.settings.language)
                yield Finding.of("link-unknown", _place(row, "link"), link=written)
    for row in _rows_with(books, "meeting"):
        meetings = meetings_of(books)
        day = row.resource.period.end
        for name in split_cell(row.role("meeting")):
            if not meetings.named(name, day) and not meetings.lacks_minutes(day):
                yield Finding.of("link-unknown", _place(row, "meeting"), link=name)


def change_findings(books: Books) -> Iterator[Finding]:
    """Yield a warning for each 变更 ("amends") cell that names no other record of the village."""
    package = books.package
    for resource in package.resources:
        column = resource.table.schema.name_of("changes") or ""
        for index, cell in enumerate(resource.table.texts.get(column, ())):
            others = (other for other in package.resources if other is not resource)
            if cell and not any(cell == f"{other.item.name}/{other.stem}" for other in others):
                place = Place(resource.path, resource.table.line_of(index, column), column)
                yield Finding.of("changed-record-missing", place, column=column)


def _rows_with(books: Books, role: str) -> Iterator[Row]:
    for resource in books.resources(LEDGER):
        table = resource.table
        cells = table.values.get(table.schema.name_of(role) or "", ())
        yield from (Row(resource, table, index) for index, cell in enumerate(cells) if cell)


def _vouchers(books: Books) -> Vouchers:
    return Vouchers((*books.ledger.entries, *books.ledger.transfers))


def _place(row: Row, role: str) -> Place:
    return Place(row.resource.path, row.line, row.table.schema.name_of(role))
