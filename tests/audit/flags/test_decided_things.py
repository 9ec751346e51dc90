"""A payment counts under the meeting that names its thing, whatever act or part of the cost it adds."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.meetings.undecided import MeetingOnOtherMatter
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger
from tests.support.flags.money_tables import meeting

LAMPS = "同意安装太阳能路灯，总费用不超过两万元。"
PAID_FOR_LAMPS = [
    "付路灯采购款",
    "付路灯订购款",
    "付路灯购置及运费",
    "付路灯施工人工费",
    "付路灯材料与配件款",
    "付路灯运输装卸费",
    "付路灯安装调试费",
    "预付路灯定金",
    "付路灯货款",
    "付路灯结算款",
    "付路灯竣工结算尾款",
    "付路灯质保金",
]


def found(root, *paid, resolution=LAMPS, topic="安装路灯"):
    """Return the flags and the notes on payments, each a summary and a sum, that cite the meeting."""
    entries = (
        f"2026-0{month}-16,{summary},公益事业,,{amount},6月10日村民代表会议"
        for month, (summary, amount) in enumerate(paid, 7)
    )
    books = books_of(root, meeting("2026-06-10", topic, resolution) | ledger(*entries))
    said = list(MeetingOnOtherMatter().examine(books))
    return [one for one in said if isinstance(one, Flag)], [one for one in said if not isinstance(one, Flag)]


@pytest.mark.parametrize("summary", PAID_FOR_LAMPS)
def test_a_payment_for_the_decided_thing_is_only_listed_with_the_minutes(tmp_path, summary):
    flags, [note] = found(tmp_path, (summary, 19_800))
    assert flags == []
    assert LAMPS in note.reason


@pytest.mark.parametrize("summary", PAID_FOR_LAMPS)
def test_the_parts_of_one_cost_are_one_flag_above_the_meeting_s_sum(tmp_path, summary):
    [flag], _notes = found(tmp_path, (summary, 19_800), ("付路灯安装及配件款", 8_600))
    assert flag.amount == 28_400
    assert "20,000.00 元多" in flag.message


@pytest.mark.parametrize("summary", ["付监控采购款", "付水泵配件及运费", "付人工湖清淤款", "付采购款"])
def test_another_thing_is_asked_about_although_the_meeting_has_the_same_act(tmp_path, summary):
    resolution = "同意采购路灯，含配件、人工和运费不超过两万元。"
    [flag], _notes = found(tmp_path, (summary, 19_800), resolution=resolution, topic="采购路灯")
    assert flag.amount == 19_800


@pytest.mark.parametrize("summary", ["付空调采购款", "付会议室空调采购款"])
def test_a_thing_that_the_meeting_put_off_is_asked_about(tmp_path, summary):
    resolution = "同意购买会议室桌椅，空调暂不采购。"
    [flag], _notes = found(tmp_path, (summary, 13_600), resolution=resolution, topic="会议室添置")
    assert resolution in flag.message


def test_a_flag_for_want_of_words_says_so_and_quotes_the_minutes(tmp_path):
    [flag], _notes = found(tmp_path, ("付亮化工程款", 19_800))
    assert "没有找到同意这件事的字句" in flag.message
    assert LAMPS in flag.message
    assert "没有定" not in MeetingOnOtherMatter.title


@pytest.mark.parametrize("part", ["进度款", "结算款", "决算款", "验收款", "质保金"])
def test_each_stage_of_paying_for_works_is_found_in_their_meeting(tmp_path, part):
    resolution = "同意维修二组水渠，预算48000元。"
    flags, [note] = found(
        tmp_path, (f"付二组水渠维修{part}", 15_105), resolution=resolution, topic="二组水渠维修"
    )
    assert flags == [] and resolution in note.reason
