"""The format of a bucket's index, which stores the digest of every uploaded object.

The index has a root file and one file per village. ``part`` is the path of a village's manifest.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from generator.core.values.manifest import NAME as MANIFEST
from generator.publish.mirrors.bucket_objects import BOOKKEEPING, Headers

INDEX = f"{BOOKKEEPING}objects.json"
VILLAGE_INDEXES = f"{BOOKKEEPING}objects/"
# The digest of an object of ours whose content is unknown. An index may also have "" as an object's digest,
# which does not prove that the object is ours: older programs entered every file of the bucket that way.
UNCERTAIN = "?"
# In the older index format 2, the root file lists the objects of all villages.
_SINGLE_FILE_FORMAT = 2
_FORMAT = 3


@dataclass(frozen=True, slots=True)
class IndexedVillage:
    """A village in the index: its digest (``digest``, "" during an upload) and its number of objects."""

    digest: str
    count: int


@dataclass(frozen=True, slots=True)
class BucketIndex:
    """The root of the index: the digest of each portal object, and the villages by manifest path."""

    objects: Mapping[str, str] = field(default_factory=dict)
    parts: Mapping[str, IndexedVillage] = field(default_factory=dict)

    @property
    def is_complete(self) -> bool:
        """Return whether the last upload ran to its end, including its deletions."""
        if any(digest in ("", UNCERTAIN) for digest in self.objects.values()):
            return False
        return all(village.digest for village in self.parts.values())

    def has_village(self, part: str, digest: str) -> bool:
        """Return whether a village with this ``village_digest`` was uploaded whole."""
        return part in self.parts and self.parts[part].digest == digest

    def content(self) -> bytes:
        """Return the index's root file as it is stored in the bucket."""
        parts = {part: [village.digest, village.count] for part, village in sorted(self.parts.items())}
        return _json_bytes({"form": _FORMAT, "objects": dict(sorted(self.objects.items())), "parts": parts})


def village_digest(root: str, headers: Headers) -> str:
    """Return a digest of all that decides a village's objects: its manifest root and the header rules."""
    return hashlib.sha256(f"{headers.rules_text}\n{root}".encode()).hexdigest()


def read_root(content: bytes) -> BucketIndex | None:
    """Parse the root of an index; None where it is damaged or of another format."""
    try:
        stored = json.loads(content)
        if stored["form"] != _FORMAT:
            return None
        parts = {
            str(part): IndexedVillage(str(digest), int(count))
            for part, (digest, count) in stored["parts"].items()
        }
        return BucketIndex(_digests(stored["objects"]), parts)
    except (ValueError, KeyError, TypeError, AttributeError):
        return None


def read_index_v2(content: bytes) -> dict[str, str] | None:
    """Return the object digests in an index of format 2; None where it is not one."""
    return _read(content, _SINGLE_FILE_FORMAT)


def index_of_part(key_digests: Mapping[str, str]) -> bytes:
    """Return a village's part of the index: its objects' digests, by key."""
    return _json_bytes({"form": _FORMAT, "objects": dict(sorted(key_digests.items()))})


def read_part(content: bytes) -> dict[str, str] | None:
    """Return the digests of a village's objects; None where they cannot be read."""
    return _read(content, _FORMAT)


def index_key_of(part: str) -> str:
    """Return the key of the index part for the village whose manifest is ``part``."""
    return f"{VILLAGE_INDEXES}{part.removesuffix(f'/{MANIFEST}')}.json"


def by_parts(
    key_digests: Mapping[str, str], parts: Mapping[str, Iterable[str]]
) -> tuple[dict[str, str], dict[str, dict[str, str]]]:
    """Split ``key_digests`` into the portal's and each village's; ``parts`` name the villages' keys.

    A key that no village names counts as the portal's, and is deleted with the portal's stale objects.

    Bookkeeping objects, such as the index itself, are left out.
    """
    part_of = {key: part for part, keys in parts.items() for key in keys}
    villages: dict[str, dict[str, str]] = {part: {} for part in parts}
    portal: dict[str, str] = {}
    for key, digest in key_digests.items():
        if key.startswith(BOOKKEEPING):
            continue
        if key in part_of:
            villages[part_of[key]][key] = digest
        else:
            portal[key] = digest
    return portal, villages


def _read(content: bytes, format_version: int) -> dict[str, str] | None:
    try:
        stored = json.loads(content)
        return _digests(stored["objects"]) if stored["form"] == format_version else None
    except (ValueError, KeyError, TypeError, AttributeError):
        return None


def _digests(table: Mapping[str, str]) -> dict[str, str]:
    return {str(key): str(digest) for key, digest in table.items()}


def _json_bytes(stored: Mapping[str, object]) -> bytes:
    return json.dumps(stored, indent=0).encode("ascii") + b"\n"
