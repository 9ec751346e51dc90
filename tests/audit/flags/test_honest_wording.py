"""Everyday words for a payment in parts, or for a place, raise no flag."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.meetings.undecided import MeetingOnOtherMatter, NoMeetingNamed
from generator._internal.audit.flags.payments.perks import Hospitality
from generator._internal.audit.flags.payments.round_sums import RoundSum
from tests.support.flags import money_tables as tables
from tests.support.flags.books import books_of, ledger, raised

MINUTES = tables.meeting("2026-03-02", "安装路灯", "同意安装路灯，一组8000元，二组19000元，三组7000元。")


@pytest.mark.parametrize(
    ("words", "amount", "is_asked"),
    [
        ("安装路灯", 34000, False),
        ("安装路灯", 44000, True),
        ("安装二组路灯", 19000, False),
        ("安装一组路灯", 19000, True),
        ("安装三组路灯", 19000, True),
    ],
)
def test_a_meeting_that_gives_each_group_a_sum_allows_those_of_the_groups_paid_for(
    tmp_path, words, amount, is_asked
):
    entries = ledger(f"2026-03-20,{words},公益事业,,{amount},2026-03-02 村民代表会议")
    assert len(raised(MeetingOnOtherMatter(), books_of(tmp_path, MINUTES | entries))) == is_asked


@pytest.mark.parametrize(
    ("words", "amount", "is_asked"),
    [("兑付余下3户", 19000, False), ("兑付余下3户", 18000, True), ("兑付3户树苗款", 19000, True)],
)
def test_the_rest_of_the_households_compensation_needs_no_meeting(tmp_path, words, amount, is_asked):
    files = MINUTES | {"land_compensation/2026-05-10.csv": tables.compensation()}
    first = "2026-05-20,兑付县道拓宽占地补偿费（一组4户）,其他支出,,51000"
    books = books_of(tmp_path, files | ledger(first, f"2026-05-22,{words},其他支出,,{amount}"))
    assert len(raised(NoMeetingNamed(), books)) == is_asked


@pytest.mark.parametrize(("amount", "is_asked"), [(30000, False), (29000, True)])
def test_a_dividend_that_is_the_shares_of_the_groups_it_names_is_no_bare_round_sum(
    tmp_path, amount, is_asked
):
    groups = "".join(f'  - {{组: {one}组, 份额: "1", 金额: "15000"}}\n' for one in "一二三")
    plan = tables.dividend(45000).partition("  - ")[0] + groups
    plan = plan.replace('份额总数: "1"', '份额总数: "3"').replace('每份分配: "45000"', '每份分配: "15000"')
    entries = ledger("2026-04-15,发一组分红,其他支出,,15000", f"2026-04-16,发二、三组分红,其他支出,,{amount}")
    books = books_of(tmp_path, MINUTES | {"distribution/2025.yaml": plan} | entries)
    assert len(raised(RoundSum(), books)) == is_asked


@pytest.mark.parametrize(
    ("words", "is_asked"), [("购烟酒店旁排水沟盖板", False), ("付烟酒店货款", True), ("烟酒店旁买烟", True)]
)
def test_a_shop_that_only_says_where_the_work_was_is_no_hospitality(tmp_path, words, is_asked):
    books = books_of(tmp_path, ledger(f"2026-04-06,{words},维修养护,,860"))
    assert len(raised(Hospitality(), books)) == is_asked
