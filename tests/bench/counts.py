"""Prints the calls of building a village, and a commit's modules and processes, with their budgets."""

from __future__ import annotations

import argparse
import json
import sys
import tempfile
from pathlib import Path

from tests.bench.county import write_county
from tests.bench.first_steps import EnglishCounty
from tests.bench.names import ROOT
from tests.bench.roads import run
from tests.bench.tables import village_files
from tests.support.calls import is_standard_library

BUDGETS = Path(__file__).with_name("budgets.json")
_STARTED = "<process>"
# Every Python process imports this as sitecustomize. It logs the start, and the file of each module.
_TRACING = f"""
import os, sys
trace = open(os.environ["MODULE_TRACE"], "a", buffering=1, encoding="utf-8")
print("{_STARTED}", file=trace)
sys.addaudithook(lambda event, arguments: event == "exec" and print(arguments[0].co_filename, file=trace))
"""


def calls_by_village(county: Path) -> list[int]:
    """Build a new county, and return the calls of each village in the order of their slugs."""
    output = county.with_name("calls.json")
    environment = ("PYTHONHASHSEED=0", f"PYTHONPATH={ROOT}", f"XDG_CACHE_HOME={county.with_name('cache')}")
    run(*environment, sys.executable, "-m", "tests.bench.counted_build", county, output)
    calls = json.loads(output.read_bytes())
    return [calls[file.parent.name] for file in village_files(county)]


def village_counts(folder: Path) -> dict[str, int]:
    """Return the calls of the second village of each kind; the first also loads modules and templates."""
    county = write_county(folder / "county", 4, is_mixed=True, has_listed_names=False)
    readme, canonical = calls_by_village(county)[2:]
    return {"canonical_village_calls": canonical, "readme_village_calls": readme}


def commit_counts(folder: Path) -> dict[str, int]:
    """Return the modules and processes that the commit of one English ledger needs."""
    county = EnglishCounty(folder)
    modules = folder / "modules.trace"
    git = folder / "git.trace"
    (folder / "sitecustomize.py").write_text(_TRACING, encoding="utf-8")
    run(*county.prepare_commit(f"PYTHONPATH={folder}", f"MODULE_TRACE={modules}", f"GIT_TRACE={git}"))
    files = modules.read_text(encoding="utf-8").splitlines()
    return {
        "commit_modules": sum(file.endswith(".py") and not is_standard_library(file) for file in files),
        "commit_python_processes": files.count(_STARTED),
        "commit_git_processes": git.read_bytes().count(b"trace: built-in: git "),
    }


def all_counts() -> dict[str, int]:
    """Return every count that has a budget."""
    # A county inside the checkout would also be inside its git repository, which changes what a build does.
    with tempfile.TemporaryDirectory(prefix="cunwu-counts-") as folder:
        return village_counts(Path(folder, "villages")) | commit_counts(Path(folder, "commit"))


def budgets() -> dict[str, int]:
    """Return the budgets for this version of Python, or else for the nearest earlier version."""
    by_version: dict[str, dict[str, int]] = json.loads(BUDGETS.read_bytes())
    versions = (f"3.{minor}" for minor in range(sys.version_info.minor, 0, -1))
    return next(by_version[version] for version in versions if version in by_version)


def main() -> None:
    """Print the counts, and save them if asked to."""
    parser = argparse.ArgumentParser(prog="python -m tests.bench.counts", description=__doc__)
    parser.add_argument("--write", action="store_true", help="save the counts as this Python's budgets")
    arguments = parser.parse_args()
    counts = all_counts()
    print(f"{'':<26}{'count':>10}{'budget':>10}")
    for name, count in counts.items():
        print(f"{name:<26}{count:>10,}{budgets().get(name, 0):>10,}")
    if arguments.write:
        by_version = json.loads(BUDGETS.read_bytes())
        by_version[f"3.{sys.version_info.minor}"] = counts
        BUDGETS.write_text(json.dumps(by_version, indent=2) + "\n", encoding="utf-8")


if __name__ == "__main__":
    main()
