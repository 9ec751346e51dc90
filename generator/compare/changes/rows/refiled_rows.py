"""Recognises the rows of a withdrawn record in another record.

Such a row was "refiled". A "pool" has the rows of one record by their content, without row numbers and
running balances, which differ from file to file.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from generator.compare.changes.rows.file_diff import FileChanges, TableChange, Tables
from generator.compare.changes.rows.manual_changes import MONEY_ROLES, ManualChanges, amount_changes
from generator.compare.changes.rows.plain_cells import CellFields, is_standard_word
from generator.compare.changes.rows.table_diff import RowAt, RowChange
from generator.compare.changes.rows.text_table import normalise_number
from generator.core.values.item import DisclosureItem, Field
from generator.read.formats.cells.article_numbers import read_label
from generator.read.formats.cells.header_names import SERIAL

_Cells = list[tuple[Field, str]]


class RowPool:
    """The rows of one version of a record, by content.

    ``values`` has the distinct figures and free texts as (column, text), without dates and voucher numbers.
    """

    def __init__(self, rows: Iterable[tuple[str, _Cells]]) -> None:
        self.values: set[tuple[str, str]] = set()
        self._counts: Counter[str] = Counter()
        self._entries: set[str] = set()
        for part, cells in rows:
            key = _key(part, cells)
            self._counts[key] += 1
            self.values.update((field.name, text) for field, text in cells if _is_distinctive(field, text))
            roles = {field.role for field, _text in cells}
            if "date" in roles and not roles.isdisjoint(MONEY_ROLES):
                self._entries.add(key)

    @classmethod
    def of_withdrawn(cls, gone: FileChanges, item: DisclosureItem) -> RowPool:
        """Return the pool of a withdrawn record's rows."""
        return cls((table.part, cells) for table in gone.tables for _row, cells in _removed_rows(table, item))

    @classmethod
    def of_added(cls, tables: Tables, earlier: Tables, item: DisclosureItem) -> RowPool:
        """Return the pool of the rows in ``tables`` that the record's ``earlier`` version did not have."""
        known = cls(_all_rows(earlier, item))
        return cls(row for row in _all_rows(tables, item) if not known.take(*row))

    @classmethod
    def of_new_rows(cls, changes: FileChanges, item: DisclosureItem) -> RowPool:
        """Return the pool of the rows that ``changes`` adds."""
        rows: list[tuple[str, _Cells]] = []
        for table in changes.tables:
            fields = CellFields(item, table.part, table.difference.columns.names)
            rows += ((table.part, _stated_cells(fields, row.cells)) for row in table.entered.added)
        return cls(rows)

    def take(self, part: str, cells: _Cells) -> bool:
        """Use up one equal row, and return whether there was one."""
        key = _key(part, cells)
        if not self._counts[key]:
            return False
        self._counts[key] -= 1
        return True

    def resembles(self, other: RowPool) -> bool:
        """Return whether two pools share a dated entry of money, or most values of the smaller one.

        One equal row without a date proves nothing: the same wage is in every month's statement.
        """
        if not self._entries.isdisjoint(other._entries):
            return True
        return 2 * len(self.values & other.values) > min(len(self.values), len(other.values))


def without_refiled(
    changes: FileChanges, item: DisclosureItem, pools: Sequence[RowPool], side: str = "removed"
) -> FileChanges:
    """Return ``changes`` without the rows of ``side`` ("removed" or "added") that one of ``pools`` has.

    Each matching row is taken out of its pool, so that it cannot match a second row.
    """
    tables = []
    for table in changes.tables:
        fields = CellFields(item, table.part, table.difference.columns.names)
        rows = table.entered.removed if side == "removed" else table.entered.added
        left = tuple(
            row
            for row in rows
            if not any(pool.take(table.part, _stated_cells(fields, row.cells)) for pool in pools)
        )
        if len(left) == len(rows):
            tables.append(table)
            continue
        removed = left if side == "removed" else table.entered.removed
        added = table.entered.added if side == "removed" else left
        if removed or added or table.entered.changed:
            difference = replace(table.difference, removed=removed, added=added)
            entered = replace(table.entered, removed=removed, added=added, effects=())
            moves = tuple(amount_changes(entered, difference, table.schema))
            tables.append(replace(table, difference=difference, entered=replace(entered, moves=moves)))
    return replace(changes, tables=tuple(tables))


