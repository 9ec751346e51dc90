"""A village and a commit stay within their budgets."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from tests.bench.counts import budgets, commit_counts, village_counts

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("measure", [village_counts, commit_counts])
def test_no_count_is_more_than_three_percent_over_its_budget(
    tmp_path: Path, measure: Callable[[Path], dict[str, int]]
) -> None:
    for name, count in measure(tmp_path).items():
        assert 0 < count <= 1.03 * budgets()[name], f"{name}: see docs/internals/performance.md#budgets"
