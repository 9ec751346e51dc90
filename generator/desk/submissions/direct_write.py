"""Writes files that no reviewer signs straight onto the main branches."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

from generator.core.config.catalogue.county_words import FILE as SETTINGS
from generator.core.config.county_language import in_county_language
from generator.core.git.repository import CommitAuthor, GitRefusedError
from generator.core.language import _
from generator.desk.submissions.journal import move_or_refuse, note_files, write_files
from generator.desk.submissions.record_roots import RecordRoots
from generator.importer.staging.import_target import is_outside


def write_directly(
    record_roots: RecordRoots, files: Mapping[Path, bytes | None], subject: str, author: CommitAuthor
) -> None:
    """Write records, mappings or settings, None deleting one, and commit them where git keeps them."""
    real = {record_roots.real(path): content for path, content in files.items()}
    for path in real:
        is_foreign = path != record_roots.root / SETTINGS and all(
            is_outside(path, base) for base in record_roots.content_roots()
        )
        if path.is_symlink() or (is_foreign and not record_roots.is_mapping(path)):
            raise GitRefusedError(_("{path} is not in this county's folder").format(path=path.name))
    unversioned = {
        path: content for path, content in real.items() if record_roots.of(path).repository is None
    }
    note_files(record_roots, unversioned)
    subject = in_county_language(record_roots.root, subject)
    moved = []
    # The journal expects the main repository to move last, and files to be written after all refs have moved.
    for root in reversed(record_roots.all()):
        root_files = {
            root.name(path): content for path, content in real.items() if record_roots.of(path) == root
        }
        if root_files and (repository := root.repository) is not None:
            branch = repository.branch()
            tip = repository.tip(branch)
            commit = repository.commit(tip, root_files, f"{subject}\n", author, parents=(tip,))
            move_or_refuse(repository, [(branch, commit, tip)])
            moved.append((repository, list(root_files), tip))
    write_files(unversioned)
    for repository, names, tip in moved:
        repository.follow(names, tip)
