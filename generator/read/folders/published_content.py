"""Finds the bytes of a record's last published version in git."""

from __future__ import annotations

from generator.core.config.county_config import CountyConfig
from generator.core.config.folder_names import in_own_folder
from generator.core.git.file_versions import CommittedFile, committed_file
from generator.core.values.resource import Resource
from generator.read.folders.shown_files import ShownFiles
from generator.read.folders.stored_files import search_keys


def published_content(resource: Resource, shown: ShownFiles, config: CountyConfig) -> bytes | None:
    """Return the content of the ``published_file``."""
    file = published_file(resource, shown, config)
    return file.content if file else None


def published_file(resource: Resource, shown: ShownFiles, config: CountyConfig) -> CommittedFile | None:
    """Return the last published version; None if there is none, or git lacks it, as after an erasure."""
    digest = shown.last(resource)
    folder = config.settings.content
    path = resource.unique_path if resource.is_named_freely else resource.path
    below = in_own_folder(path).removeprefix(f"{config.display_path(folder)}/")
    return committed_file(folder, below, digest, search_keys) if digest else None