def kept_rows(
    changes: FileChanges, rest: FileChanges, departures: Iterable[FileChanges], item: DisclosureItem
) -> FileChanges:
    """Pair the added rows of ``changes`` that ``rest`` lacks with the equal rows that other files lost."""
    former: dict[str, list[dict[str, str]]] = {}
    for table in (table for departure in departures for table in departure.tables):
        for row, cells in _removed_rows(table, item):
            by_column = dict(zip(table.difference.columns.names, row.cells, strict=True))
            former.setdefault(_key(table.part, cells), []).append(by_column)
    new = {row.line for table in rest.tables for row in table.entered.added}
    tables = []
    for table in changes.tables:
        names = table.difference.columns.names
        fields = CellFields(item, table.part, names)
        pairs = []
        for row in table.entered.added:
            equal = former.get(_key(table.part, _stated_cells(fields, row.cells)))
            if equal and row.line not in new:
                old = equal.pop(0)
                pairs.append(RowChange(RowAt(0, tuple(old.get(name, "") for name in names)), row, ()))
        if pairs:
            difference = replace(table.difference, added=(), removed=(), changed=tuple(pairs))
            tables.append(replace(table, difference=difference, entered=ManualChanges((), (), ())))
    return FileChanges(tuple(tables))


def may_share_rows(item: DisclosureItem | None, other: DisclosureItem | None) -> bool:
    """Return whether two items are public and have the same layout."""
    if item is None or other is None or item.is_private or other.is_private:
        return False
    return item.layout == other.layout


def _removed_rows(table: TableChange, item: DisclosureItem) -> Iterator[tuple[RowAt, _Cells]]:
    fields = CellFields(item, table.part, table.difference.columns.names)
    for row in table.entered.removed:
        yield row, _stated_cells(fields, row.cells)


def _all_rows(tables: Tables, item: DisclosureItem) -> Iterator[tuple[str, _Cells]]:
    for part, table in tables.items():
        fields = CellFields(item, part, table.columns)
        for row in table.rows():
            yield part, _stated_cells(fields, row)


def row_content(fields: CellFields, row: Sequence[str]) -> str:
    """Return a text that is equal for rows which state the same, wherever they are filed."""
    return _key("", _stated_cells(fields, row))


def undated_entry(fields: CellFields, row: Sequence[str]) -> str:
    """Return a text that is equal for entries which differ only in date and number; "" for any other row."""
    cells = [cell for cell in _stated_cells(fields, row) if cell[0].role not in ("date", "voucher")]
    is_entry = any(field.role in ("income", "expense") for field, _text in cells)
    return _key("", cells) if is_entry else ""


def _stated_cells(fields: CellFields, row: Sequence[str]) -> _Cells:
    """Return a row without what depends on its place in a file: its number, and an entry's balance."""
    cells = []
    for index, field in fields.of(row):
        text = row[index]
        if field.name not in SERIAL and text != field.default:
            cells.append((field, normalise_number(text) if field.is_numeric else text))
    if any(field.role in ("income", "expense") for field, _text in cells):
        return [(field, text) for field, text in cells if field.role != "balance"]
    return [
        (field, text) for field, text in cells if field.role != "label" or not _repeats_number(text, cells)
    ]


def _repeats_number(written: str, cells: _Cells) -> bool:
    """Return whether an article's label, such as "3." or "(3)", says no more than the article's number."""
    label = read_label(written)
    if label is None or label.rest:
        return False
    return list(map(str, label.number)) == [text for field, text in cells if field.role == "number"]


def _key(part: str, cells: _Cells) -> str:
    return "\0".join((part, *sorted(f"{field.name}\0{text}" for field, text in cells)))


def _is_distinctive(field: Field, text: str) -> bool:
    is_label = field.type == "date" or field.role in ("voucher", "number", "label")
    return not is_label and not is_standard_word(field, text)


def row_count(changes: FileChanges) -> int:
    """Return how many rows were added, removed or edited."""
    edits = (table.entered for table in changes.tables)
    return sum(len(edit.added) + len(edit.removed) + len(edit.changed) for edit in edits)
