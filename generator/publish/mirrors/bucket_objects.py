"""The headers with which a release's files are uploaded to a bucket, and the order of the uploads."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path

from generator.core.language import _
from generator.core.values.finding import SetupError
from generator.publish.serving_rules import (
    MEDIA_TYPES,
    NO_STORE,
    REVALIDATE,
    TEXT_TYPES,
    caching_rules,
)
from generator.publish.storage.precompress import gzipped, is_worth_compressing, without_copies

# The prefix of our bookkeeping objects, which are not part of the site.
BOOKKEEPING = ".cunwu/"
# Workers stage objects here; the publication copies them to their keys.
STAGED = f"{BOOKKEEPING}staged/"

_KIND_OF = {ending: kind for kind, endings in MEDIA_TYPES.items() for ending in endings}
# Files that only browsers load are uploaded compressed; downloads are uploaded as they are.
_PACKED = frozenset({"html", "css", "js", "svg"})


@dataclass(frozen=True, slots=True)
class BucketObject:
    """An object to upload: its key, the SHA-256 of its uncompressed content, and its headers."""

    key: str
    source: Path
    digest: str
    # The Content-Type and the Cache-Control header, and whether the content is uploaded gzipped.
    kind: str
    caching: str
    is_packed: bool

    @property
    def upload_digest(self) -> str:
        """Return a digest of content and headers, by which objects are compared."""
        identity = f"{self.kind}\n{self.caching}\n{self.is_packed}\n{self.digest}"
        return hashlib.sha256(identity.encode()).hexdigest()

    @property
    def step(self) -> int:
        """Return the upload phase: 0 for assets and data, 1 for pages, 2 for root files like the manifest."""
        if self.key.count("/") == 0 and not self.key.endswith(".html"):
            return 2
        return 1 if self.key.endswith(".html") else 0

    @property
    def is_temporary(self) -> bool:
        """Return whether the object belongs to a list of persons, which is public only for a limited time."""
        return self.caching == NO_STORE

    def content(self) -> bytes:
        """Return the bytes to upload; raises SetupError where the file does not match its digest."""
        content = self.source.read_bytes()
        if hashlib.sha256(content).hexdigest() != self.digest:
            raise SetupError(
                _("the file does not match the manifest and was not uploaded; build and publish again"),
                file=self.key,
            )
        return gzipped(content) if self.is_packed else content


@dataclass(frozen=True, slots=True)
class Headers:
    """Chooses the headers with which a file is uploaded."""

    rules: tuple[tuple[re.Pattern[str], str], ...]

    @classmethod
    def of(cls, list_pattern: str) -> Headers:
        """Return a county's header rules; ``list_pattern`` matches the pages that must not be cached."""
        return cls(tuple((re.compile(pattern), rule) for pattern, rule in caching_rules(list_pattern)))

    @property
    def rules_text(self) -> str:
        """Return all the rules as text, so that a change of rules changes the villages' digests."""
        rules = [(pattern.pattern, rule) for pattern, rule in self.rules]
        return repr((rules, sorted(_KIND_OF.items()), sorted(TEXT_TYPES), sorted(_PACKED), REVALIDATE))

    def kind(self, path: str) -> str:
        """Return the Content-Type of the file at ``path``."""
        kind = _KIND_OF.get(path.rpartition(".")[2], "application/octet-stream")
        return f"{kind}; charset=utf-8" if kind in TEXT_TYPES else kind

    def caching(self, path: str) -> str:
        """Return the Cache-Control value for the file at ``path``."""
        return next((rule for pattern, rule in self.rules if pattern.search(f"/{path}")), REVALIDATE)


def is_put_packed(path: str) -> bool:
    """Return whether the file at ``path`` is uploaded compressed, unless it is short."""
    return path.rpartition(".")[2] in _PACKED


def objects_of(
    folder: Path, paths: Iterable[str], digests: Mapping[str, str], headers: Headers
) -> dict[str, BucketObject]:
    """Return the objects to upload, by key, for ``paths`` in ``folder``, skipping .gz and .br copies.

    Pages and their assets are compressed on the way, because a bucket compresses nothing itself.
    ``digests`` come from the manifests; only files without a digest are read here.
    """
    objects = {}
    for path in without_copies(paths):
        source = folder / path
        is_packed = is_put_packed(path) and is_worth_compressing(path, source.stat().st_size)
        digest = digests.get(path) or hashlib.sha256(source.read_bytes()).hexdigest()
        objects[path] = BucketObject(
            path, source, digest, headers.kind(path), headers.caching(path), is_packed
        )
    return objects


@dataclass(frozen=True, slots=True)
class SyncPlan:
    """The changes to a bucket: objects to upload, step by step, and keys to delete."""

    steps: tuple[tuple[BucketObject, ...], ...]
    gone: tuple[str, ...]
    # The number of objects that are up to date.
    same: int


def plan(wanted: Mapping[str, BucketObject], known: Mapping[str, str]) -> SyncPlan:
    """Return the uploads and deletions that turn our objects, ``known`` by digest, into ``wanted``."""
    new = [upload for key, upload in sorted(wanted.items()) if known.get(key) != upload.upload_digest]
    steps = tuple(tuple(upload for upload in new if upload.step == step) for step in range(3))
    gone = tuple(sorted(key for key in known if key not in wanted and not key.startswith(BOOKKEEPING)))
    return SyncPlan(steps, gone, len(wanted) - len(new))
