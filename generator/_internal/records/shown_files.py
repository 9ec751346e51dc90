"""Tells whether the site has shown a record with these very bytes, according to the publication log."""

from __future__ import annotations

from functools import lru_cache
from pathlib import Path

from generator._internal.model.frozen import frozen
from generator._internal.model.publication_log import read_log
from generator._internal.model.resource import Resource
from generator._internal.model.shown_records import ShownState, read_aspects


@frozen
class ShownFiles:
    """The records that the ``log`` has as shown. It is read only when asked, which sound records never do."""

    log: Path

    def __contains__(self, resource: object) -> bool:
        if not isinstance(resource, Resource) or not self.log.is_file():
            return False
        stat = self.log.stat()
        return (_name(resource.path), resource.sha256) in _shown(self.log, stat.st_size, stat.st_mtime_ns)


def _name(path: str) -> str:
    """Return village, item and file, which stay the same when a village moves to another township."""
    return "/".join(path.split("/")[-3:])


@lru_cache(maxsize=1)
def _shown(log: Path, *_version: int) -> frozenset[tuple[str, str]]:
    digests: dict[str, str | None] = {}
    aspects: dict[str, str | None] = {}
    shown = set()
    for entry in read_log(log.read_bytes())[0]:
        changed = {
            f"{folder}/{name}": text for folder, of in entry.shown.items() for name, text in of.items()
        }
        digests |= entry.changes
        aspects |= changed
        for path in {*entry.changes, *changed}:
            digest, text = digests.get(path), aspects.get(path)
            if digest and text and read_aspects(text).get("state") != ShownState.HELD:
                shown.add((_name(path), digest))
    return frozenset(shown)
