"""Pay for more months than a period has is asked about, unless it may be for another period."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.officers.extra_months import ExtraMonthsPaid
from tests.support.flags.books import books_of
from tests.support.flags.entries import said
from tests.support.flags.registers import table


@pytest.mark.parametrize(
    ("months", "remark", "expected"),
    [
        ({1: 3, 2: 3, 3: 3}, "", []),
        ({1: 3, 2: 3, 3: 4}, "", ["flag 6000"]),
        ({1: 3, 2: 2, 3: 6}, "", ["flag 12000"]),
        ({1: 3, 2: 2, 3: 4}, "", []),
        ({1: 3, 2: 4, 3: 2}, "", []),
        ({1: 2, 2: 4, 3: 4}, "", ["flag 6000"]),
        ({1: 3, 2: 3, 3: 4}, "补发去年 12 月", ["note 6000"]),
        ({1: 3, 3: 6}, "", ["note 18000"]),
        ({3: 6}, "", ["note 18000"]),
    ],
)
def test_months_beyond_a_quarter_are_held_against_the_other_quarters(tmp_path, months, remark, expected):
    post, files = {"岗位": "其他村干部", "人数": 4, "标准": 1500, "计算单位": "月", "备注": remark}, {}
    for quarter, count in months.items():
        files |= table(f"cadre_pay/2026Q{quarter}", post | {"数量": count, "发放金额": 6000 * count})

    assert said(ExtraMonthsPaid(), books_of(tmp_path, files)) == expected
