"""The fast path for CSV files that are already in the canonical form.

The canonical form is the one that the program writes: UTF-8, commas, the schema's own header, one record in
each row, and one standard spelling for each date and number.
"""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Mapping, Sequence
from itertools import compress, islice, pairwise

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.conflict_markers import marker_line
from generator.core.values.english_names import choice_in_english
from generator.core.values.entry_mark import REMARKS
from generator.core.values.finding import Finding
from generator.core.values.item import Field, TableSchema
from generator.core.values.table import Table
from generator.read.formats.cells.amounts import may_be_split, number_form
from generator.read.formats.cells.damaged_text import CELL_LIMIT
from generator.read.formats.cells.swallowed_rows import swallows_rows
from generator.read.formats.cells.text_file import ROW_LIMIT
from generator.read.formats.money.currencies import may_name_currency
from generator.read.tables.summed_rows import may_hold_split_entry, may_hold_unlabelled_total
from generator.read.tables.table_reader import TableReader

# These constants detect text that is valid in a cell but still needs the full table reader: whitespace to
# trim, or a word that marks a total row, such as 合计 (total) or 小计 (subtotal).
_SPACES = "\t\u3000\xa0"
_SPACE_AT_END = lazy_regex(r' (?:[,"\r\n]|$|(?<=[,"\n] ))')
_TOTAL = lazy_regex(r"计(?<=[合小总共累月页 ]计)|[月日]结,")
_CELL_EDGE = lazy_regex(r'[,"\r\n]+')
_LEDGER_ROLES = ("income", "expense", "category")
_DATE_FOR_PERIOD = lazy_regex(r"[/年]|[A-Z][a-z]{2}-")
# Matches free text, except text that a spreadsheet has turned into a date, such as 2026/3/1 or Mar-26.
_TEXT = r'(?![0-9]{4}[/年][0-9/月日]+(?:,|$)|[A-Z][a-z]{2}-)[^,"]+'


def plain_columns(text: str, reader: TableReader) -> dict[str, list[str]] | None:
    """Return the cells of a CSV text by column, or None if the text needs the full table reader.

    The text must have the schema's own header, no whitespace to trim, and no row that might be a total or a
    balance rather than a record.
    """
    schema = reader.schema
    header = tuple(text[: text.find("\n")].removesuffix("\r").split(","))
    if header not in reader.right_headers:
        if header != tuple(field.name for field in schema.columns_of(header)):
            return None
        reader.right_headers.add(header)
    if (plain := _split_columns(text)) is None or marker_line(text) or _has_spaces_or_totals(text, schema):
        return None
    texts = dict(zip(*plain, strict=True))
    for field in schema.fields:
        if field.is_waived and "" in texts[field.name]:
            return None
    if _may_name_currency(texts, schema):
        return None
    # A book's own name may hold an account's number, which the full reader removes.
    for field in schema.book_fields:
        if not all(map(field.is_standard, set(texts[field.name]) - {""})):
            return None
    if _may_have_split_amount(texts, schema) or _has_private_labels(texts, schema):
        return None
    if schema.rows.accounts is None:
        return None if may_hold_unlabelled_total(texts, schema) else texts
    doubts = (_may_hold_sums, _may_open_late, _has_row_without_money, may_hold_split_entry)
    return None if any(doubt(texts, schema) for doubt in doubts) else texts


def read_canonical(
    texts: Mapping[str, Sequence[str]], file: str, reader: TableReader
) -> tuple[Table, list[Finding]] | None:
    """Parse the result of ``plain_columns``; return None if any cell may be invalid or not canonical."""
    schema = reader.schema
    # In publications.csv, a spreadsheet may have turned a period (期间) into a date.
    if schema.rows.monthly_items is not None and _DATE_FOR_PERIOD.search(",".join(texts["期间"])):
        return None
    if any(field.default in texts.get(field.name, ()) for field in schema.fields if field.default):
        return None
    return reader.read_plain(texts, range(2, len(next(iter(texts.values()))) + 2), file)


def _may_name_currency(texts: Mapping[str, Sequence[str]], schema: TableSchema) -> bool:
    """Return whether a description or a remark may say that its row's amount is in another currency."""
    if not any(field.holds_money for field in schema.fields):
        return False
    columns = (texts.get(name, ()) for name in (schema.name_of("lead") or "", REMARKS))
    return may_name_currency({text for column in columns for text in column})


def _has_private_labels(texts: Mapping[str, Sequence[str]], schema: TableSchema) -> bool:
    """Return whether a statement has sub-accounts that the full reader removes."""
    field = schema.rows.label_field
    if field is None or set(texts[field.name]).issubset(field.words):
        return False
    from generator.read.grids.account_words import public_lines

    return list(public_lines(texts[field.name], field)) != texts[field.name]


def _may_have_split_amount(texts: Mapping[str, Sequence[str]], schema: TableSchema) -> bool:
    """Return whether an amount and the cell to its right might be the two halves of 8,000."""
    for field, neighbour in pairwise(schema.columns_of(texts)):
        if not field.unit:
            continue
        amounts = texts[field.name]
        cells = texts[neighbour.name]
        # Three digits in a numeric column are suspect only if they begin with a zero. A row with both an
        # income and an expense is left to ``_may_hold_sums``.
        is_suspect = ",0" in ",".join(("", *cells)) if neighbour.is_numeric else any(cells)
        if is_suspect and any(map(may_be_split, compress(amounts, cells), filter(None, cells))):
            return True
    return False


