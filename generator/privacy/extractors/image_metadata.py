"""Extracts the metadata of a picture with Pillow."""

from __future__ import annotations

import io
import logging
import warnings
import zlib
from collections.abc import Iterable, Iterator
from typing import Any

from PIL import ExifTags, Image, ImageFile, IptcImagePlugin

from generator.privacy.extractors.picture_text import read_shown_text
from generator.read.formats.decode_text import decode_or_none, searchable_texts
from generator.read.formats.office.xml_parts import read_xml
from generator.read.formats.office.zip_reader import UnpackError
from generator.read.formats.raw_runs import raw_runs
from generator.read.formats.text_piece import (
    DAMAGED,
    TOO_LARGE,
    Extracted,
    Notice,
    Piece,
    ReadingLimits,
    unreadable,
    with_location,
)

# Pillow logs the oddities of a file to the terminal.
logging.getLogger("PIL").setLevel(logging.CRITICAL)
_FORMATS = ("JPEG", "PNG", "WEBP", "TIFF", "GIF", "BMP", "AVIF")
# The numbers of two GPS tags in Exif.
_LATITUDE = 2
_LONGITUDE = 4
# The tags that Windows writes: XPTitle, XPComment, XPAuthor, XPKeywords and XPSubject.
_UTF16_TAGS = range(0x9C9B, 0x9CA0)
_COMMENT_TAG = 0x9286
# The tags that hold XMP, IPTC, embedded pictures or further lists of tags.
_CONTAINER_TAGS = {0x02BC, 0x83BB, 0x8649, 0x8769, 0x8773, 0x8825}
_COMMENT_CODES = {b"UNICODE\0": "utf-16", b"JIS\0\0\0\0\0": "iso2022_jp"}
_PNG_MAGIC = b"\x89PNG\r\n\x1a\n"


def read_image(content: bytes, limits: ReadingLimits) -> Iterator[Extracted]:
    """Yield the texts in an image's metadata, and a notice when it says where it was taken."""
    try:
        with warnings.catch_warnings():
            # The warning about large pictures does not apply: the pixels are not decoded here.
            warnings.simplefilter("ignore")
            with Image.open(io.BytesIO(content), formats=_FORMATS) as image:
                yield from _metadata(image)
    except Image.DecompressionBombError:
        yield unreadable(TOO_LARGE)
    except Exception:  # what Pillow raises on broken metadata depends on the format
        yield unreadable(DAMAGED)
    if content.startswith(_PNG_MAGIC):
        yield from _png_texts(content, limits)
    yield from raw_runs(content)
    yield from read_shown_text(content)


def _metadata(image: Image.Image) -> Iterator[Extracted]:
    exif = image.getexif()
    yield from _tags(exif.items(), ExifTags.TAGS)
    for directory in (ExifTags.IFD.Exif, ExifTags.IFD.IFD1, ExifTags.IFD.Interop):
        yield from _tags(exif.get_ifd(directory).items(), ExifTags.TAGS)
    position = exif.get_ifd(ExifTags.IFD.GPSInfo)
    yield from _tags(position.items(), ExifTags.GPSTAGS)
    has_position = bool(position.get(_LATITUDE) and position.get(_LONGITUDE))
    for name in ("comment", "Description", "Software", "Author"):
        if name in image.info:
            yield from _value(image.info[name], f"property:{name}")
    xmp = image.info.get("xmp") or exif.get(0x02BC)
    if isinstance(xmp, (str, bytes)):
        packet = xmp.encode() if isinstance(xmp, str) else xmp
        has_position = has_position or b"GPSLatitude" in packet
        yield from read_packet(packet)
    iptc = IptcImagePlugin.getiptcinfo(image) if isinstance(image, ImageFile.ImageFile) else None
    for number, value in (iptc or {}).items():
        for entry in value if isinstance(value, list) else [value]:
            yield from _value(entry, f"property:IPTC {number[0]}:{number[1]}")
    if has_position:
        yield Notice("gps", "property:GPS")


def read_packet(packet: bytes) -> Iterator[Extracted]:
    """Yield the texts of an XMP packet."""
    try:
        yield from with_location("property:XMP", read_xml(packet.strip(b"\0 \r\n\t")))
    except UnpackError:
        for text in searchable_texts(packet) or [packet.decode("utf-8", "replace")]:
            yield Piece(text, where="property:XMP")


def _tags(tags: Iterable[tuple[int, Any]], names: dict[int, str]) -> Iterator[Extracted]:
    for number, value in tags:
        if number in _CONTAINER_TAGS:
            continue
        location = f"property:{names.get(number, f'{number:#06x}')}"
        if number in _UTF16_TAGS:
            packed = value if isinstance(value, bytes) else bytes(value)
            yield Piece(packed.decode("utf-16-le", "replace").rstrip("\0"), where=location)
        elif number == _COMMENT_TAG and isinstance(value, bytes):
            encoding = _COMMENT_CODES.get(value[:8])
            if encoding:
                for guess in (encoding, "utf-16-be") if encoding == "utf-16" else (encoding,):
                    yield Piece(value[8:].decode(guess, "replace").rstrip("\0"), where=location)
            else:
                yield from _value(value[8:], location)
        else:
            yield from _value(value, location)


def _value(value: Any, location: str) -> Iterator[Extracted]:
    """Yield a tag's value as text. Pillow decodes every tag as Latin-1, whatever its real encoding."""
    if isinstance(value, str):
        try:
            value = value.encode("latin-1")
        except UnicodeEncodeError:
            yield Piece(value, where=location)
            return
    if isinstance(value, bytes):
        for text in searchable_texts(value.rstrip(b"\0")):
            if text.strip():
                yield Piece(text, where=location)


def _png_texts(content: bytes, limits: ReadingLimits) -> Iterator[Extracted]:
    """Yield the text chunks of a PNG. Pillow would read those after the pixels only if it decoded them."""
    position = len(_PNG_MAGIC)
    bytes_left = limits.unpacked_bytes
    while position + 8 <= len(content):
        length = int.from_bytes(content[position : position + 4], "big")
        kind = content[position + 4 : position + 8]
        body = content[position + 8 : position + 8 + length]
        position += length + 12
        if kind not in (b"tEXt", b"zTXt", b"iTXt"):
            continue
        name, _separator, rest = body.partition(b"\0")
        is_compressed = kind == b"zTXt" or (kind == b"iTXt" and rest[:1] == b"\1")
        if kind == b"iTXt":
            rest = rest[2:].split(b"\0", 2)[-1]
        elif kind == b"zTXt":
            rest = rest[1:]
        if is_compressed:
            try:
                rest = zlib.decompressobj().decompress(rest, bytes_left + 1)
            except zlib.error:
                yield unreadable(DAMAGED)
                continue
            bytes_left -= len(rest)
            if bytes_left < 0:
                yield unreadable(TOO_LARGE)
                return
        location = decode_or_none(name) or "PNG"
        if location.startswith("XML:com.adobe"):
            yield from read_packet(rest)
        else:
            yield from (Piece(text, where=f"property:{location}") for text in searchable_texts(rest))
