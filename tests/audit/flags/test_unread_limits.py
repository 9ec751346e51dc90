"""Minutes that allow only a part, or none of the village's money, do not let the whole sum pass."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.meetings.undecided import MeetingOnOtherMatter
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger
from tests.support.flags.registers import meeting, table

DAY = "2026-05-10"
POND = {"标的": "下坝鱼塘", "承包方": "某农户", "约定付款日": "2026-03-31", "数量": 20, "计量单位": "亩"}
OWED = table("contracts/2026", POND | {"本年应收": 14_000, "已收": 0, "欠收": 14_000})
TERM = {"开始日": "2024-01-01", "到期日": "2028-12-31", "年租金": 14_000}
LOWERED = table("contracts/2026", POND | TERM | {"本年应收": 4_000, "已收": 4_000, "欠收": 0})


def flags(root, rule, files):
    return [one for one in rule.examine(books_of(root, files)) if isinstance(one, Flag)]


@pytest.mark.parametrize(
    ("words", "owed", "lowered"),
    [
        ("同意下坝鱼塘租金每亩减免100元。", 12_000, 8_000),
        ("同意减免下坝鱼塘租金 100 元/亩。", 12_000, 8_000),
        ("同意减免下坝鱼塘租金，每亩一百元。", 12_000, 8_000),
        ("同意下坝鱼塘受灾的 5 亩每亩减免租金100元。", 13_500, 9_500),
        ("同意减免下坝鱼塘租金的两成。", 11_200, 7_200),
        ("同意下坝鱼塘租金每月减免100元。", 14_000, 10_000),
        ("同意减免下坝鱼塘租金两千多元。", 14_000, 10_000),
        ("同意适当减免下坝鱼塘租金。", 14_000, 10_000),
        ("同意减免下坝鱼塘部分租金。", 14_000, 10_000),
    ],
)
def test_a_waiver_of_a_part_leaves_the_rest_to_be_asked_about(tmp_path, words, owed, lowered):
    minutes = meeting(DAY, "减免下坝鱼塘租金", words)

    for name, files, amount in (("owed", OWED, owed), ("lowered", LOWERED, lowered)):
        [flag] = flags(tmp_path / name, UnpaidRent(), files | minutes)
        assert flag.amount == amount and words in flag.message


@pytest.mark.parametrize(
    "words",
    [
        "同意下坝鱼塘租金每亩减免700元。",
        "下坝鱼塘租金每亩 700 元，同意缓交。",
        "同意下坝鱼塘租金分期交，每月 2000 元。",
        "同意下坝鱼塘租金未交部分缓交。",
    ],
)
def test_minutes_that_cover_all_the_rent_raise_no_flag(tmp_path, words):
    assert flags(tmp_path, UnpaidRent(), OWED | meeting(DAY, "下坝鱼塘租金", words)) == []


@pytest.mark.parametrize(
    ("words", "count"),
    [
        ("同意安装路灯，由供电所捐建，村集体不出钱。", 1),
        ("同意安装路灯。不动用集体资金。", 1),
        ("同意安装路灯，村里不承担任何费用。", 1),
        ("同意先就路灯询价，是否安装下次会议再定。", 1),
        ("同意安装路灯，村民不出钱。", 0),
        ("同意安装路灯，预算 22000 元，超出部分村里不承担。", 0),
        ("同意安装路灯，用上级补助 22000 元，村集体不出钱。", 0),
        ("同意安装路灯。同意修祠堂，村集体不出钱。", 0),
    ],
)
def test_a_meeting_that_grants_none_of_the_villages_money_decides_no_payment(tmp_path, words, count):
    paid = ledger(f"2026-05-16,安装路灯,其他支出,,21700,{DAY} 村民代表会议", start="2026-05", end="2026-05")

    found = flags(tmp_path, MeetingOnOtherMatter(), paid | meeting(DAY, "安装路灯", words))

    assert [words in flag.message for flag in found] == [True] * count
