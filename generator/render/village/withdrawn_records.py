"""Shows the rows that a withdrawn record left behind, and leads there from the records that replaced it."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from generator.compare.changes.rows.file_diff import TableChange
from generator.compare.changes.rows.plain_cells import CellFields
from generator.compare.corrections.cell_values import value_text
from generator.compare.corrections.correction_kinds import Correction
from generator.compare.corrections.former_rows import omitted_lines
from generator.compare.corrections.row_names import ArticleNames
from generator.compare.corrections.row_sentences import row_sentences
from generator.core.language import _, join_clauses, translate_term, with_label
from generator.core.values.item import DisclosureItem, Field
from generator.core.values.shown_records import aspect_digest
from generator.render.data.public_corrections import is_on_site, public_correction
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import in_unit


class FormerView(NamedTuple):
    """A withdrawn record's ``rows``, ``notes`` on what is missing, and (title, url) of its successors."""

    rows: tuple[str, ...]
    notes: tuple[str, ...]
    successors: tuple[tuple[str, str], ...] = ()
    anchor: str = ""


def former_view(village_data: VillageData, correction: Correction) -> FormerView | None:
    """Return the rows of a withdrawal, or of an earlier correction of a record that has no page now."""
    if correction.withdrawal is not None:
        return _withdrawal_view(village_data, correction)
    if is_on_site(village_data, correction.path):
        return None
    public = public_correction(village_data, correction)
    rows = tuple(row_sentences(public, frozenset(), in_unit))
    return FormerView(rows, tuple(omitted_lines(correction.changes, public.changes))) if rows else None


def _withdrawal_view(village_data: VillageData, correction: Correction) -> FormerView | None:
    item, withdrawal = correction.subject.item, correction.withdrawal
    if item is None or withdrawal is None or not withdrawal.is_public or correction.is_undone:
        return None
    gone = public_correction(village_data, correction).gone
    notes = list(omitted_lines(correction.gone, gone))
    if any(row.hidden for table in gone.tables for row in table.entered.removed):
        notes.append(_("Withdrawn text is no longer shown"))
    if gone.refusal is not None:
        notes.append(_("The previously published version cannot be read, so its figures cannot be shown"))
    paths = {subject.path for subject in withdrawal.successors}
    successors = tuple(
        (resource.title, village_data.resource_url(resource))
        for resource in village_data.checked_village.package.resources
        if resource.path in paths and is_on_site(village_data, resource.path)
    )
    rows = tuple(line for table in gone.tables for line in _row_lines(table, item))
    return FormerView(rows, tuple(notes), successors, withdrawal_anchor(correction))


def withdrawal_anchor(correction: Correction) -> str:
    """Return the id of a withdrawal on the corrections page; it is the same before and after publishing."""
    return aspect_digest(correction.path, correction.before and correction.before.line)


def predecessors(village_data: VillageData, path: str) -> Iterator[Correction]:
    """Yield the withdrawals of the records whose place the record at ``path`` took."""
    for correction in village_data.corrections.entries:
        withdrawal = correction.withdrawal
        if withdrawal is None or not withdrawal.is_public or correction.is_undone:
            continue
        if any(subject.path == path for subject in withdrawal.successors):
            yield correction


def _row_lines(table: TableChange, item: DisclosureItem) -> Iterator[str]:
    fields = CellFields(item, table.part, table.difference.columns.names)
    articles = ArticleNames(table, frozenset()) if table.schema.is_rule_book else None
    for row in table.entered.removed:
        cells = [(field, row.cells[index]) for index, field in fields.of(row.cells)]
        if articles is not None:
            cells = [(field, text) for field, text in cells if field.name not in articles.columns]
        cells.sort(key=lambda cell: cell[0].role != "label")
        line = join_clauses(_cell_text(field, text) for field, text in cells if text != field.default)
        if articles is not None:
            yield join_clauses(filter(None, (articles.of(row), line)))
        elif line and table.part:
            yield with_label(translate_term(table.part), line)
        elif line:
            yield line


def _cell_text(field: Field, text: str) -> str:
    # The "1" selects the singular of a heading that is also a unit.
    value = value_text(text, field.name, {field.name: field}, frozenset())
    return f"{translate_term(field.name, '1')} {value}"
