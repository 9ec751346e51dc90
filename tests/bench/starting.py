"""How long the verbs take that a clerk waits for, in a county of one village: mostly Python starting."""

from __future__ import annotations

import time
from pathlib import Path

from generator.core.system.file_stats import RACY_NS
from tests.bench import ours
from tests.bench.county import write_county
from tests.bench.measure import run_measured
from tests.bench.tables import village_files

RUNS = 3


def start_figures(folder: Path) -> dict[str, float]:
    """Return the best seconds of --help, of checking and importing one file, and of building one village."""
    county = write_county(folder / "county", 1)
    # A build caches nothing about files that were written a moment ago.
    time.sleep(RACY_NS / 1e9)
    ours.run_full(county, folder / "logs")
    village = village_files(county)[0].parent
    ledger = village / ours.CHANGED
    identity = ("--village", village.name, "--item", "finance", "--period", ledger.stem)
    commands = {
        "help_s": ("--help",),
        "check_file_s": ("check", "--root", county, ledger),
        "import_file_s": ("import", "--root", county, "--dry-run", "--replace", *identity, ledger),
    }
    figures = {
        name: min(run_measured((ours.PROGRAM, *words), folder / "start.log").seconds for _run in range(RUNS))
        for name, words in commands.items()
    }
    builds = ours.run_row(county, folder / "logs"), ours.run_row_back(county, folder / "logs")
    return figures | {"build_village_s": min(run.seconds for run in builds)}
