"""Sides: income is booked as income, expenses as expenses, and what is taken back stands in red."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.check.registry import check_resource
from tests.support.checks.ledgers import file_of
from tests.support.checks.small import context_of
from tests.support.counties import changed, verdict_on

OPENING = "001,2026-02-01,,上月结转,村集体,银行,上月结转,,,100.00,"


def side_findings(*rows: str) -> list[str]:
    """Return what the finance ledger's own laws say of these rows after an opening of 100."""
    resource = file_of("finance", "2026-02", [OPENING, *rows])
    return [
        f"{f.place.line}:{f.place.column}:{f.code}"
        for f in check_resource(resource, context_of(), across=False)
    ]


@pytest.mark.parametrize(
    ("row", "expected"),
    [
        ("收租金,村集体,银行,租赁收入,20,,120", []),
        ("收租金,村集体,银行,其他支出,20,,120", ["3:类别:category-side"]),
        ("买纸,村集体,银行,办公费,,20,80", []),
        ("买纸,村集体,银行,发包收入,,20,80", ["3:类别:category-side"]),
        # Interest is received and paid, and a transfer comes here and goes there.
        ("利息,村集体,银行,利息,20,,120", []),
        ("利息,村集体,银行,利息,,20,80", []),
        ("取现,村集体,银行,内部转账,,20,80", []),
        # What is taken back stands on its own side, in red, and says what it takes back.
        ("冲销记-001：买纸退货,村集体,银行,办公费,,-20,120", []),
        ("退二组承包费,村集体,银行,发包收入,-20,,80", []),
        ("买纸,村集体,银行,办公费,,-20,120", ["3:支出:reversal-untold"]),
        ("买纸,村集体,银行,办公费,-20,,80", ["3:类别:category-side", "3:收入:reversal-untold"]),
        # A balance is brought forward once, where the account begins, and is no income.
        ("上月结转,村集体,银行,上月结转,,,100", ["3:类别:category-opening"]),
        ("上月结转,村集体,现金,上月结转,,,7", []),
        ("上月结转,村集体,现金,上月结转,7,,7", ["3:类别:category-opening"]),
        ("期初,村集体,现金,期初,,7,-7", ["3:类别:category-opening", "3:结余:not-negative"]),
    ],
)
def test_every_amount_stands_where_its_category_says(row: str, expected: list[str]):
    assert sorted(side_findings(f"002,2026-02-03,,{row},")) == sorted(expected)


def test_a_published_table_is_not_held_back_for_a_category(county: Path):
    changed(county, "content/dong/xi/finance/2026-02.csv", ("租赁收入", "其他支出"))

    verdict = verdict_on(county)

    assert [finding.message for finding in verdict.findings] == ["收入 1,800.00 的类别是「其他支出」"]
    assert verdict.held_back == []
