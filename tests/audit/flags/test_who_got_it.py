"""A builder's sister firm is not the builder, and a loan's handler is not its borrower."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.income.other_payees import PaidToOther
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from tests.support.flags.books import books_of, ledger
from tests.support.flags.entries import booked, said
from tests.support.flags.money_tables import project
from tests.support.flags.officers import parties, roster


@pytest.mark.parametrize(
    ("builder", "payee", "expected"),
    [
        ("洁美公司", "洁美劳务公司", ["flag 40000"]),
        ("恒基建筑有限公司", "恒基建筑劳务有限公司", ["flag 40000"]),
        ("通达公司", "通达建材经营部", ["flag 40000"]),
        ("华美建设有限公司", "华美建设机械租赁部", ["note 40000"]),
        ("通达公司", "通达机械公司", ["note 40000"]),
        ("华美装饰有限公司", "华美公司", ["note 40000"]),
        ("洁美劳务公司", "示范县洁美劳务有限责任公司", []),
        ("恒基建筑有限公司", "恒基建筑有限公司清溪分公司", []),
    ],
)
def test_a_payee_passes_only_with_the_builder_s_own_name(tmp_path, builder, payee, expected):
    files = {"projects/2026.csv": project(40_000, 40_000, 施工单位=builder)}
    books = booked(tmp_path, files, f"2026-07-10,付工程款（项目 2026-02）,工程建设,,40000,{payee}")
    assert said(PaidToOther(), books) == expected


def handled(root, *summaries, remark=""):
    """Return the flags on loans without a payee, which an officer handled."""
    rows = [(f"2026-0{at}-10,{words}", 1130 * at) for at, words in enumerate(summaries, 2)]
    files = roster() | ledger(*(f"{row},其他支出,,{amount},{remark}" for row, amount in rows))
    private = parties(*(f"{row},{amount},,甲青松," for row, amount in rows))
    return village_flags(books_of(root, files, private=private)).flags


@pytest.mark.parametrize(
    "words",
    ["马长顺借款", "借给村民周海涛", "预支郑小燕护林经费", "暂借给东山砖厂", "老欧借支", "付电工借支"],
)
def test_a_loan_that_may_name_its_borrower_is_not_put_on_its_handler(tmp_path, words):
    assert [flag.name for flag in handled(tmp_path, words)] == ["open-advance"]


def test_a_borrower_in_the_remark_keeps_a_loan_off_its_handler(tmp_path):
    assert [flag.name for flag in handled(tmp_path, "暂借款", remark="借款人马长顺")] == ["open-advance"]


@pytest.mark.parametrize("words", ["暂借款", "预支差旅费", "领备用金", "预支采购款", "预支外出考察经费"])
def test_a_flag_says_that_the_handler_stands_in_for_an_unnamed_borrower(tmp_path, words):
    [flag] = handled(tmp_path, words)
    assert flag.name == "officer-debtor" and "经办人不一定是拿钱的人" in flag.message


def test_a_flag_that_takes_on_several_asks_their_question_once(tmp_path):
    [flag] = handled(tmp_path, "甲青松借款", "甲青松预支差旅费", "甲青松预支采购款")
    assert flag.message.count(OpenAdvance.question) == 1 and "经办人" not in flag.message
