"""A later meeting on an approved matter is quoted; one that plainly takes the approval back ends it."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.income.unbooked import IncomeNotBooked
from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.meetings.undecided import MeetingOnOtherMatter, NoMeetingNamed
from generator._internal.audit.flags.works.overruns import SettlementAboveContract
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger
from tests.support.flags.registers import meeting, table

APPROVAL = "同意购买洒水车，费用5万元。"
APPROVED = meeting("2026-01-12", "购买洒水车", APPROVAL)
CITED = "1月12日村民代表会议"


def paid(remark=CITED):
    return ledger(f"2026-03-06,购买洒水车,其他支出,,50000,{remark}", start="2026-01", end="2026-03")


def told(rule, root, files):
    """Return the messages of the flags, and the notes on minutes."""
    found = rule().examine(books_of(root, files))
    return (
        [one.message for one in found if isinstance(one, Flag)],
        [one.reason for one in found if not isinstance(one, Flag) and "请读原话" in one.reason],
    )


@pytest.mark.parametrize(("rule", "remark"), [(MeetingOnOtherMatter, CITED), (NoMeetingNamed, "")])
@pytest.mark.parametrize(
    ("topic", "words", "yes"),
    [
        ("购买洒水车", "不同意购买洒水车，1月12日的决议作废。", 36),
        ("购买洒水车", "决定不再购买洒水车。", 36),
        ("购买洒水车", "决定不再购买。", 36),
        ("购买洒水车", "撤销原决议。", 36),
        ("取消购买洒水车", "取消购买洒水车。", 36),
        ("资金安排", "因资金紧张，1月12日的决议不再执行。", 36),
        ("购买洒水车", "同意购买洒水车。", 8),
        ("调整洒水车预算", "购买洒水车的费用由5万元调减为2万元。", 36),
        ("调整洒水车预算", "洒水车预算核减3万元。", 36),
    ],
)
def test_an_approval_that_was_taken_back_excuses_no_later_payment(tmp_path, rule, remark, topic, words, yes):
    [message], _notes = told(
        rule, tmp_path, APPROVED | meeting("2026-02-02", topic, words, yes) | paid(remark)
    )
    assert APPROVAL in message
    assert words in message
    assert "2026-02-02 的会议像是把" in message


@pytest.mark.parametrize(
    ("day", "topic", "words", "yes"),
    [
        ("04-02", "购买洒水车", "不同意购买洒水车，1月12日的决议作废。", 36),
        ("02-02", "洒水车", "洒水车的事先放一放。", 36),
        ("02-02", "资金安排", "1月12日定的事另想办法。", 36),
        ("02-02", "洒水车保险", "不同意购买洒水车的商业保险。", 36),
        ("02-02", "购买洒水车", "不同意再购买一辆洒水车。", 36),
        ("02-02", "购买洒水车", "不同意洒水车追加 8000 元。", 36),
        ("02-02", "购买洒水车", "不同意撤销1月12日的决议。", 36),
        ("02-02", "取消购买洒水车", "不同意。", 36),
        ("02-02", "购买洒水车", "取消购买洒水车。", 8),
        ("02-02", "购买洒水车", "同意购买洒水车，费用9万元。", 8),
        ("02-02", "购买洒水车", "洒水车的费用调减为 49900 元。", 36),
        ("02-02", "购买洒水车", "撤销1月12日的决议，同意购买洒水车，费用6万元。", 36),
    ],
)
def test_any_other_meeting_on_the_matter_is_only_quoted(tmp_path, day, topic, words, yes):
    later = meeting(f"2026-{day}", topic, words, yes)
    flags, notes = told(MeetingOnOtherMatter, tmp_path, APPROVED | later | paid())
    assert not flags
    assert any(APPROVAL in one and words in one for one in notes)


def test_a_meeting_on_another_matter_is_not_quoted(tmp_path):
    later = meeting("2026-02-02", "修建公厕", "不同意修建公厕。")
    flags, [note] = told(MeetingOnOtherMatter, tmp_path, APPROVED | later | paid())
    assert not flags
    assert "公厕" not in note


@pytest.mark.parametrize("remark", [CITED, "2月20日村民代表会议", ""])
@pytest.mark.parametrize("words", [APPROVAL, "恢复执行1月12日购买洒水车的决议。"])
def test_an_approval_after_a_refusal_excuses(tmp_path, remark, words):
    refused = meeting("2026-02-02", "购买洒水车", "不同意购买洒水车。")
    files = APPROVED | refused | meeting("2026-02-20", "购买洒水车", words) | paid(remark)
    assert not told(NoMeetingNamed, tmp_path / "a", files)[0]
    flags, notes = told(MeetingOnOtherMatter, tmp_path / "b", files)
    assert not flags
    assert any("2026-02-20" in one for one in notes)


@pytest.mark.parametrize(
    ("topic", "words"), [("修建公厕", "撤销1月12日的决议。"), ("资金安排", "撤销1月12日修建公厕的决议。")]
)
def test_revoking_one_matter_of_a_meeting_leaves_its_others(tmp_path, topic, words):
    both = meeting("2026-01-12", "今年开支", f"同意修建公厕，预算8万元；{APPROVAL}")
    flags, [note] = told(MeetingOnOtherMatter, tmp_path, both | meeting("2026-02-02", topic, words) | paid())
    assert not flags
    assert words in note


def test_two_matters_with_equal_sums_are_listed_apart(tmp_path):
    both = meeting("2026-01-12", "今年开支", f"同意修建公厕，预算5万元；{APPROVAL}")
    entries = (f"2026-03-06,{one},其他支出,,49800,{CITED}" for one in ("购买洒水车", "修建公厕"))
    flags, notes = told(
        MeetingOnOtherMatter, tmp_path, both | ledger(*entries, start="2026-01", end="2026-03")
    )
    assert (flags, len(notes)) == ([], 2)


RENT = {"标的": "茶山", "承包方": "云雾茶业", "约定付款日": "2026-03-31", "本年应收": 21000, "已收": 0}
DEFERRED = table("contracts/2026", RENT | {"欠收": 21000}) | meeting(
    "2026-05-02", "茶山承包费", "同意云雾茶业的茶山承包费21000元缓交到2027年3月底。"
)
RAISED = table(
    "projects/2026", {"项目": "新建冷库", "预算": 90000, "合同价": 70000, "结算价": 88000}
) | meeting("2026-05-02", "冷库变更", "同意新建冷库变更，追加18000元。")
DEBT = {"种类": "应收款", "对方": "红星砖厂", "事由": "场地占用费", "期初余额": 18000, "本期增加": 0}
WRITTEN_OFF = (
    table("debts/2026Q2", DEBT | {"本期减少": 18000, "期末余额": 0})
    | ledger("2026-03-06,购纸,办公费,,80,", start="2026-01", end="2026-09")
    | meeting("2026-05-02", "红星砖厂欠款", "同意核销红星砖厂场地占用费18000元。")
)


@pytest.mark.parametrize(
    ("rule", "files", "topic", "words", "is_flagged"),
    [
        (UnpaidRent, DEFERRED, "茶山承包费", "不同意云雾茶业缓交茶山承包费，限8月底交清。", True),
        (UnpaidRent, DEFERRED, "茶山承包费缓交", "撤销5月2日的决议。", True),
        (UnpaidRent, DEFERRED, "茶山承包费", "不同意减免云雾茶业的茶山承包费。", False),
        (UnpaidRent, DEFERRED, "茶山承包费", "茶山承包费减为15000元。", False),
        (SettlementAboveContract, RAISED, "冷库变更", "不同意新建冷库追加18000元。", True),
        (SettlementAboveContract, RAISED, "冷库变更", "撤销5月2日的决议。", True),
        (SettlementAboveContract, RAISED, "冷库变更", "新建冷库追加的费用由18000元调减为5000元。", True),
        (SettlementAboveContract, RAISED, "冷库变更", "不同意新建冷库再追加6000元。", False),
        (IncomeNotBooked, WRITTEN_OFF, "红星砖厂欠款", "不同意核销红星砖厂场地占用费，继续追收。", True),
        (IncomeNotBooked, WRITTEN_OFF, "红星砖厂欠款", "不再收取红星砖厂场地占用费。", False),
    ],
)
def test_a_deferral_an_increase_and_a_write_off_end_likewise(tmp_path, rule, files, topic, words, is_flagged):
    flags, notes = told(rule, tmp_path, files | meeting("2026-05-16", topic, words))
    assert bool(flags) == is_flagged
    assert any(words in one and "2026-05-02" in one for one in flags or notes)
    assert all("2026-05-16 的会议像是把" in one for one in flags)


@pytest.mark.parametrize("day", ["2026-02-02", "2026-04-02"])
def test_a_later_motion_that_was_lost_is_quoted_as_lost(tmp_path, day):
    lost = meeting(day, "购买洒水车", "同意购买洒水车。", 8)
    flags, notes = told(MeetingOnOtherMatter, tmp_path, APPROVED | lost | paid())
    assert "同意购买洒水车。」这一次表决没有通过。" in "".join(flags + notes)
