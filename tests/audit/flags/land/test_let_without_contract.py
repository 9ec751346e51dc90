"""What the registers call let, and no contract covers."""

from __future__ import annotations

import pytest

from generator.audit.flags.land.missing_contracts import LetWithoutContract
from tests.support.flags.registers import table
from tests.support.flags.sums import outcome, village


def land(*names):
    return table("resources/2026", *({"名称": name} for name in names), 面积=20, 发包=20)


def let(name, area=20, **cells):
    return table(
        "contracts/2026", {"标的": name, "承包方": "养殖户", "数量": area, "计量单位": "亩"}, **cells
    )


def asset(name, unit):
    return table("assets/2026", {"名称": name, "数量": 1, "计量单位": unit, "原值": 9000, "使用状况": "出租"})


CASES = {
    "covered": (land("二组鱼塘") | let("鱼塘"), []),
    "one contract for two ponds": (land("二组鱼塘", "四组鱼塘") | let("四组鱼塘"), ["flag 0"]),
    "half covered": (land("二组鱼塘") | let("二组鱼塘", 10), ["flag 0"]),
    "ended": (land("二组鱼塘") | let("二组鱼塘", 到期日="2025-06-30"), ["flag 0"]),
    "under another name": (land("二组鱼塘") | let("垂钓园"), ["gap 0"]),
    "a building": (asset("老粮仓", "座") | let("鱼塘"), ["flag 0"]),
    "a machine": (asset("旋耕机", "台") | let("鱼塘"), []),
    "no table of contracts": (land("二组鱼塘"), ["note 0"]),
}


@pytest.mark.parametrize("case", CASES)
def test_what_is_let_needs_a_running_contract(case, tmp_path):
    files, *entries, expected = CASES[case]

    assert outcome(LetWithoutContract(), village(tmp_path, files, *entries)) == expected


def test_the_example_of_its_page_holds(tmp_path):
    (flag,) = LetWithoutContract().find(village(tmp_path, *CASES["half covered"][:-1]))

    assert LetWithoutContract.example.endswith(flag.message)
