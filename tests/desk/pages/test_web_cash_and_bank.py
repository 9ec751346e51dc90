"""The desk reads a village's one set of books, and claims no more than it has compared."""

from __future__ import annotations

from io import BytesIO

import pytest

from tests.support.desk.clerks import TITLE, Clerk, work_of
from tests.support.desk.questions import put_in

pytestmark = pytest.mark.slow

# September closed with 612,903.18 in the bank, and 650.40 in cash.
LEDGER = f"""{TITLE}
日期,摘要,主体,账户,类别,收入,支出,余额
2026-10-01,上月结转,村集体,银行,,,,612903.18
2026-10-09,付村部电费,村集体,银行,水电费,,400.00,612503.18
"""
STATEMENT = """农商银行账户交易明细
户名：青石村股份经济合作社,,,查询期间：2026-10-01 至 2026-10-31
交易日期,摘要,对方户名,支出金额,收入金额,账户余额
2026-10-09,转账,县供电公司,400.00,,612503.18
"""


def test_cash_beside_bank_is_reconciled_account_by_account(clerk: Clerk):
    page = put_in(
        clerk,
        "2026-10-01,上月结转,村集体,,,650.40,,,612903.18",
        "2026-10-06,提现,村集体,3000,,3650.40,,3000,609903.18",
        "2026-10-09,付村部电费,村集体,,400,3250.40,,,609903.18",
        heading="日期,摘要,主体,现金收入,现金支出,现金余额,银行收入,银行支出,银行余额",
    )

    assert [text for text in ("都对上了", "3,250.40", "609,903.18") if text not in page.text] == [], page.text


def test_the_tab_of_a_left_out_statement_does_not_say_that_it_agrees(clerk: Clerk):
    files = [(BytesIO(LEDGER.encode()), "账.csv"), (BytesIO(STATEMENT.encode()), "流水.csv")]
    ledger = clerk.follow(clerk.post("/works", {"files": files}))

    statement = clerk.get(f"{work_of(ledger)}?file=流水.csv&sheet=流水")

    assert ("都对上了" in ledger.text, "都对上了" in statement.text) == (True, False)
    assert "这张表没有收，也没有核对" in statement.text
