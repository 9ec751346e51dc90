"""Holds millions of paths in little memory."""

from __future__ import annotations

import zlib
from collections.abc import Iterable, Iterator
from itertools import islice

_BATCH = 4096


class PackedPaths:
    """A compressed list of paths, which can be iterated any number of times."""

    def __init__(self, paths: Iterable[str] = ()) -> None:
        self._batches: list[bytes] = []
        self.extend(paths)

    def extend(self, paths: Iterable[str]) -> None:
        """Add ``paths``, which need not be UTF-8."""
        waiting = iter(paths)
        while batch := list(islice(waiting, _BATCH)):
            self._batches.append(zlib.compress("\0".join(batch).encode("utf-8", "surrogatepass"), 1))

    def __iter__(self) -> Iterator[str]:
        for batch in self._batches:
            yield from zlib.decompress(batch).decode("utf-8", "surrogatepass").split("\0")
