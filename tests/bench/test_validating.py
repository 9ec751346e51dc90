"""The validation benchmark compares two readers that give one verdict, and says so when they do not."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.bench import validating
from tests.bench.check_side import milliseconds
from tests.bench.county import write_county
from tests.bench.measure import RunFailed
from tests.bench.report import table, with_ratios
from tests.bench.validating import require_one_verdict

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def county(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("CUNWU_BENCH_NAMES", "no such list")
        yield write_county(tmp_path_factory.mktemp("county"), villages=2)


def test_verdicts_that_differ_end_the_run(
    county: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(
        validating, "run_side", lambda side, _county, _tables: (1.0, 1, [["a.csv", len(side)]])
    )

    with pytest.raises(RunFailed, match="the verdicts differ"):
        require_one_verdict(county, tmp_path)


def test_a_village_is_checked_with_nothing_found_wrong(county: Path) -> None:
    assert milliseconds(county) > 0


def test_the_figures_of_validation_have_their_lines() -> None:
    figures = {
        "validate_rows_per_s": 300_000.0,
        "validate_vs_frictionless": 12.0,
        "check_ms_per_village": 9.0,
    }
    reported = with_ratios({"villages": 2, "pages": 80, **figures}, rows=1000)

    assert len(table(reported, runs=2).splitlines()) == 5
