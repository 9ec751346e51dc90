"""Reads the QR codes and barcodes in a picture; wraps zxing-cpp.

A *module* is one square of a QR code, or the narrowest bar of a barcode.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from itertools import chain, islice

import numpy as np
import zxingcpp
from PIL import Image, ImageDraw, ImageFilter, ImageOps

from generator.ocr.text_lines import Box, Code, Corner, Shape

_FORMAT = zxingcpp.BarcodeFormat
# The corners that the library gives lie on the outermost modules; a redaction must reach beyond them.
_MARGIN = 0.06
_MIN_MARGIN = 8.0
_TINY_SIDE = 400
_UPSCALE = 4
_ENLARGED_SIDE = 3_000
_TILTS = (-22.5, 22.5, 45)
_MIN_SIDE = 20
_PATCH = 16
_TWO_DIMENSIONAL = (_FORMAT.QRCode, _FORMAT.DataMatrix, _FORMAT.Aztec, _FORMAT.PDF417, _FORMAT.MaxiCode)


def read_codes(picture: Image.Image, slant: float) -> tuple[Code, ...]:
    """Return the codes in an RGB picture whose lines descend by ``slant``; an unread one has no text."""
    codes: list[Code] = []
    for grey, degrees, scale, formats in _attempts(picture, math.degrees(slant)):
        wanted = zxingcpp.BarcodeFormats(formats)
        for barcode in zxingcpp.read_barcodes(grey, wanted, try_invert=not degrees, return_errors=True):
            outline = barcode.position
            is_linear = barcode.symbology not in _TWO_DIMENSIONAL
            points = (outline.top_left, outline.top_right, outline.bottom_right, outline.bottom_left)
            positions = [(point.x, point.y) for point in points]
            # Ruled lines and print often look like a broken barcode, seldom like a QR code's three corners.
            if not barcode.valid and not (barcode.format == _FORMAT.QRCode and _is_square(positions)):
                continue
            if is_linear or barcode.symbology == _FORMAT.PDF417:
                positions = _whole_bars(grey, positions)
            corners = tuple(
                _in_original(corner, grey, picture, degrees, scale) for corner in _widened(positions)
            )
            code = Code(_text(barcode) if barcode.valid else "", corners, is_linear)
            known = [other for other in codes if _is_same_place(other, code)]
            has_new_text = code.text and all(other.text != code.text for other in known)
            if not known or has_new_text:
                # The new code replaces any unread code at the same position.
                codes = [*(other for other in codes if other.text or other not in known), code]
    return tuple(codes)


def read_qr_texts(picture: Image.Image) -> list[str]:
    """Return what the QR codes in an RGB picture say, as it is or else sharpened."""
    for grey, *_how in chain([(picture.convert("L"),)], islice(_attempts(picture, 0), 1)):
        if barcodes := zxingcpp.read_barcodes(grey, zxingcpp.BarcodeFormats(_FORMAT.QRCode)):
            return [_text(code) for code in barcodes]
    return []


def read_drawn_codes(shapes: Sequence[Shape], page: Box) -> tuple[Code, ...]:
    """Return the codes that ``shapes`` draw on a ``page``, whose vertical axis points up."""
    scale = _ENLARGED_SIDE / max(page.width, page.height)
    picture = Image.new("L", (math.ceil(page.width * scale), math.ceil(page.height * scale)), 255)
    draw = ImageDraw.Draw(picture)
    for shape in shapes:
        # The largest first; an outline that runs the other way round than it is a hole.
        areas = sorted(
            ((_area(outline), outline) for outline in shape.outlines), key=lambda pair: -abs(pair[0])
        )
        for area, outline in areas:
            points = [((x - page.left) * scale, (page.bottom - y) * scale) for x, y in outline]
            if all(abs(coordinate) < 4 * _ENLARGED_SIDE for point in points for coordinate in point):
                draw.polygon(points, fill=0 if shape.is_dark and area * areas[0][0] >= 0 else 255)
    return read_codes(picture.convert("RGB"), 0)


def _area(outline: Sequence[Corner]) -> float:
    # The shoelace formula. The sign tells which way round the outline runs.
    return sum(x * outline[at - 1][1] - y * outline[at - 1][0] for at, (x, y) in enumerate(outline)) / 2


def _attempts(
    picture: Image.Image, degrees: float
) -> Iterator[tuple[Image.Image, float, float, zxingcpp.BarcodeFormat]]:
    """Yield the picture straightened, sharpened and without a stamp's red, then as it is, then tilted."""
    if max(picture.size) < _TINY_SIDE:
        # In a PDF or a workbook a code may have one pixel to a module, and no white around it.
        large = picture.convert("L").resize(
            (picture.width * _UPSCALE, picture.height * _UPSCALE), Image.Resampling.NEAREST
        )
        yield ImageOps.expand(large, 10 * _UPSCALE, 255), 0, _UPSCALE, _FORMAT.AllReadable
    scale = max(1.0, min(2.0, _ENLARGED_SIDE / max(picture.size)))
    red = _evenly_lit(picture.getchannel("R"))
    straight = red.rotate(degrees, Image.Resampling.BICUBIC, expand=True, fillcolor=255)
    sharp = straight.filter(ImageFilter.UnsharpMask(2, 200, 0))
    size = (round(sharp.width * scale), round(sharp.height * scale))
    yield sharp.resize(size, Image.Resampling.BICUBIC), degrees, scale, _FORMAT.AllReadable
    grey = _evenly_lit(picture.convert("L"))
    yield grey, 0, 1, _FORMAT.AllReadable
    # A barcode is read only along a row or a column of pixels that crosses all its bars.
    for tilt in _TILTS:
        yield grey.rotate(degrees + tilt, expand=True, fillcolor=255), degrees + tilt, 1, _FORMAT.AllLinear


