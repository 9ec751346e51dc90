"""Money that a person draws, to account for it later, is an advance."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from tests.support.flags.books import books_of, ledger
from tests.support.flags.entries import booked, said
from tests.support.flags.officers import parties, roster


@pytest.mark.parametrize(
    ("summary", "remark", "expected"),
    [
        ("王有福领活动经费，事后报账", "", ["flag 6100"]),
        ("罗玉梅领会务费", "待报账", ["flag 6100"]),
        ("马文才领购苗款", "多退少补", ["flag 6100"]),
        ("马文才支取采购款（凭发票结算）", "", ["flag 6100"]),
        ("马文才领取材料款", "尚未报销", ["flag 6100"]),
        ("马文才拿现金买树苗", "票据后补", ["flag 6100"]),
        ("马文才领考察费", "活动结束后据实结算", ["flag 6100"]),
        ("付马文才购苗款", "多退少补", ["note 6100"]),
        ("付领导调研用车费", "待报账", ["note 6100"]),
        ("支周大明跑项目经费", "回来凭票结算", ["note 6100"]),
        ("支马玉山外出招商经费", "凭发票结算", ["note 6100"]),
        ("付马玉山考察费", "回来结算", ["note 6100"]),
        ("支马玉山购苗款", "据实结算", ["note 6100"]),
        ("支马玉山外出招商经费", "已凭发票结算", []),
        ("支道路工程款", "验收后凭发票结算", []),
        ("付水泥款", "凭发票结算", []),
        ("马文才领购苗款", "", []),
        ("马文才领购苗款", "已凭票报账", []),
        ("马文才领购苗款", "多退少补，已结清", []),
        ("马文才领报销款", "凭票报销", []),
        ("马文才领保洁工资", "年底结算", []),
        ("付工程进度款", "验收后结算", []),
    ],
)
def test_money_drawn_to_account_for_later_is_an_open_advance(tmp_path, summary, remark, expected):
    books = books_of(tmp_path, ledger(f"2026-03-10,{summary},其他支出,,6100,{remark}"))
    assert said(OpenAdvance(), books) == expected


def test_drawn_money_that_came_back_is_not_asked_about(tmp_path):
    drawn = "2026-03-10,王有福领活动经费，事后报账,其他支出,,6100,王有福"
    books = booked(tmp_path, {}, drawn, "2026-03-25,王有福退回活动经费,其他收入,6100,,王有福")
    assert said(OpenAdvance(), books) == []


def test_an_officer_who_draws_money_is_a_debtor_and_no_builder(tmp_path):
    words = "甲青松领活动经费，事后报账"
    files = roster() | ledger(f"2026-03-10,{words},其他支出,,7700")
    books = books_of(tmp_path, files, private=parties(f"2026-03-10,{words},7700,甲青松,,"))
    [flag] = village_flags(books).flags
    assert (flag.name, flag.joined) == ("officer-debtor", ("open-advance",))
