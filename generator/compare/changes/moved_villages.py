"""Pairs the files of a village whose folder moved, and never those of two villages."""

from __future__ import annotations

from collections.abc import Mapping

from generator.compare.changes.snapshots import Snapshot
from generator.core.config.county_config import CountyConfig
from generator.read.folders.find_files import COUNTY, TOWNSHIP
from generator.read.folders.village_file import identifiers_in

_PLACE_FILES = ("/village.yaml", "/township.yaml")


def moves_within_villages(
    before: Snapshot, after: Snapshot, renamed: Mapping[str, str], config: CountyConfig
) -> dict[str, str]:
    """Map new paths to old ones. ``renamed`` are git's guesses, which rest on similar content alone."""
    moves = {new: old for new, old in renamed.items() if _owner(new, config) == _owner(old, config)}
    left = _places_only_in(before, after)
    if not left:
        return moves
    for file, identifiers in _places_only_in(after, before).items():
        former = next((old for old, known in left.items() if known & identifiers), None)
        if former is None:
            continue
        del left[former]
        folder = _records_folder(file)
        paths = (path for path in after.content_ids if path.startswith(folder))
        moves |= {path: _records_folder(former) + path.removeprefix(folder) for path in paths}
        moves[file] = former
    return moves


def _owner(path: str, config: CountyConfig) -> list[str]:
    """Return the folders of the township and the village that a file is in."""
    folders = path.removeprefix(f"{config.display_path(config.settings.content)}/").split("/")[:-1]
    # The county's own records are one folder deep, and all others are in "township/village".
    return folders[:1] if folders[:1] == [COUNTY] else folders[:2]


def _records_folder(place_file: str) -> str:
    folder, _slash, name = place_file.rpartition("/")
    return f"{folder}/" if name == "village.yaml" else f"{folder}/{TOWNSHIP}/"


def _places_only_in(snapshot: Snapshot, other: Snapshot) -> dict[str, set[str]]:
    """Return the identifiers in each village's or township's own file that the ``other`` snapshot lacks."""
    return {
        path: identifiers_in(snapshot.read(path))
        for path in snapshot.content_ids
        if path.endswith(_PLACE_FILES) and path not in other.content_ids
    }
