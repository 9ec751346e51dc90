"""Matches a table inside a document's text to one of the document's lists, and reads its rows."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from decimal import Decimal

from generator.core.language import _
from generator.core.language.languages import ENGLISH
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.item import DisclosureItem, Field, TableSchema
from generator.core.values.names import names_in
from generator.importer.dispositions.source_lines import LEFT_OUT, OPEN, UNDERSTOOD
from generator.importer.documents.fields.document_candidates import post_above, round_at
from generator.importer.documents.fields.document_reading import DocumentReading
from generator.importer.documents.fields.document_tally import ROW_NUMBERS, take_tally
from generator.importer.recognise.value_aliases import spellings_for
from generator.read.documents.document_keys import main_list
from generator.read.documents.full_form import full_form
from generator.read.documents.prose.days import is_signers
from generator.read.documents.rules_table import rules_in_rows
from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.article_numbers import is_article
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.text_file import TextProblem
from generator.read.formats.office.text_blocks import DocumentTable, row_text
from generator.read.grids.heading.footers import is_footer
from generator.read.grids.heading.row_kinds import is_total

_WHETHER = "是否"


@dataclass(slots=True)
class ColumnGroup:
    """One group of columns, in a table that may repeat its columns side by side.

    ``columns`` maps column index to field. ``given`` holds values for every row, from a caption.
    """

    columns: dict[int, Field] = field(default_factory=dict)
    given: dict[str, str] = field(default_factory=dict)


def take_list_table(reading: DocumentReading, table: DocumentTable, first: int) -> None:
    """Take a table that fills a list, if it does; its rows are the blocks from ``first`` on."""
    list_name, start, groups = find_list_heading(reading.item, table)
    if _take_article_table(reading, table, first, list_name, start):
        return
    if list_name in ("", main_list(reading.item.parts)) and take_tally(reading, table, first):
        return
    if not list_name:
        return
    schema = reading.item.parts[list_name]
    _add_round_and_post(reading, schema, groups, first)
    records = list(list_records(schema, table, start, groups))
    for number, cells in records:
        reading.add_row(first + number, list_name, cells)
    headings = table.rows[start]
    filled = {number for number, _cells in records}
    unmapped = _unmapped_columns(table, headings, groups, filled)
    reading.note_header(first + start, list(unmapped.values()))
    for number, row in enumerate(table.rows[start + 1 :], start + 1):
        if row == headings:
            reading.dispositions[first + number] = (UNDERSTOOD, _("heading"))
        elif number not in filled and is_total(next(filter(None, row), "")):
            above = [table.rows[before] for before in filled if before < number]
            reading.dispositions[first + number] = _total_disposition(row, above)
        elif is_signers(row_text(row)):
            reading.dispositions[first + number] = (LEFT_OUT, _("signatures are not published"))


def _add_round_and_post(
    reading: DocumentReading, schema: TableSchema, groups: Sequence[ColumnGroup], first: int
) -> None:
    """Take an election's round and post from the text above a table that has no columns for them."""
    for group in groups:
        for column in schema.fields:
            if column.role == "round" and column not in group.columns.values():
                group.given[column.name] = round_at(reading, first, column)
            elif column.role == "post" and column not in group.columns.values():
                group.given.setdefault(column.name, post_above(reading, first))


def _unmapped_columns(
    table: DocumentTable, headings: Sequence[str], groups: Sequence[ColumnGroup], filled: set[int]
) -> dict[int, str]:
    """Return the heading, or else the number, of each column whose cells in the ``filled`` rows are lost."""
    known = {index for group in groups for index in group.columns}
    unmapped = {}
    for number in filled:
        for index, text in enumerate(table.rows[number]):
            if not text or index in known:
                continue
            heading = headings[index] if index < len(headings) else ""
            if normalise_label(heading) not in ROW_NUMBERS:
                unmapped[index] = heading or str(index + 1)
    return unmapped


def _total_disposition(total: Sequence[str], rows: Sequence[Sequence[str]]) -> tuple[str, str]:
    for index, text in enumerate(total):
        stated = read_amount(text)
        amounts = [read_amount("".join(row[index : index + 1])) for row in rows]
        computed = sum((amount.number for amount in amounts if amount), Decimal(0))
        if stated and stated.number != computed:
            doubt = _("“{label}” says {stated}, but the rows give {computed}")
            return OPEN, doubt.format(
                label=next(filter(None, total)), stated=stated.number, computed=computed
            )
    return UNDERSTOOD, _("total, checked")


