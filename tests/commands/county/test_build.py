"""cunwu build: one line on what was done, and an exit code for what could not be."""

from __future__ import annotations

import pytest

from tests.support.checks.planted import plant_error
from tests.support.cli import cunwu, started

pytestmark = pytest.mark.slow


def test_a_held_back_table_ends_with_one_but_everything_is_published(small):
    plant_error(small)

    done = cunwu("build", "--root", small)

    assert done.returncode == 1
    assert "「三千」不是数字" in done.stderr
    held = (small / "site/qingshi/finance/2026-03/index.html").read_text(encoding="utf-8")
    assert "处待更正" in held


def test_an_unknown_verb_or_option_is_a_usage_error(county):
    assert started("bild").returncode == 2
    assert cunwu("build", "--root", county, "--as-of", "昨天").returncode == 2
