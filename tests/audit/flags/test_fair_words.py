"""A flag says of a payment no more than its records do."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.meetings.undecided import MeetingOnOtherMatter, NoMeetingNamed
from generator._internal.audit.flags.officers.own_interest import OfficerBuilder
from generator._internal.audit.flags.payments.round_sums import RoundSum
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger
from tests.support.flags.entries import booked, said
from tests.support.flags.money_tables import meeting, project
from tests.support.flags.officers import parties, roster

MINUTES = meeting("2026-03-10", "修建文化广场", "同意修建文化广场，预算6万元。")
COLLECTED = "2026-05-10,代收城乡居民医保费,其他收入,48000,,"
HANDED_ON = "2026-05-18,上缴代收的城乡居民医保费,其他支出,,48000,"


def test_handing_on_what_was_collected_needs_no_meeting_and_is_listed(tmp_path):
    books = booked(tmp_path, MINUTES, COLLECTED, HANDED_ON)
    assert said(NoMeetingNamed(), books) == ["note 48000"]
    assert said(RoundSum(), books) == []


@pytest.mark.parametrize(
    "before",
    [
        (),
        (COLLECTED.replace("48000", "4800"),),
        (COLLECTED.replace("城乡居民医保费", "自来水费"),),
        (COLLECTED, HANDED_ON.replace("05-18", "05-12")),
    ],
)
def test_handing_on_what_the_ledger_does_not_hold_is_asked(tmp_path, before):
    assert "flag 48000" in said(NoMeetingNamed(), booked(tmp_path, MINUTES, *before, HANDED_ON))


def test_a_payee_that_is_only_a_post_is_not_called_a_namesake(tmp_path):
    books = booked(tmp_path, roster(), "2026-02-10,发春节补贴,福利慰问,,6000,村干部3人")
    (note,) = OfficerBuilder().find(books)
    assert "职务" in note.reason
    assert "同名" not in note.reason


def test_a_fee_to_an_officer_is_not_called_works(tmp_path):
    books = booked(tmp_path, roster(), "2026-10-09,协调费,其他支出,,15000,甲青松")
    (flag,) = OfficerBuilder().find(books)
    assert "工程" not in OfficerBuilder.title + flag.message


def test_a_meeting_that_a_flag_rests_on_is_quoted_once_and_not_also_set_aside(tmp_path):
    paid = [
        ("04-10,付文化广场工程款", 40000, "3月10日村民代表会议"),
        ("06-10,付文化广场工程尾款", 31000, "3月10日村民代表会议"),
        ("08-10,付广场硬化款", 9000, ""),
    ]
    files = MINUTES | ledger(*(f"2026-{what},工程建设,,{amount},{remark}" for what, amount, remark in paid))
    files["projects/2026.csv"] = project(
        71000, 71000, 项目="文化广场", 开工日="2026-04-02", 决议="2026-03-10 村民代表会议"
    )
    private = parties(*(f"2026-{what},{amount},川水建筑队,," for what, amount, _remark in paid))
    flags = village_flags(books_of(tmp_path, files, private=private)).flags
    (flag,) = (one for one in flags if "round-sum" in one.joined)
    assert flag.message.count("预算6万元") == 1
    assert "没有算" not in flag.message


def test_a_payment_below_a_meeting_s_sum_is_told_with_the_total_that_passes_it(tmp_path):
    cited = "6月10日村民代表会议"
    files = meeting("2026-06-10", "安装路灯", "同意安装太阳能路灯，总费用不超过两万元。") | ledger(
        f"2026-07-16,付路灯采购款,其他支出,,19800,{cited}",
        f"2026-08-26,付路灯安装及配件款,其他支出,,8600,{cited}",
    )
    found = MeetingOnOtherMatter().examine(books_of(tmp_path, files))
    [message] = [one.message for one in found if isinstance(one, Flag) and "20,000.00 元多" in one.message]
    assert "28,400.00 元，比" in message and "没有算在内" not in message
