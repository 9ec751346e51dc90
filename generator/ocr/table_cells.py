"""Arranges recognised lines of text into rows and columns by their positions in the picture."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import pairwise
from statistics import median

from generator.ocr.text_lines import Box, PictureText, TextLine

# A table row has at least this many texts; fewer make a title or a footer.
_MIN_CELLS = 3
# A row closer than this share of the usual row distance is the second line of a cell.
_SECOND_LINE_SHARE = 0.66
_MARGIN = 0.25
_MIN_SEPARATED_ROWS = 2
_HEADING_ROWS = 3


_AMOUNT = re.compile(r"[-−(（¥￥]*[0-9][0-9,，. ]*[)）]?")


@dataclass(frozen=True, slots=True)
class ReadCell:
    """One cell, with the lowest confidence among its characters and its box in the straightened picture."""

    text: str
    sureness: float
    box: Box


Cells = dict[int, ReadCell]


def table_cells(text: PictureText) -> list[Cells]:
    """Return the recognised rows, each with its cells by column."""
    # A red stamp is not part of the table; a red number is, as a negative amount.
    printed = tuple(line for line in text.lines if not line.is_red or _AMOUNT.fullmatch(line.text))
    rows = replace(text, lines=printed).rows()
    full = [row for row in rows if len(row) >= _MIN_CELLS]
    borders = _borders(full)
    return [_cells(lines, borders) for lines in _with_second_lines(rows, full)]


def _borders(rows: Sequence[Sequence[TextLine]]) -> list[float]:
    """Return where one column ends and the next begins.

    A border is in each gap that no text crosses, and between any two neighbours in one row even if another
    text crosses there. A left-aligned heading and right-aligned amounts form one column.
    """
    spans = sorted(_span(line) for row in rows for line in row)
    if not spans:
        return []
    borders = []
    end = spans[0][1]
    for left, right in spans:
        if left > end:
            borders.append((end + left) / 2)
        end = max(end, right)
    for row in rows:
        for before, after in pairwise(row):
            left = _span(before)[1]
            right = _span(after)[0]
            if not any(left <= border <= right for border in borders):
                borders.append(_least_crossed(left, right, spans))
    return _separating_borders(sorted(borders), rows)


def _span(line: TextLine) -> tuple[float, float]:
    """Return where a text begins and ends: its box is a little wider."""
    margin = min(_MARGIN * line.box.height, line.box.width / 4)
    return line.box.left + margin, line.box.right - margin


def _least_crossed(left: float, right: float, spans: Sequence[tuple[float, float]]) -> float:
    """Return the middle of the widest gap between two texts that the fewest other texts cross."""
    edges = sorted({left, right, *(edge for span in spans for edge in span if left < edge < right)})

    def crossed(gap: tuple[float, float]) -> tuple[int, float]:
        return sum(start < (gap[0] + gap[1]) / 2 < end for start, end in spans), gap[0] - gap[1]

    best = min(pairwise(edges), key=crossed, default=(left, right))
    return (best[0] + best[1]) / 2


def _separating_borders(borders: Sequence[float], rows: Sequence[Sequence[TextLine]]) -> list[float]:
    """Return the borders that have text on both sides in the heading, or in more rows than one."""
    separating = list(borders)
    for border in borders:
        index = separating.index(border)
        left = separating[index - 1] if index else float("-inf")
        right = separating[index + 1] if index + 1 < len(separating) else float("inf")
        separated_rows = []
        for number, row in enumerate(rows):
            middles = [sum(_span(line)) / 2 for line in row]
            has_text_before = any(left < middle < border for middle in middles)
            if has_text_before and any(border < middle < right for middle in middles):
                separated_rows.append(number)
        separates_heading = separated_rows and separated_rows[0] < _HEADING_ROWS
        if len(separated_rows) < _MIN_SEPARATED_ROWS and not separates_heading:
            separating.remove(border)
    return separating


def _with_second_lines(
    rows: Sequence[list[TextLine]], full: Sequence[list[TextLine]]
) -> list[list[TextLine]]:
    """Return the rows, with the second lines of wrapped cells merged into their rows."""
    heights = {id(row): sum(line.box.middle for line in row) / len(row) for row in rows}
    steps = [heights[id(below)] - heights[id(above)] for above, below in pairwise(full)]
    if not steps:
        return list(rows)
    step = median(steps)
    merged: list[list[TextLine]] = []
    full_ids = {id(row) for row in full}
    for row in rows:
        nearest = min(full, key=lambda other: abs(heights[id(other)] - heights[id(row)]))
        if id(row) in full_ids or abs(heights[id(nearest)] - heights[id(row)]) > _SECOND_LINE_SHARE * step:
            merged.append(row)
        else:
            nearest.extend(row)
    return merged


def _cells(lines: Sequence[TextLine], borders: Sequence[float]) -> Cells:
    """Return the lines of one row by column; a line that crosses a border is split there."""
    by_row: dict[int, list[ReadCell]] = {}
    for line in sorted(
        lines, key=lambda line: (line.box.top > lines[0].box.bottom, line.box.top, line.box.left)
    ):
        for start, end in _split_at_borders(line, borders if len(lines) >= _MIN_CELLS else ()):
            box = line.part(start, end)
            column = sum(border < (line.centres[start] + line.centres[end - 1]) / 2 for border in borders)
            part = ReadCell(line.text[start:end].strip(), min(line.sure[start:end]), box)
            if part.text:
                by_row.setdefault(column, []).append(part)
    return {column: _joined(parts) for column, parts in by_row.items()}


def _split_at_borders(line: TextLine, borders: Sequence[float]) -> list[tuple[int, int]]:
    """Return a line's character ranges between the borders; a border inside a word is ignored."""
    cuts = [0]
    for border in borders:
        cut = sum(centre < border for centre in line.centres)
        if 0 < cut < len(line.centres) and line.centres[cut] - line.centres[cut - 1] > line.box.height * 0.9:
            cuts.append(cut)
    return list(pairwise([*dict.fromkeys(cuts), len(line.centres)]))


def _joined(parts: Sequence[ReadCell]) -> ReadCell:
    box = Box.around([part.box for part in parts])
    return ReadCell("".join(part.text for part in parts), min(part.sureness for part in parts), box)
