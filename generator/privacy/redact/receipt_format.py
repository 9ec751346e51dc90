"""Recognises the format of an uploaded receipt by its bytes."""

from __future__ import annotations

from generator.core.values.finding import FindingError

# A black redaction bar: its corners, as fractions of the upright picture's width and height.
Bar = tuple[tuple[float, float], ...]
_JPEG = "JPEG"
_PNG = "PNG"
_GIF = "GIF"
_WEBP = "WebP"
PDF = "PDF"
# The codes in the header of a HEIC photo, as iPhones take them.
_HEIF_BRANDS = (b"heic", b"heix", b"heim", b"heis", b"hevc", b"hevx", b"mif1", b"msf1")
_HEAD = 4_096
FILE_LIMIT = 32_000_000


class ReceiptRejectedError(FindingError):
    """A file that cannot become a receipt."""


def form_of(content: bytes) -> str:
    """Return JPEG, PNG, GIF, WebP or PDF; raises ReceiptRejectedError for anything else."""
    head = content[:_HEAD]
    if head.startswith(b"\xff\xd8\xff"):
        return _JPEG
    if head.startswith(b"\x89PNG\r\n\x1a\n"):
        return _PNG
    if head.startswith((b"GIF87a", b"GIF89a")):
        return _GIF
    if head.startswith(b"RIFF") and head[8:12] == b"WEBP":
        return _WEBP
    if b"%PDF-" in head[:1_024]:
        return PDF
    if head[4:8] == b"ftyp" and head[8:12] in _HEIF_BRANDS:
        raise ReceiptRejectedError("attach-heic")
    raise ReceiptRejectedError("attach-type")
