"""One run of the benchmark: every side on the same county, then one table and build/bench.json."""

from __future__ import annotations

import argparse
import json
import shutil
import sys
import tempfile
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

from tests.bench import hugo, ours, report
from tests.bench.bank import bank_figures
from tests.bench.counts import all_counts
from tests.bench.county import VARIED, VILLAGES, add_county_option, write_county
from tests.bench.diffing import diff_figures
from tests.bench.first_steps import commit_figures, make_figures
from tests.bench.frictionless_peer import run_frictionless
from tests.bench.growth import dask_figures, years_figures
from tests.bench.history import history_figures, log_figures
from tests.bench.measure import RunFailed, size_mb, tell
from tests.bench.mkdocs_peer import mkdocs_village_s
from tests.bench.names import ROOT
from tests.bench.publishing import pipeline_figures, server_figures, upkeep_figures
from tests.bench.resaved import resaved_figures
from tests.bench.roads import Server
from tests.bench.starting import start_figures
from tests.bench.tables import page_count, row_count
from tests.bench.validating import validating_figures

# The counts and the five times. "ours" is the fresh build and the changed row, and Hugo is their reference.
USUAL_SIDES = ("counts", "commit", "ours", "hugo", "pipeline", "make")
SIDES = (
    *USUAL_SIDES,
    "flags",
    "frictionless",
    "mkdocs",
    "diff",
    "history",
    "log",
    "validate",
    "server",
    "upkeep",
    "start",
    "bank",
    "resaved",
    "years",
    "dask",
)
RUNS = 2
FAST_VILLAGES, FAST_MKDOCS_VILLAGES, MKDOCS_VILLAGES = 20, 3, 10


def main() -> int:
    """Run the benchmark from the command line; return 1 if a side's run failed."""
    arguments = _arguments()
    folder = ROOT / "build" / "bench"
    output = folder / "output"
    villages = FAST_VILLAGES if arguments.fast else arguments.villages
    is_varied = arguments.county == VARIED
    try:
        county = write_county(folder / "county", villages, is_mixed=True, is_varied=is_varied)
        # A county of the same kind that has only canonical ledgers, and no history.
        canonical = partial(write_county, folder / "canonical", villages, is_varied=is_varied)
        measured = _measured(
            county, canonical, output, arguments.only, runs=arguments.runs, fast=arguments.fast
        )
        if "counts" in arguments.only:
            measured |= all_counts()
        # These counties must not be inside the checkout's repository.
        with tempfile.TemporaryDirectory(prefix="cunwu-bench-") as outside:
            if "commit" in arguments.only:
                measured |= commit_figures(Path(outside))
            if "make" in arguments.only:
                measured |= make_figures(Path(outside), arguments.baseline)
    except RunFailed as failure:
        print(failure, file=sys.stderr)
        return 1
    finally:
        _clear(folder)
    totals = {"villages": villages, "pages": page_count(county)}
    figures = report.with_ratios(totals | measured, row_count(county))
    _publish(figures, arguments.runs)
    return 0


def _arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m tests.bench", description=__doc__)
    parser.add_argument("--villages", type=int, default=VILLAGES, help="how many (default %(default)s)")
    add_county_option(parser, VARIED)
    parser.add_argument("--fast", action="store_true", help=f"{FAST_VILLAGES} villages")
    parser.add_argument("--only", type=_sides, default=USUAL_SIDES, help=f"which sides: {','.join(SIDES)}")
    parser.add_argument(
        "--runs", type=int, default=RUNS, help="turns of ours, flags and hugo (default %(default)s)"
    )
    parser.add_argument("--baseline", metavar="COMMIT", help="also time the first make at this commit")
    arguments = parser.parse_args()
    if arguments.villages < 2:
        parser.error("take at least 2 villages, one of each kind")
    return arguments


def _sides(text: str) -> tuple[str, ...]:
    sides = tuple(text.split(","))
    if not set(sides) <= set(SIDES):
        raise argparse.ArgumentTypeError(f"choose from {','.join(SIDES)}")
    return sides


