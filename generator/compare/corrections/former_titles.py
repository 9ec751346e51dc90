"""Adds to each correction all former titles of its file, since a title may tie a payee to illness or welfare.

The log identifies a file only by its period. A clerk who removes such a text also renames the file, so the
current name is not enough.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from generator.compare.changes.rows.file_diff import FileChanges
from generator.compare.corrections.correction_kinds import Correction
from generator.compare.versions.timeline import Timeline
from generator.privacy.extractors.titles import name_title
from generator.read.folders.stored_files import record_key


def with_former_titles(corrections: Iterable[Correction], timeline: Timeline) -> tuple[Correction, ...]:
    """Return ``corrections``, each with the titles of all files of its item and period."""
    corrections = tuple(corrections)
    titles = _titles_by_period(timeline) if corrections else {}
    titled = []
    for correction in corrections:
        if record_titles := titles.get(_period_of(correction.path)):
            changes = _with_titles(correction.changes, record_titles)
            gone = _with_titles(correction.gone, record_titles)
            titled.append(replace(correction, changes=changes, gone=gone))
        else:
            titled.append(correction)
    return tuple(titled)


def _titles_by_period(timeline: Timeline) -> dict[str, set[str]]:
    titles: dict[str, set[str]] = {}
    for path, versions in timeline.by_path.items():
        names = {version.path for version in versions}
        for name in filter(name_title, names):
            for period in {_period_of(path), _period_of(name)}:
                titles.setdefault(period, set()).add(name_title(name))
    return titles


def _period_of(path: str) -> str:
    """Return a record's item and period. Rows move between the files of one period."""
    folder, _slash, stem = record_key(path).rpartition("/")
    return f"{folder.rpartition('/')[2]}/{stem.partition('--')[0]}"


def _with_titles(changes: FileChanges, titles: set[str]) -> FileChanges:
    tables = (replace(table, titles=tuple(sorted(titles.union(table.titles)))) for table in changes.tables)
    return replace(changes, tables=tuple(tables)) if changes.tables else changes
