"""A cash book's own words and marks decide what its figures mean."""

from __future__ import annotations

import pytest

from generator.core.values.column_mapping import ColumnMapping
from generator.importer.import_results import ImportReport
from tests.support.importer.cash_books import BOOK, PLAIN, lines
from tests.support.importer.sheets import column, sheet


def cells(report: ImportReport, name: str) -> list[str]:
    return [record.cells[name] for record in report.placed[0].draft.records]


@pytest.mark.parametrize("heading", ["借或贷", "借/贷"])
@pytest.mark.parametrize("sides", ["借方|贷方", "收入|支出"])
def test_a_balance_that_is_credit_in_every_row_is_a_deficit(heading: str, sides: str):
    rows = ("10-01|期初余额|||贷|3200", "10-05|付办公费||600|贷|3800", "10-20|付保洁费||3500|贷|7300")

    report = sheet(BOOK, f"日期|摘要|{sides}|{heading}|余额", *rows)

    assert cells(report, "支出") == ["", "600.00", "3500.00"]
    assert cells(report, "结余") == ["-3200.00", "-3800.00", "-7300.00"]


def test_a_deposit_that_the_bank_marks_as_credit_is_no_deficit():
    rows = ("10-05|收承包费||600|贷|130996.47", "10-20|付保洁费|3500||贷|127496.47")

    report = sheet(BOOK, "日期|摘要|借方|贷方|借或贷|余额", *rows)

    assert column(report, "结余")[-1] == "127496.47"


def test_balances_against_both_the_form_and_the_words_are_a_question():
    rows = ("10-05|付办公费||600|130996.47", "10-20|付保洁费||3500|134496.47")

    assert lines(sheet(BOOK, "日期|摘要|借方|贷方|余额", *rows), "sheet-sides-open")


def test_a_sum_in_words_that_contradicts_its_figure_is_an_error():
    report = sheet(BOOK, f"{PLAIN}|金额大写", "10-05|收承包费|1200||壹万贰仟元整", "10-08|购纸||800|捌佰元整")

    assert lines(report, "sum-in-words") == [3]


def test_two_deposits_of_cash_pair_with_their_sum_at_the_bank():
    rows = ("10-06|收租金|4000||现金", "10-09|送存信用社||3000|现金", "10-09|送存信用社||1000|现金")

    report = sheet("石桥村村集体2026年10月收支明细", f"{PLAIN}|账户", *rows, "10-09|现金缴存|4000||银行")

    assert cells(report, "类别").count("内部转账") == 3
    assert lines(report, "sheet-transfer-alone") == []


def test_two_columns_that_are_both_mapped_to_one_side_stop_the_import():
    head = (BOOK, "日期|摘要|承包|办公费|保洁费", "10-05|鱼塘|600||", "10-08|纸张||80|")
    mapping = ColumnMapping({"承包": "收入", "办公费": "支出", "保洁费": "支出"})

    report = sheet(*head, "10-12|十月份|||360", "|合计|600|80|360", confirmed=mapping)

    assert lines(report, "sheet-heading-twice")
