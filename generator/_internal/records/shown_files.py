"""Tells which bytes of a record the site has shown, according to the publication log."""

from __future__ import annotations

from functools import lru_cache
from pathlib import Path
from typing import NamedTuple

from generator._internal.model.frozen import frozen
from generator._internal.model.publication_log import read_log
from generator._internal.model.resource import Resource
from generator._internal.model.shown_records import ShownState, read_aspects


class _Shown(NamedTuple):
    """Name and SHA-256 of each version ``ever`` shown, and of each record's ``last`` unless withheld."""

    ever: set[tuple[str, str]]
    last: set[tuple[str, str]]
    online: dict[str, str]


@frozen
class ShownFiles:
    """The records that the ``log`` has as shown. It is read only when asked, which sound records never do."""

    log: Path

    def __contains__(self, resource: object) -> bool:
        return isinstance(resource, Resource) and (_name(resource.path), resource.sha256) in self._read().ever

    def was_last(self, resource: Resource) -> bool:
        """Return whether the record's page showed these very bytes when it last had one."""
        if online := self.online(resource.path):
            return online == resource.sha256
        return (_name(resource.path), resource.sha256) in self._read().last

    def online(self, path: str) -> str:
        """Return the SHA-256 of the version that is on the site; "" if none is."""
        return self._read().online.get(path, "")

    def _read(self) -> _Shown:
        if not self.log.is_file():
            return _Shown(set(), set(), {})
        stat = self.log.stat()
        return _shown(self.log, stat.st_size, stat.st_mtime_ns)


def _name(path: str) -> str:
    """Return village, item and file, which stay the same when a village moves to another township."""
    return "/".join(path.split("/")[-3:])


@lru_cache(maxsize=1)
def _shown(log: Path, *_version: int) -> _Shown:
    digests: dict[str, str | None] = {}
    aspects: dict[str, str | None] = {}
    last: dict[str, str] = {}
    ever = set()
    for entry in read_log(log.read_bytes())[0]:
        changed = {
            f"{folder}/{name}": text for folder, of in entry.shown.items() for name, text in of.items()
        }
        digests |= entry.changes
        aspects |= changed
        for path in {*entry.changes, *changed}:
            digest, text = digests.get(path), aspects.get(path)
            if digest and text and read_aspects(text).get("state") != ShownState.HELD:
                ever.add((_name(path), digest))
                last[path] = digest
            elif text:
                last.pop(path, None)
    return _Shown(
        ever,
        online={path: digest for path, digest in last.items() if aspects[path]},
        last={(_name(path), digest) for path, digest in last.items()},
    )
