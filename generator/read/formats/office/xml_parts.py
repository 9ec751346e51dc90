"""Streams the tags and text of an XML file that may be hostile; entities are refused."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from xml.parsers import expat

from generator.read.formats.office.zip_reader import UnpackError
from generator.read.formats.text_piece import DAMAGED, Extracted, Piece

# Elements that hold one stretch of text, in the formats of Office, OpenDocument and drawings.
_TEXT_BLOCK_TAGS = frozenset(("p", "h", "si", "text", "li", "title", "desc", "comment", "threadedComment"))

# The parser keeps every open element: deep nesting takes a hundred times the file's size in memory.
_DEPTH_LIMIT = 512

Start = Callable[[str, dict[str, str]], object]


def local(name: str) -> str:
    """Return a name without its prefix."""
    return name.rpartition(":")[2]


def _ignore(_text: str) -> None:
    """Do nothing: the default handler."""


def parse_xml(
    content: bytes,
    start: Start,
    end: Callable[[str], object] = _ignore,
    text: Callable[[str], object] = _ignore,
) -> None:
    """Call the handlers for each tag (without prefix) and text; raises UnpackError on malformed XML.

    A document that declares entities is refused: no office program writes them, and they
    can expand without bound.
    """
    parser = expat.ParserCreate()
    parser.buffer_text = True
    # Other readers of the same file know nothing of the defaults that a DTD declares.
    parser.specified_attributes = True
    depth = 0

    def refuse(*_declaration: object) -> None:
        raise UnpackError(DAMAGED)

    def started(name: str, attributes: dict[str, str]) -> None:
        nonlocal depth
        depth += 1
        if depth > _DEPTH_LIMIT:
            raise UnpackError(DAMAGED)
        start(local(name), attributes)

    def ended(name: str) -> None:
        nonlocal depth
        depth -= 1
        end(local(name))

    parser.EntityDeclHandler = refuse
    parser.StartElementHandler = started
    parser.EndElementHandler = ended
    parser.CharacterDataHandler = text
    try:
        parser.Parse(content, True)
    except (expat.ExpatError, LookupError, ValueError, ArithmeticError):
        raise UnpackError(DAMAGED) from None


def read_xml(content: bytes, where: str | None = None) -> Iterator[Extracted]:
    """Yield every block of text and every attribute of an XML file, each with the location ``where``."""
    pieces: list[Piece] = []
    chunks: list[str] = []
    depth = 0
    seen: set[str] = set()

    def flush() -> None:
        joined = "".join(chunks).strip()
        chunks.clear()
        if joined:
            pieces.append(Piece(joined, where=where))

    def start(name: str, attributes: dict[str, str]) -> None:
        nonlocal depth
        if depth == 0:
            flush()
        if name in _TEXT_BLOCK_TAGS:
            depth += 1
        for value in attributes.values():
            if len(value) > 1 and value not in seen:
                seen.add(value)
                pieces.append(Piece(value, where=where))

    def end(name: str) -> None:
        nonlocal depth
        if name in _TEXT_BLOCK_TAGS:
            depth -= 1
        if depth == 0:
            flush()
        elif name in ("tab", "br", "cr"):
            chunks.append(" ")

    parse_xml(content, start, end, chunks.append)
    yield from pieces
