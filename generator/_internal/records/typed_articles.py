"""Gives the articles of a rule book their chapters and numbers, as a person typed them."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from generator._internal.formats.cells.article_numbers import (
    CHAPTER,
    article_number,
    label_before,
    split_numbers,
    usual_label,
)
from generator._internal.model.item import TableSchema

Cells = dict[str, Any]


def take_chapters(rows: Sequence[Cells], schema: TableSchema) -> None:
    """Move each entry that is only a heading into the next, and leave it empty."""
    chapter, text = schema.name_of("chapter"), schema.name_of("text")
    if not chapter or not text:
        return
    headings: list[str] = []
    for cells in rows:
        only = next(iter(cells.values())) if len(cells) == 1 and cells is not rows[-1] else None
        if isinstance(only, str) and (chapter in cells or (text in cells and CHAPTER.fullmatch(only))):
            headings.append(only)
            cells.clear()
        elif headings and isinstance(own := cells.get(chapter, ""), str):
            cells[chapter] = "\n".join(dict.fromkeys(filter(None, (*headings, own))))
            headings = []


def number_articles(rows: Sequence[Cells], schema: TableSchema) -> None:
    """Give each article without a number the one that its text begins with, or else the next.

    Where a chapter counts from one again, the number runs on and the label keeps what was adopted.
    """
    number, text, chapter, label = (
        schema.name_of(role) or "" for role in ("number", "text", "chapter", "label")
    )
    if not number or not text:
        return
    bare = [cells for cells in rows if number not in cells and isinstance(cells.get(text), str)]
    for cells, (stated, rest) in zip(bare, split_numbers([cells[text] for cells in bare]), strict=True):
        if stated and label:
            cells.setdefault(label, label_before(cells[text], rest))
        if stated:
            cells.update({number: stated, text: rest})
    last, before, heading = 0, 0, ""
    for cells in rows:
        stated = article_number(str(cells.setdefault(number, str(last + 1))))
        if label and cells.get(chapter, heading) != heading:
            heading = cells[chapter]
            before += last if stated == "1" else 0
        last = int(stated or last + 1)
        if before and stated:
            cells.setdefault(label, usual_label(last))
            cells[number] = str(before + last)
        elif label in cells and cells[label] == usual_label(last):
            del cells[label]
