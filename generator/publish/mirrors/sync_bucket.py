"""Uploads a release to a bucket, reading only the villages that changed.

The bucket holds an index of its objects' digests: a root file, and one file per village. ``part`` is the path
of a village's manifest, and identifies the village.
"""

from __future__ import annotations

import hashlib
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path

from generator.core.language import _
from generator.core.values.finding import SetupError
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.manifest import Manifest
from generator.publish.mirrors.bucket_client import THREADS, Bucket, put_object, staged_key
from generator.publish.mirrors.bucket_index import (
    INDEX,
    UNCERTAIN,
    BucketIndex,
    IndexedVillage,
    by_parts,
    index_key_of,
    index_of_part,
    read_index_v2,
    read_part,
    read_root,
    village_digest,
)
from generator.publish.mirrors.bucket_objects import (
    STAGED,
    BucketObject,
    Headers,
    SyncPlan,
    objects_of,
    plan,
)
from generator.publish.mirrors.bucket_ownership import BucketInventory, require_usable
from generator.publish.releases.stage_release import manifest_in, names_in, part_at
from generator.publish.storage.release_folders import own_files_below


@dataclass(frozen=True, slots=True)
class SyncResult:
    """What an upload did to a bucket's objects."""

    put: int
    gone: int
    same: int
    sent: int  # bytes
    staged: int  # the uploads that workers had staged, and that were only copied within the bucket
    touched: tuple[str, ...] = field(default=(), compare=False, repr=False)  # the uploaded and deleted keys


def mirror(folder: Path, bucket: Bucket, list_pattern: str, withheld: Container[str] = ()) -> SyncResult:
    """Replace our files in ``bucket`` with the release in ``folder``, and keep others; raises SetupError.

    ``list_pattern`` matches the pages that must not be cached. Assets go first, then the pages village by
    village, then the top files such as the manifest; stale objects are deleted last. An interrupted run
    leaves each page whole, old or new, and the next run resumes, because the index marks objects as uncertain
    before they change. An unchanged village is read neither here nor in the bucket.

    The villages' files in ``withheld`` are not uploaded, and outdated copies of them are deleted.
    """
    require_usable(bucket)
    manifest = manifest_in(folder)
    headers = Headers.of(list_pattern)
    reader = _IndexReader(bucket, headers)
    bucket_index, is_current = reader.root(folder, manifest)
    portal = objects_of(folder, own_files_below(folder), manifest.files, headers)
    village_digests = {
        manifest_path: village_digest(digest, headers) for manifest_path, digest in manifest.parts.items()
    }
    changed = [part for part, digest in village_digests.items() if not bucket_index.has_village(part, digest)]
    vanished = [manifest_path for manifest_path in bucket_index.parts if manifest_path not in village_digests]
    todo = plan(portal, bucket_index.objects)
    staged_keys = frozenset(bucket.keys(STAGED))
    with _uploader_for(bucket, staged_keys) as uploader:
        if is_current and not (changed or vanished or todo.gone or any(todo.steps)):
            bucket.remove(sorted(staged_keys))
            same = todo.same + sum(indexed.count for indexed in bucket_index.parts.values())
            return SyncResult(put=0, gone=0, same=same, sent=0, staged=0)
        _put_index(bucket, INDEX, _marked_uncertain(bucket_index, todo, [*changed, *vanished]).content())
        uploader.put(todo.steps[0])
        # The portal's former keys, which are deleted at the end.
        stray = set(todo.gone)
        villages = []
        for manifest_path in changed:
            wanted = _village_objects(folder, manifest_path, manifest.parts[manifest_path], headers)
            known = reader.village(bucket_index, manifest_path)
            village = _mirror_village(uploader, manifest_path, wanted, known, withheld)
            if village.count < len(wanted):
                # The next run must look at this village again, to upload what was withheld.
                village_digests[manifest_path] = ""
            villages.append(village.without_digests())
            # Do not delete a key that used to belong to the county's portal and now belongs to this village.
            stray -= village.key_digests.keys()
        for step in todo.steps[1:]:
            uploader.put(step)
        left = [
            _BucketVillage(manifest_path, {}, 0, tuple(reader.village(bucket_index, manifest_path)), 0)
            for manifest_path in vanished
        ]
        gone = _delete_stale(bucket, [*villages, *left], portal, stray)
    bucket.remove([index_key_of(manifest_path) for manifest_path in vanished])
    counts = {entry.part: IndexedVillage(village_digests[entry.part], entry.count) for entry in villages}
    indexed = {
        manifest_path: counts.get(manifest_path) or bucket_index.parts[manifest_path]
        for manifest_path in village_digests
    }
    portal_digests = {key: entry.upload_digest for key, entry in portal.items()}
    _put_index(bucket, INDEX, BucketIndex(portal_digests, indexed).content())
    bucket.remove(sorted(staged_keys))
    same = todo.same + sum(entry.same for entry in villages)
    same += sum(entry.count for manifest_path, entry in indexed.items() if manifest_path not in counts)
    touched = (*uploader.done, *gone)
    return SyncResult(len(uploader.done), len(gone), same, uploader.sent, uploader.staged, touched)


