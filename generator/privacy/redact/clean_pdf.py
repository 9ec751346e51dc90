"""Reduces a PDF to what its pages show."""

from __future__ import annotations

import io
from collections.abc import Callable, Sequence
from typing import Any

from pypdf import PageObject, PdfReader, PdfWriter
from pypdf.generic import ArrayObject, DictionaryObject, IndirectObject, StreamObject

from generator.privacy.redact.jpeg_metadata import bare_jpeg
from generator.privacy.redact.receipt_format import Bar, ReceiptRejectedError

KIND = "pdf"
PAGE_LIMIT = 20
SIZE_LIMIT = 5_000_000
_TEXT_BYTES = 500_000  # of the limit, for what a PDF holds besides its pictures
# The keys needed to draw a page. Notes, forms, scripts and attachments are under other keys or belong to the
# document, which is not copied.
_PAGE_CONTENT_KEYS = frozenset(
    ("/Type", "/Parent", "/Contents", "/Resources", "/MediaBox", "/CropBox", "/Rotate", "/UserUnit", "/Group")
)
_METADATA_KEYS = (
    "/Metadata",
    "/PieceInfo",
    "/OPI",
    "/AF",
    "/LastModified",
    "/StructParent",
    "/StructParents",
)
_TRANSPARENCY_KEYS = frozenset(("/SMask", "/Mask", "/ImageMask"))
_QUALITY = 75
_JPEG = b"\xff\xd8\xff"
_JPEG_FILTER = "/DCTDecode"


def clean_pdf(content: bytes, *, most_pages: int = PAGE_LIMIT, most_bytes: int = SIZE_LIMIT) -> bytes:
    """Return only what the pages of a PDF show; the same input gives the same bytes.

    Raises ReceiptRejectedError for a PDF that is encrypted, damaged, too long, too large or cannot be drawn.
    """
    from generator.privacy.redact.flatten_pdf import flattened

    try:
        reader = PdfReader(io.BytesIO(content), strict=False)
        if reader.is_encrypted and not reader.decrypt(""):
            raise ReceiptRejectedError("attach-encrypted")
        pages = len(reader.pages)
        if pages > most_pages:
            raise ReceiptRejectedError("attach-pages", count=pages, limit=most_pages)
        cleaned = _copy_pages(reader) if pages else b""
        if cleaned and (pictures := flattened(content, cleaned, most_bytes=most_bytes - _TEXT_BYTES)):
            cleaned = _copy_pages(PdfReader(io.BytesIO(pictures)))
    except ReceiptRejectedError:
        raise
    except Exception as error:  # pypdf may raise any exception on a broken file
        is_locked = "crypt" in f"{type(error).__name__} {error}".lower()
        raise ReceiptRejectedError("attach-encrypted" if is_locked else "attach-damaged") from error
    if not cleaned:
        raise ReceiptRejectedError("attach-damaged")
    if len(cleaned) > most_bytes:
        raise ReceiptRejectedError("attach-too-large", limit=most_bytes // 1_000_000)
    return cleaned


def covered_pdf(content: bytes, bars_on: Callable[[bytes], Sequence[Bar]]) -> tuple[bytes, int]:
    """Return a cleaned PDF with the areas from ``bars_on`` blacked out in each picture, and their count.

    A picture with transparency is left as it is, because an opaque copy would hide what is under it.
    """
    from generator.privacy.redact.clean_image import covered_copy

    writer = PdfWriter(clone_from=PdfReader(io.BytesIO(content)))
    count = 0
    for page in writer.pages:
        for name in page.images.keys():  # noqa: SIM118 (its iteration gives pictures, and stops at a broken one)
            try:
                picture = page.images[name]
                stream = picture.indirect_reference and picture.indirect_reference.get_object()
                if (
                    not isinstance(stream, StreamObject)
                    or picture.image is None
                    or picture.data is None
                    or _TRANSPARENCY_KEYS & stream.keys()
                ):
                    continue
                if bars := bars_on(picture.data):
                    picture.replace(covered_copy(picture.image, bars), quality=_QUALITY)
                    count += len(bars)
            except Exception:  # noqa: S112 (whatever pypdf raises: the scan that follows names the picture)
                continue
    buffer = io.BytesIO()
    writer.write(buffer)
    return (clean_pdf(buffer.getvalue()) if count else content), count


def _copy_pages(reader: PdfReader) -> bytes:
    writer = PdfWriter()
    writer.metadata = None
    for page in reader.pages:
        _strip(page)
        writer.add_page(page)
    buffer = io.BytesIO()
    writer.write(buffer)
    return buffer.getvalue()


def _strip(page: PageObject) -> None:
    """Take out of a page, before it is copied, all but its own content."""
    for key in [key for key in page if key not in _PAGE_CONTENT_KEYS]:
        del page[key]
    seen: set[int] = set()
    pending: list[Any] = [page[key] for key in page if key != "/Parent"]
    while pending:
        value = pending.pop()
        value = value.get_object() if isinstance(value, IndirectObject) else value
        if not isinstance(value, DictionaryObject | ArrayObject) or id(value) in seen:
            continue
        seen.add(id(value))
        if isinstance(value, ArrayObject):
            pending += value
            continue
        for key in [key for key in value if _is_metadata(value, key)]:
            del value[key]
        if isinstance(value, StreamObject):
            _strip_picture(value)
        pending += [inner for key, inner in value.items() if key != "/Parent"]


def _is_metadata(owner: DictionaryObject, key: str) -> bool:
    """Return whether an entry is metadata; outside a stream the same key may name a glyph."""
    if isinstance(owner, StreamObject) and key in _METADATA_KEYS:
        return True
    value = owner.get(key)
    value = value.get_object() if isinstance(value, IndirectObject) else value
    if isinstance(value, DictionaryObject) and value.get("/Type") == "/Metadata":
        return True
    if isinstance(value, StreamObject):
        return False
    # Layer names, and text for screen readers.
    return key == "/Properties" and isinstance(value, DictionaryObject)


def _strip_picture(stream: StreamObject) -> None:
    """Remove the camera's metadata (place, time, device) from an embedded photograph."""
    filters = stream.get("/Filter")
    if isinstance(filters, ArrayObject) and len(filters) == 1:
        filters = filters[0]
    # The methods of the base class give and take the stored bytes; a subclass would apply the filter.
    stored = StreamObject.get_data(stream)
    if filters == _JPEG_FILTER and stored.startswith(_JPEG):
        StreamObject.set_data(stream, bare_jpeg(stored))
