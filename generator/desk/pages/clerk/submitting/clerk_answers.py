"""Carries every answer that a clerk gave about a table to the reviewer, as notes of the submission.

Notes stay in the public history, so they give row numbers and headings, and never a row's contents.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator

from generator.core.language import (
    _,
    in_user_language,
    join_list,
    pgettext,
    translate_message,
    translate_term,
)
from generator.core.language.stored_notes import translatable_note
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.names import names_in
from generator.desk.pages.views.mapping_view import has_heading
from generator.desk.pages.views.row_choices import ORDINARY, REVERSAL, answer_titles, choices_made
from generator.desk.stores.import_cache import ImportedUpload
from generator.desk.stores.uploads import Upload
from generator.desk.submissions.submission_message import COLUMN, DECIDED, LEFT_OUT
from generator.importer.import_results import ImportedTable
from generator.importer.prove.marked_cells import RED_FIGURE
from generator.importer.prove.reading_doubts import covered_rows
from generator.importer.recognise.identity.sheet_wording import CONFIRMATION
from generator.importer.recognise.identity.welfare_rows import SHOWING
from generator.importer.staging.import_target import ImportState
from generator.importer.write.whole_lists import DROPPING
from generator.privacy.detectors.placeholders import has_masked_name
from generator.read.formats.cells.grid import Grid, parse_cell_name
from generator.read.formats.cells.header_names import DEBIT
from generator.read.formats.cells.row_words import ANSWERS, Role
from generator.read.grids.proposals.proposal import notation_phrases

_LISTED_PLACES = 30


def sheet_answers(table: ImportedTable, imported: ImportedUpload) -> Iterator[tuple[str, str]]:
    """Yield the kind and text of a note for each answer about the sheets that a table was read from."""
    upload = imported.upload
    yield from dict.fromkeys(_column_notes(table, imported))
    yield from _row_notes(table, upload)
    texts = (*_table_answers(table, upload), *_edits(table, upload), *_link_answers(table))
    yield from ((DECIDED, text) for text in texts)
    yield from _custom_word_notes(table)


def answers_in(notes: Iterable[tuple[str, str]]) -> Iterator[str]:
    """Yield the clerk's answers among a table's notes, as sentences in the reader's language."""
    for kind, text in notes:
        if kind == COLUMN:
            # Translated later, a column's name could be taken for a message with the same Chinese text.
            with in_user_language():
                sentence = _column_sentence(text)
            yield sentence
        elif kind in (LEFT_OUT, DECIDED):
            yield translatable_note(text)


def _column_sentence(note: str) -> str:
    field, _equals, heading = note.partition("=")
    if heading == DEBIT:
        heading = pgettext("mark in a row", "debit")
    if not field:
        return _("The sheet's “{heading}” is not published").format(heading=heading)
    text = _("The sheet's “{heading}” is read as “{column}”")
    return text.format(heading=heading, column=translate_term(field))


def _column_notes(table: ImportedTable, imported: ImportedUpload) -> Iterator[tuple[str, str]]:
    """Yield what the clerk said about each sheet's columns, one by one or by accepting a proposal."""
    names = names_in(imported.snapshot.config.settings.language, table.draft.item.schema)
    for file, grid in _grids(table, imported):
        mapping = imported.report.new_mappings.get((file, grid.name), ColumnMapping())
        chosen = {text: name for text, name in imported.upload.columns.items() if has_heading(grid, text)}
        for heading, name in {**chosen, **mapping.columns}.items():
            # A note is one line of a commit message.
            yield COLUMN, f"{names.column(name)}={' '.join(heading.split())}"
        for phrase in notation_phrases(mapping):
            yield DECIDED, _("How the sheet is read: {answer}").format(answer=phrase)


def _grids(table: ImportedTable, imported: ImportedUpload) -> Iterator[tuple[str, Grid]]:
    for file, workbook in imported.report.workbooks.items():
        yield from ((file, grid) for grid in workbook.grids if (file, grid.name) in table.sheets)


def _table_answers(table: ImportedTable, upload: Upload) -> Iterator[str]:
    """Yield the answers about a table as a whole."""
    draft = table.draft
    if draft.coverage.is_partial:
        yield _(
            "The sheet says “{span}”; the preparer says that it was the only payment of the period"
        ).format(span=draft.coverage.shorter_span)
    answers = {(topic, answer) for (topic, _words), answer in upload.values.items()}
    if CONFIRMATION in answers:
        yield _("The preparer confirmed a title that the program did not recognise")
    if DROPPING in answers and table.state is ImportState.REPLACED:
        yield _("The preparer chose to remove the stored rows that the new sheet lacks")
    if SHOWING in answers and draft.item.is_private:
        yield _("The preparer confirmed that the recipients of welfare may be named")
    if upload.has_compared:
        yield _("The preparer says that the table was compared with its photograph")
    if upload.masks_names:
        masked = (record for record in draft.records if any(map(has_masked_name, record.cells.values())))
        if places := _joined_rows(record.row + 1 for record in masked):
            yield _("The preparer chose to mask names: {places}").format(places=places)


