"""Finds a lettered list of counts below a tally's candidates, such as the reasons for rejected papers."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from generator.core.values.item import TableSchema
from generator.read.documents.elections.count_rows import is_total_label
from generator.read.documents.elections.tally_columns import TallyBlock
from generator.read.documents.list_entries import COUNT
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.meanings.matcher import MeaningWords
from generator.read.formats.cells.text_file import TextProblem
from generator.read.grids.heading.split_tables import row_texts

_SPOILT = MeaningWords("spoilt")


class Breakdown(NamedTuple):
    """The indexes of a list's rows, from its caption to its total, and their text for the notes."""

    rows: list[int]
    text: str


def find_breakdown(grid: Grid, block: TallyBlock, schema: TableSchema) -> Breakdown | None:
    """Return the list of counts in a block, if it has one; raises TextProblem if the list's total is wrong.

    The list has a caption that names unused ballots. In the column of names, its rows have only a letter from
    A or a number from 1, so they cannot be candidates.
    """
    if block.keys.get(0) != schema.name_of("candidate"):
        return None
    texts = {index: [text.strip() for text in row_texts(grid, index)] for index in block.table.rows}
    indexes = [index for index in texts if texts[index]]
    for position, caption in enumerate(indexes[1:], 1):
        below = indexes[position + 1 :]
        if not below or not _is_entry(texts[below[0]], 0):
            continue
        if not _is_caption(texts[caption]):
            continue
        rows = []
        for number, index in enumerate(below):
            if not _is_entry(texts[index], number):
                break
            rows.append(index)
        computed = sum(int(texts[index][-1]) for index in rows)
        for index in below[len(rows) :][:1]:
            if is_total_label(texts[index][0]) and COUNT.fullmatch(texts[index][-1]):
                _check_total(int(texts[index][-1]), computed, index + 1)
                rows.append(index)
        lines = [" ".join(texts[caption]), *(_as_line(texts[index]) for index in rows)]
        return Breakdown([caption, *rows], "\n".join(lines))
    return None


def _is_caption(texts: Sequence[str]) -> bool:
    """Return whether a row has no count, and names ballots that went to no candidate."""
    if any(map(COUNT.fullmatch, texts)):
        return False
    return bool(_SPOILT.find(" ".join(texts)))


def _is_entry(texts: Sequence[str], number: int) -> bool:
    """Return whether a row is the entry ``number`` from 0: its letter or number, a reason and a count."""
    if len(texts) != 3 or not COUNT.fullmatch(texts[-1]):
        return False
    return texts[0].strip("().（）、").lower() in (str(number + 1), chr(ord("a") + number))


def _check_total(stated: int, computed: int, line: int) -> None:
    if stated != computed:
        facts: dict[str, object] = {"gap": abs(stated - computed), "stated": stated, "computed": computed}
        raise TextProblem("total-wrong", line, facts)


def _as_line(texts: Sequence[str]) -> str:
    *label, count = texts
    return " ".join(label) + (": " if label[-1].isascii() else "：") + count
