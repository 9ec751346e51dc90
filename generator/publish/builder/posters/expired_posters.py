"""Deletes posters with personal names once their display period has ended."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator
from contextlib import suppress
from datetime import date
from pathlib import Path

from generator.core.system.atomic_write import write_unflushed
from generator.publish.builder.build_paths import BuildPaths
from generator.publish.builder.config_cache import current_config
from generator.publish.display_periods import PublicationRegisters

# A JSON file in the posters' folder: path to SHA-256 for each poster of a list ("" if it has no names).
NOTE = ".lists"


def note_poster(root: Path, path: Path, *, has_names: bool) -> None:
    """Record that a poster of a list of persons was written to ``path``, so that it can be deleted later."""
    notes = _notes(root) | {str(path.resolve()): _sha256(path) if has_names else ""}
    write_unflushed(BuildPaths.below(root).posters / NOTE, json.dumps(notes, sort_keys=True).encode())


def clear_posters(root: Path, today: date) -> Iterator[Path]:
    """Delete and yield the posters with names whose display period has ended, according to the register.

    An unrecorded poster in the default folder is assumed to have names, because earlier releases recorded
    none.
    """
    notes = _notes(root)
    usual = {str(path.resolve()) for path in BuildPaths.below(root).posters.glob("*.pdf")}
    paths = [Path(name) for name in sorted(usual | set(notes)) if notes.get(name) != ""]
    paths = [path for path in paths if path.is_file()]
    if not paths:
        return
    config = current_config(root)
    registers = PublicationRegisters(config)
    for path in paths:
        # Outside the default folder, leave a file alone if someone has overwritten it since.
        is_ours = str(path) in usual or _sha256(path) == notes[str(path)]
        # The file name ends in the paper size, such as "-a4", which is cut off.
        if is_ours and _is_over(path.stem.rpartition("-")[0], registers, today):
            path.unlink()
            yield path


def _is_over(name: str, registers: PublicationRegisters, today: date) -> bool:
    """Return whether the poster ``name`` (slug-item-stem) is of a list with no current or future display.

    The result is False if the list reveals no less after its display period than during it.
    """
    for item in registers.config.catalogue.latest():
        slug, separator, file_stem = name.partition(f"-{item.name}-")
        if separator and item.is_private:
            span = registers.spans(slug, date.max).get((item.name, file_stem))
            has_ended = span is None or span[1] < today
            return has_ended and registers.hides_more(item.name, file_stem, is_displayed=True)
    return False


def _notes(root: Path) -> dict[str, str]:
    with suppress(OSError, ValueError, TypeError):
        return dict(json.loads((BuildPaths.below(root).posters / NOTE).read_bytes()))
    return {}


def _sha256(path: Path) -> str:
    return hashlib.sha256(path.read_bytes()).hexdigest()
