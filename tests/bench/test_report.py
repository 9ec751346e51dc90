"""The report derives its ratios from what was measured."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.bench.measure import RunFailed, run_measured
from tests.bench.report import with_ratios

pytestmark = pytest.mark.slow

MEASURED = {
    "villages": 10,
    "pages": 400,
    "mkdocs_village_s": 2.0,
    "hugo_s": 0.5,
    "hugo_same_s": 1.25,
    "full_s": 1.0,
    "row_s": 0.2,
    "check_s": 0.5,
    "flags_s": 0.4,
    "rss_mb": 120.0,
    "output_mb": 9.0,
}


def test_ratios_are_our_time_over_theirs() -> None:
    figures = with_ratios(MEASURED, rows=1000)

    assert figures["full_vs_hugo"] == 2
    assert figures["full_vs_hugo_same"] == 0.8
    assert figures["row_vs_hugo"] == 0.4
    assert figures["village_vs_mkdocs"] == pytest.approx(0.05)
    assert figures["cold_check_share"] == 0.5
    assert (figures["rows_per_s"], figures["pages_per_s"], figures["hugo_pages_per_s"]) == (2000, 400, 800)


def test_other_tools_need_the_time_of_frictionless_and_of_hugo_s_full_build() -> None:
    figures = with_ratios(MEASURED | {"frictionless_s": 0.75}, rows=1000)

    assert figures["full_vs_frictionless_hugo"] == 0.5


def test_a_run_that_ends_without_its_effect_gives_no_figure(tmp_path: Path) -> None:
    with pytest.raises(RunFailed, match="without its effect"):
        run_measured(("sh", "-c", ":"), tmp_path / "log", until=(tmp_path / "page").exists)
