"""Words the old and the new figures, days, parties, categories and decisions of a correction's rows."""

from __future__ import annotations

from generator._internal.diff.file_diff import LIST_DIGEST
from generator._internal.diff.manual_changes import weight_of
from generator._internal.diff.redaction import redact_text
from generator._internal.diff.table_diff import CellChange
from generator._internal.flags.corrections.corrected_books import CorrectedBooks
from generator._internal.flags.flagged_rows import quoted
from generator._internal.history.corrections.changed_parties import PARTIES
from generator._internal.history.corrections.correction_kinds import Correction
from generator._internal.history.corrections.moved_money import changed_cells
from generator._internal.messages import _, translate_term
from generator._internal.model.item import DisclosureItem

DECISION = "决议"
_ROLES = ("measure", "entity", "account", "category")
_MOST_ROWS = 8


def changed_figures(correction: Correction, books: CorrectedBooks) -> str:
    """Return the sentence on the largest changed rows, or on a list's totals; "" if there are none."""
    item = correction.subject.item
    if item is None or not any(one.entered.changed for one in correction.changes.tables):
        return ""
    said = []
    for table in books.masked(correction).tables:
        for row in sorted(table.entered.changed, key=lambda x: -weight_of(x, table.difference, table.schema)):
            cells = (cell for cell in changed_cells(row, table) if _is_named(cell.column, item))
            if words := _("，").join(_old_and_new(cell, books) for cell in cells):
                place = translate_term(table.part) or _("原第 {line} 行").format(line=row.before.line)
                is_head = not (table.part or table.schema.fields)
                said.append(words if is_head else _("{place}（{words}）").format(place=place, words=words))
    listed = _("；").join(said[:_MOST_ROWS])
    if len(said) > _MOST_ROWS:
        listed = _("{rows}等 {count} 处").format(rows=listed, count=len(said))
    return _("改过的：{rows}。").format(rows=listed) if said else ""


def _is_named(column: str, item: DisclosureItem) -> bool:
    """Return whether a change in ``column`` is quoted; what is compared of a list are its public facts."""
    if item.is_private:
        return column not in (LIST_DIGEST, _(LIST_DIGEST))
    return column in (DECISION, *PARTIES) or any(
        field.is_numeric or field.type == "date" or field.role in _ROLES
        for field in item.all_fields
        if field.name == column and not field.privacy
    )


def _old_and_new(cell: CellChange, books: CorrectedBooks) -> str:
    texts = (redact_text(text, cell.column) for text in (cell.before, cell.after))
    old, new = (quoted(books, text, ()) or _("（空）") for text in texts)
    return f"{translate_term(cell.column)} {old} → {new}"
