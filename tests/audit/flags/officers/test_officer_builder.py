"""What officer-builder asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.officers.own_interest import OfficerBuilder
from tests.support.flags.registers import tender
from tests.support.flags.small_cases import (
    election,
    outcomes,
    road,
    spent,
    village,
)

CASES = {
    "the director builds": (road(施工单位="甲青松", 备注="已申报，已回避表决"), ["flag 126000"]),
    "project and tender count once": (
        road(施工单位="乙山施工队") | tender("乙山施工队,126000,合格"),
        ["flag 126000"],
    ),
    "his crew is paid": (spent("清沟,其他支出,,3000", "乙山劳务队"), ["flag 3000"]),
    "only the summary names him": (spent("付甲主任修路款,工程建设,,3000"), ["flag 3000"]),
    "he may have bought for the village": (spent("买打印机,办公费,,3000", "乙山"), ["gap 3000"]),
    "too much for an outlay": (spent("清沟,其他支出,,6000", "乙山"), ["flag 6000"]),
    "no category says what for": (spent("三季度工资,,,6000", "乙山"), ["gap 6000"]),
    "his pay": (spent("三月报酬,干部报酬,,6000", "乙山"), []),
    "a longer word": (road(施工单位="太乙山建筑公司"), []),
    "he was voted out": (election() | road(施工单位="甲青松"), []),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(OfficerBuilder(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = OfficerBuilder().find(village(tmp_path, CASES["the director builds"][0]))

    assert OfficerBuilder.example.endswith(flag.message)
