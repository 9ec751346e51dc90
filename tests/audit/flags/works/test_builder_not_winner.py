"""What builder-not-winner asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.works.tenders import BuilderNotWinner
from tests.support.flags.registers import tender
from tests.support.flags.small_cases import (
    outcomes,
    road,
    village,
)

CASES = {
    "another firm builds": (road(施工单位="宏达工程队", 备注="中选单位放弃") | tender(), ["flag 126000"]),
    "the winner in another spelling": (road(施工单位="川水 建筑队有限公司") | tender(), []),
    "nobody builds yet": (road(施工单位="待定") | tender(), []),
    "the tender fits no project": (road() | tender("河口施工队,9000,合格", 项目="村部围墙"), ["gap 9000"]),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(BuilderNotWinner(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = BuilderNotWinner().find(village(tmp_path, CASES["another firm builds"][0]))

    assert BuilderNotWinner.example.endswith(flag.message)
