"""The first half of our job done with other tools: Frictionless validates the tables that Hugo then draws.

Run as a program, it validates every table of a county on all cores, and fails if a row is wrong.
"""

from __future__ import annotations

import os
import sys
from concurrent.futures import ProcessPoolExecutor
from functools import partial
from pathlib import Path

from tests.bench.measure import Run, RunFailed, run_measured
from tests.bench.tables import row_count, tables_of
from tests.bench.validate_side import validate


def run_frictionless(county: Path, log: Path) -> Run:
    """Validate the county; raise RunFailed unless every row was read and is valid."""
    run = run_measured((sys.executable, "-m", __name__, county), log)
    rows = row_count(county)
    if str(rows) not in log.read_text(encoding="utf-8").splitlines():
        raise RunFailed(f"Frictionless did not read all {rows} rows")
    return run


def _main(county: Path) -> None:
    tables = tables_of(county)
    workers = os.cpu_count() or 1
    shares = [tables[first::workers] for first in range(workers)]
    with ProcessPoolExecutor(workers) as pool:
        results = list(pool.map(partial(validate, "frictionless", county), shares))
    if wrong := [place for _seconds, _rows, places in results for place in places]:
        sys.exit(f"invalid rows: {wrong[:3]}")
    print(sum(rows for _seconds, rows, _places in results))


if __name__ == "__main__":
    _main(Path(sys.argv[1]))
