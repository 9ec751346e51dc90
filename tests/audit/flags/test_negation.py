"""A word that is denied or only promised lets no row pass."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from generator._internal.checks.books.decisions import DecisionState, decision_of
from generator._internal.checks.books.stated_sums import PAID_ELSEWHERE
from generator._internal.checks.books.wording import places_of
from tests.support.flags.books import books_of, ledger

OPEN = ("预支 尚未报销", "预支（未报账）", "借款（未还）", "借款未归还", "暂借 月底归还", "借支（免利息）")
OPEN += ("预支还没报销", "借款（已还）", "借款 三个月内归还", "预支未报销结算", "借款拟归还")
OPEN += ("外出学习备用款", "外出学习费（回来报账）")


@pytest.mark.parametrize("words", [*OPEN, "借款利息", "报销预支差旅费"])
def test_an_advance_stays_open_whatever_it_says_of_its_return(tmp_path, words):
    files = ledger(f"2026-05-12,吴老六{words},其他支出,,4700", start="2026-05", end="2026-09")
    assert [one.amount for one in OpenAdvance().find(books_of(tmp_path, files))] == [4700] * (words in OPEN)


@pytest.mark.parametrize("words", ["未开会", "未经村民代表会议决议", "拟开会"])
def test_a_meeting_that_was_not_held_is_not_a_cited_one(tmp_path, words):
    books = books_of(tmp_path, ledger("2026-05-12,购水泵,其他支出,,4700"))
    [entry] = books.payments
    found = decision_of(books, words, "购水泵", entry.amount, entry.day, row=entry.row)
    assert found.state is DecisionState.NONE_NAMED


def test_money_that_is_only_unbooked_is_not_said_to_be_kept_elsewhere():
    assert not any(map(PAID_ELSEWHERE.search, ("未入账，暂存出纳处", "未由镇里代管", "拟直接支付")))
    assert all(map(PAID_ELSEWHERE.search, ("由镇里代管", "不经过村账")))


def test_numerals_in_a_row_name_several_groups():
    assert places_of("一二组连接路") == places_of("一组至二组") != places_of("十二组")
