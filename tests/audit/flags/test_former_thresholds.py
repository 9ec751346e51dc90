"""A question whose flag is gone names a threshold only if that is the cause."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.audit.flags.flag_log import Step, StepKind, with_step
from generator.audit.flags.read_flags import CountyFlags, read_flags
from generator.core.config.county_config import load_config
from generator.read.folders.find_files import walk_county
from tests.support.publish.shown_county import AUGUST, LEDGER, ShownCounty

pytestmark = pytest.mark.slow

DAY = date(2026, 9, 25)
TILES = """003,2026-08-10,记-002,买瓷砖,村委会,银行,维修养护,,9800.00,,
004,2026-08-12,记-003,买瓷砖,村委会,银行,维修养护,,9500.00,,
"""


def flags_of(county: ShownCounty) -> CountyFlags:
    config = load_config(county.root)
    return read_flags(config, walk_county(config), DAY)


def test_a_raised_threshold_is_the_cause_only_while_the_rows_are_unchanged(tmp_path: Path):
    county = ShownCounty(tmp_path)
    county.begin_with({AUGUST: LEDGER + TILES})
    (flag,) = [flag for flag, _status in flags_of(county).flags() if flag.name == "split-spending"]
    asked = with_step(b"", Step.on(flag, StepKind.ASK, DAY, "审计"))
    county.write("content_private/qingxi/qingshi/flags.csv", asked.decode())

    county.append("site_config/county.yaml", "thresholds: {large_expense: 50000}\n")
    ((_slug, unchanged),) = flags_of(county).gone
    county.edit(AUGUST, "9500.00", "9400.00")
    ((_slug, changed),) = flags_of(county).gone

    assert "→ 50,000" in unchanged.sentence
    assert changed.cause == ""
