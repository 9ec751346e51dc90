"""Finds the log entries whose digests of the look may count an unedited copy of a built-in file as an edit.

Today's digests leave out the copies of every release's files, so the two kinds cannot be compared.
"""

from __future__ import annotations

from collections.abc import Mapping

from generator.core.values.shown_records import READER

# Up to 0.5, a copy was recognised only while it equalled the installed template.
_COUNTED_TEMPLATES = frozenset({"", "1", "2"})
# 0.6 and 0.7 recognised the templates of every release, but no style sheet or script from before 0.5.
_COUNTED_ASSETS = _COUNTED_TEMPLATES | {"3", "4"}


def stops_counting_templates(before: Mapping[str, str], after: Mapping[str, str]) -> bool:
    """Return whether a village's aspects go from a release that counted copied templates to today's."""
    return before.get(READER, "") in _COUNTED_TEMPLATES and stops_counting_copies(before, after)


def stops_counting_copies(before: Mapping[str, str], after: Mapping[str, str]) -> bool:
    """Return whether a village's aspects go from a release that counted any kind of copy to today's.

    An upgrade between two earlier releases keeps the corrections that it has published.
    """
    return before.get(READER, "") in _COUNTED_ASSETS and after.get(READER, "") not in _COUNTED_ASSETS
