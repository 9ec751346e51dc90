"""Finds a county's ``language`` setting before its configuration is loaded.

The setting's line is read without a YAML parser, as the hooks read it. This keeps ``--help`` fast, and lets a
syntax error elsewhere in the file be reported in the county's language.
"""

from __future__ import annotations

import os
import re
from pathlib import Path

SETTINGS = "site_config/county.yaml"
_LANGUAGE_LINE = r"""(?m)^language *: *["']?(en|zh-Hans|zh-Hant)(?![\w-])"""


def county_around(folder: Path) -> Path | None:
    """Return the nearest county at or above ``folder``."""
    for path in (folder, *folder.parents):
        if os.path.isfile(path / SETTINGS):  # noqa: PTH113 (no error in a closed folder)
            return path
    return None


def staff_language(root: Path) -> str:
    """Return the language that the county at ``root`` has set, or "" if it has set none."""
    try:
        return language_in((root / SETTINGS).read_bytes())
    except OSError:
        return ""


def language_in(settings: bytes) -> str:
    """Return the language that the content of a county.yaml sets, or ""."""
    match = re.search(_LANGUAGE_LINE, settings.decode("utf-8-sig", "replace"))
    return match[1] if match else ""
