"""Turns a PDF with seals, boxes or hidden content into pictures of its pages.

The readable letters are laid over each picture as invisible text, so that the privacy scan needs no OCR.

A "mark" is a PDF annotation, such as a stamp or a box drawn over a number. Its "appearance" (the key /AP)
tells a PDF reader how to draw it.
"""

from __future__ import annotations

import io
import math
from collections.abc import Iterator, Sequence
from itertools import zip_longest
from typing import Any

from pypdf import PdfReader, PdfWriter
from pypdf.generic import ArrayObject, DecodedStreamObject, DictionaryObject, NameObject, read_object

from generator.privacy.redact.receipt_format import ReceiptRejectedError
from generator.privacy.redact.render_pdf import Letter, SeenPage, seen_pages

_HIDDEN_FLAGS = 0b100010  # Hidden and NoView
# The PDF operator that sets a fill colour, by the number of channels: grey, RGB or CMYK.
_COLOUR_OPERATORS = {1: "g", 3: "rg", 4: "k"}
# A standard Chinese font for the invisible text. It is only named, not embedded.
_FONT = (
    "<</Type/Font/Subtype/Type0/BaseFont/STSong-Light/Encoding/UniGB-UTF16-H/DescendantFonts[<</Type/Font"
    "/Subtype/CIDFontType0/BaseFont/STSong-Light/CIDSystemInfo<</Registry(Adobe)/Ordering(GB1)/Supplement 4>>"
    "/DW 1000/FontDescriptor<</Type/FontDescriptor/FontName/STSong-Light/Flags 6/FontBBox[0 -120 1000 880]"
    "/ItalicAngle 0/Ascent 880/Descent -120/CapHeight 880/StemV 80>>>>]>>"
)


def flattened(content: bytes, copy: bytes, *, most_bytes: int) -> bytes | None:
    """Return ``content`` as pictures, or None if its ``copy`` looks the same and hides nothing.

    All pages become pictures or none, since one page may hold the scans and fonts of another. Raises
    ReceiptRejectedError if something on a page cannot be drawn.
    """
    pages = seen_pages(_with_appearances(content), copy, most_bytes=most_bytes)
    if all(page.is_plain and not page.lacks_mark for page in pages):
        return None
    writer = PdfWriter()
    for number, page in enumerate(pages, start=1):
        if page.lacks_mark or page.lacks_font:
            raise ReceiptRejectedError("attach-mark", page=number)
        _add_page(writer, page)
    return _written(writer)


def _with_appearances(content: bytes) -> bytes:
    """Return a PDF with only the annotations that are shown, and with those drawn that PDFium leaves out."""
    reader = PdfReader(io.BytesIO(content), strict=False)
    if not any("/Annots" in page for page in reader.pages):
        return content
    writer = PdfWriter(clone_from=reader)
    for page in writer.pages:
        shown = [mark for mark in _entry(page, "/Annots", ()) if _is_shown(mark.get_object())]
        page[NameObject("/Annots")] = ArrayObject(shown)
        for mark in (mark.get_object() for mark in shown):
            if not _entry(_entry(mark, "/AP", {}), "/N") or _entry(mark, "/Subtype") == "/Redact":
                mark.pop("/AP", None)
                if drawing := _drawing(mark):
                    entries = f"/Subtype/Form/BBox[{_numbers(mark['/Rect'])}]"
                    form = _stream(writer, entries, drawing.encode())
                    mark[NameObject("/AP")] = _dictionary(writer, f"/N {form}")
    return _written(writer)


def _entry(owner: Any, key: str, default: Any = None) -> Any:
    value = owner[key] if key in owner else None  # `get` follows no reference
    return value if isinstance(value, dict | list | str | int | float) else default


def _is_shown(mark: Any) -> bool:
    return (
        isinstance(mark, DictionaryObject)
        and "/Rect" in mark
        and _entry(mark, "/Subtype") != "/Popup"
        and not int(_entry(mark, "/F", 0)) & _HIDDEN_FLAGS
    )