def _may_hold_sums(texts: Mapping[str, Sequence[str]], schema: TableSchema) -> bool:
    """Return whether any row of a ledger might be a total or a balance rather than an entry.

    A row is suspect if it has no standard category, or has both an income and an expense.

    In a ledger without a category column, every row is suspect.
    """
    income, expense, category = (texts.get(schema.name_of(role) or "", ()) for role in _LEDGER_ROLES)
    if not category:
        return True
    field = schema.field_named(schema.name_of("category") or "")
    words = set(category)
    if "" in words or field.default in words or (field.words and words.difference(field.words)):
        return True
    for received, paid in zip(income, expense, strict=False):
        if received and paid and received.strip("0.") and paid.strip("0."):
            return True
    return False


def _may_open_late(texts: Mapping[str, Sequence[str]], schema: TableSchema) -> bool:
    """Return whether an opening balance is dated after another row, which the full reader may ask about."""
    days = texts.get(schema.name_of("date") or "")
    if not days:
        return False
    first_day = min(days)
    income, expense, category = (texts.get(schema.name_of(role) or "", ()) for role in _LEDGER_ROLES)
    for day, received, paid, word in zip(days, income, expense, category, strict=False):
        # A row with an amount is an entry with the wrong category, which the checks report.
        if day > first_day and word in schema.rows.openings and not received and not paid:
            return True
    return False


def _has_row_without_money(texts: Mapping[str, Sequence[str]], schema: TableSchema) -> bool:
    """Return whether a row other than an opening has no amount, as one that only ends the form does."""
    income, expense, category = (texts.get(schema.name_of(role) or "", ()) for role in _LEDGER_ROLES)
    return any(
        not (received or paid or word in schema.rows.openings)
        for received, paid, word in zip(income, expense, category, strict=False)
    )


def looks_canonical(text: str, schema: TableSchema) -> bool:
    """Return whether every cell has the canonical spelling, without making columns or validating them."""
    end = text.find("\n")
    header = text[:end].removesuffix("\r").split(",")
    fields = schema.columns_of(header)
    if header != [field.name for field in fields] or _has_spaces_or_totals(text, schema):
        return False
    cell_patterns = []
    for field in fields:
        may_be_empty = field.is_derived or not field.is_required
        cell_patterns.append(f"(?:{_cell_form(field)}{'|' if may_be_empty else ''})")
    try:
        fits = re.compile(",".join(cell_patterns)).fullmatch
    except re.error:  # A pattern from a custom schema may be invalid inside a larger pattern.
        return False
    lines = text[end + 1 :].splitlines()
    return max(map(len, lines), default=0) <= CELL_LIMIT and all(map(fits, lines))


def _cell_form(field: Field) -> str:
    if field.is_numeric:
        return number_form(field).pattern
    if "enum" in field.constraints:
        return "|".join(map(re.escape, field.constraints["enum"]))
    if "pattern" in field.constraints:
        return str(field.constraints["pattern"])
    return {"date": "[0-9]{4}-[0-9]{2}-[0-9]{2}", "boolean": "是|否|true|false"}.get(field.type, _TEXT)


def _has_spaces_or_totals(text: str, schema: TableSchema) -> bool:
    if any(space in text for space in _SPACES):
        return True
    if " " in text and _SPACE_AT_END.search(text):
        return True
    totals = schema.rows.kept_totals
    if totals and any(choice_in_english(cell, totals) for cell in set(_CELL_EDGE.split(text))):
        return True
    may_have_total = not schema.rows.has_totals and ("计" in text or "结," in text)
    return may_have_total and _TOTAL.search(text, text.find("\n")) is not None


def _split_columns(text: str) -> tuple[list[str], list[list[str]]] | None:
    """Return header and columns of a simple table; None for any other.

    A simple table has no blank rows, fewer than ``ROW_LIMIT`` rows, and the same number of cells in each.
    """
    if not 0 < text.count("\n") <= ROW_LIMIT:
        return None
    text = text.replace("\r\n", "\n")
    if "\r" in text:
        return None
    if '"' in text:
        return _quoted_columns(text)
    head, _end, body = text.partition("\n")
    body = body.removesuffix("\n")
    rows = body.count("\n") + 1
    width = head.count(",") + 1
    blank = f"\n{',' * (width - 1)}\n"
    if width == 1 or rows >= ROW_LIMIT or not head.strip(",") or blank in f"\n{body}\n":
        return None
    # Keep each line break at the start of the next cell. If all line breaks then fall in the first column,
    # every row has the same number of cells.
    cells = body.replace("\n", ",\n").split(",")
    first = "".join(cells[::width]).split("\n")
    if len(cells) != rows * width or len(first) != rows:
        return None
    return head.split(","), [first, *(cells[position::width] for position in range(1, width))]


def _quoted_columns(text: str) -> tuple[list[str], list[list[str]]] | None:
    try:
        header, *rows = islice(csv.reader(io.StringIO(text, newline=""), strict=True), ROW_LIMIT + 1)
    except csv.Error:
        return None
    if any(swallows_rows(row, ",") for row in rows):
        return None
    is_simple = len(rows) < ROW_LIMIT and set(map(len, rows)) == {len(header)} and all(map(any, rows))
    return (header, list(map(list, zip(*rows, strict=True)))) if is_simple else None
