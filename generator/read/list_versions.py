"""Reads the earlier versions of a list of persons from the private repository's history.

A list's *commitment* is its salted hash, which is public. A commitment *binds* the version that has that
hash. A list is *sealed* once it has a salt and a commitment, and *forgotten* if only its commitment remains.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from functools import cached_property
from hashlib import sha256
from pathlib import Path

from generator.core.config.county_config import CountyConfig
from generator.core.config.folder_names import in_own_folder
from generator.core.git.cat_file import BlobReader
from generator.core.git.file_versions import FileRevision, file_changes
from generator.core.git.run_git import git_output
from generator.core.values.erased_marks import has_erased_mark
from generator.core.values.list_commitment import ListCommitment
from generator.core.values.resource import Resource
from generator.read.folders.stored_files import SALT_SUFFIX, record_key
from generator.read.package_reader import PackageReader


class ListVersions:
    """The committed versions of a county's lists. A version from before a deletion is never read."""

    def __init__(self, config: CountyConfig, reader: PackageReader) -> None:
        self._config = config
        self._reader = reader
        self._changes: dict[str, list[FileRevision]] = {}

    def bound_by(self, resource: Resource, commitment: ListCommitment) -> Resource | None:
        """Return the version of a list that matches ``commitment``; None if it is not available."""
        resource = replace(resource, private_list=resource.private_list._replace(commitment=commitment))
        if resource.private_list.is_forgotten or not resource.private_list.salt:
            return None
        if not resource.is_held_back and commitment.binds(resource.table, resource.private_list.salt):
            return resource
        for version in self.versions(resource):
            if not version.is_held_back and commitment.binds(version.table, version.private_list.salt):
                # A value that was erased from the present file must not come back.
                return version if _erasures(version) >= _erasures(resource) else None
        return None

    def versions(self, resource: Resource) -> Iterator[Resource]:
        """Yield the versions of a list, newest first, each with today's commitment and salt."""
        for _commit, content in self._contents(resource):
            yield self._reader.read_version(resource, content)

    def before_sealing(self, resource: Resource) -> Resource | None:
        """Return the last version that was committed while the list had no salt."""
        village = self.folder_of(resource).parent
        salt = f"{resource.item.name}/{resource.stem}{SALT_SUFFIX}"
        for commit, content in self._contents(resource):
            listed = git_output(village, "ls-tree", "-r", "-z", "--name-only", commit) or ""
            if salt not in map(in_own_folder, listed.split("\0")):
                unsalted = replace(resource, private_list=resource.private_list._replace(salt=""))
                return self._reader.read_version(unsalted, content)
        return None

    def content_of(self, version: Resource) -> bytes:
        """Return the bytes of one of a list's ``versions``."""
        contents = (content for _commit, content in self._contents(version))
        return next(content for content in contents if sha256(content).hexdigest() == version.sha256)

    def is_committed(self, resource: Resource) -> bool:
        """Return whether the list's file is committed to the private repository as it is on disk."""
        if not self.changes(resource):
            return False
        name = f":(literal){Path(resource.path).name}"
        return git_output(self.folder_of(resource), "status", "--porcelain", "--", name) == ""

    def was_deleted(self, resource: Resource) -> bool:
        """Return whether the list was deleted at some time before its present file was added."""
        return any(not change.blob for change in self.changes(resource))

    def changes(self, resource: Resource) -> list[FileRevision]:
        """Return the commits that wrote or deleted the list, under any of its names, newest first."""
        if resource.private_list.is_forgotten or not self._has_own_repository:
            return []
        if resource.path not in self._changes:
            key = f"{resource.item.name}/{resource.stem}"
            self._changes[resource.path] = file_changes(self.folder_of(resource).parent, key, record_key)
        return self._changes[resource.path]

    def _contents(self, resource: Resource) -> Iterator[tuple[str, bytes]]:
        for change in self.changes(resource):
            if not change.blob:
                return
            with BlobReader(self.folder_of(resource)) as blobs:
                content = blobs.read(change.blob)
            if content is not None:
                yield change.commit, content

    def folder_of(self, resource: Resource) -> Path:
        """Return the folder of a list's file."""
        private = self._config.settings.private_content
        assert private is not None  # the list was read from this folder
        return private / resource.village.folder / Path(resource.path).parent.name

    @cached_property
    def _has_own_repository(self) -> bool:
        return private_repository(self._config.root, self._config.settings.private_content) is not None


def _erasures(version: Resource) -> int:
    return sum(has_erased_mark(text) for column in version.table.texts.values() for text in column)


def private_repository(public: Path, private: Path | None) -> Path | None:
    """Return the top folder of the repository around ``private``, unless it also holds ``public``."""
    if private is None:
        return None
    private = private.resolve()
    top = next((folder for folder in (private, *private.parents) if (folder / ".git").exists()), None)
    return None if top is None or public.resolve().is_relative_to(top) else top