def _evenly_lit(grey: Image.Image) -> Image.Image:
    """Return a picture whose paper is white everywhere: barcodes are read with one threshold for a row."""
    background = (
        grey.reduce(_PATCH).filter(ImageFilter.MaxFilter(5)).resize(grey.size, Image.Resampling.BILINEAR)
    )
    light = np.asarray(grey, np.float32) * 255 / np.maximum(np.asarray(background, np.float32), 1)
    return ImageOps.autocontrast(Image.fromarray(np.minimum(light, 255).astype(np.uint8)))


def _is_square(positions: list[tuple[int, int]]) -> bool:
    sides = [math.dist(position, positions[index - 1]) for index, position in enumerate(positions)]
    return min(sides) > max(_MIN_SIDE, max(sides) / 2)


def _text(barcode: zxingcpp.Barcode) -> str:
    """Return a code's content; Chinese software writes GBK without saying so."""
    for encoding in ("utf-8", "gb18030"):
        try:
            return str(barcode.bytes, encoding)
        except UnicodeDecodeError:
            continue
    return str(barcode.text)


def _whole_bars(grey: Image.Image, positions: list[tuple[int, int]]) -> list[tuple[int, int]]:
    """Return the corners of a barcode's whole height: the library gives only the rows that it could read."""
    xs = [x for x, _y in positions]
    ys = [y for _x, y in positions]
    left = min(xs)
    top = min(ys)
    right = max(xs) + 1
    bottom = max(ys) + 1
    is_level = abs(positions[1][0] - positions[0][0]) >= abs(positions[1][1] - positions[0][1])
    if not is_level:
        grey = grey.transpose(Image.Transpose.TRANSPOSE)
        left, top, right, bottom = top, left, bottom, right
    pixels = np.asarray(grey.crop((left, 0, right + 1, grey.height)), np.int16)
    stripes = np.abs(np.diff(pixels, axis=1)).mean(axis=1)
    middle = min(grey.height - 1, max(0, (top + bottom) // 2))
    reach = (right - left) // 2
    limit = 0.25 * stripes[middle]
    while top > max(0, middle - reach) and stripes[min(top, grey.height) - 1] > limit:
        top -= 1
    while bottom < min(grey.height, middle + reach) and stripes[bottom] > limit:
        bottom += 1
    corners = [(left, top), (right, top), (right, bottom), (left, bottom)]
    return corners if is_level else [(y, x) for x, y in corners]


def _widened(positions: list[tuple[int, int]]) -> Iterator[Corner]:
    for index, position in enumerate(positions):
        x = float(position[0])
        y = float(position[1])
        for other in (positions[index - 1], positions[(index + 1) % len(positions)]):
            share = max(_MARGIN, _MIN_MARGIN / max(1.0, math.dist(position, other)))
            x = x + (position[0] - other[0]) * share
            y = y + (position[1] - other[1]) * share
        yield x, y


def _in_original(
    place: Corner, turned: Image.Image, picture: Image.Image, degrees: float, scale: float
) -> Corner:
    x = (place[0] - turned.width / 2) / scale
    y = (place[1] - turned.height / 2) / scale
    cosine = math.cos(math.radians(degrees))
    sine = math.sin(math.radians(degrees))
    return x * cosine - y * sine + picture.width / 2, x * sine + y * cosine + picture.height / 2


def _is_same_place(first: Code, second: Code) -> bool:
    centres = [
        [sum(axis) / len(axis) for axis in zip(*code.corners, strict=True)] for code in (first, second)
    ]
    sides = (math.dist(first.corners[1], first.corners[0]), math.dist(first.corners[1], first.corners[2]))
    return math.dist(*centres) < (max(sides) / 4 if first.is_linear else min(sides) / 2)