def find_list_heading(item: DisclosureItem, table: DocumentTable) -> tuple[str, int, list[ColumnGroup]]:
    """Return the list that a table's heading fits best, the row of that heading, and its groups."""
    best: tuple[int, str, int, list[ColumnGroup]] = (1, "", 0, [])
    # Several lists may have the same columns; in a blank form of ours the sheet's name tells them apart.
    parts = sorted(item.parts.items(), key=lambda entry: not _names_list(table.name, *entry))
    for number, row in enumerate(table.rows[:10]):
        if any(read_amount(text) for text in row):
            # A row with figures, such as 应到｜35｜实到｜31, is not a heading.
            continue
        for list_name, schema in parts:
            groups = _column_groups(schema, row)
            count = len(groups[0].columns)
            if count > best[0]:
                best = (count, list_name, number, groups)
    return best[1:]


def _names_list(sheet: str, part: str, schema: TableSchema) -> bool:
    if sheet and sheet.isascii() and sheet == names_in(ENGLISH).column(part):
        return True
    return sheet in (part, schema.title)


def _column_groups(schema: TableSchema, headings: Sequence[str]) -> list[ColumnGroup]:
    """Return the columns under a heading; a new group begins where the first field comes again."""
    vocabulary = Vocabulary(schema)
    groups = [ColumnGroup()]
    for index, heading in enumerate(headings):
        column = vocabulary.field_of("", heading)
        if column is None:
            continue
        if column is next(iter(groups[-1].columns.values()), None):
            groups.append(ColumnGroup())
        if column not in groups[-1].columns.values():
            groups[-1].columns[index] = column
    return [group for group in groups if len(group.columns) > 1] or groups[:1]


def list_records(
    schema: TableSchema, table: DocumentTable, start: int, groups: Sequence[ColumnGroup]
) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield the row number and cells of each record below the heading in row ``start``."""
    spellings = spellings_for(schema, ColumnMapping(), {})
    headings = table.rows[start]
    for group in groups:
        defaults = dict(group.given)
        for column in schema.fields:
            if column.role == "round" and column.is_required and column not in group.columns.values():
                defaults.setdefault(column.name, str(column.constraints["enum"][0]))
        for number, row in enumerate(table.rows[start + 1 :], start + 1):
            if row == headings or _is_total_or_footer(row, len(group.columns)):
                continue
            cells = {}
            for index, column in group.columns.items():
                if index < len(row) and row[index]:
                    word = _yes_no_value(headings[index], column, row[index])
                    cells[column.name] = spellings.get((column.name, normalise_label(word)), word)
            if cells:
                yield number, defaults | cells


def _is_total_or_footer(row: Sequence[str], column_count: int) -> bool:
    """Return whether a row is a total, a footer or a note of a single cell."""
    filled = [text for text in row if text]
    if not filled:
        return False
    if is_total(filled[0]) or is_signers(row_text(row)):
        return True
    return len(filled) == 1 and (column_count > 2 or is_footer(filled[0]))


def _yes_no_value(heading: str, column: Field, text: str) -> str:
    """Return the word that 是 or 否 means under a heading such as 是否当选."""
    subject = normalise_label(heading).partition(_WHETHER)[2]
    words = [str(word) for word in column.constraints.get("enum", ())]
    if subject in words and text in ("是", "√", "✓"):
        return subject
    return f"未{subject}" if text in ("否", "×") and f"未{subject}" in words else text


def _take_article_table(
    reading: DocumentReading, table: DocumentTable, first: int, list_name: str, start: int
) -> bool:
    """Take a table whose rows are the blocks from ``first`` on; return False if they are not articles.

    The table is read as the same table would be read in a CSV file.

    ``list_name`` is the list that the header in row ``start`` fits, or "" if it fits none.
    """
    item = reading.item
    name = main_list(item.parts)
    if not name or not item.parts[name].is_rule_book:
        return False
    has_articles = any(is_article(line.text) for _index, line in reading.paragraphs() if not line.cells)
    if list_name != name and (list_name or has_articles):
        return False
    header = first + start
    numbered_rows = enumerate(table.rows[start:], header)
    rows = {block: row for block, row in numbered_rows if any(row) and not is_signers(row_text(row))}
    try:
        document = full_form(rules_in_rows(rows, item.schema, item.parts), item.schema, item.parts)
    except TextProblem:
        return False
    columns = {field.name for field in item.parts[name].fields}
    articles = document.value.get(name, ())
    for index, cells in enumerate(articles):
        known = {column: cell for column, cell in cells.items() if column in columns}
        reading.add_row(document.line_of(name, index), name, known)
    lost = [key for key in document.value if key != name]
    lost += (column for cells in articles for column in cells if column not in columns)
    reading.note_header(header, list(dict.fromkeys(lost)))
    return True
