"""Growth: a village with ten years of records against one year, and two Dask workers against one machine."""

from __future__ import annotations

import hashlib
import shutil
import time
from pathlib import Path

from generator.core.system.file_stats import RACY_NS
from tests.bench import ours
from tests.bench.county import add_earlier_years, write_county
from tests.bench.measure import Run, RunFailed, run_measured
from tests.support.clusters import started


def years_figures(folder: Path) -> dict[str, float]:
    """Return what a changed row costs in a village of ten years."""
    one_year, ten_years = write_county(folder / "one", 1), write_county(folder / "ten", 1)
    add_earlier_years(ten_years, 9)
    # A build caches nothing about files that were written a moment ago.
    time.sleep(RACY_NS / 1e9)
    short, long = _row(one_year, folder / "one-logs"), _row(ten_years, folder / "ten-logs")
    return {
        "ten_years_row_s": long.seconds,
        "ten_years_vs_one": long.seconds / short.seconds,
        "ten_years_rss_mb": long.rss_mb,
    }


def _row(county: Path, logs: Path) -> Run:
    ours.run_full(county, logs)
    return min(ours.run_row(county, logs), ours.run_row_back(county, logs), key=lambda run: run.seconds)


def dask_figures(county: Path, folder: Path) -> dict[str, float]:
    """Return the seconds of a fresh build on two workers; raises RunFailed unless its bytes are the same."""
    ours.run_full(county, folder / "logs")
    expected = _hashes(county)
    for name in ours.WRITTEN:
        shutil.rmtree(county / name)
    with started(folder) as cluster:
        for _worker in range(2):
            cluster.add_worker()
        command = (ours.PROGRAM, "build", "--root", county, "--scheduler", cluster.address)
        run = run_measured(command, folder / "dask.log")
    if differing := sorted(expected.items() ^ _hashes(county).items()):
        raise RunFailed(f"the site that Dask built differs, first in {differing[0][0]}")
    return {"dask_s": run.seconds}


def _hashes(county: Path) -> dict[Path, bytes]:
    files = (path for site in ("site", "site-audit") for path in (county / site).rglob("*") if path.is_file())
    return {path: hashlib.sha256(path.read_bytes()).digest() for path in files}
