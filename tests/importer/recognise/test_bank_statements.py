"""A bank's statement is never added to the ledger that records the same payments."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.git.first_records import VILLAGE, NewCounty

pytestmark = pytest.mark.slow

LEDGER = """柳树村2026年8月财务收支明细表
日期,摘要,类别,账户,收入,支出,余额
,上月结余,,银行,,,50000.00
2026-08-04,付村部电费,水电费,银行,,455.70,49544.30
2026-08-10,收门面房租金,租赁收入,银行,6000.00,,55544.30
"""
CASH_BOOK = """柳树村股份经济合作社2026年8月现金日记账
日期,摘要,收入,支出,余额
,上月结余,,,500.00
2026-08-04,买打印纸,,30.00,470.00
"""
STATEMENT = """农商银行账户交易明细
户名：柳树村股份经济合作社,,,查询期间：2026-08-01 至 2026-08-31
交易日期,摘要,对方户名,支出金额,收入金额,账户余额
2026-08-03,转账,县供电公司,455.70,,49544.30
2026-08-10,转账,青芽茶业有限公司,,6000.00,55544.30
"""
AUGUST = f"{VILLAGE}/finance/2026-08.csv"


def imported(county: NewCounty, *texts: str, code: int = 0) -> str:
    files = [county.write(f"../表{'甲乙'[number]}.csv", text) for number, text in enumerate(texts)]
    return county.run("import", *files, code=code)


def test_a_statement_beside_its_ledger_is_left_out_with_a_warning(tmp_path: Path):
    county = NewCounty(tmp_path)

    assert "sheet-bank-statement" in imported(county, STATEMENT, LEDGER)
    stored = (county.root / AUGUST).read_text("utf-8")
    assert (stored.count(",6000.00,"), "收门面房租金" in stored) == (1, True)


def test_a_statement_beside_a_cash_book_is_the_bank_book(tmp_path: Path):
    county = NewCounty(tmp_path)

    imported(county, CASH_BOOK, STATEMENT)

    stored = (county.root / AUGUST).read_text("utf-8")
    assert (stored.count(",6000.00,"), stored.count(",30.00,")) == (1, 1)


@pytest.mark.parametrize(
    "statement",
    [
        STATEMENT.replace("账户交易明细", "收支明细").replace("对方户名", "备注"),
        STATEMENT.replace("6000.00,55544.30", "5000.00,54544.30"),
    ],
    ids=["without a bank's words", "with other amounts"],
)
def test_two_tables_that_may_be_one_account_are_not_joined(tmp_path: Path, statement: str):
    county = NewCounty(tmp_path)

    assert "-twice]" in imported(county, LEDGER, statement, code=1)
    assert not (county.root / AUGUST).exists()
