"""Where a test's receipt is attached."""

from __future__ import annotations

WHERE = ("--village", "溪口村", "--item", "财务收支", "--period", "2026-02", "--row", "004", "--looked-at")
