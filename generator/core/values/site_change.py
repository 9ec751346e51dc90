"""A change of a county's site, which is listed once for the county and is not a correction."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple


class ChangedSetting(NamedTuple):
    """A setting that changed. Only a threshold or a date has its ``old`` and ``new`` value, if it was set."""

    key: str
    old: str = ""
    new: str = ""


class ChangeOfSite(NamedTuple):
    """A change of the county's settings, theme, schemas or program.

    The fields are plain values, because summaries store them as JSON.
    """

    # The number of the log entry; 0 if the change has not been published yet.
    line: int
    day: str
    # The logged aspects of the configuration.
    before: str
    after: str
    author: str = ""
    is_back: bool = False
    # Whether the frame of all pages changed: styles, scripts, logo, menu or translations.
    has_new_frame: bool = False
    # The number of records whose pages got other headings, notes or layout.
    pages: int = 0
    # The number of records for which the change is a correction.
    corrected: int = 0
    # The paths of the records that ``pages`` counts.
    files: Sequence[str] = ()
    # The settings are named once for the county, so a single village's part has none.
    settings: Sequence[ChangedSetting] = ()

    @property
    def is_waiting(self) -> bool:
        """Return whether the change has not been published yet."""
        return not self.line
