"""Made-up summaries of villages, for tests of the portal."""

from __future__ import annotations

from datetime import date, timedelta
from typing import Any

from generator._internal.checks.calendar.obligations import ObligationStatus


def summary_of(number: int, name: str, township: str) -> dict[str, Any]:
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
