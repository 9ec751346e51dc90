"""A list that goes online late is reported, with the command that makes up its lost days."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, datetime, time
from pathlib import Path

from generator.core.config.county_config import load_config
from generator.core.values.publication_log import CHINA, LogEntry
from generator.core.values.resource import ONLINE
from generator.core.values.shown_records import ShownState, aspects_text
from generator.publish.display_periods import PublicationRegisters
from generator.publish.releases.late_displays import late_displays
from tests.support.counties import changed, light_county_at
from tests.support.publish.log_entries import next_entry

VILLAGE, LIST = "content/dong/xi", "subsidy/2025Q4--elderly.sealed.yaml"
FIRST_DAY, LAST_DAY = date(2026, 1, 10), date(2026, 1, 25)


def logged(day: date, state: str = "") -> LogEntry:
    """Return a log entry of ``day`` for the list's page, which shows its rows unless it has a ``state``."""
    aspects = aspects_text(state=state, posted=str(FIRST_DAY), until=str(LAST_DAY))
    entry = next_entry(b"", {}, moment=datetime.combine(day, time(9), CHINA), as_of=day, engine="", site="")
    return replace(entry, shown={VILLAGE: {LIST: aspects}})


def test_a_list_that_first_goes_online_on_its_last_date_is_offered_its_15_lost_days(tmp_path: Path):
    root = light_county_at(tmp_path)
    days = f"{FIRST_DAY},{LAST_DAY}"
    changed(root, f"{VILLAGE}/publications.csv", (f"{days},村委会公开栏", f"{days},{ONLINE}"))
    entries = [logged(date(2026, 1, 9), ShownState.CLOSED), logged(LAST_DAY)]

    (notice,) = late_displays(entries, PublicationRegisters(load_config(root)))

    assert notice.endswith("cunwu register xi subsidy 2025Q4--elderly --posted-to 2026-02-09")
