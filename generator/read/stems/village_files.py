"""Lists a village's files, each with the canonical name of its record."""

from __future__ import annotations

from itertools import groupby
from pathlib import Path

from generator.core.config.county_config import CountyConfig
from generator.core.values.village import Village
from generator.read.folders.find_files import VillageFiles, find_files
from generator.read.folders.stored_files import NAMED_FREELY
from generator.read.stems.standing_files import canonical_names


def list_files(village: Village, config: CountyConfig, *, copied_from: Path | None = None) -> VillageFiles:
    """Return the village's files from the public and the private content folder, in order of name.

    If ``config`` describes a copy of the records, ``copied_from`` is the root that has their log and history.
    """
    listing = find_files(village, config)
    root = copied_from or config.root
    public = (file for file in listing.files if file.item in NAMED_FREELY and not file.is_private)
    for folder, group in groupby(public, key=lambda file: file.display_path.rpartition("/")[0]):
        files = list(group)
        names = canonical_names(root / folder, [file.name for file in files], Path(files[0].path).parent)
        for file in files:
            file.canonical_name = names.get(file.name, "")
    return listing
