"""A remark that contradicts its row is the same doubt in a commit and in an import."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from generator.check.remark_doubts import contradicts_row
from generator.core.config.county_config import load_config
from generator.importer.import_options import ImportOptions
from generator.importer.import_tables import import_tables
from tests.support.counties import sample_config
from tests.support.importer.debts import DEBTS
from tests.support.importer.outcomes import errors
from tests.support.importer.sheets import LIST, sheet
from tests.support.pages.drawing import SmallCounty

TODAY = date(2026, 10, 20)
LEDGER = "日期,摘要,收入,支出,备注\n2026-09-01,上月结转,9000,,\n2026-09-09,修水渠,,3200,实付2800元"


@pytest.mark.parametrize(
    ("item", "column", "remark", "expected"),
    [
        ("finance", "支出", "实付200", True),
        ("finance", "收入", "冻害减产，缓交 840 元", False),
        ("finance", "支出", "实付3,000元", False),
        ("finance", "支出", "实付3500元", True),
        ("finance", "支出", "合同价 10000 元的三成", False),
        ("finance", "收入", "村集体入股 40 万元", False),
        ("finance", "支出", "含补发100元", False),
        ("contracts", "年租金", "月租3000", True),
        ("contracts", "年租金", "金额系累计数", True),
        ("contracts", "年租金", "月租250", False),
        ("debts", "期末余额", "9月付了2000，尚欠1000", True),
        ("debts", "期末余额", "已还2000", False),
        ("debts", "期末余额", "原为7000，尚欠3000", False),
        ("assets", "原值", "2022年报废", True),
        ("assets", "原值", "待报废", False),
    ],
)
def test_a_remark_is_compared_with_a_figure_of_3000(item: str, column: str, remark: str, expected: bool):
    schema = sample_config().catalogue.versions[item][-1].schema

    assert contradicts_row(remark, {column: Decimal(3000)}, schema, None) is expected


@pytest.mark.parametrize(
    ("ending", "expected"),
    [("\n", ["remark-differs"]), (" [单独一笔]\n", []), ("\n2026-09-30,本月结余,5800,,\n", [])],
)
def test_a_commit_and_an_import_stop_at_the_same_remark(tmp_path: Path, ending: str, expected: list[str]):
    county = SmallCounty(tmp_path)
    text = LEDGER + ending

    options = ImportOptions(writes=False)
    report = import_tables([("柳河村.csv", text.encode())], load_config(tmp_path), options, TODAY)
    county.put("finance/2026-09.csv", text)
    (committed,) = county.book(TODAY).items["finance"]

    assert [error.partition(":")[2] for error in errors(report)] == expected
    assert [error.code for error in committed.errors] == expected


@pytest.mark.parametrize("heading", ["附记", "签字", "发放情况"])
def test_a_column_that_is_not_stored_may_contradict_its_row_too(heading: str):
    report = sheet(LIST, f"序号|姓名|金额|{heading}", "1|甲某一|300|实发200元", "2|甲某二|400|", "合计||700|")

    assert errors(report) == ["D3:remark-differs"]


def test_a_register_is_asked_once_about_a_remark():
    report = sheet(DEBTS, "对方|种类|事由|期末余额|备注", "文印店|应付款|印刷|50000|尚欠3万")

    assert errors(report) == ["E3:remark-differs"]
