"""An import says that a closing balance matches only if it also says that the table is checked."""

from __future__ import annotations

from tests.support.importer.sheets import reading_in, sheet

TITLE = "石桥村2026年10月银行存款收支公开表"
HEADER = "日期|摘要|主体|账户|收入|支出|结余"
ENTRIES = ("10-09|收堰塘承包费|村集体|专户|6000||7000", "10-12|付水泥款|村集体|专户||1500|5500")


def test_balances_without_an_opening_are_not_said_to_match():
    report = sheet(TITLE, HEADER, *ENTRIES)

    assert reading_in(report).is_closing_written is None
    assert not report.placed[0].is_proved


def test_balances_after_an_opening_are_said_to_match():
    report = sheet(TITLE, HEADER, "10-01|上月结转|村集体|专户|||1000", *ENTRIES)

    assert reading_in(report).is_closing_written
    assert report.placed[0].is_proved
