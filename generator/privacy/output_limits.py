"""How much of each file of a built site is searched for personal data."""

from __future__ import annotations

from generator.read.formats.text_piece import ReadingLimits

# The program writes these itself, and they grow with the county. SQLite reads at most 2 GB from memory.
DOWNLOADS = ("downloads/county.sqlite", "downloads/county.zip")
DOWNLOAD_LIMITS = ReadingLimits(file_bytes=2_000_000_000, unpacked_bytes=2_000_000_000)
