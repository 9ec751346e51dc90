"""Describes how a table differs from the existing file; lists of persons show only positions."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal

from generator._internal.checks.receipt_checks import receipts_in
from generator._internal.desk.web.table_location import TablePath
from generator._internal.diff.balance_changes import summarise_balances
from generator._internal.diff.text_table import ZERO, cell_number, table_of
from generator._internal.importer.documents.document_yaml import fields_of, rows_of
from generator._internal.importer.write.table_csv import Row, RowsDiff, difference, parse_table_rows
from generator._internal.messages import _, translate_term
from generator._internal.model.item import DisclosureItem
from generator._internal.model.receipt import ROLE

SHOWN = 200
_DIGEST_PREFIX = 8
# The roles of the columns whose sums the reviewer answers for.
_SUMMED = frozenset({"income", "expense", "amount"})
# The kind of a row in a wholly new document, where nothing is highlighted.
_WHOLE = "whole"


@dataclass(frozen=True, slots=True)
class RowChangeView:
    """One row that is new, gone or different: ``cells`` are (column, before, after)."""

    kind: str
    label: str
    cells: tuple[tuple[str, str, str], ...]


@dataclass(frozen=True, slots=True)
class TableChanges:
    """The changes of one table; ``left`` counts the rows that are not listed.

    ``totals`` are its sums and balances as they will be public, each with its name. A table that is new
    has no changes: it is listed whole, as ``table`` below ``columns``.
    """

    title: str
    display_path: str
    summary: str
    rows: tuple[RowChangeView, ...]
    left: int
    is_private: bool
    totals: tuple[tuple[str, str], ...] = ()
    columns: tuple[str, ...] = ()
    table: tuple[Row, ...] = ()


def table_changes(location: TablePath, before: bytes | None, after: bytes) -> TableChanges:
    """Return the changes to a table or document; a new one without bytes is a nil return."""
    if before is None and not after:
        return TableChanges(
            location.title, "", _("本期无：没有要公开的内容"), (), 0, location.item.is_private
        )
    if location.item.is_document:
        return _document_changes(location, before, after)
    schema = location.item.schema
    new = parse_table_rows(after, schema) or []
    old = parse_table_rows(before, schema) if before is not None else []
    totals = tuple(table_totals(location.item, new))
    if before is None or old is None:
        summary = (
            _("新的一期，共 {count} 行") if before is None else _("原来的文件读不懂，整份换成这 {count} 行")
        )
        columns, listed = _new_table_preview(location.item, new)
        return TableChanges(
            location.title,
            location.display_path,
            summary.format(count=len(new)),
            (),
            0 if location.item.is_private else max(0, len(new) - SHOWN),
            location.item.is_private,
            totals,
            columns,
            listed,
        )
    changes = describe_diff(
        location.title, location.display_path, location.item, difference(schema, old, new, location.item)
    )
    return replace(changes, totals=totals)


def _new_table_preview(item: DisclosureItem, rows: Sequence[Row]) -> tuple[tuple[str, ...], tuple[Row, ...]]:
    """Return the filled columns and first rows of a new table; nothing for a list of persons."""
    if item.is_private:
        return (), ()
    names = [column.name for column in item.schema.fields]
    indexes = [index for index in range(len(names)) if any(row[index] for row in rows)]
    listed = (tuple(_cell(item, names[index], row[index]) for index in indexes) for row in rows[:SHOWN])
    return tuple(names[index] for index in indexes), tuple(listed)


def table_totals(item: DisclosureItem, rows: Sequence[Row]) -> Iterator[tuple[str, str]]:
    """Yield the sums of a table's money and the balance that each of its accounts ends with."""
    names = [column.name for column in item.schema.fields]
    for index, column in enumerate(item.schema.fields):
        if column.is_numeric and column.role in _SUMMED:
            total = sum((cell_number(row[index]) for row in rows), ZERO)
            yield _("{name}合计").format(name=translate_term(column.name)), _amount(total, column.unit)
    balances = None if item.is_private else summarise_balances(table_of(names, rows), names, item)
    if balances is None:
        return
    for series, balance in balances.closing.items():
        account = [label for label, is_shown in zip(series, balances.shown, strict=True) if is_shown]
        name = _("{name}结余").format(name=" ".join(account))
        yield name, _amount(balance, balances.unit)


