"""Assigns the paragraphs and tables of a text to the fields of a document.

A line's *disposition* is what the import did with it: see document_account.

A *tally* is an election's result as a table. A *committed* file is one that is put directly into the
records, without an import.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.core.values.village import Village
from generator.importer.dispositions.source_lines import LEFT_OUT, OPEN, TAKEN, UNDERSTOOD, SourceLine
from generator.importer.documents.document_fields import tidy_fields
from generator.importer.documents.fields.document_account import text_field_of
from generator.importer.documents.fields.document_articles import take_articles
from generator.importer.documents.fields.document_candidates import (
    complete_tally,
    doubt_unread_candidates,
    take_candidates,
    take_outcomes,
    take_winners_without_votes,
)
from generator.importer.documents.fields.document_dates import take_dates
from generator.importer.documents.fields.document_frame import take_masthead, take_sign_off
from generator.importer.documents.fields.document_labels import is_form, take_labels
from generator.importer.documents.fields.document_reading import DocumentReading
from generator.importer.documents.fields.document_tally import resembles_tally
from generator.importer.documents.fields.document_votes import take_seats, take_votes
from generator.importer.documents.fields.list_tables import take_list_table
from generator.importer.documents.reading.yaml_record import read_tally
from generator.importer.documents.statements.read_statement import take_statement
from generator.read.documents.document_keys import field_for
from generator.read.documents.document_yaml import rows_of
from generator.read.documents.prose.days import is_signers
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.office.text_blocks import (
    Block,
    DocumentTable,
    Paragraph,
    UnreadPart,
    row_text,
)

_PERSONS = lazy_regex("姓名|户主|身份证")
_TITLED = ("kind", "date")


@dataclass(frozen=True, slots=True)
class RecognisedDocument:
    """The fields found in a text, the disposition of each line, and warnings for the clerk.

    ``period`` is the one that a statement names. ``tally_errors`` say why a tally could not be read.
    ``is_tally`` means that the whole text was read as a committed tally is.
    """

    fields: Mapping[str, str]
    lines: tuple[SourceLine, ...]
    notes: tuple[str, ...] = ()
    period: Period | None = None
    tally_errors: tuple[Finding, ...] = ()
    is_tally: bool = False


def recognise_document(
    item: DisclosureItem, blocks: Sequence[Block], village: Village | None = None
) -> RecognisedDocument:
    """Return the fields of ``item`` that ``blocks`` state; what had to be inferred is among the notes."""
    if "csv" in item.accepts.other_formats and item.layout == "election":
        blocks = list(_with_whole_tables(blocks))
    else:
        blocks = _with_single_column(item, blocks)
    lines: list[Block] = []
    tables: dict[int, DocumentTable] = {}
    for block in blocks:
        if isinstance(block, DocumentTable):
            tables[len(lines)] = block
            lines += [Paragraph(row_text(row), cells=row) for row in block.rows]
        else:
            lines.append(block)
    reading = DocumentReading(item, lines, village=village)
    reading.dispositions |= {index: (UNDERSTOOD, "") for index, line in reading.paragraphs() if not line.text}
    is_statement, period = take_statement(reading, tables)
    if not is_statement:
        _take_text(reading, tables)
    non_empty = [index for index, line in enumerate(lines) if not isinstance(line, Paragraph) or line.text]
    source_lines = tuple(_line(reading, index, number) for number, index in enumerate(non_empty, 1))
    fields = tidy_fields(item, reading.fields)
    # Only the reader of prose finds counts in sentences, and the kind and day in a title.
    is_prose = any("。" in block.text for block in blocks if isinstance(block, Paragraph))
    is_open = any(line.disposition == OPEN for line in source_lines)
    tally = read_tally(item, blocks, village) if is_open or not is_prose else None
    if tally and not tally.errors:
        titled = {
            column.name: fields[column.name]
            for column in item.schema.fields
            if column.role in _TITLED and column.name in fields
        }
        taken = tuple(replace(line, disposition=TAKEN, why="", values=()) for line in source_lines)
        notes = tuple(finding.message for finding in tally.findings)
        return RecognisedDocument(titled | tally.fields, taken, notes, is_tally=True)
    has_rows = any(rows_of(fields, name) for name, part in item.parts.items() if not part.short.in_head)
    errors = []
    # A table that follows the articles of rules is an annex, which need not be readable as articles.
    is_unread = not has_rows or (is_open and item.layout == "election")
    if tally and not is_prose and is_unread:
        errors = tally.errors
    if not errors and not has_rows and any(resembles_tally(item, table) for table in tables.values()):
        errors = [Finding.of("tally-layout", Place(""))]
    return RecognisedDocument(fields, source_lines, tuple(reading.notes), period, tuple(errors))


def _with_single_column(item: DisclosureItem, blocks: Sequence[Block]) -> Sequence[Block]:
    """Return lines that begin with the heading of the articles' text as a table; that is not a title."""
    rows = tuple((block.text,) for block in blocks if isinstance(block, Paragraph))
    if not rows or len(rows) < len(blocks):
        return blocks
    columns = (field_for(rows[0][0], part) for part in item.parts.values() if part.is_rule_book)
    return [DocumentTable(rows)] if any(column and column.role == "text" for column in columns) else blocks


