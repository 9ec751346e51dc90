"""Keeps the columns of a table that was pasted from Word, which separates cells with tabs."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import groupby

from generator.read.formats.cells.article_numbers import is_article

# A single tab usually follows a label or indents a line.
_FEWEST_COLUMNS = 3
# Short rows are padded, so an unlimited width would multiply the size of the text.
_MOST_COLUMNS = 20


def with_piped_tables(lines: Sequence[str]) -> Iterator[str]:
    """Yield ``lines``, with the rows of pasted tables in the form ``| a | b |``.

    Lines above the first numbered article are unchanged, because the rules themselves may be in a table.
    """
    start = next((index for index, line in enumerate(lines) if is_article(line.strip())), len(lines))
    yield from lines[:start]
    for has_cells, group in groupby(lines[start:], key=_may_be_row):
        run = list(group)
        rows = [line.rstrip().split("\t") for line in run]
        if not has_cells or not _is_table(rows):
            yield from run
            continue
        for row in rows:
            padding = [""] * (len(rows[0]) - len(row))
            yield f"| {' | '.join(row + padding)} |"


def _may_be_row(line: str) -> bool:
    has_cells = "\t" in line.lstrip() and "|" not in line
    return has_cells and not is_article(line.strip())


def _is_table(rows: Sequence[Sequence[str]]) -> bool:
    """Return whether the first row is a complete header that is wide enough for the rows below it."""
    header, *body = rows
    is_header = _FEWEST_COLUMNS <= len(header) <= _MOST_COLUMNS and all(header)
    return is_header and bool(body) and all(len(row) <= len(header) for row in body)
