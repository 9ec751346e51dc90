"""Arranges the lines of village rules as paragraphs, nested lists and tables."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby
from operator import itemgetter
from typing import NamedTuple

from markupsafe import Markup, escape

from generator.core.values.text_layout import BULLET, Style, styled_characters
from generator.subjects.rules.article import ArticleLine


class TableRow(NamedTuple):
    """A row of a table: the plain ``texts`` of its cells, and the same ``cells`` as HTML."""

    texts: tuple[str, ...]
    cells: tuple[Markup, ...]
    is_head: bool


class ListItem(NamedTuple):
    """An item of a list. One without a bullet has its written number in its text."""

    has_bullet: bool
    blocks: list[Block]


class Block(NamedTuple):
    """Either a paragraph, as ``text`` and as ``html``, or a table's ``rows``, or a list's ``entries``."""

    text: str = ""
    html: Markup = Markup()
    rows: tuple[TableRow, ...] = ()
    entries: tuple[ListItem, ...] = ()


def text_blocks(lines: Sequence[ArticleLine]) -> list[Block]:
    """Return the blocks of an article. If the article is itself a list item, its text is not indented."""
    is_item = bool(lines) and not lines[0].layout.starts_item
    return _blocks(lines, lines[0].layout.depth if is_item else 0)


def is_row(line: ArticleLine) -> bool:
    """Return whether a line has the form of a table's row, ``| a | b |``."""
    return line.text.startswith("|")


def cell_texts(line: ArticleLine) -> tuple[str, ...]:
    """Return the cells of a table's row."""
    return tuple(cell.strip() for cell in _written_cells(line))


def _flat_blocks(lines: Sequence[ArticleLine]) -> Iterator[Block]:
    """Yield paragraphs and tables. Consecutive rows form a table if they have a header or equal widths."""
    for are_rows, group in groupby(lines, key=is_row):
        run = list(group)
        is_grid = are_rows and len(run) > 1 and len({len(cell_texts(line)) for line in run}) == 1
        if is_grid or (are_rows and run[0].layout.is_table_head):
            yield Block(rows=tuple(map(_row, run)))
        else:
            yield from map(_paragraph, run)


def _paragraph(line: ArticleLine) -> Block:
    html = _html(styled_characters(*line)) if line.layout.styles else escape(line.text)
    return Block(line.text, html)


def _blocks(lines: Sequence[ArticleLine], depth: int) -> list[Block]:
    blocks = []
    for is_nested, group in groupby(lines, key=lambda line: line.layout.depth > depth):
        if is_nested:
            blocks.append(Block(entries=tuple(_items(list(group), depth + 1))))
        else:
            blocks += _flat_blocks(list(group))
    return blocks


def _items(lines: Sequence[ArticleLine], depth: int) -> Iterator[ListItem]:
    items: list[list[ArticleLine]] = []
    for line in lines:
        if not items or (line.layout.starts_item and line.layout.depth == depth):
            items.append([])
        items[-1].append(line)
    for first, *others in items:
        has_bullet = first.layout.depth == depth and first.text.startswith(BULLET)
        text = first.text.removeprefix(BULLET).strip() if has_bullet else first.text
        yield ListItem(has_bullet, _blocks([first._replace(text=text), *others], depth))


def _written_cells(line: ArticleLine) -> list[str]:
    return line.text.removeprefix("|").removesuffix("|").split("|")


def _row(line: ArticleLine) -> TableRow:
    characters = list(styled_characters(*line))
    cells = []
    start = 1
    for cell in _written_cells(line):
        cells.append(_html(characters[start : start + len(cell)]).strip())
        start += len(cell) + 1
    return TableRow(cell_texts(line), tuple(cells), line.layout.is_table_head)


def _html(characters: Iterable[tuple[str, Style]]) -> Markup:
    pieces = []
    for style, run in groupby(characters, key=itemgetter(1)):
        if style.is_address:
            continue
        html = escape("".join(map(itemgetter(0), run)))
        for tag in style.tags:
            html = Markup("<{0}>{1}</{0}>").format(tag, html)
        if style.link:
            html = Markup('<a href="{}" rel="nofollow noopener noreferrer">{}</a>').format(style.link, html)
        pieces.append(html)
    return Markup().join(pieces)