def _with_whole_tables(blocks: Sequence[Block]) -> Iterator[Block]:
    """Yield ``blocks`` with the rows of each Markdown table joined, so that it can be read as a tally."""
    rows: list[tuple[str, ...]] = []
    for block in blocks:
        if isinstance(block, Paragraph) and block.cells:
            rows.append(block.cells)
            continue
        if rows:
            yield DocumentTable(tuple(rows))
            rows = []
        yield block
    if rows:
        yield DocumentTable(tuple(rows))


def _take_text(reading: DocumentReading, tables: Mapping[int, DocumentTable]) -> None:
    forms: set[int] = set()
    for first, table in tables.items():
        take_list_table(reading, table, first)
        row_indexes = range(first, first + len(table.rows))
        rest = [index for index, _line in reading.unassigned_lines() if index in row_indexes]
        is_of_persons = any(_PERSONS.search(normalise_label(text)) for row in table.rows[:2] for text in row)
        if is_form(reading.item, table.rows):
            forms.update(rest)
        elif is_of_persons and not any(index in reading.consumed_by for index in row_indexes):
            # Running text stays public permanently, and a list of persons must not be.
            why = _(
                "Looks like a list of people: "
                "import it on its own, so that it can be taken down when it expires"
            )
            reading.dispositions |= dict.fromkeys(rest, (OPEN, why))
    take_candidates(reading)
    take_winners_without_votes(reading)
    signed = take_sign_off(reading)
    take_labels(reading, forms, signed[1] if signed else None)
    take_masthead(reading)
    take_dates(reading, signed)
    for index, line in list(reading.unassigned_lines()):
        if is_signers(line.text) and not _is_required(reading.item, text_field_of(reading.item)):
            reading.dispositions[index] = (LEFT_OUT, _("signatures are not published"))
    take_articles(reading)
    _take_enum_values(reading)
    take_votes(reading)
    take_outcomes(reading)
    doubt_unread_candidates(reading)
    complete_tally(reading)
    take_seats(reading)
    _take_remaining_text(reading)


def _line(reading: DocumentReading, index: int, number: int) -> SourceLine:
    block = reading.blocks[index]
    if not isinstance(block, Paragraph):
        if isinstance(block, UnreadPart) and block.may_matter:
            disposition = OPEN
            why = _("its words cannot be read")
        else:
            disposition = LEFT_OUT
            why = _("not part of the text")
        text = _(" ({basis})").format(basis=getattr(block, "what", ""))
        return SourceLine(text, (), disposition, why, number, is_text=False)
    values = tuple(reading.values_by_block.get(index, ()))
    fields = tuple(dict.fromkeys([*(name for name, _text in values), *reading.consumed_by.get(index, ())]))
    disposition, why = reading.dispositions.get(index, (TAKEN if index in reading.consumed_by else OPEN, ""))
    if fields and index in reading.dispositions and disposition != OPEN:
        disposition = TAKEN
        why = ""
    line = SourceLine(block.text, fields, disposition, why, number, values)
    return replace(line, is_row=bool(block.cells), is_header=index in reading.headers)


def _take_enum_values(reading: DocumentReading) -> None:
    """Take an enum value where the title names exactly one; the kind of an election also from its text."""
    title = reading.fields.get(reading.item.schema.name_of("lead") or "", "")
    full_text = "\n".join(line.text for _index, line in reading.paragraphs())
    for column in reading.item.schema.fields:
        words = [str(word) for word in column.constraints.get("enum", ()) if len(str(word)) > 1]
        named = [word for word in words if word in title]
        is_kind = column.role == "kind" and reading.item.layout == "election"
        if not named and is_kind:
            named = [word for word in words if word in full_text]
        if (column.is_required or is_kind) and len(named) == 1:
            reading.fields.setdefault(column.name, named[0])


def _take_remaining_text(reading: DocumentReading) -> None:
    """Add unassigned lines to the running text; table rows only where that text is the document's body."""
    name = text_field_of(reading.item)
    if not name:
        return
    for index, line in list(reading.unassigned_lines()):
        if not line.cells or _is_required(reading.item, name):
            reading.append(index, name, line.text)


def _is_required(item: DisclosureItem, name: str) -> bool:
    return bool(name) and item.schema.field_named(name).is_required