def _drawing(mark: Any) -> str:
    """Return the operators for a line, polygon, redaction mark or empty coloured box; else nothing."""
    kind = _entry(mark, "/Subtype")
    left, bottom, right, top = (float(number.get_object()) for number in mark["/Rect"])
    box = f"{left:f} {bottom:f} {right - left:f} {top - bottom:f} re f"
    if kind == "/Redact":  # marked for removal, but not yet removed
        return f"0 g {box}"
    if kind in ("/Widget", "/FreeText") and not any(
        _entry(mark, key) for key in ("/V", "/Contents", "/Parent")
    ):
        ground = _colour(_entry(_entry(mark, "/MK", {}), "/BG") or _entry(mark, "/C", ()))
        return f"{ground} {box}" if ground else "n"
    if kind not in ("/Line", "/PolyLine", "/Polygon"):
        return ""
    corners = _entry(mark, "/Vertices") or _entry(mark, "/L", ())
    path = " ".join(
        f"{_numbers(corners[index : index + 2])} {'l' if index else 'm'}"
        for index in range(0, len(corners), 2)
    )
    width = _entry(_entry(mark, "/BS", {}), "/W", _entry(mark, "/Border", (0, 0, 1))[2])
    stroke = _colour(_entry(mark, "/C", ())).upper()
    fill = _colour(_entry(mark, "/IC", ()))
    if kind != "/Polygon":
        painting = "S"  # stroke
    elif fill:
        painting = "b"  # close, fill and stroke
    else:
        painting = "s"  # close and stroke
    return f"{stroke} {fill} {width} w {path} {painting}"


def _colour(channels: Sequence[float]) -> str:
    return f"{_numbers(channels)} {_COLOUR_OPERATORS[len(channels)]}" if channels else ""


def _numbers(numbers: Sequence[float]) -> str:
    return " ".join(f"{float(number):.3f}" for number in numbers)


def _add_page(writer: PdfWriter, seen: SeenPage) -> None:
    width, height = seen.size
    across, down = seen.pixels
    picture = _stream(
        writer,
        f"/Type/XObject/Subtype/Image/Width {across}/Height {down}"
        "/ColorSpace/DeviceRGB/BitsPerComponent 8/Filter/DCTDecode",
        seen.jpeg,
    )
    drawing = "\n".join((f"q {width:f} 0 0 {height:f} 0 0 cm /Page Do Q", *_inkless_text(seen.letters)))
    resources = f"/XObject<</Page {picture}>>/Font<</Text {_FONT}>>"
    page = writer.add_blank_page(width, height)
    page.update(
        _dictionary(writer, f"/Contents {_stream(writer, '', drawing.encode())}/Resources<<{resources}>>")
    )
    page.compress_content_streams()


def _inkless_text(letters: Sequence[Letter]) -> Iterator[str]:
    """Yield the operators that stretch each letter over its place in the picture."""
    size = 1.0
    for letter, following in zip_longest(letters, letters[1:]):
        if not letter.joins:
            size = letter.size
            across, up = letter.direction
            # "3 Tr" makes text invisible, "Tm" positions it, "Tz" stretches it and "Tj" writes it.
            yield f"BT 3 Tr /Text {size:.3f} Tf {_numbers((across, up, -up, across, *letter.start))} Tm"
        goes_on = following is not None and following.joins
        width = math.dist(letter.start, following.start) if goes_on else letter.width
        yield f"{max(100 * width / size, 1):.1f} Tz <{letter.text.encode('utf-16-be').hex()}> Tj"
        if not goes_on:
            yield "10 Tz <0020> Tj ET"


def _dictionary(writer: Any, entries: str) -> Any:
    return read_object(io.BytesIO(f"<<{entries} >>\nendobj".encode()), writer)


def _stream(writer: PdfWriter, entries: str, content: bytes) -> str:
    """Add a stream, and return the reference to it."""
    stream = DecodedStreamObject()
    stream.set_data(content)
    stream.update(_dictionary(writer, entries))
    # A clone gets an object number only if its original has this attribute.
    stream.indirect_reference = None
    added: Any = stream.clone(writer)
    return f"{added.indirect_reference.idnum} 0 R "


def _written(writer: PdfWriter) -> bytes:
    buffer = io.BytesIO()
    writer.write(buffer)
    return buffer.getvalue()
