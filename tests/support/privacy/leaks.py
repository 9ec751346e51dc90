"""The leaks that are found in a file."""

from __future__ import annotations

from generator.privacy.extractors.extract import read_file
from generator.privacy.scan.leak_scanner import LeakScanner
from generator.read.formats.text_piece import ReadingLimits

KEYS = ("line", "column", "cell", "sheet", "where", "kind")


def leaks(name: str, content: bytes, limits: ReadingLimits | None = None):
    """Return where something was found in a file, and what."""
    leaks = LeakScanner().scan(name, read_file(name, content, limits), is_content=False)
    return [tuple(leak.facts()[key] for key in KEYS) for leak in leaks]