def _measured(
    county: Path, canonical: Callable[[], Path], output: Path, only: Sequence[str], *, runs: int, fast: bool
) -> dict[str, float]:
    """Return the figures of the chosen sides, ours and Hugo by turns, the best run of each."""
    figures: dict[str, float] = {}
    shutil.rmtree(output, ignore_errors=True)
    if "mkdocs" in only:
        count = FAST_MKDOCS_VILLAGES if fast else MKDOCS_VILLAGES
        figures["mkdocs_village_s"] = mkdocs_village_s(output / "mkdocs", county, count)
        print(f"mkdocs, one village  {figures['mkdocs_village_s']:7.2f} s", file=sys.stderr)
    if "hugo" in only:
        bare = hugo.write_site(output / "hugo", county)
        same = hugo.write_site(output / "hugo-same", county, is_same=True)
    for turn in range(1, runs + 1):
        if "frictionless" in only:
            validated = run_frictionless(canonical(), output / "frictionless.log")
            tell("frictionless", validated)
            _keep_best(figures, {"frictionless_s": validated.seconds})
        if "hugo" in only:
            _keep_best(figures, {"hugo_s": _hugo(bare, output / f"hugo-{turn}", county)})
            _keep_best(figures, {"hugo_same_s": _hugo(same, output / f"hugo-same-{turn}", county)})
        if "ours" in only:
            _keep_best(figures, _ours(county, output / f"ours-{turn}"))
        if "flags" in only:
            _keep_best(figures, _flags(county, output))
    if "resaved" in only:
        figures |= resaved_figures(canonical(), output / "resaved")
    if "diff" in only:
        figures |= diff_figures(output / "diff")
    if "validate" in only:
        figures |= validating_figures(output / "validate")
    if "history" in only:
        figures |= history_figures(output / "history")
    if "log" in only:
        figures |= log_figures(canonical(), output / "log")
    if "pipeline" in only:
        figures |= pipeline_figures(county, output / "pipeline")
    if "server" in only or "upkeep" in only:
        figures |= server_figures(server := Server(county, output / "server"))
    if "upkeep" in only:
        figures |= upkeep_figures(server)
    if "start" in only:
        figures |= start_figures(output / "start")
    if "bank" in only:
        figures |= bank_figures(output / "bank")
    if "years" in only:
        figures |= years_figures(output / "years")
    if "dask" in only:
        figures |= dask_figures(county, output / "dask")
    if "ours" in only and "row_s" not in figures:
        raise RunFailed("generator/ was edited in every turn: run the benchmark again")
    return figures


def _keep_best(figures: dict[str, float], run: dict[str, float]) -> None:
    for name, value in run.items():
        choose = max if name.endswith("rss_mb") else min
        figures[name] = choose(value, figures.get(name, value))


def _hugo(site: Path, output: Path, county: Path) -> float:
    run = hugo.run_hugo(site, output)
    tell(site.name, run, f"{hugo.check_output(output, county)} pages, {size_mb(output):.0f} MB written")
    return run.seconds


def _ours(county: Path, old: Path) -> dict[str, float]:
    code = ours.code_state()
    full = ours.run_full(county, old)
    tell("cunwu build", full, f"{ours.check_output(county)} pages, {len(full.memory)} processes")
    row = ours.run_row(county, old)
    tell("cunwu build, one row", row)
    ours.run_row_back(county, old)
    readme_row = ours.run_row(county, old, village=-2)
    tell("  README's ledgers", readme_row)
    row_rss_mb = max(row.rss_mb, readme_row.rss_mb)
    figures = {
        "full_s": full.seconds,
        "rss_mb": max(full.rss_mb, row_rss_mb),
        "output_mb": size_mb(county / "site"),
    }
    if ours.code_state() == code:
        return figures | {"row_s": row.seconds, "readme_row_s": readme_row.seconds, "row_rss_mb": row_rss_mb}
    print("generator/ was edited meanwhile, which rebuilds every site: row not counted", file=sys.stderr)
    return figures


def _flags(county: Path, logs: Path) -> dict[str, float]:
    logs.mkdir(parents=True, exist_ok=True)
    check = ours.run_check(county, logs)
    tell("cunwu check", check)
    flags = ours.run_flags(county, logs)
    tell("cunwu flags", flags)
    return {"check_s": check.seconds, "flags_s": flags.seconds, "flags_rss_mb": flags.rss_mb}


def _clear(folder: Path) -> None:
    """Remove every page: none that shows a village's name beside made-up money is kept."""
    shutil.rmtree(folder / "output", ignore_errors=True)
    for name in ours.WRITTEN:
        shutil.rmtree(folder / "county" / name, ignore_errors=True)


def _publish(figures: dict[str, float], runs: int) -> None:
    print("", report.table(figures, runs), sep="\n")
    rounded = {name: round(value, 4) for name, value in figures.items()}
    path = ROOT / "build" / "bench.json"
    path.write_text(json.dumps(rounded, indent=1) + "\n", encoding="utf-8")
    print(f"\n{path.relative_to(ROOT)}")


if __name__ == "__main__":
    sys.exit(main())
