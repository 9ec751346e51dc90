"""Finds the manual's pages. A page's name is its path below docs/, without the suffix."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

from generator import MANUAL_FOLDER

ROOT = Path(__file__).parents[3]
CHINESE = "zh/"
MANUAL: Mapping[str, Path] = {
    path.relative_to(MANUAL_FOLDER).with_suffix("").as_posix(): path
    for path in sorted(MANUAL_FOLDER.rglob("*.md"))
}
PAGES: Mapping[str, Path] = {"README": ROOT / "README.md", "README.zh": ROOT / "README.zh.md", **MANUAL}


def text_of(page: str) -> str:
    """Return the Markdown of a page of the manual, or of a README."""
    return PAGES[page].read_text("utf-8")


def in_both_languages(page: str) -> tuple[str, str]:
    """Return the names of an English page and of its translation."""
    return page, CHINESE + page
