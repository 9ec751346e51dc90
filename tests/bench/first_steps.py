"""The README's first steps: ``make`` in a fresh clone, and committing a ledger in an English county."""

from __future__ import annotations

import time
from pathlib import Path
from random import Random

from generator.core.system.file_stats import RACY_NS
from tests.bench.ledgers import MONTHS, readme_ledgers
from tests.bench.measure import run_measured, tell
from tests.bench.names import ROOT
from tests.bench.ours import PROGRAM
from tests.bench.roads import isolated, run

_COUNTY = ("--english", "--code", "999900", "--name", "Demo County", "--township", "Qingxi=999901000000")
_VILLAGE = ("qingxi", "qingshi", "Qingshi", "999901201000")


class EnglishCounty:
    """A county with every schema, two languages and the hooks, as ``cunwu init --english`` creates it."""

    def __init__(self, folder: Path) -> None:
        self._root = folder / "county"
        self._environment = ("CUNWU_LANG=en", "PYTHONHASHSEED=0", f"XDG_CACHE_HOME={folder / 'cache'}")
        self._ledgers = readme_ledgers(MONTHS, Random(0))
        folder.mkdir(parents=True, exist_ok=True)
        run(*self._environment, PROGRAM, "init", self._root, *_COUNTY)
        run(*self._environment, PROGRAM, "new-village", "--root", self._root, *_VILLAGE)
        run("git", "-C", self._root, "config", "maintenance.auto", "false")
        run("git", "-C", self._root, "add", "--all")
        run("git", "-C", self._root, "commit", "--no-verify", "--allow-empty", "--message", "Village")
        # The README previews the site first. A build caches nothing about files written a moment ago.
        time.sleep(RACY_NS / 1e9)
        run(*self._environment, PROGRAM, "build", "--root", self._root, "--workers", "1")

    def prepare_commit(self, *variables: str) -> list[str]:
        """Stage the next month's ledger, and return the command that commits it with ``variables`` set."""
        month, text = next(self._ledgers)
        ledger = self._root / f"content/qingxi/qingshi/finance/{month}.csv"
        ledger.parent.mkdir(exist_ok=True)
        ledger.write_bytes(text.encode())
        run("git", "-C", self._root, "add", ledger)
        return isolated(*self._environment, *variables, "git", "-C", self._root, "commit", "-m", "Ledger")


def commit_figures(folder: Path) -> dict[str, float]:
    """Return the seconds of the quickest of three commits."""
    county = EnglishCounty(folder)
    runs = [run_measured(county.prepare_commit(), folder / "commit.log") for _turn in range(3)]
    return {"commit_s": min(run.seconds for run in runs)}


def make_figures(folder: Path, baseline: str | None) -> dict[str, float]:
    """Return the seconds of the first ``make`` at HEAD, and at the commit ``baseline`` if there is one."""
    figures = {"make_s": _first_make(folder / "head", "HEAD")}
    if baseline:
        figures["baseline_make_s"] = _first_make(folder / "baseline", baseline)
    return figures


def _first_make(clone: Path, commit: str) -> float:
    run("git", "clone", ROOT, clone)
    run("git", "-C", clone, "checkout", "--detach", commit)
    make_run = run_measured(isolated("PIP_NO_CACHE_DIR=1", "make", "-C", clone), clone.with_suffix(".log"))
    tell(f"make at {commit}", make_run)
    return make_run.seconds
