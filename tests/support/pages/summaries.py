"""Summaries of villages, for tests of the portal."""

from __future__ import annotations

import json
from datetime import date, timedelta
from typing import Any

from generator.check.calendar.obligations import ObligationStatus
from generator.core.system.packed_text import pack_text
from generator.publish.builder.summarise_village import obligation_details
from generator.render.data.village_data import VillageData
from generator.render.village_summaries import SummaryCache, VillageSummary, pack_summary


def packed(**fields: Any) -> VillageSummary:
    """Return a summary with these ``fields`` of its JSON."""
    facts = {"slug": "", "name": "", "kind": "village", "township": "", "closed": False, "households": None}
    return VillageSummary(pack_text(json.dumps(facts | fields)), SummaryCache())


def summary_of(village_data: VillageData) -> VillageSummary:
    """Return the summary of a village's obligations."""
    details = obligation_details(village_data.checked_village, len(village_data.corrections.entries))
    return VillageSummary(pack_summary(village_data.village, details), SummaryCache())


def made_up_summary(number: int, name: str, township: str) -> VillageSummary:
    return packed(**made_up_fields(number, name, township))


def made_up_fields(number: int, name: str, township: str) -> dict[str, Any]:
    """Return what the build knows of a village, every tenth of which is behind with a year of its books."""
    late = [late_entry(number, month) for month in range(1, 13)] if number % 10 == 0 else []
    counts = dict.fromkeys((state.value for state in ObligationStatus), 0)
    facts = {"figure": "支出", "entity": "村集体", "since": "2026-07-01", "period": "2026年第三季度"}
    return {
        "slug": f"v{number:04}",
        "name": name,
        "kind": "village",
        "township": township,
        "closed": False,
        "households": 200 + number % 900 if number % 50 else None,
        "counts": counts | {"on-time": 40 - len(late), "overdue": len(late)},
        "held": 0,
        "short": 0,
        "corrected": 0,
        "late": late,
        "newest": {f"item{n}": ["2026年9月", "on-time"] for n in range(30)},
        "per_household": [facts | {"amount": str(1000 * (number % 700))}],
        "flagged": [],
    }


def late_entry(number: int, month: int) -> dict[str, str]:
    due = date(2025, month, 15) + timedelta(days=number % 7)
    basis = "《重庆市实施办法》第三十条"
    facts = {"item": "财务收支", "period": f"2025年{month}月", "due": due.isoformat()}
    return facts | {"posted": "", "days": "", "basis": basis}
