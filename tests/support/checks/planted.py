"""An error planted in the sample county."""

from __future__ import annotations

LEDGER = "content/qingxi/qingshi/finance/2026-03.csv"


def plant_error(county):
    path = county / LEDGER
    lines = path.read_text(encoding="utf-8").split("\n")
    cells = lines[2].split(",")
    cells[7] = "三千"
    lines[2] = ",".join(cells)
    path.write_text("\n".join(lines), encoding="utf-8", newline="")
