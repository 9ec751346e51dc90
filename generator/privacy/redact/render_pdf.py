"""Draws a PDF with PDFium as a reader shows it, and finds out what each page holds but does not show.

A black box drawn over a number, for example, leaves the number in the file. A "part" is one object on a
page: a text, a picture or a path. A "mark" is an annotation.
"""

from __future__ import annotations

import ctypes
import io
import math
import threading
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any

import pypdfium2 as pdfium
from PIL import Image, ImageChops
from pypdfium2 import raw

Point = tuple[float, float]
_Area = tuple[int, int, int, int]  # left, top, right and bottom, in pixels

_PIXELS = 4_000_000  # A4 at 200 dpi
_CONTRAST = 24  # of 255: a smaller difference does not catch the eye
_MARGIN = 3  # pixels by which neighbours may overlap
_DOT = 16  # pixels: no module of a QR code is larger
_RECTANGLE_SEGMENTS = 5
_SCAN_SHARE = 0.8  # of the page
_QUALITIES = (82, 66, 50, 35, 20)
_LOCK = threading.Lock()  # PDFium is not thread-safe, and the desk has threads


@dataclass(frozen=True, slots=True)
class Letter:
    """A character on its baseline, in points of the upright page; ``joins`` if it continues the last one."""

    text: str
    start: Point
    direction: Point
    width: float
    size: float
    joins: bool


@dataclass(frozen=True, slots=True)
class SeenPage:
    """A page as a picture, with the letters that can be read on it."""

    size: Point
    pixels: tuple[int, int]
    jpeg: bytes
    letters: tuple[Letter, ...]
    is_plain: bool  # whether the copy without annotations looks the same and hides nothing
    lacks_font: bool  # whether some letters could not be drawn
    lacks_mark: bool  # whether an annotation could not be drawn


