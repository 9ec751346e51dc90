"""Words changed rows for the desk's pages; only a reviewer sees a list's persons."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from difflib import SequenceMatcher

from generator.compare.changes.rows.household_pairs import compared_fields, pair_households
from generator.compare.changes.rows.text_table import normalise_number, table_of
from generator.core.language import _, for_user, join_clauses, join_statements, translate_term
from generator.core.language.translate import ngettext, npgettext
from generator.core.values.item import DisclosureItem, TableSchema
from generator.core.values.receipt import ROLE, receipts_in
from generator.desk.pages.views.choices import worded_cell
from generator.desk.stores.table_location import TablePath
from generator.importer.staging.table_csv import Row, RowsDiff, parse_table_rows
from generator.read.documents.document_yaml import fields_of, rows_of
from generator.render.data.list_masks import MASKS

SHOWN = 200
# The kind of a row in a wholly new document, where nothing is highlighted.
_WHOLE = "whole"


@dataclass(frozen=True, slots=True)
class RowChangeView:
    """One row that is new, gone or different: ``cells`` are (column, before, after)."""

    kind: str
    label: str
    cells: tuple[tuple[str, str, str], ...]
    number: int = 0  # for a reviewer, its place in the new table

    @staticmethod
    def clauses(before: str, after: str) -> list[tuple[str, str]]:
        """Return two texts as pairs of passages, each the same in both or changed; no figure is cut."""
        # Split after Chinese punctuation and line breaks.
        old, new = (re.split("(?<=[，；。！？\n])", for_user(text)) for text in (before, after))
        steps = SequenceMatcher(None, old, new).get_opcodes()
        return [
            ("".join(old[old_start:old_end]), "".join(new[new_start:new_end]))
            for _kind, old_start, old_end, new_start, new_end in steps
        ]


@dataclass(frozen=True, slots=True)
class TableChanges:
    """The changes of one table; ``left`` counts the rows that are not listed. A new table lists none."""

    title: str
    display_path: str
    summary: str
    rows: tuple[RowChangeView, ...]
    left: int
    is_private: bool
    # What the rows do not show: changes of meaning, and the amount.
    notes: tuple[str, ...] = ()

    def reworded(self, shown: Callable[[str, str], str]) -> TableChanges:
        """Return the changes with each text as it is ``shown``, given its column."""
        rows = (
            replace(
                row, cells=tuple((name, shown(name, old), shown(name, new)) for name, old, new in row.cells)
            )
            for row in self.rows
        )
        return replace(self, rows=tuple(rows), notes=tuple(shown("", note) for note in self.notes))


def list_changes(location: TablePath, before: bytes, after: bytes) -> TableChanges:
    """Return the changed rows of a list of persons, of which ``compare_village`` sees only the totals.

    The cells are as they will be displayed.
    """
    item = location.item
    path = location.display_path
    new = parse_table_rows(after, item.schema, path, location.mappings) or []
    old = parse_table_rows(before, item.schema, path, location.mappings)
    if old is None:
        return TableChanges(location.title, path, replaced_text(len(new)), (), 0, True)
    difference = _household_changes(item.schema, old, new)
    changes = describe_diff(location.title, path, item, difference)
    numbers = {row: number for number, row in enumerate(new, 1)}
    return replace(changes, rows=tuple(row_views(item, difference, numbers, shows_lists=True)), left=0)


def _household_changes(schema: TableSchema, old: Sequence[Row], new: Sequence[Row]) -> RowsDiff:
    """Return the whole rows of the households that left, joined or changed. A new number is not a change."""
    names = [field.name for field in schema.fields]
    before = table_of(names, old)
    after = table_of(names, new)
    old_rows = dict(zip(before.lines, old, strict=True))
    new_rows = dict(zip(after.lines, new, strict=True))
    compared = [field.name for field in compared_fields(schema)]
    pairs = pair_households(before, after, schema)
    changed = []
    for earlier, later in pairs.stayed:
        row = new_rows[later.line]
        former = dict(zip(names, row, strict=True))
        # The reviewer also sees a name or a group that is only spelt differently.
        for name, was, now in zip(compared, earlier.cells, later.cells, strict=True):
            if not schema.field_named(name).is_numeric or normalise_number(was) != normalise_number(now):
                former[name] = was
        if tuple(former.values()) != row:
            changed.append((tuple(former.values()), row))
    difference = RowsDiff(
        added=tuple(new_rows[entry.line] for entry in pairs.joined),
        removed=tuple(old_rows[entry.line] for entry in pairs.left),
        changed=tuple(changed),
    )
    is_reordered = any(earlier.line != later.line for earlier, later in pairs.stayed)
    return replace(difference, is_reordered=is_reordered and not difference)


def replaced_text(count: int) -> str:
    """Return the summary for a table of ``count`` rows whose earlier version cannot be read."""
    return ngettext(
        "The earlier file cannot be read; all of it is replaced by this {count} row",
        "The earlier file cannot be read; all of it is replaced by these {count} rows",
        count,
    ).format(count=count)


def new_record(location: TablePath, content: bytes) -> TableChanges:
    """Return all fields of a new document, or the size of a new table; one without bytes is a nil return."""
    item = location.item
    path = location.display_path
    if not content:
        summary = _("Nothing this period: there is nothing to publish")
        return TableChanges(location.title, "", summary, (), 0, item.is_private)
    if not item.is_document:
        count = len(parse_table_rows(content, item.schema, path, location.mappings) or ())
        summary = ngettext("New period, {count} row in total", "New period, {count} rows in total", count)
        return TableChanges(location.title, path, summary.format(count=count), (), 0, item.is_private)
    fields = fields_of(item, content, path)
    names = (field.name for field in item.schema.fields)
    rows = [
        RowChangeView(_WHOLE, translate_term(name), (("", "", worded_cell(fields[name], item, name)),))
        for name in names
        if fields.get(name)
    ]
    for part, schema in item.parts.items():
        added = (tuple(row.get(field.name, "") for field in schema.fields) for row in rows_of(fields, part))
        rows += (replace(row, kind=_WHOLE) for row in part_views(item, part, RowsDiff(added=tuple(added))))
    return TableChanges(location.title, path, _("New; the full text follows"), tuple(rows), 0, False)


def part_views(item: DisclosureItem, part: str, diff: RowsDiff) -> Iterator[RowChangeView]:
    """Yield the changed rows of one list within a document."""
    schema = item.parts[part]
    title = "" if _is_of_articles(schema) else translate_term(schema.title or part) + " "
    for row in row_views(replace(item, schema=schema), diff, {}):
        yield replace(row, label=title + row.label)


def describe_diff(title: str, display_path: str, item: DisclosureItem, difference: RowsDiff) -> TableChanges:
    """Return a difference in words."""
    rows = list(row_views(item, difference, {}))
    phrases = change_counts(difference)
    if difference.is_reordered:
        phrases.append(_("Same rows in a different order"))
    summary = join_clauses(phrases) or _("Same content")
    return TableChanges(
        title, display_path, summary, tuple(rows[:SHOWN]), max(0, len(rows) - SHOWN), item.is_private
    )


def change_counts(diff: RowsDiff) -> list[str]:
    """Return how many rows are changed, added and removed, each in words unless there are none."""
    texts = {
        npgettext(
            "at the desk", "{count} row changed", "{count} rows changed", len(diff.changed)
        ): diff.changed,
        npgettext("at the desk", "{count} row added", "{count} rows added", len(diff.added)): diff.added,
        ngettext("{count} row removed", "{count} rows removed", len(diff.removed)): diff.removed,
        ngettext(
            "the balances or totals of {count} more row follow",
            "the balances or totals of {count} more rows follow",
            len(diff.followed),
        ): diff.followed,
    }
    return [text.format(count=len(rows)) for text, rows in texts.items() if rows]


def row_views(
    item: DisclosureItem, diff: RowsDiff, numbers: Mapping[Row, int], *, shows_lists: bool = False
) -> Iterator[RowChangeView]:
    """Yield the changed, added and removed rows. ``numbers`` gives their places in the new table."""
    names = [column.name for column in item.schema.fields]
    is_shown = shows_lists or not item.is_private
    for before, after in diff.changed:
        cells = tuple(
            _changed_cell(item, name, old, new) if is_shown else (name, "", "")
            for name, old, new in zip(names, before, after, strict=True)
            if old != new
        )
        label = _label(item, names, after, with_subject=shows_lists)
        yield RowChangeView("changed", label, cells, numbers.get(after, 0))
    for kind, rows in (("added", diff.added), ("removed", diff.removed)):
        for row in rows:
            cells = _all_cells(item, names, row, kind) if is_shown else ()
            yield RowChangeView(kind, _label(item, names, row), cells, numbers.get(row, 0))


def _changed_cell(item: DisclosureItem, name: str, old: str, new: str) -> tuple[str, str, str]:
    before = cell_text(item, name, old)
    after = cell_text(item, name, new)
    # A receipt may keep its caption, and a masked name its surname.
    return name, before, _("{text} (replaced)").format(text=after) if before == after else after


def _is_of_articles(schema: TableSchema) -> bool:
    return schema.name_of("text") is not None and schema.primary_key == (schema.name_of("number"),)


def _label(item: DisclosureItem, names: Sequence[str], row: Row, *, with_subject: bool = False) -> str:
    keys = item.schema.primary_key or (names[0],)
    if _is_of_articles(item.schema):
        return _("entry {name}").format(name=row[names.index(keys[0])])
    persons = {column.name for column in item.schema.fields if column.role == "person" or column.privacy}
    parts = [
        translate_term(key) + " " + worded_cell(row[names.index(key)], item, key)
        for key in keys
        if key not in persons
    ]
    subject = item.schema.name_of("lead") or item.schema.name_of("person")
    if with_subject and subject and (subject not in keys or subject in persons):
        parts.append(cell_text(item, subject, row[names.index(subject)]))
    return join_clauses(parts) or _("one row")


def _all_cells(
    item: DisclosureItem, names: Sequence[str], row: Row, kind: str
) -> tuple[tuple[str, str, str], ...]:
    in_label = item.schema.primary_key if _is_of_articles(item.schema) else ()
    cells = zip(names, row, strict=True)
    filled = [(name, cell_text(item, name, cell)) for name, cell in cells if cell and name not in in_label]
    return tuple((name, "", cell) if kind == "added" else (name, cell, "") for name, cell in filled)


def cell_text(item: DisclosureItem, name: str, cell: str) -> str:
    """Return a cell as it will be displayed: receipts by their captions, names masked if they are."""
    privacy = item.schema.field_named(name).privacy
    if item.is_private and item.name_display.during != "full" and privacy in MASKS:
        return MASKS[privacy](cell)
    receipts = receipts_in(cell) if name == item.schema.name_of(ROLE) else ()
    return join_statements(receipt.caption for receipt in receipts) or worded_cell(cell, item, name)
