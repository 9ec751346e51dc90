"""Lets a worker upload a built village to the bucket's staging area, which no page links to."""

from __future__ import annotations

import hashlib
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from generator.core.language import _
from generator.core.values.finding import SetupError
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.manifest import Manifest, ManifestError, read_manifest, sound_manifest
from generator.publish.mirrors.bucket_client import Bucket, put_object, staged_key
from generator.publish.mirrors.bucket_objects import BucketObject, Headers, objects_of

_THREADS = 8


@dataclass(frozen=True, slots=True)
class StagingUploader:
    """Stages villages in the bucket at ``address`` ("s3://name/prefix"); can be sent to workers.

    Each object is stored under its digest until ``mirror`` copies it to its key. ``list_pattern`` matches the
    pages of lists of persons, which are public only for a limited time and are never staged.
    """

    address: str
    endpoint: str
    list_pattern: str

    def __call__(self, site: Path, slug: str) -> int:
        """Upload a village's new and changed files, except lists of persons, for staging; return how many.

        Raises SetupError where the bucket cannot be written to, and where a file is not as its manifest says.
        """
        bucket = _bucket_at(self.address, self.endpoint)
        headers = Headers.of(self.list_pattern)
        path = f"{slug}/{MANIFEST}"
        try:
            content = (site / path).read_bytes()
            digests = read_manifest(content).files
        except (OSError, ManifestError) as error:
            raise SetupError(_("There is no built site; first run cunwu build"), file=path) from error
        published = bucket.read(path)
        if published == content:
            return 0
        published_files = (sound_manifest(published) or Manifest({})).files
        new = {key: digest for key, digest in digests.items() if published_files.get(key) != digest}
        new[path] = hashlib.sha256(content).hexdigest()
        objects = objects_of(site, new, new, headers)
        uploads = [upload for upload in objects.values() if not upload.is_temporary]
        with ThreadPoolExecutor(_THREADS) as pool:
            try:
                return sum(1 for _size in pool.map(lambda upload: _stage_object(bucket, upload), uploads))
            except SetupError:
                pool.shutdown(cancel_futures=True)
                raise


@cache
def _bucket_at(address: str, endpoint: str) -> Bucket:
    """Return the bucket, once per process: creating a client costs more than listing a village's files."""
    return Bucket(address, endpoint)


def _stage_object(bucket: Bucket, upload: BucketObject) -> int:
    return put_object(bucket, upload, staged_key(upload), upload.content())
