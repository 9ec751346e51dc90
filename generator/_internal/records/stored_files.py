"""Finds the files of records, whose suffix may be in capitals or .yml."""

from __future__ import annotations

from pathlib import Path


def format_of(name: str) -> str:
    """Return a file's suffix as we spell it: "csv" for 2026-03.CSV, "yaml" for 2026.yml."""
    suffix = name.rpartition(".")[2].lower()
    return "yaml" if suffix == "yml" else suffix


def stored_files(folder: Path, suffix: str = "csv", pattern: str = "*.*") -> list[Path]:
    """Return the files of one format in ``folder``, sorted."""
    return sorted(path for path in folder.glob(pattern) if format_of(path.name) == suffix)


def stored_file(folder: Path, stem: str, suffix: str = "csv") -> Path:
    """Return the file of a record as its folder spells it, or the path that a new one gets."""
    usual = folder / f"{stem}.{suffix}"
    # Windows finds a file under either spelling, but git and the log know only one.
    found = (path for path in stored_files(folder, suffix) if path.stem == stem)
    return min(found, key=lambda path: path.name != usual.name, default=usual)
