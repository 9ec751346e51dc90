"""The villages' summaries for the portal, kept compressed until a value is needed."""

from __future__ import annotations

import hashlib
import json
import sys
import zlib
from collections.abc import Iterable, Iterator, Mapping
from functools import lru_cache
from typing import Any

from generator._internal.model.village import Village

# These small values are needed often and stay in memory; the others are unpacked on each use.
_RESIDENT = {"slug": 0, "name": 1, "kind": 2, "township": 3, "closed": 4, "households": 5}
_SHARED = ("kind", "township")
_LARGE_TOWNSHIP = 64


def village_facts(village: Village) -> dict[str, Any]:
    """Return the part of a summary that comes from village.yaml."""
    is_closed = village.valid_to is not None
    values = (village.slug, village.name, village.kind, village.township, is_closed, village.households)
    return dict(zip(_RESIDENT, values, strict=True))


def pack_text(text: str) -> bytes:
    """Return ``text`` compressed; file names in it need not be UTF-8."""
    return zlib.compress(text.encode("utf-8", "surrogatepass"), 1)


def unpack_text(content: bytes) -> str:
    """Return the text that ``pack_text`` compressed."""
    return zlib.decompress(content).decode("utf-8", "surrogatepass")


class SummaryCache:
    """Unpacks summaries and keeps the latest, since the portal goes through a township several times."""

    def __init__(self) -> None:
        self._unpack = lru_cache(_LARGE_TOWNSHIP)(lambda content: json.loads(unpack_text(content)))

    def read(self, content: bytes) -> dict[str, Any]:
        """Return the summary that was packed as JSON into ``content``; it must not be changed."""
        summary: dict[str, Any] = self._unpack(content)
        return summary


class VillageSummary(Mapping[str, Any]):
    """One village's summary: a JSON object, most of it compressed.

    ``mark`` is a digest of the summary and of ``doubt`` (see PortalVillage). Passing the ``village`` that
    the summary was made from spares unpacking it.
    """

    __slots__ = ("_content", "_reader", "_resident", "mark")

    def __init__(
        self, content: bytes, reader: SummaryCache, doubt: str = "", village: Village | None = None
    ) -> None:
        self._content, self._reader = content, reader
        self.mark = hashlib.blake2b(content, digest_size=16).digest() + doubt.encode()
        facts = reader.read(content) if village is None else village_facts(village)
        self._resident = tuple(sys.intern(facts[key]) if key in _SHARED else facts[key] for key in _RESIDENT)

    def __getitem__(self, key: str) -> Any:
        place = _RESIDENT.get(key)
        return self._reader.read(self._content)[key] if place is None else self._resident[place]

    def __iter__(self) -> Iterator[str]:
        return iter(self._reader.read(self._content))

    def __len__(self) -> int:
        return len(self._reader.read(self._content))


def digest_of(*told: str | bytes) -> str:
    """Return a digest of texts and bytes; file names in them need not be UTF-8."""
    digest = hashlib.blake2b(digest_size=16)
    for part in told:
        content = part if isinstance(part, bytes) else part.encode("utf-8", "surrogatepass")
        # A part may hold any byte, so its length marks its end.
        digest.update(f"{len(content)}\0".encode() + content)
    return digest.hexdigest()


def digest_of_villages(setup: str, told: str, villages: Iterable[Mapping[str, Any]]) -> str:
    """Return a digest of the configuration's digest, a text, and the summaries of ``villages``."""
    return digest_of(setup, told, *map(_mark, villages))


def _mark(village: Mapping[str, Any]) -> bytes:
    # A summary without a digest would pass for unchanged.
    assert isinstance(village, VillageSummary), village
    return village.mark