def _link_answers(table: ImportedTable) -> Iterator[str]:
    """Yield the rows that the clerk has linked to a project, contract or meeting, or has declined to link."""
    offers = [offer for offer in table.links if not offer.is_earlier]
    texts = {
        True: _("The preparer linked entries to a project, contract or meeting: {places}"),
        False: _("The preparer declined a proposed project, contract or meeting: {places}"),
    }
    for answer, text in texts.items():
        rows = {offer.record.row + 1 for offer in offers if offer.is_accepted is answer}
        if rows:
            yield text.format(places=_joined_rows(sorted(rows)))


def document_answers(table: ImportedTable, upload: Upload) -> Iterator[tuple[str, str]]:
    """Yield notes on the paragraphs of a document's source that the clerk left out or changed."""
    if upload.left_out:
        places = _joined_locations(
            _("paragraph {number}").format(number=number) for number in sorted(upload.left_out)
        )
        text = _("The preparer left out paragraphs of the original ({count}): {places}")
        yield LEFT_OUT, text.format(count=len(upload.left_out), places=places)
    if retyped := sorted(table.retyped.difference(upload.left_out)):
        places = _joined_locations(_("paragraph {number}").format(number=number) for number in retyped)
        yield DECIDED, _("Differs from the original: {places}").format(places=places)


def _row_notes(table: ImportedTable, upload: Upload) -> Iterator[tuple[str, str]]:
    """Yield notes on the rows of which the clerk said what they are, such as an entry or a subtotal."""
    choices = {
        (*sheet, choice.cell): choice
        for sheet in table.sheets
        for choice in choices_made(upload, *sheet, [table])
    }
    ordinary, reversal = translate_message(ORDINARY), translate_message(REVERSAL)
    rows_by_title: dict[str, set[int]] = defaultdict(set)
    confirmed = []
    asked = set()
    for question in table.answered:
        sheet = (question.file or table.file, question.sheet)
        choice = choices.get((*sheet, question.cell))
        if question.finding.code == RED_FIGURE and choice and choice.title == ordinary:
            rows_by_title[ordinary].update(row + 1 for row in covered_rows(question))
        else:
            confirmed.append(question)
            asked.add((*sheet, question.finding.place.line))
    for (file, sheet_name, _cell), choice in choices.items():
        if choice.title in (ordinary, reversal) or (file, sheet_name, choice.row) not in asked:
            rows_by_title[choice.title].add(choice.row)
    left_out = {title for word, title in answer_titles().items() if ANSWERS[word] is not Role.ENTRY}
    for title, rows in rows_by_title.items():
        text = _("The preparer chose “{answer}” for rows of the sheet ({count}): {places}")
        kind = LEFT_OUT if title in left_out else DECIDED
        yield kind, text.format(count=len(rows), answer=title, places=_joined_rows(sorted(rows)))
    for question in confirmed:
        # These questions quote only positions, so they may enter the public history.
        message, _hint = question.finding.translated()
        places = _joined_rows(row + 1 for row in covered_rows(question))
        yield (
            DECIDED,
            _("{question}. The preparer confirmed: {places}").format(question=message, places=places),
        )


def _custom_word_notes(table: ImportedTable) -> Iterator[tuple[str, str]]:
    """Yield a note for each custom word of the village that the clerk mapped to a standard one."""
    for line in table.words:
        numbers = (
            number
            for number, record in enumerate(table.draft.records, 1)
            if record.cells[line.column] == line.word
        )
        places = _joined_rows(numbers)
        text = _(
            "A word of the village's own under “{column}” counts as “{standard}” in all periods: {places}"
        )
        yield (
            DECIDED,
            text.format(
                column=translate_term(line.column), standard=translate_term(line.standard), places=places
            ),
        )


def _edits(table: ImportedTable, upload: Upload) -> Iterator[str]:
    """Yield where the clerk has typed over the sheet, or filled a column that it lacks."""
    draft = table.draft
    names = {column: name for block in draft.columns for name, column in block.items()}
    added = {column: name for record in draft.records for column, name in record.added.items()}
    edited: dict[int, list[int]] = {}
    for file, sheet, cell in upload.edits:
        if (file, sheet) in table.sheets and (position := parse_cell_name(cell)):
            edited.setdefault(position[1], []).append(position[0] + 1)
    for column, rows in sorted(edited.items()):
        places = _joined_rows(sorted(rows))
        if column in added:
            yield _("Filled in “{column}”, which the sheet lacks: {places}").format(
                column=translate_term(added[column]), places=places
            )
        elif column in names:
            yield _("Changed the sheet's column “{column}”: {places}").format(
                column=translate_term(names[column]), places=places
            )
        else:
            yield _("Changed the sheet: {places}").format(places=places)
    replaced = upload.values.keys() - {(line.column, line.word) for line in table.words}
    for field in draft.item.schema.fields:
        if field.name in upload.constants:
            yield _("The sheet has no “{column}”; the whole column was filled in at once").format(
                column=translate_term(field.name)
            )
        if any(column == field.name for column, _spelling in replaced):
            yield _("Some spellings in “{column}” were replaced by the prescribed words").format(
                column=translate_term(field.name)
            )


def _joined_rows(rows: Iterable[int]) -> str:
    return _joined_locations(_("Row {row}").format(row=row) for row in rows)


def _joined_locations(locations: Iterable[str]) -> str:
    listed = list(locations)
    return join_list(listed[:_LISTED_PLACES]) + ("…" if len(listed) > _LISTED_PLACES else "")
