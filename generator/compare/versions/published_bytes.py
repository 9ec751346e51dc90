"""Reads the content of a published version, wherever in the git history its file was."""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import NamedTuple

from generator.compare.versions.public_versions import PublicVersion
from generator.compare.versions.timeline import Timeline
from generator.core.git.file_versions import committed_version
from generator.core.values.resource import Package
from generator.read.folders.stored_files import search_keys


class PublishedBytes(NamedTuple):
    """The sources of one village's versions. ``erased`` maps a purged version's SHA-256 to its new one."""

    root: Path
    package: Package
    timeline: Timeline
    read_blob: Callable[[str], bytes | None]
    erased: Mapping[str, str]

    def read(self, version: PublicVersion) -> bytes | None:
        """Return the content of ``version`` as any purge left it; None if this clone lacks it."""
        digest = self.erased.get(version.digest, version.digest)
        for resource in self.package.resources:
            if resource.sha256 == digest and resource.committed:
                return resource.committed
        for committed in reversed(self.timeline.of(version.path)):
            content = self.read_blob(committed.blob) if committed.blob else None
            if content is not None and hashlib.sha256(content).hexdigest() == digest:
                return content
        # The village's timeline lacks the files of a deleted village, and of a move that git did not detect.
        return committed_version(self.root, version.path, digest, search_keys)
