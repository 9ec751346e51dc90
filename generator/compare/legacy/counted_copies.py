"""Finds the log entries whose digests of the look may count an unedited copy of a built-in file as an edit.

Today's digests leave out the copies of every release's files, so the two kinds cannot be compared.

The "look" is the county's custom templates, styles and scripts. ``before`` and ``after`` are a village's
"aspects" in two log entries; see ``core.values.shown_records``.
"""

from __future__ import annotations

from collections.abc import Mapping

from generator.core.legacy.reading_options import ReadingOptions, reading_options
from generator.core.values.shown_records import READER


def stops_counting_templates(before: Mapping[str, str], after: Mapping[str, str]) -> bool:
    """Return whether a village's aspects go from a release that counted copied templates to today's."""
    return _options(before).counts_copied_templates and stops_counting_copies(before, after)


def stops_counting_copies(before: Mapping[str, str], after: Mapping[str, str]) -> bool:
    """Return whether a village's aspects go from a release that counted any kind of copy to today's.

    An upgrade between two earlier releases keeps the corrections that it has published.
    """
    return _options(before).counts_copied_assets and not _options(after).counts_copied_assets


def _options(aspects: Mapping[str, str]) -> ReadingOptions:
    return reading_options(aspects.get(READER, ""))
