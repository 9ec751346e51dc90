"""A cell that holds more than the one name which is looked for is never simply in order."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.income.other_payees import PaidToOther
from generator._internal.audit.flags.income.unbooked import IncomeNotBooked
from generator._internal.audit.flags.land.cheap_leases import LongCheapLease
from generator._internal.audit.flags.officers.taken_money import HandlerApproves
from generator._internal.checks.books.named_party import is_shown_seller, may_be
from tests.support.flags.books import books_of, ledger
from tests.support.flags.entries import booked, said
from tests.support.flags.money_tables import contracts, loan, meeting, project
from tests.support.flags.officers import parties, roster

MORE = [
    "{}（王小二个人卡）",
    "{}（王小二）",
    "{}（转付顺达劳务公司）",
    "{}（王小二账户）",
    "{}【王小二】",
    "{}、王小二",
]
HARMLESS = ["{}", "{}（对公账户）"]
CELLS = [*((cell, True) for cell in MORE), *((cell, False) for cell in HARMLESS)]


@pytest.mark.parametrize(("cell", "is_named"), CELLS)
def test_a_builder_s_cell_with_more_in_it_is_named(tmp_path, cell, is_named):
    files = {"projects/2026.csv": project(40_000, 40_000, 施工单位="洁源建筑公司")}
    entry = f"2026-07-10,付工程款（项目 2026-02）,工程建设,,40000,{cell.format('洁源建筑公司')}"
    assert said(PaidToOther(), booked(tmp_path, files, entry)) == ["note 40000"] * is_named


@pytest.mark.parametrize(("cell", "is_named"), [*CELLS, ("三组村民{}", False)])
def test_a_tenant_s_cell_with_more_in_it_is_named(tmp_path, cell, is_named):
    files = {"contracts/2026.csv": contracts("2025-03,三组鱼塘,赵有水,8800")}
    entry = f"2026-03-13,收承包费（合同 2025-03）,发包收入,8800,,{cell.format('赵有水')}"
    assert said(IncomeNotBooked(), booked(tmp_path, files, entry)) == ["note 8800"] * is_named


@pytest.mark.parametrize(("cell", "is_named"), CELLS)
def test_a_creditor_s_cell_with_more_in_it_is_named(tmp_path, cell, is_named):
    entry = f"2026-05-13,还光伏电站借款,其他支出,,9100,{cell.format('清溪信用社')}"
    found = village_flags(booked(tmp_path, {"debts/2026Q2.csv": loan(0, 9100)}, entry))
    words = "".join([*(one.reason for one in found.not_compared), *(one.message for one in found.flags)])
    assert ("收款方和表里的对方写得不一样" in words or "收款方不是表里的对方" in words) is is_named
    assert "王小二" not in words


@pytest.mark.parametrize(("cell", "is_named"), CELLS)
def test_a_cell_with_more_in_it_is_neither_an_invoice_s_seller_nor_the_bank_s_party(cell, is_named):
    firm = "洁源建筑有限公司"
    assert is_shown_seller("付工程款", cell.format(firm), firm) is not is_named
    assert may_be(cell.format(firm), firm) is may_be(firm, cell.format(firm)) is not is_named


@pytest.mark.parametrize(
    ("handler", "approver", "is_named"),
    [
        *(("甲青松", cell, True) for cell in ("甲青松 已阅", "甲青松3.5", "甲青松代", "甲青松同意报销")),
        *(("甲青松", cell, True) for cell in ("甲青松、已阅", "本人", "同上", "〃", "已阅")),
        ("甲青松代办", "甲青松", True),
        ("本人", "甲青松", True),
        ("甲青松", "乙山 已阅", False),
        ("甲青松", "甲青松、乙山", False),
        ("甲青松", "王小二", False),
    ],
)
def test_an_approver_who_is_not_plainly_a_second_person_is_named(tmp_path, handler, approver, is_named):
    files = roster() | ledger("2026-03-04,购文件柜,办公费,,1110")
    books = books_of(tmp_path, files, private=parties(f"2026-03-04,购文件柜,1110,,{handler},{approver}"))
    assert said(HandlerApproves(), books) == ["note 1110"] * is_named
    assert "甲青松" not in str(HandlerApproves().examine(books))


def test_a_flag_on_a_lease_quotes_its_own_meeting_and_none_on_other_land(tmp_path):
    terms = {"签订日": "2026-02-24", "开始日": "2026-03-01", "到期日": "2056-02-28", "年租金": "6000"}
    files = {
        "contracts/2026.csv": contracts("2026-08,南岭林地,森茂公司,", 数量="300", 计量单位="亩", **terms)
    }
    files |= meeting("2026-02-10", "南岭林地发包", "同意将南岭林地发包，期限十年，每亩每年一百二十元。")
    files |= meeting("2026-02-16", "五组耕地发包", "同意五组耕地公开发包。")
    [flag] = LongCheapLease().examine(books_of(tmp_path, files))
    assert "期限十年" in flag.message and "五组耕地" not in flag.message
