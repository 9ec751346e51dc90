"""Reads a table of articles inside a text of village rules, as the same table is read in a CSV file."""

from __future__ import annotations

from generator.importer.documents.fields.document_reading import DocumentReading
from generator.read.documents.document_keys import main_list
from generator.read.documents.full_form import full_form
from generator.read.documents.prose.days import is_signers
from generator.read.documents.rules_table import rules_in_rows
from generator.read.formats.cells.article_numbers import is_article
from generator.read.formats.cells.text_file import TextProblem
from generator.read.formats.office.text_blocks import DocumentTable, row_text


def take_article_table(
    reading: DocumentReading, table: DocumentTable, first: int, list_name: str, start: int
) -> bool:
    """Take a table whose rows are the blocks from ``first`` on; return False if they are not articles.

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
