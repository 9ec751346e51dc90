"""Extracts the keys, values and comments of YAML; invalid YAML is read line by line."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from itertools import chain, takewhile
from typing import Any

from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.core.config.strict_yaml.yaml_result import YamlText
from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.masking import may_need_mask
from generator.privacy.extractors.yaml_comments import comment_start, comments_by_subject
from generator.read.folders.stored_files import is_named_freely, record_stem
from generator.read.formats.csv_layout import labels_of
from generator.read.formats.text_piece import Extracted, Piece, PieceRow, lines_of
from generator.read.formats.yaml_table import YamlTable, yaml_table

# A mapping with more fields is not a record, and comparing each field with all others would be slow.
_MAX_FIELDS = 60
_UNMASKED_CHAR = lazy_regex(r"[^*\s]")
_DIGIT = lazy_regex(r"\d")
# The "|" or ">" that begins a block of text. A "#" on the lines of such a block does not begin a comment.
_BLOCK = lazy_regex(r"[|>][+-]?\d?[+-]?\s*(?:#.*)?$")
_KEY = lazy_regex(r"\s*+(?:- ++)*+([^\s:#\[{][^:#\[{]*+):(?:\s|$)")
# The comments that no entry has claimed yet, by the line that they are about.
_Comments = dict[int, list[Piece]]


def read_yaml_text(text: str, parse_yaml: Callable[[str], YamlText] = read_yaml) -> Iterator[Extracted]:
    """Yield the pieces of a YAML file; a value's column is its key."""
    lines = text.split("\n")
    document = parse_yaml(text)
    block_lines: set[int] = set()
    comments = comments_by_subject(text)
    if document.problems:
        for number, line in enumerate(lines, start=1):
            plain = line[: comment_start(line)]
            if plain.strip():
                yield Piece(plain, number, column_of(plain))
    else:
        yield from _values(
            value=document.value,
            path=(),
            column=None,
            document=document,
            lines=lines,
            block_lines=block_lines,
            comments=comments,
        )
    yield from _outside_blocks(chain.from_iterable(comments.values()), block_lines)


def scanned_table(name: str, text: str) -> YamlTable | None:
    """Return the table in a YAML file. Settings have keys beside a list too, but no period in their name."""
    table = yaml_table(text)
    if table is None or (table.other_keys and not (record_stem(name) or is_named_freely(name))):
        return None
    return table


def read_yaml_rows(text: str, table: YamlTable) -> Iterator[Extracted]:
    """Yield the rows that the same table has in CSV, but with the lines of ``text``.

    A comment is one more cell of the entry that it is about.
    """
    lines = text.split("\n")
    block_lines: set[int] = set()
    comments = comments_by_subject(text)
    if table.other_keys:
        # These may be the fields of a document, which are read with their keys, and with each other.
        yield from _values(
            value=table.other_keys,
            path=(),
            column=None,
            document=table.document,
            lines=lines,
            block_lines=block_lines,
            comments=comments,
        )
    for row, title in enumerate(table.titles, 1):
        is_list_key = title.path == (table.list_key,)
        yield PieceRow((Piece(title.text, table.line_of(row)),), is_title_only=not is_list_key)
    labels = dict(zip(table.keys, labels_of(table.keys), strict=True))
    if labels:
        yield PieceRow(
            tuple(Piece(label, table.line_of(table.header_row, key)) for key, label in labels.items())
        )
    for row, entry in enumerate(table.entries, table.header_row + 1):
        pieces = [
            _scalar(entry[key], table.line_of(row, key), label or None, lines, block_lines)
            for key, label in labels.items()
            if entry.get(key)
        ]
        if pieces:
            subjects = (table.line_of(row), *(piece.line or 0 for piece in pieces))
            pieces += _outside_blocks(_take_comments(comments, subjects), block_lines)
            yield PieceRow(tuple(pieces))
    yield from _outside_blocks(chain.from_iterable(comments.values()), block_lines)


def _outside_blocks(comments: Iterable[Piece], block_lines: set[int]) -> list[Piece]:
    return [comment for comment in comments if comment.line not in block_lines]


