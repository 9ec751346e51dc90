"""The index that a bucket keeps of its objects: a small root, and one part for each village."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from generator.model.manifest import NAME as MANIFEST
from generator.publish.bucket_objects import OWN

INDEX = f"{OWN}objects.json"
_PARTS = f"{OWN}objects/"
# Format 2 lists the objects of all villages in the root.
_WHOLE_FORM, _FORM = 2, 3


@dataclass(frozen=True, slots=True)
class IndexedVillage:
    """A village in the index: its digest (``seal``, "" during an upload) and its number of objects."""

    seal: str
    count: int


@dataclass(frozen=True, slots=True)
class BucketIndex:
    """The root of the index: the digest of each portal object, and the villages by manifest path.

    A digest is "" where the bucket's content is uncertain.
    """

    objects: Mapping[str, str] = field(default_factory=dict)
    parts: Mapping[str, IndexedVillage] = field(default_factory=dict)

    def content(self) -> bytes:
        """Return the root as it is stored in the bucket."""
        parts = {part: [village.seal, village.count] for part, village in sorted(self.parts.items())}
        return _json_bytes({"form": _FORM, "objects": dict(sorted(self.objects.items())), "parts": parts})


def read_root(content: bytes) -> BucketIndex | None:
    """Parse the root of an index; None where it is damaged or of another format."""
    try:
        stored = json.loads(content)
        if stored["form"] != _FORM:
            return None
        parts = {
            str(part): IndexedVillage(str(seal), int(count))
            for part, (seal, count) in stored["parts"].items()
        }
        return BucketIndex(_digests(stored["objects"]), parts)
    except (ValueError, KeyError, TypeError, AttributeError):
        return None


def read_index_v2(content: bytes) -> dict[str, str] | None:
    """Return the object digests in an index of format 2; None where it is not one."""
    return _read(content, _WHOLE_FORM)


def index_of_part(marks: Mapping[str, str]) -> bytes:
    """Return a village's part of the index: its objects' digests, "" for those being uploaded."""
    return _json_bytes({"form": _FORM, "objects": dict(sorted(marks.items()))})


def read_part(content: bytes) -> dict[str, str] | None:
    """Return the digests of a village's objects; None where they cannot be read."""
    return _read(content, _FORM)


def place_of_part(part: str) -> str:
    """Return the key of the index part for the village whose manifest is ``part``."""
    return f"{_PARTS}{part.removesuffix(f'/{MANIFEST}')}.json"


def by_parts(
    marks: Mapping[str, str], parts: Mapping[str, Iterable[str]]
) -> tuple[dict[str, str], dict[str, dict[str, str]]]:
    """Split the digests ``marks`` into the portal's and each village's; ``parts`` name the villages' keys.

    A key that no village names counts as the portal's, and is deleted with the portal's stale objects.
    """
    part_of = {key: part for part, keys in parts.items() for key in keys}
    villages: dict[str, dict[str, str]] = {part: {} for part in parts}
    portal: dict[str, str] = {}
    for key, digest in marks.items():
        if not key.startswith(OWN):
            (villages[part_of[key]] if key in part_of else portal)[key] = digest
    return portal, villages


def _read(content: bytes, form: int) -> dict[str, str] | None:
    try:
        stored = json.loads(content)
        return _digests(stored["objects"]) if stored["form"] == form else None
    except (ValueError, KeyError, TypeError, AttributeError):
        return None


def _digests(table: Mapping[str, str]) -> dict[str, str]:
    return {str(key): str(digest) for key, digest in table.items()}


def _json_bytes(stored: Mapping[str, object]) -> bytes:
    return json.dumps(stored, indent=0).encode("ascii") + b"\n"
