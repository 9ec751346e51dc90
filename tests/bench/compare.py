"""Compares this checkout with another commit in processor time, both running in alternating slices."""

from __future__ import annotations

import argparse
import shlex
import shutil
import sys
import sysconfig
import tempfile
import time
import venv
from collections.abc import Iterator, Mapping, Sequence
from itertools import product
from pathlib import Path
from statistics import mean
from typing import NamedTuple

from generator.core.system.file_stats import RACY_NS
from tests.bench.county import UNIFORM, VARIED, add_county_option, refresh_index, write_county, write_set_up
from tests.bench.host_jobs import HOSTS
from tests.bench.installing import prepare_install
from tests.bench.measure import RunFailed
from tests.bench.names import ROOT
from tests.bench.roads import BucketPipeline, Pipeline, Road, Server, gitlab_api, run
from tests.bench.tables import village_files
from tests.bench.turns import Side, take_turns
from tests.support.publish.buckets import s3_service

# The first run builds every village, and the second compares those that have a past with the log.
_WARMING_RUNS = 2
_BUCKET_RUNS = 3


class Row(NamedTuple):
    """One step's processor seconds and git processes: the other commit's first, then this checkout's."""

    name: str
    seconds: Sequence[float]
    git_processes: Sequence[int] = ()

    def line(self) -> str:
        """Return the row as it is printed."""
        old, new = self.seconds
        counts = " → ".join(map(str, self.git_processes))
        return f"{self.name:<40}{old:8.2f}{new:8.2f}{new / old:8.2f}  {counts}".rstrip()


def _build_rows(county: Path, pythons: Mapping[Path, str]) -> Iterator[Row]:
    commands = {}
    for folder, python in pythons.items():
        root = shutil.copytree(county, folder / "county")
        for name in ("content", "content_private"):
            refresh_index(root / name)
        commands[folder / "build.log"] = [python, "-I", "-m", "generator.cli", "build", f"--root={root}"]
    time.sleep(RACY_NS / 1e9)
    yield Row("fresh build", _seconds(commands))


def _server_rows(county: Path, pythons: Mapping[Path, str]) -> Iterator[Row]:
    count = len(village_files(county))
    roads = [
        Server(county, folder / "server", late=count, python=python) for folder, python in pythons.items()
    ]
    yield _publish("server: first push", roads)
    for road in roads:
        road.correct()
    yield _publish("server: a changed row", roads)
    for road in roads:
        road.hand_in()
    yield (single := _publish("server: a new record", roads))
    for road in roads:
        road.hand_in(count - 1)
    yield (many := _publish(f"server: new records of {count - 1} villages", roads))
    further = [(more - less) / (count - 2) for more, less in zip(many.seconds, single.seconds, strict=True)]
    yield Row("server: a further village in one push", further)


def _pipeline_rows(county: Path, pythons: Mapping[Path, str]) -> Iterator[Row]:
    installing = _seconds(
        {folder / "install.log": prepare_install(folder / "install", pythons[folder]) for folder in pythons}
    )
    yield Row("pipeline: installing, first import", installing)
    with gitlab_api() as api:
        for host in HOSTS:
            roads = [
                Pipeline(county, folder / host, host, api=api, python=python)
                for folder, python in pythons.items()
            ]
            yield from _host_rows(host, roads, installing)


def _host_rows(host: str, roads: Sequence[Pipeline], installing: Sequence[float]) -> Iterator[Row]:
    """Yield the cost of each publication, and of the whole job for the first one and for a changed row."""

    def whole_job(publication: Row) -> Row:
        delivery = _seconds({road.log: road.prepare_delivery() for road in roads})
        totals = [sum(steps) for steps in zip(installing, publication.seconds, delivery, strict=True)]
        return Row(f"{publication.name}, whole job", totals)

    yield (first := _publish(f"{host}: first run", roads))
    yield whole_job(first)
    for road in roads:
        road.correct()
    yield _publish(f"{host}: second run", roads)
    for road in roads:
        road.hand_in()
    yield _publish(f"{host}: a new record", roads)
    for road in roads:
        road.correct()
    yield (row := _publish(f"{host}: a changed row", roads))
    yield whole_job(row)