def _take_comments(comments: _Comments, subjects: Iterable[int]) -> list[Piece]:
    """Remove and return the comments that are about these lines."""
    return [comment for line in subjects for comment in comments.pop(line, ())] if comments else []


def read_yaml_masks(text: str) -> Iterator[Extracted]:
    """Yield one masked value of each pattern from a YAML file in which the prefilter found nothing else."""
    seen_patterns: set[str] = set()
    for piece in lines_of(text):
        if "*" in piece.text:
            key, _colon, value = piece.text.rpartition(": ")
            pattern = _UNMASKED_CHAR.sub("w", piece.text) if not _DIGIT.search(value) else piece.text
            if pattern not in seen_patterns:
                seen_patterns.add(pattern)
                yield Piece(value.strip(" \"'[]{},-"), piece.line, column_of(f"{key}: "))


def column_of(line: str) -> str | None:
    """Return the key that a line sets, if it sets one."""
    match = _KEY.match(line)
    if match is None:
        return None
    return match[1].strip(" \"'") or None


def _values(
    value: Any,
    path: tuple[str | int, ...],
    column: str | None,
    document: YamlText,
    lines: list[str],
    block_lines: set[int],
    comments: _Comments,
) -> Iterator[Extracted]:
    if isinstance(value, dict):
        texts = [(key, inner) for key, inner in value.items() if isinstance(inner, str)]
        own_comments = _take_comments(comments, (document.line_of(*path, key) for key, _inner in texts))
        fields = tuple(texts)
        texts += [("", comment.text) for comment in own_comments]
        # A name in one field and an illness or an address in the next are one statement.
        may_be_linked = len(texts) <= _MAX_FIELDS and any(may_need_mask(inner) for _key, inner in texts)
        for key, inner in value.items():
            yield Piece(key, document.line_of(*path, key), where="key")
            if may_be_linked and isinstance(inner, str) and inner:
                piece = _scalar(inner, document.line_of(*path, key), key, lines, block_lines)
                yield piece._replace(beside=tuple(other for other in texts if other[0] != key))
            else:
                yield from _values(
                    value=inner,
                    path=(*path, key),
                    column=key,
                    document=document,
                    lines=lines,
                    block_lines=block_lines,
                    comments=comments,
                )
        for comment in _outside_blocks(own_comments, block_lines):
            yield comment._replace(beside=fields if len(fields) <= _MAX_FIELDS else ())
    elif isinstance(value, list):
        for number, inner in enumerate(value):
            yield from _values(
                value=inner,
                path=(*path, number),
                column=column,
                document=document,
                lines=lines,
                block_lines=block_lines,
                comments=comments,
            )
    elif value:
        yield _scalar(value, document.line_of(*path), column, lines, block_lines)


def _scalar(value: str, line: int, column: str | None, lines: list[str], block_lines: set[int]) -> Piece:
    """Return a value as a ``Piece`` that knows its source lines; a long text may span several."""
    source = lines[line - 1] if line <= len(lines) else ""
    is_block = _BLOCK.search(source[: comment_start(source)].rstrip()) is not None
    offset = 0
    starts = []
    current = line if is_block else line - 1
    while current < len(lines) and offset < len(value):
        part = lines[current].strip()
        if not is_block and current == line - 1:
            # The first line holds the key as well.
            part = value[: _length_on_first_line(value, source)]
        position = value.find(part, offset) if part else -1
        if part and (position < 0 or position > offset + 2):
            break
        if is_block:
            block_lines.add(current + 1)
        if part:
            starts.append((position, current + 1))
            offset = position + len(part)
        current += 1
    return Piece(value, line, column, starts=tuple(starts))


def _length_on_first_line(value: str, source: str) -> int:
    """Return how many characters of a value appear on its first source line."""
    words = value.split(maxsplit=1)
    start = source.find(words[0]) if words else -1
    if start < 0:
        return 0
    if source.startswith(value, start):
        return len(value)
    pairs = zip(value, source[start:], strict=False)
    return sum(1 for _same in takewhile(lambda pair: pair[0] == pair[1], pairs))
