"""Rewrites a data file with its personal text masked, leaving everything else unchanged.

``is_allowed(column, kind)`` says whether the county's allowlist permits that kind of data in a column.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from itertools import chain

from generator.core.values.item import FORMATS
from generator.privacy.detectors.masking import NO_OFFICES, IsAllowed, masked_cells
from generator.privacy.detectors.named_facts import TITLE
from generator.privacy.extractors.markdown_text import read_markdown
from generator.privacy.extractors.titles import titles_above, with_titles
from generator.privacy.extractors.yaml_text import read_yaml_text, scanned_table
from generator.privacy.leaks import Match
from generator.privacy.piece_hits import hits_in
from generator.read.folders.stored_files import format_of
from generator.read.formats.csv_text import format_csv, rows_as_written, split_table
from generator.read.formats.decode_text import decode_or_none, encoded_like
from generator.read.formats.text_piece import Notice, Piece, PieceRow
from generator.read.formats.yaml_table import YamlTable, yaml_table
from generator.read.formats.yaml_titles import with_title_cells

_BOM = "\ufeff"


def masked_file(
    name: str, content: bytes, is_allowed: IsAllowed, offices: frozenset[str] = NO_OFFICES
) -> bytes | None:
    """Return the file of a record, masked; None if it cannot be rewritten safely."""
    text = decode_or_none(content)
    suffix = format_of(name)
    if text is None or suffix not in FORMATS:
        return None
    text = text.removeprefix(_BOM)
    if suffix == "csv":
        masked = _masked_csv(name, text, is_allowed, offices)
    elif suffix == "yaml" and (table := scanned_table(name, text)):
        masked = _masked_yaml_table(name, text, table, is_allowed, offices)
    else:
        masked = masked_document(name, text, is_allowed, offices)
    if masked is None:
        return None
    if masked == text:
        return content
    return encoded_like(masked, content)


def _masked_csv(name: str, text: str, is_allowed: IsAllowed, offices: frozenset[str]) -> str | None:
    table = split_table(text)
    if table is None:
        return None
    # ``position`` is the index of the row of headings, or negative if there is none.
    separator, rows, position = table
    labels = rows[position] if position >= 0 else []
    titles = [(TITLE, title) for title in titles_above(name, rows, position)]
    written = list(rows_as_written(text, separator))
    masked_rows = []
    masked_titles: dict[str, str] = {}
    for index, (row, _source) in enumerate(written):
        headings = labels if index > position else []
        cells = [
            (headings[column] if column < len(headings) else "", cell) for column, cell in enumerate(row)
        ]
        beside = titles if index > position else []
        masked = masked_cells([*cells, *beside], is_allowed, offices)
        masked_rows.append(masked[: len(row)])
        for (_heading, title), masked_title in zip(beside, masked[len(row) :], strict=True):
            if masked_title != title:
                masked_titles[title] = masked_title
    for index in range(position):
        masked_rows[index] = [masked_titles.get(cell, cell) for cell in masked_rows[index]]
    output = []
    for masked, (row, source) in zip(masked_rows, written, strict=True):
        if masked == row:
            output.append(source)
            continue
        line = format_csv([masked], "\r\n", separator=separator).removesuffix("\r\n")
        output.append(line + source[len(source.rstrip("\r\n")) :])
    return "".join(output)


def _masked_yaml_table(
    name: str, text: str, table: YamlTable, is_allowed: IsAllowed, offices: frozenset[str]
) -> str | None:
    """Return a YAML table with the cells that the same CSV has when it is masked, and masked comments."""
    masked_csv = _masked_csv(name, table.csv_text(), is_allowed, offices)
    if masked_csv is None:
        return None
    rows = [row for row, _source in rows_as_written(masked_csv, ",")]
    edits = {}
    for index, (entry, row) in enumerate(zip(table.entries, rows[table.header_row :], strict=False)):
        if len(row) != len(table.keys):
            return None
        cells = dict(zip(table.keys, row, strict=True))
        if changed := {key: cells[key] for key, cell in entry.items() if cells[key] != cell}:
            edits[index] = table.as_written(index, changed)
    edited = table.with_edits(text, edits)
    for title, cells_of_title in zip(table.titles, rows, strict=False):
        if title.value and cells_of_title != title.cells:
            edited = with_title_cells(edited, title, cells_of_title)
    masked = masked_document(name, edited, is_allowed, offices)
    result = yaml_table(masked or "")
    if result is None:
        return None
    masked_rows = result.csv_text()
    return masked if _masked_csv(name, masked_rows, is_allowed, offices) == masked_rows else None


def masked_document(name: str, text: str, is_allowed: IsAllowed, offices: frozenset[str]) -> str | None:
    """Return a YAML, Markdown or plain text, masked; None if it cannot be rewritten safely."""
    lines = text.split("\n")
    masks: dict[tuple[int, str], dict[str, str]] = {}
    for piece, hit in _hits(name, text, is_allowed, offices):
        value = piece.text[hit.start : hit.end]
        first = (piece.line_at(hit.start) or 1) - 1
        # The line of a part of a folded or quoted text is not always known.
        last = first + 1 if piece.is_prose else len(lines)
        number = next((candidate for candidate in range(first, last) if value in lines[candidate]), None)
        if number is not None:
            masks.setdefault((number, piece.column or ""), {})[value] = hit.mask
    for (number, key), of_line in masks.items():
        lines[number] = _masked_line(lines[number], key, of_line)
    masked = "\n".join(lines)
    # A name that is broken over two lines, or written as escapes, is still there.
    return None if any(_hits(name, masked, is_allowed, offices)) else masked


def _masked_line(line: str, key: str, masks: Mapping[str, str]) -> str:
    """Return a line with the values in ``masks`` replaced. If all follow its ``key``, the key is kept."""
    start = line.find(f"{key}:") if key else 0
    if start < 0 or any(line.find(value, start) < 0 for value in masks):
        start = 0
    values = "|".join(map(re.escape, sorted(masks, key=len, reverse=True)))
    return line[:start] + re.sub(values, lambda match: masks[match[0]], line[start:])


def _hits(
    name: str, text: str, is_allowed: IsAllowed, offices: frozenset[str]
) -> Iterator[tuple[Piece, Match]]:
    if format_of(name) == "yaml":
        pieces = read_yaml_text(text)
    else:
        # In a record, a row of a Markdown table is one line of text. On a page, its cells have headings.
        rows = (row for row in read_markdown(text) if isinstance(row, PieceRow)) if "|" in text else ()
        pieces = chain(read_markdown(text.replace("|", " ")), rows)
    for extracted in with_titles(name, pieces):
        if not isinstance(extracted, Notice):
            for piece, hit in hits_in(extracted, offices):
                if hit.mask and not is_allowed(piece.column or "", hit.kind):
                    yield piece, hit
