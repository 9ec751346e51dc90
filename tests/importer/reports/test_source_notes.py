"""The report mentions each part of a sheet that was left out once."""

from __future__ import annotations

import pytest

from generator.importer.reports.import_report import report_lines
from tests.support.importer.sheets import LEDGER, sheet


@pytest.mark.parametrize("is_brief", [False, True])
def test_a_dropped_column_is_reported_once(is_brief: bool):
    report = sheet(
        LEDGER, "日期|摘要|收入|支出|天气", "10-09|收堰塘承包费|6000||晴", "10-12|付水泥款||1500|雨"
    )

    lines = report_lines(report, is_dry=True, is_brief=is_brief)

    (mention,) = (line for line in lines if "天气" in line or "E 列" in line)
    assert "[sheet-heading-left]" in mention
