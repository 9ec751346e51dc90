"""The heading of a table of debts."""

from __future__ import annotations

DEBTS = "石桥村村集体2023年第四季度债权债务明细表"
