"""Checks a small county without loading the same hundred schemas again for each test."""

from __future__ import annotations

import os
from dataclasses import replace
from datetime import date
from io import FileIO
from pathlib import Path

from generator.core.config.county_config import CountyConfig, load_config
from generator.core.config.settings import load_settings
from tests.support.counties import AS_OF, Verdict, verdict_with
from tests.support.pages.drawing import SmallCounty

_loaded: dict[frozenset[tuple[str, bytes]], CountyConfig] = {}


def config_of(root: Path) -> CountyConfig:
    """Return a county's configuration. Counties with equal schemas and settings share all but its paths."""
    files = set()
    for top in ("schemas", "site_config"):
        for folder, _folders, names in os.walk(root / top):
            relative = folder.removeprefix(str(root))
            for name in names:
                with FileIO(f"{folder}/{name}") as file:
                    files.add((f"{relative}/{name}", file.readall()))
    key = frozenset(files)
    if key not in _loaded:
        _loaded[key] = load_config(root)
    return replace(_loaded[key], root=root, settings=load_settings(root))


def quick_verdict(root: Path, as_of: date = AS_OF) -> Verdict:
    """Return what ``check`` finds in the county at ``root``."""
    return verdict_with(config_of(root), as_of)


class QuickCounty(SmallCounty):
    """A small county whose tests write only records, and neither schemas nor settings."""

    def __init__(self, root: Path) -> None:
        super().__init__(root)
        self._config = config_of(root)
