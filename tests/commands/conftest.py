"""Running cunwu as its users do."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.sample import copy_sample, lean_sample, since_august


@pytest.fixture
def county(tmp_path: Path) -> Path:
    return copy_sample(tmp_path / "county")


@pytest.fixture
def small(tmp_path: Path) -> Path:
    """Return one village of the sample with its ledgers and subsidies alone, which is soon built."""
    return since_august(lean_sample(tmp_path / "county", "finance", "subsidy"), "2026-03")
