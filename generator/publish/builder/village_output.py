"""Finds the files that earlier builds left of a village, and checks them against its manifest."""

from __future__ import annotations

import hashlib
import os
from collections.abc import Iterable
from pathlib import Path

from generator.core.values.manifest import Manifest, sound_manifest
from generator.publish.builder.jobs import manifest_path


def manifest_at(path: Path) -> Manifest:
    """Return the manifest in a file, an empty one where the file is missing or damaged."""
    try:
        return sound_manifest(path.read_bytes()) or Manifest({})
    except OSError:
        return Manifest({})


def village_files(output: Path, slug: str, languages: Iterable[str]) -> set[str]:
    """Return a village's files below ``output``: those in its folders and those that its manifest names.

    Both are needed. Only the folders show files left by a killed build, and only the manifest lists the pages
    of a language that has since been switched off.
    """
    names = set(manifest_at(output / manifest_path(slug)).files)
    for top_folder in (slug, *(f"{language}/{slug}" for language in languages)):
        for folder, _folders, files in os.walk(output / top_folder):
            below = Path(folder).relative_to(output).as_posix()
            names.update(f"{below}/{name}" for name in files)
    return names


def matches_manifest(output: Path, slug: str, names: set[str], root_hash: str) -> bool:
    """Return whether the village's files ``names`` exactly match the manifest with ``root_hash``."""
    manifest = manifest_at(output / manifest_path(slug))
    if manifest.root != root_hash or names != {*manifest.files, manifest_path(slug)}:
        return False
    try:
        return all(_sha256(output / name) == sha256 for name, sha256 in manifest.files.items())
    except OSError:
        return False


def _sha256(path: Path) -> str:
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()
