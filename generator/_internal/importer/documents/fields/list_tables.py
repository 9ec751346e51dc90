"""Matches a table inside a document's text to one of the document's lists, and reads its rows."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal

from generator._internal.formats.cells.amounts import read_amount
from generator._internal.formats.cells.header_names import ColumnMapping, Vocabulary
from generator._internal.formats.cells.normalise_label import normalise_label
from generator._internal.importer.documents.fields.document_account import LEFT_OUT, OPEN, UNDERSTOOD
from generator._internal.importer.documents.fields.document_candidates import POST, post_above, round_at
from generator._internal.importer.documents.fields.document_dates import is_signers
from generator._internal.importer.documents.fields.document_reading import DocumentReading
from generator._internal.importer.documents.reading.text_blocks import DocumentTable, row_text
from generator._internal.importer.recognise.footers import is_footer
from generator._internal.importer.recognise.rows.row_kinds import is_total
from generator._internal.importer.recognise.value_aliases import spellings_for
from generator._internal.messages import _
from generator._internal.model.item import DisclosureItem, Field, TableSchema
from generator._internal.system.lazy_regex import lazy_regex

_WHETHER = "是否"
_SERIAL = ("序号", "编号", "名次", "序")
_OF_POST = lazy_regex(rf"({POST})(候选人(?:姓名)?|姓名)")


@dataclass(slots=True)
class _Side:
    """The fields of one of the lists side by side, by column; ``given`` is what its heading says."""

    columns: dict[int, Field] = field(default_factory=dict)
    given: dict[str, str] = field(default_factory=dict)


def read_list_table(
    item: DisclosureItem, table: DocumentTable
) -> tuple[str, Mapping[int, dict[str, str]], int]:
    """Return the list that a table fills, the first record of each row, and the row of the heading.

    The list is "" where the table fills none. Totals and footers are not records.
    """
    part, start, sides = _find_heading(item, table)
    if not part:
        return "", {}, 0
    records = list(_records(item.parts[part], table, start, sides))
    return part, dict(sorted(dict(reversed(records)).items())), start


def take_list_table(reading: DocumentReading, table: DocumentTable, first: int) -> None:
    """Take a table that fills a list, if it does; its rows are the blocks from ``first`` on."""
    part, start, sides = _find_heading(reading.item, table)
    if not part:
        return
    schema = reading.item.parts[part]
    for side in sides:
        for column in schema.fields:
            if column.role == "round" and column not in side.columns.values():
                side.given[column.name] = round_at(reading, first, column)
            elif column.role == "post" and column not in side.columns.values():
                side.given.setdefault(column.name, post_above(reading, first))
    records = list(_records(schema, table, start, sides))
    for number, cells in records:
        reading.add_row(first + number, part, cells)
    headings, filled = table.rows[start], {number for number, _cells in records}
    known = {index for side in sides for index in side.columns}
    lost = {
        index: headings[index] if index < len(headings) and headings[index] else str(index + 1)
        for number in filled
        for index, text in enumerate(table.rows[number])
        if text
        and index not in known
        and normalise_label("".join(headings[index : index + 1])) not in _SERIAL
    }
    doubt = _("「{columns}」这几列没有可以填的格子").format(columns="、".join(lost.values()))
    reading.dispositions[first + start] = (OPEN, doubt) if lost else (UNDERSTOOD, _("表头"))
    for number, row in enumerate(table.rows[start + 1 :], start + 1):
        if row == headings:
            reading.dispositions[first + number] = (UNDERSTOOD, _("表头"))
        elif is_total(next(filter(None, row), "")):
            above = [table.rows[before] for before in filled if before < number]
            reading.dispositions[first + number] = _total_disposition(row, above)
        elif is_signers(row_text(row)):
            reading.dispositions[first + number] = (LEFT_OUT, _("签名不公开"))


def _total_disposition(total: Sequence[str], rows: Sequence[Sequence[str]]) -> tuple[str, str]:
    for index, text in enumerate(total):
        stated = read_amount(text)
        amounts = [read_amount("".join(row[index : index + 1])) for row in rows]
        computed = sum((amount.number for amount in amounts if amount), Decimal(0))
        if stated and stated.number != computed:
            doubt = _("「{label}」写的是 {stated}，按各行算是 {computed}")
            return OPEN, doubt.format(
                label=next(filter(None, total)), stated=stated.number, computed=computed
            )
    return UNDERSTOOD, _("合计，已核对")


def _find_heading(item: DisclosureItem, table: DocumentTable) -> tuple[str, int, list[_Side]]:
    """Return the list that a table's heading fits best, the row of that heading, and its sides."""
    best: tuple[int, str, int, list[_Side]] = (1, "", 0, [])
    # Several lists may have the same columns; in a blank form of ours the sheet's name tells them apart.
    parts = sorted(item.parts.items(), key=lambda entry: table.name not in (entry[0], entry[1].title))
    for number, row in enumerate(table.rows[:10]):
        if any(read_amount(text) for text in row):
            # 应到｜35｜实到｜31 is no heading.
            continue
        for part, schema in parts:
            sides = _sides(schema, row)
            count = len(sides[0].columns) + len(sides[0].given)
            if count > best[0]:
                best = (count, part, number, sides)
    return best[1:]


