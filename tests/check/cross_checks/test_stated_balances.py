"""The closing balance of a statement is compared with the balance of the ledger."""

from __future__ import annotations

from datetime import date
from pathlib import Path

from generator.check.cross_checks.stated_balances import closing_difference
from tests.support.pages.drawing import SmallCounty

LEDGER = "日期,摘要,收入,支出,余额\n2026-12-01,上月结转,,,49000\n"
STATEMENT = """\
行次,主体,类别,项目,金额
1,村集体,上期结余,合计,40000
2,村集体,收入,合计,24000
3,村集体,支出,合计,14500
4,村集体,本期结余,合计,49500
"""


def test_a_statement_that_closes_above_the_ledger_has_a_positive_difference(tmp_path: Path):
    county = SmallCounty(tmp_path)
    county.put("finance/2026-12.csv", LEDGER)
    county.put("finance_summary/2026.csv", STATEMENT)

    (statement,) = county.book(date(2027, 1, 15)).items["finance_summary"]

    assert closing_difference(statement) == 500
