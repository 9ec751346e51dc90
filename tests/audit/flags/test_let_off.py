"""A row that only words let off is listed once, and what could not be read is said."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.lists.areas import GrowingArea
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from generator._internal.audit.flags.payments.repeats import PaidAgain, PaidTwice
from generator._internal.audit.flags.payments.round_sums import RoundSum
from generator._internal.audit.flags.payments.split_spending import SplitSpending
from tests.support.flags.books import books_of, ledger
from tests.support.flags.registers import meeting, table

DAY = "2026-05-10"
CITED = f"{DAY} 村民代表会议"


def may(*rows: str) -> dict[str, str]:
    """Return a ledger whose rows are summary, amount and remark; line 3 is of 13 May."""
    entries = (f"2026-05-{day},{row.replace(',', ',其他支出,,', 1)}" for day, row in enumerate(rows, 13))
    return ledger(*entries, start="2026-05", end="2026-07")


CASES = {
    "a meeting on something like it": (
        RoundSum,
        may(f"购太阳能路灯,6000,{CITED}") | meeting(DAY, "村务", "同意安装路灯。"),
        6000,
        "第 3 行（6,000.00 元）",
    ),
    "a meeting on the whole": (
        SplitSpending,
        may(f"购健身器材,4800,{CITED}", "购健身器材,4700") | meeting(DAY, "村务", "同意购买健身器材。"),
        9500,
        "第 4 行（4,700.00 元）",
    ),
    "instalments": (PaidAgain, may("旋耕机第一期款,3150", "旋耕机第二期款,3150"), 3150, "第 4 行"),
    "instalments in remarks": (PaidAgain, may("旋耕机,3150,首付", "旋耕机,3150,尾款"), 3150, "第 4 行"),
    "pairs in three months": (
        PaidTwice,
        ledger(*(f"2026-0{month}-13,修水泵,维修养护,,800" for month in (3, 3, 4, 4, 5, 5))),
        2400,
        "第 4 行",
    ),
    "said to be accounted for": (
        OpenAdvance,
        may("预支差旅费,9000", "报销预支差旅费,200"),
        8800,
        "第 3、4 行",
    ),
}


@pytest.mark.parametrize("case", CASES)
def test_a_payment_that_words_let_off_is_listed_once(tmp_path, case):
    kind, files, amount, place = CASES[case]

    [note] = kind().examine(books_of(tmp_path, files))

    assert note.amount == amount and place in note.reason
    assert note.quotes_minutes <= ("连同原话" in kind().stated_rule)


def test_a_cooperative_whose_area_grows_is_listed(tmp_path):
    lists = {}
    for year, area in ((2025, 10), (2026, 40)):
        row = {"编号": "001", "组": "一组", "户主": "丰收合作社", "单位": "亩", "标准": 100}
        lists |= table(f"subsidy/{year}Q2--farmland", row | {"数量": area, "金额": 100 * area})

    [note] = GrowingArea().examine(books_of(tmp_path, {}, private=lists))

    assert note.amount == 3000 and "合作社" in note.reason


def test_unpaid_rent_says_that_minutes_are_held_back(tmp_path):
    row = {"标的": "下坝鱼塘", "承包方": "某农户", "约定付款日": "2026-03-31", "本年应收": 900, "欠收": 900}
    [(name, text)] = meeting(DAY, "村务", "同意下坝鱼塘租金缓交。").items()
    files = table("contracts/2026", row | {"已收": 0}) | {name: text.replace("议题", "标题")}

    found = village_flags(books_of(tmp_path, files, held_back=(name,)))

    [flag] = [flag for flag in found.flags if flag.name == UnpaidRent.name]
    assert [note for note in found.not_compared if note.name == flag.name and "暂不公开" in note.reason]
    assert "暂不公开" in flag.message and "没有找到同意缓交" not in flag.message
