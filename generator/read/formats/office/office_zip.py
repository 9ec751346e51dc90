"""Extracts the text of zip files, and of Office documents that are zip files.

A "part" is a file inside an Office document. A ``Piece`` is an extracted text with its position.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial

from generator.read.formats.decode_text import searchable_texts
from generator.read.formats.office.word_text import read_word
from generator.read.formats.office.xlsx_text import read_workbook
from generator.read.formats.office.xml_parts import parse_xml, read_xml
from generator.read.formats.office.zip_reader import Member, UnpackError, ZipMembers
from generator.read.formats.raw_runs import raw_runs
from generator.read.formats.text_piece import Extracted, Piece, ReadingLimits, unreadable, with_location

# Extracts the text of a member, given its name and bytes.
ReadMember = Callable[[str, bytes], Iterator[Extracted]]

# An Office document has the first of these members, and an OpenDocument file the second.
_OFFICE = ("[Content_Types].xml", "mimetype")
_PROPERTIES = ("docProps/core.xml", "docProps/app.xml", "docProps/custom.xml", "meta.xml")
# Printer settings hold no document text.
_SKIPPED_PARTS = ("printerSettings",)
_XML = (".xml", ".rels", ".vml", ".rdf")


def read_package(
    content: bytes,
    limits: ReadingLimits,
    read_member: ReadMember,
    select: Callable[[Iterator[Member]], Iterator[Member]] = iter,
) -> Iterator[Extracted]:
    """Yield the pieces of a zip file or of the office document that it is.

    ``select`` returns those members of an ordinary zip file that must be read.
    """
    try:
        package = ZipMembers(content, limits)
    except UnpackError as problem:
        yield unreadable(problem.reason)
        yield from raw_runs(content)
        return
    if package.comment:
        yield from (Piece(text, where="comment") for text in searchable_texts(package.comment))
    if any(name in package for name in _OFFICE):
        yield from _read_office(package, read_member)
    else:
        for name, member in select(package.members()):
            display_name = package.shown(name)
            yield Piece(display_name, where="member-name")
            if isinstance(member, str):
                yield from with_location(f"member:{display_name}", [unreadable(member)])
            else:
                yield from with_location(f"member:{display_name}", read_member(display_name, member))


def _read_office(package: ZipMembers, read_member: ReadMember) -> Iterator[Extracted]:
    done: set[str] = set()
    for name in _PROPERTIES:
        if name in package:
            done.add(name)
            yield from _read_or_report(name, partial(_property_part, package, name))
    if "xl/workbook.xml" in package:
        yield from _read_or_report("xl/workbook.xml", lambda: read_workbook(package, done))
    if "word/document.xml" in package:
        yield from _read_or_report("word/document.xml", lambda: read_word(package))
    for name in package.names:
        if name in done or any(skipped in name for skipped in _SKIPPED_PARTS):
            continue
        if name.lower().endswith(_XML):
            yield from _read_or_report(name, partial(_raw_part, package, name))
        else:
            yield from _read_or_report(name, partial(_member_part, package, name, read_member))


def _property_part(package: ZipMembers, name: str) -> Iterator[Extracted]:
    return read_properties(package.read(name))


def _member_part(package: ZipMembers, name: str, read_member: ReadMember) -> Iterator[Extracted]:
    return with_location(f"part:{name}", read_member(name, package.read(name)))


def _raw_part(package: ZipMembers, name: str) -> Iterator[Extracted]:
    """Yield the text of a part as raw pieces, whose leaks count only if no specific reader found them."""
    for piece in read_xml(package.read(name)):
        if isinstance(piece, Piece):
            yield Piece(piece.text, where=f"part:{name}", is_raw=True)


def _read_or_report(name: str, read: Callable[[], Iterator[Extracted]]) -> Iterator[Extracted]:
    """Yield the pieces of ``read``; report a broken part, so that the other parts are still read."""
    try:
        yield from read()
    except UnpackError as problem:
        yield from with_location(f"part:{name}", [unreadable(problem.reason)])


def read_properties(content: bytes) -> Iterator[Extracted]:
    """Yield each property of docProps/core.xml, app.xml or custom.xml under its own name."""
    pieces: list[Piece] = []
    path: list[str] = []
    chunks: list[str] = []
    custom = ""

    def start(name: str, attributes: dict[str, str]) -> None:
        nonlocal custom
        path.append(name)
        chunks.clear()
        if name == "property":
            custom = attributes.get("name", "")
            pieces.append(Piece(custom, where="property"))

    def end(name: str) -> None:
        value = "".join(chunks).strip()
        chunks.clear()
        path.pop()
        if value:
            # Lists (the titles of sheets, say) are named after the property that holds them.
            inside = path[1] if len(path) > 1 else name
            pieces.append(Piece(value, where=f"property:{custom or inside}"))

    parse_xml(content, start, end, chunks.append)
    yield from pieces
