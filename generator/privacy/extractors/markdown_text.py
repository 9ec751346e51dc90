"""Extracts Markdown line by line, without emphasis, and its tables cell by cell."""

from __future__ import annotations

from collections.abc import Iterator
from urllib.parse import unquote

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.size_limits import LIMITS
from generator.core.values.text_layout import styled_characters
from generator.privacy.detectors.prefilter import is_suspicious
from generator.privacy.extractors.html_text import hides_numbers, read_markup
from generator.privacy.extractors.wrapped_text import wrapped_paragraphs
from generator.read.formats.text_piece import Extracted, Piece, PieceRow

# One pair of emphasis marks within a line. The stars that mask a number come in fours, and do not match.
_EMPHASIS = lazy_regex(
    r"(?<!\*)(\*\*?)(?!\*)([^*\n]+)(?<!\*)\1(?!\*)|(?<!_)(__?)(?!_)([^_\n]+)(?<!_)\3(?!_)|`([^`\n]+)`|~~([^~\n]+)~~"
)
# On a custom page, an attribute list after a link or emphasis is not shown: *138*{ .big }00138000.
_ATTRIBUTE_LIST = lazy_regex(r"(?<=[*_`)\]>])\{[^}\n]*+\}")
# The line below a table's headings, such as |---|:--:|.
_RULER = lazy_regex(r"\s*+\|?\s*+:?-++:?\s*+(?:\|\s*+:?-++:?\s*+)*+\|?\s*+$")


def read_markdown(text: str) -> Iterator[Extracted]:
    """Yield the lines of a Markdown text; one with tags in it is read as markup as well."""
    yield from _lines_and_rows(text)
    yield from wrapped_paragraphs(_without_emphasis(text))


def _lines_and_rows(text: str) -> Iterator[Extracted]:
    if "<!--" in text or "</" in text or hides_numbers(text):
        yield from read_markup(_without_emphasis(text))
        return
    lines = text.split("\n")
    headings: list[str] = []
    for number, line in enumerate(lines, start=1):
        if "|" not in line:
            headings = []
            if line.strip():
                yield Piece(_without_emphasis(line), number)
            continue
        cells = [_without_emphasis(cell.strip()) for cell in line.strip().strip("|").split("|")]
        is_heading = number < len(lines) and "-" in lines[number] and _RULER.match(lines[number]) is not None
        names = [] if is_heading else headings
        pieces = []
        for column, cell in enumerate(cells):
            heading = names[column] if column < len(names) else ""
            pieces.append(Piece(cell, number, heading or None))
        yield PieceRow(tuple(pieces))
        if is_heading:
            headings = cells


def read_as_shown(text: str) -> Iterator[Piece]:
    """Yield the paragraphs as a page would show them, and the decoded addresses of links.

    Markup may split a value in the source. The pieces are raw, so that no value is reported twice.
    """
    yield from _shown_paragraphs(text)
    without_attributes = _ATTRIBUTE_LIST.sub("", text)
    if without_attributes != text:
        yield from _shown_paragraphs(without_attributes)


def _shown_paragraphs(text: str) -> Iterator[Piece]:
    if not any(sign in text for sign in "*_`[<&\\"):
        return
    from generator.read.documents.prose.markdown_lines import markdown_lines
    from generator.read.formats.markdown.limit import has_more_marks

    if len(text) > LIMITS.prose_bytes or has_more_marks(text, LIMITS.prose_marks):
        # The reader refuses such a text.
        return
    links: dict[str, int] = {}
    sources = text.splitlines()
    for number, line in markdown_lines(sources):
        links |= {style.link: number for style in dict.fromkeys(line.layout.styles) if style.link}
        characters = styled_characters(line.text, line.layout)
        shown = "".join(character for character, style in characters if not style.is_address)
        if shown not in sources[number - 1 : number] and is_suspicious(shown):
            yield Piece(shown, number, is_raw=True, is_prose=True)
    for link, number in links.items():
        yield Piece(unquote(link), number, is_raw=True, is_prose=True)


def _without_emphasis(text: str) -> str:
    return _EMPHASIS.sub(lambda match: match[2] or match[4] or match[5] or match[6], text)
