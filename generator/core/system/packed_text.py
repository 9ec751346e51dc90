"""Compresses and hashes texts for caches; file names in them need not be UTF-8."""

from __future__ import annotations

import hashlib
import zlib


def pack_text(text: str) -> bytes:
    """Return ``text`` compressed."""
    return zlib.compress(text.encode("utf-8", "surrogatepass"), 1)


def unpack_text(content: bytes) -> str:
    """Return the text that ``pack_text`` compressed."""
    return zlib.decompress(content).decode("utf-8", "surrogatepass")


def digest_of(*parts: str | bytes) -> str:
    """Return a digest of texts and bytes."""
    digest = hashlib.blake2b(digest_size=16)
    for part in parts:
        content = part if isinstance(part, bytes) else part.encode("utf-8", "surrogatepass")
        # A part may hold any byte, so its length marks its end.
        digest.update(f"{len(content)}\0".encode() + content)
    return digest.hexdigest()
