"""Divides any table, document or text into lines of cells, in which people can be looked for."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import NamedTuple

from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.core.config.strict_yaml.yaml_result import YamlPath, YamlText
from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.extractors.extract import is_image, is_markup, read_all_text
from generator.privacy.extractors.html_text import read_markup
from generator.privacy.extractors.markdown_text import read_markdown
from generator.privacy.extractors.yaml_comments import comments_of
from generator.privacy.extractors.yaml_text import scanned_table
from generator.privacy.scan.admission.yaml_rows import guarded_csv
from generator.read.folders.stored_files import format_of
from generator.read.formats.csv_text import read_csv_cells, split_table
from generator.read.formats.decode_text import searchable_texts
from generator.read.formats.text_piece import Extracted, Piece, PieceRow, lines_of
from generator.read.formats.yaml_table import YamlTable

# What may precede the text of a line: bullets, Markdown's marks, and a number such as "1." or "(2)".
_LIST_MARK = lazy_regex(r"^[\s#>*+•·-]*(?:[(（]?\d{1,4}[.)）、](?!\d)\s*)?")
# Punctuation, and spaces that do not join two words in Latin letters. A comma in a figure is not a separator.
_BETWEEN_CELLS = lazy_regex(
    r"[，;；、|\t:：=\"。]|,(?!\d{3}\b)|\B'|'\B|\s[-–—]+\s|\s{2,}|(?<=[^\x00-\u024f])\s|\s(?=[^\x00-\u024f])"
)
# Whether a key of a document is one of the item's own.
IsOwnKey = Callable[[str], bool]


class FileLine(NamedTuple):
    """A row of a table, an entry of a document, or a line of a text.

    ``headings`` may be fewer than the cells. ``text`` is the whole of a line of text.
    """

    number: int | None
    cells: Sequence[str]
    headings: Sequence[str] = ()
    text: str = ""
    is_table_row: bool = False

    def headed_cells(self) -> Iterator[tuple[str, str]]:
        """Yield each filled cell with its heading, which is "" if it has none."""
        for index, cell in enumerate(self.cells):
            if cell:
                yield self.headings[index] if index < len(self.headings) else "", cell


def file_lines(name: str, content: bytes, is_own_key: IsOwnKey | None = None) -> list[FileLine]:
    """Return the lines of a file. ``is_own_key`` is given for the record of an item that has documents."""
    suffix = format_of(name)
    if suffix in ("csv", "tsv", "yaml", "json") and (texts := searchable_texts(content)):
        return [line for text in texts for line in _data_lines(name, text, is_own_key)]
    if is_image(content):
        return []
    return list(_extracted_lines(read_all_text(name, content, _every_piece)))


def _data_lines(name: str, text: str, is_own_key: IsOwnKey | None) -> Iterator[FileLine]:
    suffix = format_of(name)
    table = scanned_table(name, text)
    if table is None and suffix in ("csv", "tsv"):
        yield from _csv_lines(text, is_tsv=suffix == "tsv")
        return
    if table is None or (is_own_key and table.other_keys):
        yield from _document_lines(text, is_own_key)
    else:
        yield from _yaml_table_lines(table)
    for comment in comments_of(text):
        yield _text_line(comment.line, comment.text)


def _csv_lines(text: str, *, is_tsv: bool = False) -> Iterator[FileLine]:
    # A quotation mark that is never closed must not hide the rows after it.
    table = split_table(text, is_tsv=is_tsv) or split_table(text.replace('"', ""), is_tsv=is_tsv)
    _separator, rows, position = table or (",", [], -1)
    for index, row in enumerate(rows):
        if row:
            # A heading is in its own column, so the candidates that head a tally's columns are not a list.
            headings = rows[position] if 0 <= position <= index else ()
            yield FileLine(index + 1, row, headings, is_table_row=True)


def _yaml_table_lines(table: YamlTable) -> Iterator[FileLine]:
    if table.other_keys:
        yield from _value_lines(table.document, table.other_keys, (), "", None)
    yield FileLine(table.line_of(table.header_row), table.keys, table.keys, is_table_row=True)
    for index, entry in enumerate(table.entries):
        yield FileLine(table.entry_line(index), list(entry.values()), list(entry), is_table_row=True)


def _document_lines(text: str, is_own_key: IsOwnKey | None) -> Iterator[FileLine]:
    document = read_yaml(text)
    if document.problems:
        # The rows of the loose reading are not the file's lines.
        yield from (line._replace(number=None) for line in _csv_lines(guarded_csv(text)))
    elif isinstance(document.value, str):
        yield from _extracted_lines(lines_of(text))
    else:
        yield from _value_lines(document, document.value, (), "", is_own_key)


def _value_lines(
    document: YamlText, value: object, path: YamlPath, heading: str, is_own_key: IsOwnKey | None
) -> Iterator[FileLine]:
    """Yield the lines of the value at ``path``, which is below the key ``heading``."""
    if isinstance(value, str):
        for text in value.splitlines():
            line = _text_line(document.line_of(*path), text)
            yield line._replace(headings=[heading] * len(line.cells))
    elif isinstance(value, list):
        for index, element in enumerate(value):
            yield from _value_lines(document, element, (*path, index), heading, is_own_key)
    elif isinstance(value, dict):
        yield from _mapping_lines(document, value, path, heading, is_own_key)


def _mapping_lines(
    document: YamlText, mapping: dict[str, object], path: YamlPath, heading: str, is_own_key: IsOwnKey | None
) -> Iterator[FileLine]:
    # In a record, a mapping without any of the item's keys uses data as keys, such as posts or candidates.
    has_headings = is_own_key is None or not path or any(map(is_own_key, mapping))
    cells = []
    headings = []
    for key, value in mapping.items():
        own_heading = key if has_headings else heading
        number = document.line_of(*path, key)
        if not isinstance(value, str) or "\n" in value:
            yield FileLine(number, [key], [heading])
            yield from _value_lines(document, value, (*path, key), own_heading, is_own_key)
            # A list of texts is also part of its entry, beside the entry's figures.
            texts = [text for text in value if isinstance(text, str)] if isinstance(value, list) else []
            cells += texts
            headings += [own_heading] * len(texts)
            continue
        cells.append(value)
        headings.append(own_heading)
        # A key may itself be a name, as in "Zhang Jia: 500".
        if any(map(str.isdigit, value)):
            yield FileLine(number, [key, value], [heading, own_heading])
    yield FileLine(document.line_of(*path), cells, headings)


def _every_piece(name: str, text: str) -> Iterator[Extracted]:
    """Yield all of a text. The scan's own extractor skips the parts that no detector needs."""
    suffix = format_of(name)
    if suffix in ("csv", "tsv"):
        return read_csv_cells(text, is_tsv=suffix == "tsv")
    if is_markup(name, text):
        return read_markup(text)
    return read_markdown(text) if suffix in ("md", "markdown") else lines_of(text)


def _extracted_lines(extracted_parts: Iterable[Extracted]) -> Iterator[FileLine]:
    for extracted in extracted_parts:
        if isinstance(extracted, PieceRow) and extracted.pieces:
            cells = [piece.text for piece in extracted.pieces]
            headings = [piece.column or "" for piece in extracted.pieces]
            yield FileLine(extracted.pieces[0].line, cells, headings, is_table_row=True)
        elif isinstance(extracted, Piece) and not (extracted.is_raw or extracted.is_prose):
            yield _text_line(extracted.line, extracted.text)


def _text_line(number: int | None, written: str) -> FileLine:
    text = _LIST_MARK.sub("", written).strip()
    cells = (cell.strip(" {}[]") for cell in _BETWEEN_CELLS.split(text))
    return FileLine(number, list(filter(None, cells)), text=text)
