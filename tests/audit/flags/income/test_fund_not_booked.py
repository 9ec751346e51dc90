"""Grants and gifts that the ledger lacks, and money passed on that never came in."""

from __future__ import annotations

import pytest

from generator.audit.flags.income.unbooked import FundNotBooked
from tests.support.flags.money_tables import fund
from tests.support.flags.registers import table
from tests.support.flags.sums import outcome, village

FUND = {"special_funds/2026Q2.csv": fund(9000)}
GIFT = {"收到日": "2026-05-04", "捐赠方": "返乡企业", "款物": "敬老款", "收到": 2}
RECEIVED = "2026-05-06,收医保,代收代付,4000,"


def running(amount):
    row = {"经费项目": "办公经费", "来源": "财政", "上期结转": 0, "计划拨付": 0, "使用": 0}
    return table("operating_funds/2026Q2", row, 实际到账=amount, 结余=amount)


CASES = {
    "never booked": (FUND, ["flag 9000"]),
    "booked in the next month": (FUND, "2026-07-03,收款,财政补助,9000,,,,专项 X01", []),
    "an unlinked grant may hold it": (FUND, "2026-05-06,收款,财政补助,12000,", ["gap 9000"]),
    "running costs hide nothing": (FUND | running(12000), "2026-05-06,收款,财政补助,12000,", ["flag 9000"]),
    "two tables ask once": (FUND | running(9000), ["flag 9000", "note 9000"]),
    "two tables need it once": (FUND | running(9000), "2026-05-06,收款,财政补助,9000,,,,专项 X01", []),
    "a gift in 万元": (
        table("donations/2026Q2", GIFT, 计量单位="万元"),
        "2026-05-04,收款,社会捐赠,2000,",
        ["flag 18000"],
    ),
    "goods": (table("donations/2026Q2", GIFT | {"款物": "大米", "收到": 500}, 计量单位="袋"), []),
    "passed on": ({}, RECEIVED, "2026-05-09,缴医保,代收代付,,4000", []),
    "received before the ledger": ({}, "2025-12-09,缴医保,代收代付,,4000", ["gap 4000"]),
}


@pytest.mark.parametrize("case", CASES)
def test_money_that_was_received_or_passed_on_must_have_come_in(case, tmp_path):
    files, *entries, expected = CASES[case]

    assert outcome(FundNotBooked(), village(tmp_path, files, *entries)) == expected


def test_money_passed_on_beyond_its_receipt_is_told_with_both_sums(tmp_path):
    (flag,) = FundNotBooked().find(village(tmp_path, {}, RECEIVED, "2026-05-09,缴医保,代收代付,,9000"))

    assert flag.message == "代收代付的钱付出 9,000.00 元，收到的只有 4,000.00 元，多付 5,000.00 元。"


def test_the_example_of_its_page_holds(tmp_path):
    (flag,) = FundNotBooked().find(village(tmp_path, *CASES["never booked"][:-1]))

    assert FundNotBooked.example.endswith(flag.message)
