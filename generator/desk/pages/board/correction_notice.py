"""Words a record's latest correction for the villagers' group chat.

A message cannot be recalled once it has been forwarded, and text may have been removed because it named a
person. So only figures and dates are quoted from the earlier version.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.compare.changes.rows.file_diff import TableChange
from generator.compare.changes.rows.plain_cells import is_plain
from generator.compare.changes.rows.redaction import redact_text
from generator.compare.changes.rows.table_diff import CellChange, RowAt
from generator.compare.corrections.cell_values import value_text
from generator.compare.corrections.correction_kinds import Correction, CorrectionKind
from generator.compare.corrections.correction_phrases import reason_text
from generator.core.language import _, join_clauses, join_statements, ngettext, translate_term
from generator.core.values.item import DisclosureItem
from generator.core.values.resource import Resource
from generator.read.formats.cells.header_names import SERIAL
from generator.render.answers.named_persons import lists_persons, names_somebody
from generator.render.data.village_data import VillageData
from generator.render.feeds.correction_reasons import offices_of, own_corrections

_MOST_CHANGES = 5
# The kinds of correction that give a record other contents.
_OF_CONTENTS = (
    CorrectionKind.CHANGED,
    CorrectionKind.RESTORED,
    CorrectionKind.PUT_BACK,
    CorrectionKind.REGISTERED,
)


def correction_notice(data: VillageData, resource: Resource) -> list[str]:
    """Return the lines that announce a correction; none if the record's last edit was not a correction."""
    edits = (
        change
        for change in own_corrections(data, resource.path)
        if change.kind in _OF_CONTENTS and not change.adds_receipts
    )
    correction = next(edits, None)
    if correction is None or correction.is_update:
        return []
    offices = offices_of(data)
    tables = [_ChangedTable(resource.item, table, offices) for table in correction.changes.tables]
    changes = [sentence for table in tables for sentence in table.sentences()]
    quoted = list(filter(None, changes))[:_MOST_CHANGES]
    lines = [_("This message corrects what was published earlier."), *quoted]
    if quoted and (rest := len(changes) - len(quoted)):
        lines.append(
            ngettext(
                "See the page for {count} more change.", "See the page for {count} more changes.", rest
            ).format(count=rest)
        )
    if _may_quote_reason(correction, tables):
        lines.append(_("Reason: {reason}.").format(reason=reason_text(correction, offices).rstrip("。")))
    return lines


def _may_quote_reason(correction: Correction, tables: Sequence[_ChangedTable]) -> bool:
    reason = correction.reason
    if not reason or names_somebody(reason):
        return False
    return not any(text in reason for table in tables for text in table.removed_texts())


class _ChangedTable:
    """The edits of one table. A document's top-level fields are compared as rows of a name and a value."""

    def __init__(self, item: DisclosureItem, table: TableChange, offices: frozenset[str]) -> None:
        schema = item.parts.get(table.part, item.schema)
        self._table = table
        self._offices = offices
        self._fields = {field.name: field for field in schema.fields}
        self._is_head = item.is_document and not table.part
        self._is_ledger = item.is_ledger
        self._is_private = item.is_private
        self._lists_persons = lists_persons(schema)

    def sentences(self) -> Iterator[str]:
        """Yield a sentence for each edited row, or "" if nothing of the edit may be quoted."""
        if self._is_private:
            return
        if self._table.is_replaced:
            yield _("The whole table was replaced.")
            return
        for kind, row, changed in self._table.entered.by_line():
            figures = list(filter(self._is_figure, self._cells(kind, row, changed)))
            # A running balance changes only because an amount did, so quote it only if nothing else changed.
            figures = [cell for cell in figures if self._fields[cell.column].role != "balance"] or figures
            yield self._sentence(kind, row, figures) if figures else ""

    def removed_texts(self) -> Iterator[str]:
        """Yield the free text that was deleted or overwritten, and that no other row still has."""
        remaining = {text for row in self._table.after.rows() for text in row}
        for edit in self._table.entered.by_line():
            for cell in self._cells(*edit):
                field = self._fields.get(cell.column)
                is_free_text = not cell.before.isdecimal() and not (field and is_plain(field, cell.before))
                if is_free_text and cell.before not in cell.after and cell.before not in remaining:
                    yield cell.before

    def _cells(self, kind: str, row: RowAt, changed: Sequence[CellChange]) -> Sequence[CellChange]:
        """Return the edited cells under their fields' names; those of a removed row change to ""."""
        cells = changed or self._table.difference.cells_of(row)
        if self._is_head:
            cells = [CellChange(row.cells[0], cells[-1].before, row.cells[-1])]
        if kind == "removed":
            return [CellChange(cell.column, cell.after, "") for cell in cells]
        return cells

    def _is_figure(self, cell: CellChange) -> bool:
        field = self._fields.get(cell.column)
        if field is None or field.name in SERIAL or field.type == "string":
            return False
        return all(is_plain(field, text) for text in (cell.before, cell.after) if text)

    def _sentence(self, kind: str, row: RowAt, figures: Sequence[CellChange]) -> str:
        if self._is_head:
            return self._old_and_new(figures) + _(". ")
        if kind == "changed":
            name = self._name(row) or _("One entry")
            return _("{name}: {changes}.").format(name=name, changes=self._old_and_new(figures))
        values = [f"{self._heading(cell)} {self._value(cell, cell.before or cell.after)}" for cell in figures]
        if kind == "removed":
            return _("An entry was removed: {cells}.").format(cells=join_clauses(values))
        return _("An entry was added: {cells}.").format(
            cells=join_clauses(filter(None, (self._name(row), *values)))
        )

    def _old_and_new(self, figures: Sequence[CellChange]) -> str:
        return join_statements(
            _("{column} was given as {before} and should be {after}").format(
                column=self._heading(cell),
                before=self._value(cell, cell.before),
                after=self._value(cell, cell.after),
            )
            for cell in figures
        )

    def _heading(self, cell: CellChange) -> str:
        """Return a column's name. A ledger's entry may be a loan, so it is only called money in or out."""
        sides = {"income": _("Money in"), "expense": _("Money out")} if self._is_ledger else {}
        return sides.get(self._fields[cell.column].role) or translate_term(cell.column)

    def _value(self, cell: CellChange, text: str) -> str:
        return value_text(text, cell.column, self._fields, self._offices)

    def _name(self, row: RowAt) -> str:
        """Return the description that the row has today, unless it may name a person."""
        name = self._table.name_of(row)
        if self._lists_persons or names_somebody(name):
            return ""
        return redact_text(name, self._table.name_column, self._offices)
