"""Reads the members of a zip file one by one, within limits that stop a zip bomb before it is unpacked."""

from __future__ import annotations

import io
import lzma
import zipfile
import zlib
from collections.abc import Iterator
from functools import partial

from generator.read.formats.text_piece import DAMAGED, ENCRYPTED, TOO_LARGE, ReadingLimits

CHUNK = 1024 * 1024
# Bits in the flags of a member.
_ENCRYPTED = 0x1
_UTF8_NAME = 0x800
# A member's name, with its bytes or with the reason why it has none.
Member = tuple[str, bytes | str]


class UnpackError(Exception):
    """A member, or the whole file, cannot be unpacked; ``reason`` says why."""

    def __init__(self, reason: str) -> None:
        super().__init__(reason)
        self.reason = reason


class ZipMembers:
    """The members of a zip file. All unpacked bytes count against one limit."""

    def __init__(self, content: bytes, limits: ReadingLimits) -> None:
        try:
            self._archive = zipfile.ZipFile(io.BytesIO(content))
        except (zipfile.BadZipFile, ValueError, OSError, NotImplementedError, UnicodeDecodeError):
            raise UnpackError(DAMAGED) from None
        # Old .NET programs separate folders by backslashes, and Excel opens such files.
        names = ((entry.filename.replace("\\", "/").lstrip("/"), entry) for entry in self._archive.infolist())
        self._entries: dict[str, zipfile.ZipInfo] = {}
        for name, entry in names:
            if name in self._entries:
                # Programs open the last of several members of one name; keep the others readable too.
                self._entries[f"{name} ({len(self._entries)})"] = self._entries[name]
            if not name.endswith("/"):
                self._entries[name] = entry
        self.names = tuple(self._entries)
        self.comment = self._archive.comment
        self._bytes_left = limits.unpacked_bytes
        if len(self.names) > limits.members:
            raise UnpackError(TOO_LARGE)

    def __contains__(self, name: str) -> bool:
        return name in self._entries

    def shown(self, name: str) -> str:
        """Return the name of a member as its author wrote it: old Chinese programs write GB18030."""
        if self._entries[name].flag_bits & _UTF8_NAME or name.isascii():
            return name
        try:
            return name.encode("cp437").decode("gb18030")
        except (UnicodeEncodeError, UnicodeDecodeError):
            return name

    def get(self, name: str) -> bytes | None:
        """Return the bytes of a member, or None where there is no such member; raises UnpackError."""
        return self.read(name) if name in self else None

    def read(self, name: str) -> bytes:
        """Return the bytes of a member; raises UnpackError when it is encrypted, damaged or too large."""
        entry = self._entries[name]
        if entry.flag_bits & _ENCRYPTED:
            raise UnpackError(ENCRYPTED)
        # The declared size can be trusted: a member that is larger fails its checksum.
        self._bytes_left -= entry.file_size
        if self._bytes_left < 0:
            raise UnpackError(TOO_LARGE)
        try:
            with self._archive.open(entry) as stream:
                return b"".join(iter(partial(stream.read, CHUNK), b""))
        except (zipfile.BadZipFile, NotImplementedError, RuntimeError, EOFError, OSError, ValueError):
            raise UnpackError(DAMAGED) from None
        except (zlib.error, lzma.LZMAError):
            raise UnpackError(DAMAGED) from None

    def members(self) -> Iterator[Member]:
        """Yield each member's name with its bytes, or with the reason why it has none."""
        for name in self.names:
            try:
                yield name, self.read(name)
            except UnpackError as problem:
                yield name, problem.reason


def gunzipped(content: bytes, limits: ReadingLimits) -> bytes:
    """Return what a gzip file holds; raises UnpackError when it is broken or too large."""
    chunks: list[bytes] = []
    left, rest = limits.unpacked_bytes, content
    while rest.startswith(b"\x1f\x8b"):
        # ``wbits=31`` selects the gzip format. A file may hold several streams in a row.
        stream = zlib.decompressobj(wbits=31)
        try:
            part = stream.decompress(rest, left + 1)
        except zlib.error:
            raise UnpackError(DAMAGED) from None
        if len(part) > left:
            raise UnpackError(TOO_LARGE)
        if not stream.eof:
            raise UnpackError(DAMAGED)
        left -= len(part)
        chunks.append(part)
        rest = stream.unused_data
    return b"".join(chunks)