def seen_pages(content: bytes, copy: bytes, *, most_bytes: int) -> list[SeenPage]:
    """Return the pages of ``content``, each compared with that of its ``copy`` without annotations."""
    with _LOCK, pdfium.PdfDocument(content) as document, pdfium.PdfDocument(copy) as copied:
        if document.init_forms():
            raw.FPDF_RemoveFormFieldHighlight(document.formenv)
        count = len(copied)
        return [_seen_page(document, index, copied[index], most_bytes // count) for index in range(count)]


def _seen_page(document: Any, index: int, copy: Any, most_bytes: int) -> SeenPage:
    page = document[index]
    seen = _drawn(page)
    lacks_mark = any(_undrawn_marks(page))
    # As parts of the page, a typed note or a filled field has letters like any other text.
    raw.FPDFPage_Flatten(page, raw.FLAT_NORMALDISPLAY)
    page.close()
    layers = _Layers(document[index], seen)
    letters = tuple(layers.shown_letters())
    is_plain = not layers.hides and not _changed(seen, _drawn(copy)).getbbox()
    jpeg = _encoded(seen, most_bytes)
    return SeenPage(
        size=copy.get_size(),
        pixels=seen.size,
        jpeg=jpeg,
        letters=letters,
        is_plain=is_plain,
        lacks_font=layers.lacks_font,
        lacks_mark=lacks_mark,
    )


def _undrawn_marks(page: Any) -> Iterator[bool]:
    """Yield for each annotation whether it has no appearance, though other readers make one up."""
    for index in range(raw.FPDFPage_GetAnnotCount(page)):
        mark = raw.FPDFPage_GetAnnot(page, index)
        kind = raw.FPDFAnnot_GetSubtype(mark)
        has_appearance = raw.FPDFAnnot_HasKey(mark, b"AP")
        raw.FPDFPage_CloseAnnot(mark)
        yield kind in (raw.FPDF_ANNOT_FREETEXT, raw.FPDF_ANNOT_STAMP) and not has_appearance


class _Layers:
    """A page drawn with and without some of its parts. A part that makes no visible difference is hidden."""

    def __init__(self, page: Any, seen: Image.Image) -> None:
        self._page = page
        self._seen = seen.convert("L")
        self.hides = self.lacks_font = False
        parts = [part for part in page.get_objects() if part.type != raw.FPDF_PAGEOBJ_FORM]
        texts = [part for part in parts if part.type == raw.FPDF_PAGEOBJ_TEXT]
        others = [part for part in parts if part.type != raw.FPDF_PAGEOBJ_TEXT]
        # A scanner's program puts the text that it recognised behind the scan, or over it without ink.
        scan = next((index for index, part in enumerate(parts) if self._is_scan(part)), 0)
        inkless = [part for part in texts if _is_inkless(part)]
        self._recognised = {_address(part.raw) for part in (*parts[:scan], *inkless)}
        self._covered = self._covered_pixels(parts, seen)
        flattened = _drawn(page)
        ink = _drawn(page, others, paper=0).getchannel("A")
        self._ink = ink.point(lambda opacity: 255 * (opacity > 2 * _CONTRAST))
        self._shown_ink = ImageChops.subtract(
            _changed(flattened, _drawn(page, texts)), _changed(flattened, seen, by=128)
        )

    def _is_scan(self, part: Any) -> bool:
        if part.type != raw.FPDF_PAGEOBJ_IMAGE:
            return False
        left, top, right, bottom = self._area_of(part)
        return (right - left) * (bottom - top) > _SCAN_SHARE * _PIXELS

    def _covered_pixels(self, parts: Sequence[Any], seen: Image.Image) -> Image.Image:
        """Return a mask of the pictures and drawings that are painted over.

        Sets ``hides`` if there are any, or if one is cut off.
        """
        pictured = Image.new("L", seen.size)
        covers = []
        for part in parts:
            left, top, right, bottom = area = self._area_of(part)
            if self._crop(pictured, area, _MARGIN).getbbox():
                covers.append(part)
            is_drawing = part.type == raw.FPDF_PAGEOBJ_PATH and (
                raw.FPDFPath_CountSegments(part) > _RECTANGLE_SEGMENTS
                or max(right - left, bottom - top) < _DOT
            )
            if part.type == raw.FPDF_PAGEOBJ_IMAGE or (is_drawing and _is_filled(part)):
                pictured.paste(255, area)
                beyond = max(-left, -top, right - seen.width, bottom - seen.height)
                self.hides |= beyond > _MARGIN or (not is_drawing and _is_clipped(part))
        covered = ImageChops.darker(_changed(seen, _drawn(self._page, covers)), pictured)
        self.hides |= bool(covered.getbbox())
        return covered

    def shown_letters(self) -> Iterator[Letter]:
        """Yield the letters that can be read, and set ``hides`` if any cannot."""
        text = self._page.get_textpage()
        last: Letter | None = None
        last_part = None
        for index in range(text.count_chars()):
            char = chr(raw.FPDFText_GetUnicode(text, index))
            part = raw.FPDFText_GetTextObject(text, index)
            if raw.FPDFText_IsHyphen(text, index):
                char = "-"
            if raw.FPDFText_IsGenerated(text, index) or not part:
                last_part = None
            elif char.isspace():
                last = None
            elif not self._is_shown(text, index, char, part):
                self.hides = True
                last = None
            elif char.isprintable():
                letter = self._letter(text, index, char)
                joins = last is not None and (
                    last_part == _address(part)
                    or abs(math.dist(last.start, letter.start) - last.width) < last.size / 10
                )
                last = letter
                last_part = _address(part)
                yield replace(letter, joins=joins)

    def _is_shown(self, text: Any, index: int, char: str, part: Any) -> bool:
        cell = self._area(text.get_charbox(index, loose=True))
        greys = self._crop(self._seen, cell, 1).histogram()
        if not any(greys[2 * _CONTRAST :]):
            return False  # all black, or beside the page
        if _address(part) in self._recognised:
            return 2 * self._count(self._covered, cell) <= min(sum(greys[:128]), sum(greys[128:]))
        area = self._area(text.get_charbox(index))
        ink = self._count(self._ink, area)
        font = raw.FPDFTextObj_GetFont(part)
        if char.isalnum() and not (raw.FPDFFont_GetIsEmbedded(font) or _has_glyph(font, char)):
            self.lacks_font = True
            return True
        return 2 * self._count(self._shown_ink, area) > ink

    def _letter(self, text: Any, index: int, char: str) -> Letter:
        x = ctypes.c_double()
        y = ctypes.c_double()
        matrix = raw.FS_MATRIX()
        raw.FPDFText_GetCharOrigin(text, index, x, y)
        raw.FPDFText_GetMatrix(text, index, matrix)
        angle = math.atan2(matrix.b, matrix.a) - math.radians(self._page.get_rotation())
        left, bottom, right, top = text.get_charbox(index, loose=True)
        width = right - left if abs(matrix.a) > abs(matrix.b) else top - bottom
        size = abs(raw.FPDFText_GetFontSize(text, index)) * math.hypot(matrix.c, matrix.d)
        across, down = self._pixel(x.value, y.value)
        start = (across / _scale(self._page), (self._seen.height - down) / _scale(self._page))
        return Letter(char, start, (math.cos(angle), math.sin(angle)), width, size or 1, joins=False)

    def _pixel(self, x: float, y: float) -> tuple[int, int]:
        across = ctypes.c_int()
        down = ctypes.c_int()
        raw.FPDF_PageToDevice(self._page, 0, 0, *self._seen.size, 0, x, y, across, down)
        return across.value, down.value

    def _area(self, bounds: Sequence[float]) -> _Area:
        across, down = zip(self._pixel(*bounds[:2]), self._pixel(*bounds[2:]), strict=True)
        return min(across), min(down), max(across) + 1, max(down) + 1

    def _area_of(self, part: Any) -> _Area:
        bounds = part.get_bounds()
        while part := part.container:
            bounds = part.get_matrix().on_rect(*bounds)
        return self._area(bounds)

    @staticmethod
    def _crop(image: Image.Image, area: _Area, margin: int = 0) -> Image.Image:
        left, top, right, bottom = area
        margin = min(margin, (right - left - 1) // 2, (bottom - top - 1) // 2)
        left = max(left + margin, 0)
        top = max(top + margin, 0)
        right = min(right - margin, image.width)
        bottom = min(bottom - margin, image.height)
        return image.crop((left, top, max(left, right), max(top, bottom)))

    def _count(self, mask: Image.Image, area: _Area) -> int:
        return self._crop(mask, area).histogram()[255]


def _address(part: Any) -> int | None:
    return ctypes.cast(part, ctypes.c_void_p).value


def _has_glyph(font: Any, char: str) -> bool:
    return bool(raw.FPDFFont_GetGlyphPath(font, ord(char), 1))


def _is_inkless(part: Any) -> bool:
    red, green, blue, opacity = (ctypes.c_uint(255) for _channel in range(4))
    raw.FPDFPageObj_GetFillColor(part, red, green, blue, opacity)
    return raw.FPDFTextObj_GetTextRenderMode(part) == raw.FPDF_TEXTRENDERMODE_INVISIBLE or not opacity.value


def _is_filled(path: Any) -> bool:
    fill = ctypes.c_int()
    raw.FPDFPath_GetDrawMode(path, fill, ctypes.c_int())
    return bool(fill.value)


def _is_clipped(part: Any) -> bool:
    """Return whether a part is cropped; PDFium forgets a frame that cuts nothing off."""
    frames = raw.FPDFClipPath_CountPaths(raw.FPDFPageObj_GetClipPath(part))
    return frames > 0 or (part.container is not None and _is_clipped(part.container))


def _scale(page: Any) -> float:
    return math.sqrt(_PIXELS / math.prod(page.get_size()))


def _drawn(page: Any, without: Sequence[Any] = (), *, paper: int = 255) -> Image.Image:
    """Return the picture of a page; ``paper`` is the opacity of its white."""
    for part in without:
        raw.FPDFPageObj_SetIsActive(part, False)
    bitmap = page.render(_scale(page), fill_color=(255, 255, 255, paper))
    image: Image.Image = bitmap.to_pil().copy()
    bitmap.close()
    for part in without:
        raw.FPDFPageObj_SetIsActive(part, True)
    return image


def _changed(image: Image.Image, other: Image.Image, *, by: int = _CONTRAST) -> Image.Image:
    """Return a mask that is white where two pictures differ."""
    return ImageChops.difference(image, other).convert("L").point(lambda step: 255 * (step > by))


def _encoded(image: Image.Image, most_bytes: int) -> bytes:
    for quality in _QUALITIES:
        buffer = io.BytesIO()
        image.save(buffer, "JPEG", quality=quality, optimize=True)
        if buffer.tell() <= most_bytes:
            break
    return buffer.getvalue()
