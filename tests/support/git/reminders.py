"""Asks the commit hook's reminder about a county, without the time that a real publication takes."""

from __future__ import annotations

import hashlib
from datetime import UTC, date, datetime
from pathlib import Path

from generator.core.config.county_config import load_config
from generator.core.values.publication_log import NAME, START, LogEntry, LogKind
from generator.publish.review.staged_corrections import unexplained_corrections
from generator.read.folders.find_files import walk_county
from generator.read.folders.stored_files import record_stem
from generator.read.stems.standing_files import logged_path

_DAY = date(2026, 4, 1)


def log_as_published(root: Path) -> None:
    """Write a publication log by which every village's files are online as they are on disk."""
    digests = {}
    shown: dict[str, dict[str, str | None]] = {}
    for file in filter(Path.is_file, root.glob("content/*/*/**/*")):
        path = logged_path(root, file.relative_to(root).as_posix())
        digests[path] = hashlib.sha256(file.read_bytes()).hexdigest()
        if record_stem(path):
            folder, item, name = path.rsplit("/", 2)
            shown.setdefault(folder, {})[f"{item}/{name}"] = "cells=0"
    moment = datetime(2026, 4, 1, tzinfo=UTC)
    entry = LogEntry(1, START, LogKind.PUBLICATION, moment, _DAY, "0.7.0", START, digests, shown=shown)
    (root / NAME).parent.mkdir(exist_ok=True)
    (root / NAME).write_bytes(entry.line() + b"\n")


def reminded_of(root: Path) -> list[str]:
    """Return the stems of the staged files for which the hook would ask a reason."""
    config = load_config(root)
    return [Path(path).stem for path in unexplained_corrections(config, walk_county(config), _DAY)]
