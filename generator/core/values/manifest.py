"""Manifests: the SHA-256 of every published file, and a root hash over all of them.

A site has one manifest for each of its sections ("parts"), such as a village. A manifest's "facts" are its
metadata, as text keys and values.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from generator.core.values.merkle import leaf_of, root_over
from generator.core.values.site import File

NAME = "manifest.json"
# The metadata key and value that mark a site whose corrections come from a shallow git history.
HISTORY = "history"
SHALLOW = "shallow"
# The metadata key that lists the villages that failed to build.
UNBUILT = "unbuilt"
# The metadata key that lists what a release keeps from the previous one because of an error.
KEPT = "kept"
# The metadata key that lists the folders of the villages that a rollback holds.
HELD = "held"
# The metadata key for the digest of the privacy rules that every file of a pipeline's release passed.
RULES = "rules"
_FORMAT_VERSION = 1


class ManifestError(ValueError):
    """A manifest is unreadable, or its stated root does not match its entries."""


@dataclass(frozen=True, slots=True)
class Manifest:
    """What one part of a site holds: ``files`` by their path below the site's top, each with its SHA-256.

    The site's ``facts`` say what it was built from (as-of date, engine, source commit). A village's ``facts``
    give the address and day of each list page that was closed after publication. ``parts`` are the roots of
    other manifests by their path. No manifest holds its own digest.
    """

    files: dict[str, str]
    parts: Mapping[str, str] = field(default_factory=dict)
    facts: Mapping[str, str] = field(default_factory=dict)

    @property
    def root(self) -> str:
        """Return the root (hex) of the Merkle tree over facts, parts and files, by their paths."""
        facts_json = json.dumps(dict(sorted(self.facts.items())), ensure_ascii=False).encode()
        facts = [("", hashlib.sha256(facts_json).hexdigest())] if self.facts else []
        return merkle_root([*facts, *self.parts.items(), *self.files.items()])

    def named(self, fact: str) -> list[str]:
        """Return the names that ``fact`` lists, one a line."""
        return self.facts[fact].split("\n") if self.facts.get(fact) else []

    def content(self, root_hash: str = "") -> bytes:
        """Return the bytes of the manifest file; pass ``root_hash`` where it is already computed."""
        fields = {"form": str(_FORMAT_VERSION)}
        if self.facts:
            fields["made"] = _lines(self.facts)
        fields["root"] = json.dumps(root_hash or self.root)
        if self.parts:
            fields["parts"] = _lines(self.parts)
        fields["files"] = _lines(self.files)
        body = ",\n".join(f'"{name}": {value}' for name, value in fields.items())
        return f"{{\n{body}\n}}\n".encode()


def _lines(table: Mapping[str, str]) -> str:
    """Return ``table`` as JSON, sorted, one key per line; ``indent`` would use the slow Python encoder."""
    text = json.dumps(dict(sorted(table.items())), ensure_ascii=False, separators=(",\n", ": "))
    return f"{{\n{text[1:-1]}\n}}" if table else text


def manifest_of(files: Iterable[File]) -> Manifest:
    """Return the manifest of one part, from its finished files."""
    return Manifest({file.path: file.sha256 or hashlib.sha256(file.content).hexdigest() for file in files})


def read_manifest(content: bytes) -> Manifest:
    """Return the manifest in ``content``; raises ManifestError if it is invalid or its root is wrong."""
    manifest, stated_root = _parse(content)
    if manifest.root != stated_root:
        raise ManifestError
    return manifest


def unverified_manifest(content: bytes) -> Manifest | None:
    """Return the manifest in ``content`` even if it was edited, as by a purge; None if it is not one."""
    try:
        return _parse(content)[0]
    except ManifestError:
        return None


def _parse(content: bytes) -> tuple[Manifest, object]:
    """Return the manifest in ``content`` and the root that it states; raises ManifestError."""
    try:
        fields = json.loads(content)
        form, stated = fields["form"], fields["root"]
        manifest = Manifest(fields["files"], fields.get("parts", {}), fields.get("made", {}))
    except (ValueError, KeyError, TypeError, AttributeError):
        raise ManifestError from None
    tables = (manifest.files, manifest.parts, manifest.facts)
    is_text = all(isinstance(table, dict) and _has_only_text(table) for table in tables)
    if form != _FORMAT_VERSION or not is_text:
        raise ManifestError
    return manifest, stated


def sound_manifest(content: bytes | None) -> Manifest | None:
    """Return the manifest in ``content``, None where it is missing or invalid."""
    try:
        return read_manifest(content) if content is not None else None
    except ManifestError:
        return None


def merkle_root(entries: Iterable[tuple[str, str]]) -> str:
    """Return the root (hex) over pairs of path and SHA-256; the order of the pairs does not matter."""
    return root_over(leaf_of(f"{path}\0{digest}".encode()) for path, digest in sorted(entries))


def _has_only_text(table: Mapping[object, object]) -> bool:
    return all(isinstance(key, str) and isinstance(value, str) for key, value in table.items())
