"""What start-before-tender asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.works.tenders import StartBeforeTender
from tests.support.flags.registers import tender
from tests.support.flags.small_cases import (
    outcomes,
    road,
    spent,
    village,
)

CASES = {
    "work began first": (road(开工日="2026-05-01", 备注="应急抢险"), ["flag 126000"]),
    "only the tender has the day": (road(开工日="2026-05-20", 开标日="") | tender(), ["flag 126000"]),
    "the builder was paid first": (
        road() | spent("预付款,工程建设,,9000,,,项目 2020-01", "川水建筑队"),
        ["flag 126000"],
    ),
    "the designer was paid first": (road() | spent("设计费,工程建设,,9000,,,项目 2020-01", "远山设计院"), []),
    "the builder had another job": (road() | spent("修围墙,维修养护,,9000", "川水建筑队"), []),
    "the day is only planned": (road(开工日="2026-05-01", 进度="未开工"), []),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(StartBeforeTender(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = StartBeforeTender().find(village(tmp_path, CASES["work began first"][0]))

    assert StartBeforeTender.example.endswith(flag.message)
