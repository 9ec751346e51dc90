"""A village and a commit stay within their budgets."""

from __future__ import annotations

import shutil
from collections.abc import Callable
from pathlib import Path
from random import Random

import pytest

from tests.bench.counts import budgets, calls_by_village, commit_counts, village_counts
from tests.bench.county import commit_history, write_county
from tests.bench.ledgers import readme_ledgers
from tests.bench.postings import correction
from tests.bench.tables import village_files

pytestmark = pytest.mark.slow


MONTH = "2026-05"
SMALL = {"postings": 2, "rows": 10, "corrections": 2}
# At these sizes, the part that grows outweighs the pages that every village has.
LARGE = {"postings": 150, "rows": 400, "corrections": 30}


@pytest.mark.parametrize("measure", [village_counts, commit_counts])
def test_no_count_is_more_than_three_percent_over_its_budget(
    tmp_path: Path, measure: Callable[[Path], dict[str, int]]
) -> None:
    for name, count in measure(tmp_path).items():
        assert 0 < count <= 1.03 * budgets()[name], f"{name}: see docs/internals/performance.md#budgets"


def write_records(village: Path, *, postings: int, rows: int, corrections: int) -> None:
    """Leave the village one corrected ledger, after ``postings`` months with nothing to report."""
    for folder in filter(Path.is_dir, list(village.iterdir())):
        shutil.rmtree(folder)
    (village / "finance").mkdir()
    for month, text in readme_ledgers([MONTH], Random(village.name), rows):
        (village / f"finance/{month}.csv").write_bytes(text.encode())
    register = village / "publications.csv"
    header, *lines = register.read_text(encoding="utf-8").splitlines(keepends=True)
    posted = next(line for line in lines if line.startswith(f"财务收支,{MONTH},"))
    months = [f"{2025 - back // 12}-{12 - back % 12:02d}" for back in reversed(range(postings))]
    nil = [posted.replace(f"{MONTH},1,公开", f"{month},1,本期无") for month in months]
    corrected = [correction(MONTH, attempt) for attempt in range(2, 2 + corrections)]
    register.write_bytes("".join((header, *nil, posted, *corrected)).encode())


@pytest.fixture(scope="module")
def calls(tmp_path_factory: pytest.TempPathFactory) -> dict[tuple[str, int], int]:
    """Return the calls of a village with once and with twice each of the ``LARGE`` sizes."""
    sizes = {(name, times): SMALL | {name: times * LARGE[name]} for name in LARGE for times in (1, 2)}
    folder = tmp_path_factory.mktemp("growth") / "county"
    county = write_county(folder, 1 + len(sizes), has_listed_names=False)
    # The first village also loads modules and templates, and is not counted.
    for file, size in zip(village_files(county), (SMALL, *sizes.values()), strict=True):
        write_records(file.parent, **size)
    shutil.rmtree(county / "content_private")
    (county / "content_private").mkdir()
    shutil.rmtree(county / "content/.git")
    commit_history(county / "content")
    return dict(zip(sizes, calls_by_village(county)[1:], strict=True))


@pytest.mark.parametrize("name", LARGE)
def test_twice_as_many_take_about_twice_the_calls_at_most(
    calls: dict[tuple[str, int], int], name: str
) -> None:
    print(f"{name}: {calls[name, 1]:,} and {calls[name, 2]:,} calls")
    assert calls[name, 1] < calls[name, 2] <= 2.2 * calls[name, 1]