def _sides(schema: TableSchema, headings: Sequence[str]) -> list[_Side]:
    """Return the columns under a heading; a new side begins where the first field comes again."""
    vocabulary, sides, post = Vocabulary(schema), [_Side()], schema.name_of("post")
    for index, heading in enumerate(headings):
        of_post = _OF_POST.fullmatch(normalise_label(heading)) if post else None
        words = of_post[2] if of_post else heading
        column = vocabulary.field_of("", words) if words else None
        column = column or (vocabulary.field_of("", words[1:]) if words.startswith("得") else None)
        if column is None:
            continue
        if column is next(iter(sides[-1].columns.values()), None):
            sides.append(_Side())
        if column not in sides[-1].columns.values():
            sides[-1].columns[index] = column
            sides[-1].given |= {post: of_post[1]} if post and of_post else {}
    return [side for side in sides if len(side.columns) > 1] or sides[:1]


def _records(
    schema: TableSchema, table: DocumentTable, start: int, sides: Sequence[_Side]
) -> Iterator[tuple[int, dict[str, str]]]:
    spellings, headings = spellings_for(schema, ColumnMapping(), {}), table.rows[start]
    for side in sides:
        given = dict(side.given)
        for column in schema.fields:
            if column.role == "round" and column.is_required and column not in side.columns.values():
                given.setdefault(column.name, str(column.constraints["enum"][0]))
        for number, row in enumerate(table.rows[start + 1 :], start + 1):
            if row == headings or _is_total_or_footer(row, len(side.columns)):
                continue
            cells = {}
            for index, column in side.columns.items():
                if index < len(row) and row[index]:
                    word = _yes_no_value(headings[index], column, row[index])
                    cells[column.name] = spellings.get((column.name, normalise_label(word)), word)
            if cells:
                yield number, given | cells


def _is_total_or_footer(row: Sequence[str], headed: int) -> bool:
    """Return whether a row is a total, a footer or a note of a single cell."""
    filled = [text for text in row if text]
    return bool(filled) and (
        is_total(filled[0])
        or is_signers(row_text(row))
        or (len(filled) == 1 and (headed > 2 or is_footer(filled[0])))
    )


def _yes_no_value(heading: str, column: Field, text: str) -> str:
    """Return the word that 是 or 否 means under a heading such as 是否当选."""
    subject = normalise_label(heading).partition(_WHETHER)[2]
    words = [str(word) for word in column.constraints.get("enum", ())]
    if text == "落选" and "未当选" in words:
        return "未当选"
    if subject in words and text in ("是", "√", "✓"):
        return subject
    return f"未{subject}" if text in ("否", "×") and f"未{subject}" in words else text