def _bucket_rows(county: Path, pythons: Mapping[Path, str]) -> Iterator[Row]:
    """Yield the cost of a changed row in its village alone and in the county, and of the other villages."""
    count = len(village_files(county))
    sources = {1: _last_village_alone(county), count: county}
    with s3_service(county.with_name("s3.log")) as endpoint:
        roads = [
            BucketPipeline(source, folder / f"bucket-{size}", endpoint=endpoint, python=python)
            for size, source in sources.items()
            for folder, python in pythons.items()
        ]
        runs = []
        # Both sizes run together, because the machine drifts by more than the difference between them.
        for _run in range(_WARMING_RUNS + _BUCKET_RUNS):
            runs.append(_publish("", roads))
            for road in roads:
                road.correct()
    timed = (row.seconds for row in runs[_WARMING_RUNS:])
    seconds = [mean(of_road) for of_road in zip(*timed, strict=True)]
    git_processes = runs[-1].git_processes
    alone = Row("bucket: a changed row, 1 village", seconds[:2], git_processes[:2])
    whole = Row(f"bucket: a changed row, {count} villages", seconds[2:], git_processes[2:])
    yield alone
    yield whole
    further = [(more - less) / (count - 1) for less, more in zip(alone.seconds, whole.seconds, strict=True)]
    yield Row("bucket: 100 unchanged villages", [100 * cost for cost in further])


def _last_village_alone(county: Path) -> Path:
    """Return a copy of ``county`` with only the village whose row ``Road.correct`` changes."""
    alone = shutil.copytree(county, county.with_name("one-village"))
    others = [file.parent.relative_to(alone / "content") for file in village_files(alone)[:-1]]
    for village, root in product(others, ("content", "content_private")):
        shutil.rmtree(alone / root / village, ignore_errors=True)
    return alone


PARTS = {"build": _build_rows, "server": _server_rows, "pipeline": _pipeline_rows, "bucket": _bucket_rows}


def _publish(name: str, roads: Sequence[Road]) -> Row:
    seconds = _seconds({road.log: road.prepare() for road in roads})
    for road in roads:
        road.require_published()
    return Row(name, seconds, [road.git_processes() for road in roads])


def _seconds(commands: Mapping[Path, Sequence[str]]) -> list[float]:
    """Return the processor time of each command; its key is the file for its output."""
    costs = take_turns(
        {
            str(log): Side(f"{shlex.join(words)} >{shlex.quote(str(log))} 2>&1")
            for log, words in commands.items()
        }
    )
    for log, cost in costs.items():
        if cost.exit_code:
            raise RunFailed(f"{log}:\n{Path(log).read_text(encoding='utf-8')[-2000:]}")
    return [cost.seconds for cost in costs.values()]


def python_for(source: Path, folder: Path) -> str:
    """Return a Python with our libraries and the program in ``source``: hooks name their interpreter."""
    venv.create(folder, symlinks=True)
    (packages,) = folder.glob("lib/*/site-packages")
    (packages / "bench.pth").write_text(f"{source}\n{sysconfig.get_path('purelib')}\n", encoding="utf-8")
    run(sys.executable, "-m", "compileall", "-q", source / "generator")
    return str(folder / "bin/python")


def export_commit(commit: str, folder: Path) -> Path:
    """Write the files of one of our commits below ``folder``, and return their root."""
    run("git", "-C", ROOT, "archive", "--prefix=source/", "--output", folder / "source.tar", commit)
    run("tar", "-xf", folder / "source.tar", "-C", folder)
    return folder / "source"


def _compare(
    commit: str, villages: int, parts: Sequence[str], folder: Path, *, is_varied: bool
) -> Iterator[Row]:
    sources = {folder / "old": export_commit(commit, folder), folder / "new": ROOT}
    pythons = {side: python_for(source, side / "venv") for side, source in sources.items()}
    county = write_county(folder / "county", villages, is_mixed=True, is_varied=is_varied)
    # An older program refuses newer schemas.
    write_set_up(county, folder / "source", is_varied=is_varied)
    for part in parts:
        yield from PARTS[part](county, pythons)


def main() -> int:
    """Print a line for each step as it ends; return 1 if one failed."""
    parser = argparse.ArgumentParser(prog="python -m tests.bench.compare", description=__doc__)
    parser.add_argument("commit")
    parser.add_argument("--villages", type=int, default=12, help="at least 3 (default %(default)s)")
    parser.add_argument("--only", default=",".join(PARTS), help="which parts (default %(default)s)")
    add_county_option(parser, UNIFORM)
    arguments = parser.parse_args()
    is_varied = arguments.county == VARIED
    parts = arguments.only.split(",")
    if arguments.villages < 3 or not set(parts) <= PARTS.keys():
        parser.error(f"take at least 3 villages, and parts from {','.join(PARTS)}")
    print(f"{'processor seconds':<40}{arguments.commit:>8.8}{'here':>8}{'ratio':>8}  git processes")
    with tempfile.TemporaryDirectory(prefix="cunwu-compare-") as folder:
        try:
            for row in _compare(
                arguments.commit, arguments.villages, parts, Path(folder), is_varied=is_varied
            ):
                print(row.line(), flush=True)
        except RunFailed as failure:
            print(failure, file=sys.stderr)
            return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
