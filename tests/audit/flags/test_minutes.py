"""Rows of which minutes speak: each raises a flag, or is listed with the meeting's own words."""

from __future__ import annotations

from pathlib import Path

import pytest

import generator
from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.land.cheap_leases import LowRent
from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.meetings.undecided import MeetingOnOtherMatter
from generator._internal.audit.flags.officers.own_interest import OfficerBuilder, OfficerOnWelfare
from generator._internal.audit.flags.payments.round_sums import RoundSum
from generator._internal.audit.flags.works.overruns import SettlementAboveContract
from generator._internal.audit.flags.works.tenders import SoleValidOffer
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger
from tests.support.flags.money_tables import project
from tests.support.flags.officers import roster
from tests.support.flags.registers import meeting, table, tender

DAY = "2026-05-10"


def paid(summary, amount):
    return ledger(
        f"2026-05-16,{summary},其他支出,,{amount},{DAY} 村民代表会议", start="2026-05", end="2026-05"
    )


OWED = table(
    "contracts/2026",
    {
        "标的": "下坝鱼塘",
        "承包方": "某农户",
        "约定付款日": "2026-03-31",
        "本年应收": 9000,
        "已收": 0,
        "欠收": 9000,
    },
)
PONDS = table(
    "contracts/2026",
    *(
        {"标的": f"{group}组鱼塘", "年租金": rent}
        for group, rent in (("一", 16000), ("二", 16000), ("五", 2000))
    ),
    **{
        "承包方": "某农户",
        "计量单位": "亩",
        "数量": 20,
        "开始日": "2026-06-01",
        "决议": f"{DAY} 村民代表会议",
    },
)
SOLE, GEAR = tender("川水建筑队,126000,合格", "河口施工队,129000,不合格"), paid("购健身器材", 27400)
ROAD = {"项目": "三组道路硬化", "预算": 50000, "合同价": 50000}
DEARER = table("projects/2026", ROAD | {"结算价": 70000})
OFFICER = table("projects/2026", ROAD | {"施工单位": "甲青松", "开工日": "2026-06-22"}) | roster()
RAISED = (
    {"projects/2026.csv": project(57000, 57000)}
    | paid("付三组道路硬化工程款", 57000)
    | meeting("2026-06-01", "三组道路硬化", "同意三组道路硬化追加 9000 元。")
)
# The rule, the records, the minutes, and the flag's amount; None where the row is only listed.
CASES = [
    (UnpaidRent, OWED, "下坝鱼塘承租户申请缓交租金，会议决定限十日内交清。", 9000),
    (UnpaidRent, OWED, "同意下坝鱼塘租金中的 2000 元缓交到年底，其余 7000 元 5 月底前交清。", 7000),
    (UnpaidRent, OWED, "同意减免下坝鱼塘承包费五百元。", 8500),
    (UnpaidRent, OWED, "同意减免下坝鱼塘租金两个月。", 7500),
    (UnpaidRent, OWED, "同意免收下坝鱼塘 3 个月的租金。", 6750),
    (UnpaidRent, OWED, "同意下坝鱼塘租金缓交十个月。", None),
    (UnpaidRent, OWED, "同意下坝鱼塘租金缓交。一半不予缓交。", None),
    (LowRent, PONDS, "同意五组鱼塘发包，每亩每年不低于 800 元，押金 2000 元。", 14000),
    (LowRent, PONDS, "同意五组鱼塘发包，每亩每年 100 元。", None),
    (SoleValidOffer, SOLE, "三组道路硬化只有一家报价有效，同意重新比选。", 126000),
    (SoleValidOffer, SOLE, "三组道路硬化重新比选仍只有一家，同意由它承建。", None),
    (MeetingOnOtherMatter, GEAR, "同意购买健身器材 10 套，每套 800 元。", 27400),
    (MeetingOnOtherMatter, GEAR, "同意购买健身器材，不超过一万二千元。", 27400),
    (MeetingOnOtherMatter, GEAR, "同意购买健身器材 1.5 万元，购买广播设备 60000 元。", 27400),
    (MeetingOnOtherMatter, GEAR, "同意购买健身器材 20000 元，运费 7400 元。", None),
    (MeetingOnOtherMatter, GEAR, "同意购买健身器材，每套 800 元。", None),
    (MeetingOnOtherMatter, RAISED, "同意三组道路硬化，预算 50000 元。", None),
    (RoundSum, paid("购健身器材", 6000), "同意购买健身器材。", None),
    (SettlementAboveContract, DEARER, "同意三组道路硬化追加 3000 元。", 20000),
    (SettlementAboveContract, DEARER, "同意三组道路硬化追加 20000 元。", None),
    (OfficerBuilder, OFFICER, "同意三组道路硬化由甲青松承建。", None),
]


