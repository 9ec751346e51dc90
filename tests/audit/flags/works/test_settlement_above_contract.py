"""What settlement-above-contract asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.works.overruns import SettlementAboveContract
from tests.support.flags.registers import meeting, tender
from tests.support.flags.small_cases import (
    decision,
    outcomes,
    road,
    village,
)

CASES = {
    "settled for more": (road(结算价=150000, 备注="变更已经会议同意"), ["flag 24000"]),
    "paid more than the offer": (road(已付=150000, 合同价="") | tender(), ["flag 24000"]),
    "a meeting added as much": (road(结算价=150000) | decision("追加", 24000), []),
    "it approved the settlement": (road(结算价=150000) | decision("同意", 150000), []),
    "it added less": (road(结算价=150000) | decision("追加", 4000), ["flag 24000"]),
    "its vote failed": (road(结算价=150000) | decision("追加", 24000, yes=10), ["flag 24000"]),
    "it was revoked": (
        road(结算价=150000) | decision("追加", 24000) | decision("撤销", "", day="2026-09-01"),
        ["flag 24000"],
    ),
    "the contract used the addition": (
        road(合同价=131000, 结算价=136000) | tender() | decision("追加", 5000),
        ["flag 5000"],
    ),
    "only the minutes tell of it": (
        road(结算价=150000) | meeting("2026-08-01", "三组道路硬化", "追加 2.4 万元。"),
        ["gap 24000"],
    ),
    "the minutes have less": (
        road(结算价=150000) | meeting("2026-08-01", "三组道路硬化", "追加 4000 元。"),
        ["flag 24000"],
    ),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(SettlementAboveContract(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = SettlementAboveContract().find(village(tmp_path, CASES["settled for more"][0]))

    assert SettlementAboveContract.example.endswith(flag.message)
