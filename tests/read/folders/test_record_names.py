"""Any clear spelling of a period names a file."""

from __future__ import annotations

import pytest

from generator.read.folders.stored_files import record_stem

NAMES = {
    "2026-10": "2026年10月|202610|2026.10|2026_10|2026 10|2026年10月份财务收支"
    "|青石村2026年十月|finance-2026-10"
    "|October 2026|2026-Oct|oct2026|10-2026|二〇二六年十月|２０２６－１０|2026-10 (1)|2026-10月|2026年10"
    "|10月收支2026"
    "|20261001-20261031|3组2026-10|2026-10--现金|2026-10-ledger",
    "2026-09": "2026-9|Sept 2026",
    "2026Q3": "2026-Q3|2026q3|Q3 2026|3Q2026|2026年第三季度|2026年3季度|2026-3季度|2026年7-9月|202607-202609"
    "|third quarter 2026|2026 3rd quarter|2026_Q3_summary",
    "2026H1": "2026-H1|2026上半年|2026年1-6月",
    "2026": "村规民约2026|2026年度|rules-2026|2026村规民约|第12届选举2026|村规民约（2026年修订）|FY2026",
    "2026-10-18": "20261018|2026年10月18日选举|2026.10.18|18 October 2026"
    "|October 18th, 2026|2026-10-18-election",
    "2026Q3--farmland": "2026年第三季度--farmland|2026Q3--Farmland",
    "": "村规民约|10月|2026-13|202613|2026-02-30|2026Q5|2026H3|03-04-2026|2025-2026"
    "|2026年9-10月|2026年9月和11月"
    "|2026年前三季度|2026-100|13920261018|2026-10.parties|2025年度2026年1月",
}


@pytest.mark.parametrize("stem", NAMES)
def test_a_name_gives_its_one_clear_period_or_none(stem: str) -> None:
    names = NAMES[stem].split("|")

    assert {name: record_stem(f"finance/{name}.csv") for name in names} == dict.fromkeys(names, stem)