@pytest.mark.parametrize(("kind", "files", "words", "amount"), CASES, ids=[case[2] for case in CASES])
def test_a_row_that_minutes_mention_is_flagged_or_listed_with_their_words(
    tmp_path, kind, files, words, amount
):
    first, *others = kind().examine(
        books_of(tmp_path, files | meeting(DAY, "购买健身器材" if files is GEAR else "村务", words))
    )

    if amount is None:
        assert first.quotes_minutes and first.amount and " 元）" in first.reason
        assert DAY in first.reason and words.replace("甲青松", "某某") in first.reason
    else:
        assert isinstance(first, Flag) and first.amount == amount and not others


def test_a_flag_on_an_excess_says_which_part_a_meeting_approved(tmp_path):
    files = DEARER | meeting(DAY, "村务", "同意三组道路硬化追加 3000 元。")
    [flag] = SettlementAboveContract().examine(books_of(tmp_path, files))
    assert "多 20,000.00 元，会议记录里读到同意增加的只有 3,000.00 元。" in flag.message
    assert "追加 3000 元。」程序从中读到的钱数：3,000.00 元。" in flag.message and flag.is_likely


@pytest.mark.parametrize(
    ("words", "is_flag"),
    [("同意低保名单。评议时干部应当回避。", True), ("同意低保名单。村干部甲青松家已备案。", False)],
)
def test_minutes_on_welfare_are_quoted_without_a_name_and_a_duty_is_no_declaration(tmp_path, words, is_flag):
    row = {"编号": "001", "组": "一组", "户主": "甲青松", "类别": "低保", "金额": 1200}
    files, lists = roster() | meeting(DAY, "评议", words), table("welfare_list/2026-07-06", row)

    found = village_flags(books_of(tmp_path, files, private=lists))

    quotes = [note.reason for note in found.not_compared if note.quotes_minutes]
    assert (OfficerOnWelfare.name in {flag.name for flag in found.flags}) == is_flag
    assert [("已备案" in quote, "青松" in quote) for quote in quotes] == [(True, False)] * (not is_flag)


def test_no_red_flag_reads_the_minutes_past_the_functions_that_keep_each_reading():
    sources = (Path(generator.__file__).parent / "_internal/audit/flags").rglob("*.py")
    assert [path.name for path in sources if "meetings_of" in path.read_text(encoding="utf-8")] == []


@pytest.mark.parametrize(
    ("words", "yes", "count"),
    [("不同意购买广场音响。", 36, 1), ("同意购买广场音响。", 10, 1), ("同意购买广场音响。", 36, 0)],
)
def test_a_small_payment_that_its_meeting_rejected_is_listed_with_the_minutes(tmp_path, words, yes, count):
    files = paid("购买广场音响", 9300) | meeting(DAY, "购买广场音响", words, yes)
    found = MeetingOnOtherMatter().examine(books_of(tmp_path, files))

    assert not any(isinstance(one, Flag) for one in found)
    assert [(one.amount, one.quotes_minutes, words in one.reason) for one in found] == [
        (9300, True, True)
    ] * count
