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

_DEMO_LINE = rb"""(?m)^demo *: *["']?true"""
_PROGRAM_SOURCE = "generator/cli.py"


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


def is_checkout_sample(root: Path) -> bool:
    """Return whether ``root`` is a demo county in a checkout of this program, whose users are developers."""
    if not any(os.path.isfile(folder / _PROGRAM_SOURCE) for folder in (root, *root.parents)):  # noqa: PTH113
        return False
    try:
        return re.search(_DEMO_LINE, (root / SETTINGS).read_bytes()) is not None
    except OSError:
        return False


def language_in(settings: bytes) -> str:
    """Return the language that the content of a county.yaml sets, or ""."""
    match = re.search(_LANGUAGE_LINE, settings.decode("utf-8-sig", "replace"))
    return match[1] if match else ""
