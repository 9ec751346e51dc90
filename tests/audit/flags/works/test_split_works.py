"""What split-works asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.works.split_works import SplitWorks
from tests.support.flags.registers import tender
from tests.support.flags.small_cases import (
    outcomes,
    parts,
    village,
)

CASES = {
    "two ends of a road": (parts(项目="五组机耕道西段"), ["flag 120000"]),
    "the builder in another spelling": (
        parts(项目="5 组排水沟", 施工单位="示范县川水 建筑队"),
        ["flag 120000"],
    ),
    "under the line together": (parts(项目="五组机耕道西段", 预算=30000), []),
    "another place": (parts(项目="六组机耕道"), []),
    "another builder": (parts(项目="五组排水沟", 施工单位="河口施工队"), []),
    "much later": (parts(项目="五组排水沟", 开工日="2026-11-01"), []),
    "one was tendered": (parts(项目="五组排水沟") | tender(项目号="2020-02"), []),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(SplitWorks(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = SplitWorks().find(village(tmp_path, CASES["two ends of a road"][0]))

    assert SplitWorks.example.endswith(flag.message)