@dataclass(frozen=True, slots=True)
class _BucketVillage:
    """A village with ``count`` current objects in the bucket; the keys ``gone`` are still to be deleted."""

    part: str
    key_digests: Mapping[str, str]
    count: int
    gone: tuple[str, ...]
    same: int

    def without_digests(self) -> _BucketVillage:
        """Return a copy without the objects' hashes, to save memory across thousands of villages.

        A village with objects to delete is returned unchanged: its index is rewritten after the deletion.
        """
        return self if self.gone else replace(self, key_digests={})


@dataclass(slots=True)
class _Uploader:
    """Uploads objects in parallel and counts them; ``waiting`` are the keys of staged objects."""

    bucket: Bucket
    pool: ThreadPoolExecutor
    waiting: frozenset[str]
    done: list[str] = field(default_factory=list)
    sent: int = 0
    staged: int = 0

    def put(self, objects: Sequence[BucketObject]) -> None:
        """Upload ``objects``; raises SetupError at the first failure."""
        for size in self.pool.map(self._put, objects):
            self.sent += size
        self.done += [upload.key for upload in objects]
        self.staged += sum(staged_key(upload) in self.waiting for upload in objects)

    def _put(self, upload: BucketObject) -> int:
        if staged_key(upload) in self.waiting:
            self.bucket.copy(staged_key(upload), upload.key)
            return 0
        return put_object(self.bucket, upload, upload.key, upload.content())


@contextmanager
def _uploader_for(bucket: Bucket, waiting: frozenset[str]) -> Iterator[_Uploader]:
    with ThreadPoolExecutor(THREADS) as pool:
        try:
            yield _Uploader(bucket, pool, waiting)
        except SetupError:
            pool.shutdown(cancel_futures=True)
            raise


class _IndexReader:
    """Reads a bucket's index, and rebuilds what is lost of it. Only our own objects are returned."""

    def __init__(self, bucket: Bucket, headers: Headers) -> None:
        self._bucket = bucket
        self._headers = headers
        self._inventory = BucketInventory(bucket)

    def root(self, folder: Path, manifest: Manifest) -> tuple[BucketIndex, bool]:
        """Return the root of the index, and whether the bucket has it in the current format.

        An index of format 2, or the listing of a bucket that lost its index, is split by village once.
        """
        content = self._bucket.read(INDEX) or b""
        bucket_index = read_root(content)
        if bucket_index is not None:
            return replace(bucket_index, objects=self._own(bucket_index.objects)), True
        indexed = read_index_v2(content)
        if indexed is None:
            indexed = dict.fromkeys(self._inventory.files, "")
        village_keys = {part: [part, *names_in(folder / part)] for part in manifest.parts}
        portal, villages = by_parts(self._own(indexed), village_keys)
        parts = {}
        for part, key_digests in villages.items():
            if key_digests:
                _put_index(self._bucket, index_key_of(part), index_of_part(key_digests))
                parts[part] = IndexedVillage("", len(key_digests))
        self._bucket.remove(sorted({*self._inventory.village_indexes} - {*map(index_key_of, parts)}))
        return BucketIndex(portal, parts), False

    def village(self, bucket_index: BucketIndex, part: str) -> dict[str, str]:
        """Return the digests of the objects of the village whose manifest is ``part``."""
        if part not in bucket_index.parts:
            return {}
        indexed = read_part(self._bucket.read(index_key_of(part)) or b"")
        if indexed is None:
            slug = part.rpartition("/")[0]
            keys = (key for key in self._inventory.files if _is_below(slug, key.split("/"), bucket_index))
            indexed = dict.fromkeys(keys, "")
        return self._own(indexed)

    def _own(self, key_digests: Mapping[str, str]) -> dict[str, str]:
        """Return the entries that have a digest, and those without one that prove to be ours."""
        own_digests = {key: digest for key, digest in key_digests.items() if digest}
        proved = self._inventory.own_among(sorted(key_digests.keys() - own_digests.keys()), self._headers)
        return own_digests | dict.fromkeys(proved, UNCERTAIN)


