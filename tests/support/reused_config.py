"""Loads the configuration of a small county without loading the same hundred schemas again for each test."""

from __future__ import annotations

import os
from dataclasses import replace
from pathlib import Path

from generator.core.config.county_config import CountyConfig, load_config
from generator.core.config.settings import load_settings
from generator.core.system.program_files import file_content

_loaded: dict[frozenset[tuple[str, int]], CountyConfig] = {}


def config_of(root: Path) -> CountyConfig:
    """Return a county's configuration. Counties with equal schemas and settings share all but its paths."""
    files = set()
    for top in ("schemas", "site_config"):
        for folder, _folders, names in os.walk(root / top):
            relative = folder.removeprefix(str(root))
            files |= {(f"{relative}/{name}", hash(file_content(f"{folder}/{name}"))) for name in names}
    key = frozenset(files)
    settings = load_settings(root)
    if settings.lists.is_missing:
        return load_config(root)
    if key not in _loaded:
        _loaded[key] = load_config(root)
    return replace(_loaded[key], root=root, settings=settings)
