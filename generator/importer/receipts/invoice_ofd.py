"""Reads the invoices in an OFD file (GB/T 33190), a ZIP of XML, from the text that its pages show."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator
from itertools import chain, repeat

from generator.core.values.finding import FindingError
from generator.importer.receipts.invoice_xml import SIZE_LIMIT
from generator.read.formats.invoices.invoice import Invoice, by_number
from generator.read.formats.invoices.invoice_text import PlacedText, invoices_on_page
from generator.read.formats.office.xml_parts import parse_xml
from generator.read.formats.office.zip_reader import UnpackError, ZipMembers
from generator.read.formats.text_piece import ReadingLimits

# An element's name, its attributes and the pieces of its text.
_Element = tuple[str, dict[str, str], list[str]]


def invoices_of_ofd(content: bytes) -> tuple[Invoice, ...]:
    """Return the invoices in ``content``; raises FindingError. Its signature is not verified."""
    try:
        pages = _pages(ZipMembers(content, ReadingLimits(unpacked_bytes=SIZE_LIMIT)))
        invoices = by_number(invoice for texts in pages for invoice in invoices_on_page(texts, ()))
    except (UnpackError, LookupError, ValueError, OverflowError):
        raise FindingError("invoice-xml-broken", form="OFD") from None
    if not invoices:
        raise FindingError("invoice-xml-broken", form="OFD")
    return invoices


def _pages(members: ZipMembers) -> Iterator[list[PlacedText]]:
    """Yield the characters of each page, with those of the blank form that it is printed on."""
    # Issuers who work on Windows spell one path in several ways.
    names = {name.lower(): name for name in members.names}

    def elements(folder: str, path: str) -> list[_Element]:
        collected: list[_Element] = []

        def keep(text: str) -> None:
            collected[-1][2].append(text)

        part = members.read(names[posixpath.normpath(posixpath.join(folder, path)).lstrip("/").lower()])
        parse_xml(part, lambda name, attributes: collected.append((name, attributes, [])), text=keep)
        return collected

    for root in ("".join(text).strip() for tag, _, text in elements("", "OFD.xml") if tag == "DocRoot"):
        document = elements("", root)
        folder = posixpath.dirname(root)
        forms = {
            attributes["ID"]: attributes["BaseLoc"]
            for tag, attributes, _ in document
            if tag == "TemplatePage"
        }
        for page in (
            elements(folder, attributes["BaseLoc"]) for tag, attributes, _ in document if tag == "Page"
        ):
            used = [
                elements(folder, forms[attributes["TemplateID"]])
                for tag, attributes, _ in page
                if tag == "Template"
            ]
            yield list(_characters(chain(*used, page)))


def _characters(elements: Iterator[_Element]) -> Iterator[PlacedText]:
    box: dict[str, str] = {}
    for tag, code, text in elements:
        if tag == "TextObject":
            box = code
        elif tag == "TextCode":
            left, top, _width, _height = map(float, box["Boundary"].split())
            a, b, c, d, e, f = map(float, box.get("CTM", "1 0 0 1 0 0").split())  # the transformation matrix
            x = float(code.get("X", 0))
            y = float(code.get("Y", 0))
            size = float(box["Size"])
            across = _steps(code.get("DeltaX", ""))
            down = _steps(code.get("DeltaY", ""))
            for char in "".join(text).rstrip():
                yield PlacedText(char, left + a * x + c * y + e, top + b * x + d * y + f, size * abs(d))
                width = size / 2 if char.isascii() else size
                x += next(across, 0 if "DeltaY" in code else width)
                y += next(down, 0)


def _steps(text: str) -> Iterator[float]:
    """Yield the distances between characters; "g 3 1.5" is three times 1.5."""
    words = iter(text.split())
    for word in words:
        count, step = (int(next(words, "")), next(words, "")) if word == "g" else (1, word)
        yield from repeat(float(step), count)