def _marked_uncertain(
    bucket_index: BucketIndex, todo: SyncPlan, manifest_paths: Iterable[str]
) -> BucketIndex:
    """Return the index with the objects and the villages that are about to change marked as uncertain."""
    uploads = {upload.key: UNCERTAIN for step in todo.steps for upload in step}
    villages = dict(bucket_index.parts)
    for manifest_path in manifest_paths:
        count = villages[manifest_path].count if manifest_path in villages else 0
        villages[manifest_path] = IndexedVillage("", count)
    return BucketIndex({**bucket_index.objects, **uploads}, villages)


def _village_objects(folder: Path, part: str, digest: str, headers: Headers) -> dict[str, BucketObject]:
    """Return a village's objects; ``part`` is its manifest's path and ``digest`` the expected root hash."""
    manifest = part_at(folder / part)
    if manifest is None or manifest.root != digest:
        raise SetupError(
            _("the file does not match the manifest and was not uploaded; build and publish again"), file=part
        )
    digests = {**manifest.files, part: hashlib.sha256((folder / part).read_bytes()).hexdigest()}
    return objects_of(folder, digests, digests, headers)


def _mirror_village(
    uploader: _Uploader,
    part: str,
    objects: Mapping[str, BucketObject],
    indexed: dict[str, str],
    withheld: Container[str],
) -> _BucketVillage:
    """Upload those of a village's ``objects`` that differ from ``indexed`` and are not ``withheld``.

    Stale objects stay for now, marked as uncertain in the village's index.
    """
    bucket = uploader.bucket
    wanted = {
        key: upload
        for key, upload in objects.items()
        if key not in withheld or indexed.get(key) == upload.upload_digest
    }
    todo = plan(wanted, indexed)
    changing = [upload for step in todo.steps for upload in step]
    key_digests = {key: upload.upload_digest for key, upload in wanted.items()}
    stale = dict.fromkeys(todo.gone, UNCERTAIN)
    if changing:
        uncertain = dict.fromkeys((upload.key for upload in changing), UNCERTAIN)
        _put_index(bucket, index_key_of(part), index_of_part(indexed | uncertain))
        for step in todo.steps:
            uploader.put(step)
    if changing or stale:
        _put_index(bucket, index_key_of(part), index_of_part(key_digests | stale))
    return _BucketVillage(part, key_digests, len(key_digests), todo.gone, todo.same)


def _is_below(slug: str, names: Sequence[str], bucket_index: BucketIndex) -> bool:
    """Return whether a key is in a village's folder, directly or below a language's folder."""
    if names[0] == slug:
        return True
    return names[1:2] == [slug] and f"{names[0]}/{MANIFEST}" not in bucket_index.parts


def _delete_stale(
    bucket: Bucket,
    villages: Sequence[_BucketVillage],
    portal: Mapping[str, BucketObject],
    stray: Iterable[str],
) -> list[str]:
    """Delete the villages' stale objects and ``stray``, except keys in ``portal``; return their keys."""
    stale = {key for keys in (stray, *(village.gone for village in villages)) for key in keys} - portal.keys()
    bucket.remove(sorted(stale))
    for village in villages:
        if village.gone and village.key_digests:
            _put_index(bucket, index_key_of(village.part), index_of_part(village.key_digests))
    return sorted(stale)


def _put_index(bucket: Bucket, key: str, content: bytes) -> None:
    bucket.put(key, content, "application/json", "no-store")