def _amount(number: Decimal, unit: str) -> str:
    written = f"{number:,.2f}" if unit == "元" else f"{number:,}"
    return f"{written} {translate_term(unit)}".strip()


def _document_changes(location: TablePath, before: bytes | None, after: bytes) -> TableChanges:
    """Return all fields of a new document, or the changed fields of an existing one."""
    item, is_new = location.item, before is None
    old, new = fields_of(item, before or b""), fields_of(item, after)
    rows = [
        RowChangeView(
            _WHOLE if is_new else "added" if name not in old else "changed" if name in new else "removed",
            name,
            (("", old.get(name, ""), new.get(name, "")),),
        )
        for name in (field.name for field in item.schema.fields)
        if old.get(name, "") != new.get(name, "")
    ]
    for list_name, schema in item.parts.items():
        names = [field.name for field in schema.fields]
        tables = [
            [tuple(row.get(name, "") for name in names) for row in rows_of(fields, list_name)]
            for fields in (old, new)
        ]
        diff = difference(schema, tables[0], tables[1])
        listed = _rows(replace(item, schema=schema), diff)
        kind = _WHOLE if is_new else ""
        rows += [
            replace(row, kind=kind or row.kind, label=f"{schema.title or list_name} {row.label}")
            for row in listed
        ]
    summary = _("新的一份，全文如下") if is_new else _("改了 {count} 处").format(count=len(rows))
    return TableChanges(location.title, location.display_path, summary, tuple(rows), 0, False)


def describe_diff(title: str, display_path: str, item: DisclosureItem, found: RowsDiff) -> TableChanges:
    """Return a difference in words."""
    rows = list(_rows(item, found))
    phrases = change_counts(found)
    if found.is_reordered:
        phrases.append(_("各行相同，先后不同"))
    summary = "，".join(phrases) or _("内容相同")
    return TableChanges(
        title, display_path, summary, tuple(rows[:SHOWN]), max(0, len(rows) - SHOWN), item.is_private
    )


def change_counts(diff: RowsDiff) -> list[str]:
    """Return how many rows are changed, added and removed, each in words unless there are none."""
    texts = {
        _("改 {count} 行"): diff.changed,
        _("加 {count} 行"): diff.added,
        _("少 {count} 行"): diff.removed,
        _("另有 {count} 行的结余或合计跟着变"): diff.followed,
    }
    return [text.format(count=len(rows)) for text, rows in texts.items() if rows]


def _rows(item: DisclosureItem, diff: RowsDiff) -> Iterator[RowChangeView]:
    names = [column.name for column in item.schema.fields]
    for before, after in diff.changed:
        cells = tuple(
            (name, _cell(item, name, old), _cell(item, name, new))
            for name, old, new in zip(names, before, after, strict=True)
            if old != new
        )
        yield RowChangeView("changed", _label(item, names, after), cells)
    for kind, rows in (("added", diff.added), ("removed", diff.removed)):
        for row in rows:
            yield RowChangeView(kind, _label(item, names, row), _all_cells(item, names, row, kind))


def _label(item: DisclosureItem, names: Sequence[str], row: Row) -> str:
    keys = item.schema.primary_key or (names[0],)
    persons = {column.name for column in item.schema.fields if column.role == "person" or column.privacy}
    public_keys = [f"{key} {row[names.index(key)]}" for key in keys if key not in persons]
    return "，".join(public_keys) or _("一行")


def _all_cells(
    item: DisclosureItem, names: Sequence[str], row: Row, kind: str
) -> tuple[tuple[str, str, str], ...]:
    if item.is_private:
        return ()
    filled = [(name, _cell(item, name, cell)) for name, cell in zip(names, row, strict=True) if cell]
    return tuple((name, "", cell) if kind == "added" else (name, cell, "") for name, cell in filled)


def _cell(item: DisclosureItem, name: str, cell: str) -> str:
    """Return a cell for display; receipts show their caption and the start of their digest."""
    if item.is_private:
        return ""
    receipts = receipts_in(cell) if name == item.schema.name_of(ROLE) else ()
    wording = _("{caption}（校验值 {digest}）")
    return (
        "；".join(
            wording.format(caption=receipt.caption, digest=receipt.sha256[:_DIGEST_PREFIX])
            for receipt in receipts
        )
        or cell
    )
