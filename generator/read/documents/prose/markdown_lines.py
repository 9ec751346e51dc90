"""Reads Markdown as lines of plain text, each with its layout."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import Any

from markdown_it.token import Token

from generator.core.values.size_limits import LIMITS
from generator.core.values.text_layout import BULLET, Layout, without_spaces
from generator.read.documents.prose.labels import ends_sentence
from generator.read.formats.cells.article_numbers import is_article
from generator.read.formats.markdown.inline import StyledLine, styled_lines
from generator.read.formats.markdown.limit import has_more_marks
from generator.read.formats.markdown.parser import markdown_parser
from generator.read.formats.markdown.tables import is_ruler, with_outer_pipes
from generator.read.formats.office.text_blocks import Paragraph

_ReadBlock = Callable[[str], list[StyledLine]]


def markdown_lines(lines: Sequence[str]) -> list[tuple[int, Paragraph]]:
    """Return the lines that a preview would show, each with its line number."""
    text = without_comments("\n".join(lines))
    definitions: dict[str, Any] = {}
    tokens = markdown_parser().parse(text, definitions)
    is_too_long = has_more_marks(text, LIMITS.prose_marks)

    def read(block: str) -> list[StyledLine]:
        if is_too_long:
            return list(map(StyledLine, block.split("\n")))
        return styled_lines(with_outer_pipes(block), definitions)

    _count_equal_items(tokens)
    text_lines = [(number, line) for number, line in _lines_of(tokens, read) if line.text.strip("-=*_|: ")]
    if not text_lines:
        return []
    number, first = text_lines[0]
    if first.is_section and not lines[number - 1].lstrip().startswith("##"):
        # A top-level heading on the first line is the document's title.
        text_lines[0] = number, first._replace(is_section=False)
    return text_lines


def without_comments(text: str) -> str:
    """Return ``text`` without its closed HTML comments. All other lines keep their line numbers."""
    kept = []
    position = 0
    while (start := text.find("<!--", position)) >= 0 and (end := text.find("-->", start)) >= 0:
        kept += [text[position:start], "\n" * text.count("\n", start, end)]
        position = end + len("-->")
    return "".join(kept) + text[position:]


def _count_equal_items(tokens: Sequence[Token]) -> None:
    """Number the items of each list that is written 1. 1. 1., as a preview does."""
    open_lists: list[list[Token]] = []
    for token in tokens:
        if token.type == "ordered_list_open":
            open_lists.append([])
        elif token.type == "list_item_open" and token.info:
            open_lists[-1].append(token)
        elif token.type == "ordered_list_close":
            _count_if_equal(open_lists.pop())
        elif token.type == "inline" and open_lists and _ends_list(token.content):
            _count_if_equal(open_lists[-1])
            open_lists[-1] = []


def _count_if_equal(items: Sequence[Token]) -> None:
    if len({item.info for item in items}) == 1:
        for number, item in enumerate(items[1:], int(items[0].info) + 1):
            item.info = str(number)


def _ends_list(item: str) -> bool:
    """Return whether a heading or an article follows a list item without an empty line between them.

    Markdown takes such a line as a part of the item, but the author's next "1." begins a new list.
    """
    lines = item.split("\n")
    has_heading = len(lines) > 1 and ends_sentence(lines[-2]) and not ends_sentence(lines[-1].rstrip("：:"))
    return has_heading or any(map(is_article, lines[1:]))


def _lines_of(tokens: Sequence[Token], read: _ReadBlock) -> Iterator[tuple[int, Paragraph]]:
    """Yield the lines of all blocks. The first line of a list item begins with the item's marker."""
    markers: list[str] = []
    level = -1
    start = 0
    for position, token in enumerate(tokens):
        if token.map:
            start = token.map[0] + 1
        if token.type == "list_item_open":
            level += 1
            markers.append(token.info + token.markup if token.info else BULLET)
        elif token.type == "list_item_close":
            if markers and markers != [BULLET]:
                yield start, _list_item(Paragraph(""), markers, level)
            markers = []
            level -= 1
        elif token.type in ("inline", "fence"):
            lines = _block_lines(token, tokens[position - 1], read, depth=level + 1)
            if markers:
                lines[0] = _list_item(lines[0], markers, level)
            markers = []
            yield from enumerate(lines, start)


def _block_lines(block: Token, opening: Token, read: _ReadBlock, *, depth: int) -> list[Paragraph]:
    """Return the lines of a paragraph, a heading or a fenced block."""
    texts = read(block.content)
    if block.type == "fence":
        # An ASCII word after the fence names a language. Anything else is the author's text.
        texts.insert(0, StyledLine("" if block.info.isascii() else block.info))
    lines = []
    for index, styled in enumerate(texts):
        is_head = any(is_ruler(below.text) for below in texts[index + 1 : index + 2])
        layout = Layout(styled.styles, depth, is_table_head=is_head)
        may_continue = index > 0 and not _ends_paragraph(texts[index - 1])
        lines.append(_line(styled.text, layout, may_continue=may_continue))
    # Dashes below a sentence or below several lines are meant as a divider, not as a heading's underline.
    may_be_heading = len(lines) == 1 and ("#" in opening.markup or not ends_sentence(lines[0].text))
    if opening.type == "heading_open" and may_be_heading:
        # A numbered heading may end up as a paragraph of the page, where it should still stand out.
        styles = lines[0].layout.last_styles(len(without_spaces(lines[0].text)))
        bold = {style: style._replace(tags=("strong",)) for style in set(styles)}
        layout = Layout(tuple(bold[style] for style in styles), depth)
        return [lines[0]._replace(layout=layout, is_heading=True, is_section=True)]
    return lines


def _ends_paragraph(line: StyledLine) -> bool:
    """Return whether a line is empty, or ends in a hard line break or in bold words, as a lead-in does."""
    is_bold = bool(line.styles) and "strong" in line.styles[-1].tags
    return not line.text or line.text.endswith(("  ", "**")) or is_bold


def _line(written: str, layout: Layout, *, may_continue: bool) -> Paragraph:
    """Return one line of a block as a heading, a list item, a table's row or ordinary text."""
    text = " ".join(filter(None, written.replace("\xa0", " ").split(" "))).strip()
    if text.startswith("#") and not text.lstrip("#").startswith(tuple(".0123456789")):
        # Chinese authors often omit the space after a heading's signs.
        return Paragraph(text.strip("# "), is_heading=True, is_section=True)
    if text.startswith(("•", "·", "●")):
        return _list_item(
            Paragraph(text[1:].strip(), layout=layout), [BULLET], level=len(written) - len(written.lstrip())
        )
    if text.startswith("|"):
        return Paragraph(
            text, layout=layout, cells=tuple(cell.strip() for cell in text.strip("|").split("|"))
        )
    return Paragraph(text, layout=layout, follows_soft_break=may_continue)


def _list_item(line: Paragraph, markers: Sequence[str], level: int) -> Paragraph:
    """Return ``line`` as the start of a list item. A bullet before a written number is left out."""
    numbers = [marker for marker in markers if marker != BULLET]
    if not numbers and is_article(line.text):
        return line._replace(level=level)
    labels = numbers or [BULLET]
    text = " ".join((*labels, line.text)).strip()
    layout = line.layout._replace(depth=max(line.layout.depth, 1), starts_item=True)
    return line._replace(
        text=text, layout=layout, is_numbered=True, label=labels[0], level=level + 1 - len(markers)
    )
