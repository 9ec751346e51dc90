"""Detects and strips the metadata of a JPEG without decoding its pixels."""

from __future__ import annotations

from collections.abc import Iterator

# Segments in which cameras write: APP1 to APP13, APP15 and comments. APP0 and APP14 say how the colours of
# the picture are meant.
_METADATA_MARKERS = frozenset({*range(0xE1, 0xEE), 0xEF, 0xFE})
_COLOUR_MARKERS = (0xE0, 0xEE)
_MAX_COLOUR_SEGMENT = 18
_START = b"\xff\xd8"
_START_OF_SCAN = 0xDA
_END = 0xD9
_WITHOUT_LENGTH = frozenset({0x01, *range(0xD0, 0xD8)})
_FILL_BYTE = 0xFF
# Within pixel data, only these bytes follow 0xFF.
_AMONG_PIXELS = frozenset({0x00, *range(0xD0, 0xD8)})


def is_bare_jpeg(content: bytes) -> bool:
    """Return whether ``content`` is a complete JPEG without metadata or trailing bytes."""
    segments = list(_segments(content))
    is_whole = bool(segments) and segments[-1][0] == _END and segments[-1][2] == len(content)
    return is_whole and not any(_is_metadata(marker, end - start) for marker, start, end in segments)


def bare_jpeg(content: bytes) -> bytes:
    """Return a JPEG without metadata and trailing bytes; its pixels are not touched."""
    segments = [content[:2]]
    end = 2
    last = 0
    for last, start, end in _segments(content):
        if not _is_metadata(last, end - start):
            segments.append(content[start:end])
    # In a malformed file the remainder may still be pixel data.
    return b"".join(segments) if last == _END else b"".join([*segments, content[end:]])


def _is_metadata(marker: int, size: int) -> bool:
    """Return whether a segment may hold metadata, as an overlong colour segment may too."""
    return marker in _METADATA_MARKERS or (marker in _COLOUR_MARKERS and size > _MAX_COLOUR_SEGMENT)


def _segments(content: bytes) -> Iterator[tuple[int, int, int]]:
    """Yield marker, start and end of each segment, pixels included, until the file is malformed."""
    position = 2 if content.startswith(_START) else len(content)
    while position + 2 <= len(content) and content[position] == _FILL_BYTE:
        marker = content[position + 1]
        end = position + 2
        if marker == _FILL_BYTE:
            position += 1
            continue
        if marker not in _WITHOUT_LENGTH and marker != _END:
            end += int.from_bytes(content[end : end + 2], "big")
        if marker == _START_OF_SCAN:
            end = _end_of_pixels(content, end)
        yield marker, position, min(end, len(content))
        if marker == _END:
            return
        position = end


def _end_of_pixels(content: bytes, position: int) -> int:
    while 0 <= (position := content.find(b"\xff", position)) < len(content) - 1:
        if content[position + 1] not in _AMONG_PIXELS:
            return position
        position += 2
    return len(content)
