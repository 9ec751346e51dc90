"""A row that just misses a rule is asked about or listed, and an honest one beside it is not accused."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.income.overpaid import DebtDiffers
from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.officers.own_interest import OfficerBuilder, OfficerTenant
from generator._internal.audit.flags.officers.taken_money import OfficerDebtor
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from generator._internal.audit.flags.payments.receipts import NoReceipt
from generator._internal.audit.flags.works.better_offers import BetterOfferLost
from generator._internal.audit.flags.works.overruns import SettlementAboveContract
from generator._internal.audit.flags.works.tenders import StartBeforeTender
from tests.support.flags.books import books_of, ledger
from tests.support.flags.entries import booked, said
from tests.support.flags.officers import parties, roster
from tests.support.flags.registers import meeting, table, tender

ROAD = {"项目": "三组道路硬化", "预算": 150000, "合同价": 126000, "施工单位": "川水建筑队"}
POND = {
    "标的": "下坝鱼塘",
    "承包方": "向某子",
    "年租金": 7300,
    "开始日": "2025-01-01",
    "到期日": "2029-12-31",
}
NOTHING_DUE = POND | {"本年应收": 0, "已收": 0, "欠收": 0, "约定付款日": "2026-03-31"}


def owed(repaid, party="丁某", first=40000):
    row = {"种类": "借款", "对方": party, "事由": "修路借款", "期初余额": first, "本期增加": 0}
    return table("debts/2026Q2", row | {"本期减少": repaid, "期末余额": first - repaid})


def paid(summary, payee="丁某", category="其他支出", day="05-10"):
    return f"2026-{day},{summary},{category},,9500,{payee}"


@pytest.mark.parametrize(
    ("red_flag", "files", "entries", "expected"),
    [
        (OpenAdvance, owed(9500), [paid("付丁某借款本息")], []),
        (OpenAdvance, owed(9500), [paid("支付丁某借款")], []),
        (OfficerDebtor, owed(9500, "乙山") | roster(), [paid("付乙山借款本金", "乙山")], []),
        (OpenAdvance, owed(0), [paid("支付丁某借款", day="08-10")], ["note 9500"]),
        (OpenAdvance, {}, ["2026-01-10,向丁某借款,其他收入,9500,,丁某", paid("付丁某借款")], ["note 9500"]),
        (OpenAdvance, {}, [paid("付丁某借款本金")], ["note 9500"]),
        (DebtDiffers, owed(0), [paid("付戊某借款本息", "戊某")], ["note 9500"]),
        (OpenAdvance, owed(0, first=500), [paid("付丁某借款")], ["flag 9500"]),
        (OpenAdvance, owed(0), [paid("付丁某暂借款")], ["flag 9500"]),
        (OpenAdvance, owed(0), [paid("付戊某借款", "戊某")], ["flag 9500"]),
        (OpenAdvance, {}, [paid("垫付修桥材料", category="维修养护")], ["note 9500"]),
        (OpenAdvance, {}, [paid("垫付丁某修房材料", category="维修养护")], ["flag 9500"]),
    ],
)
def test_money_that_goes_back_to_a_creditor_is_not_lent(tmp_path, red_flag, files, entries, expected):
    assert said(red_flag(), booked(tmp_path, files, *entries)) == expected


@pytest.mark.parametrize(
    ("party", "is_listed"),
    [("乙山水产养殖合作社", True), ("向某子乙山等3户", True), ("乙山河", False), ("乙山河、向某子", False)],
)
def test_a_short_name_within_a_longer_one_is_only_listed(tmp_path, party, is_listed):
    files = roster() | table("contracts/2026", POND | {"承包方": party})
    files |= table("projects/2026", ROAD | {"施工单位": party})
    books = booked(tmp_path, files, paid("付工程款", party, "工程建设"), paid("暂借款", party))
    found = [said(one(), books) for one in (OfficerTenant, OfficerBuilder, OfficerDebtor)]
    assert found == ([["note 7300"], ["note 126000"], ["note 9500"]] if is_listed else [[], [], []])


@pytest.mark.parametrize(
    ("cells", "expected"),
    [
        ({"开始日": "2026-01-05"}, ["flag 7220"]),
        ({"到期日": "2026-12-30"}, ["flag 7280"]),
        ({"到期日": "2026-12-30", "约定付款日": ""}, ["note 7280"]),
        ({"开始日": "2026-03-02"}, ["note 6100"]),
        ({"开始日": "2026-12-01", "约定付款日": ""}, []),
        ({"开始日": "2026-01-05", "本年应收": 7220, "已收": 7220}, []),
        ({"本年应收": 7300, "欠收": 7300, "约定付款日": "2027-03-31"}, ["note 7300"]),
    ],
)
def test_rent_does_not_vanish_by_moving_a_day(tmp_path, cells, expected):
    assert said(UnpaidRent(), books_of(tmp_path, table("contracts/2026", NOTHING_DUE | cells))) == expected


@pytest.mark.parametrize(
    ("words", "is_read"), [("同意增加涵管一处，增加4000元", True), ("同意购买电脑，增加4000元", False)]
)
def test_an_addition_after_the_old_price_is_the_project_s(tmp_path, words, is_read):
    minutes = meeting("2026-05-10", "三组道路硬化变更", f"三组道路硬化原合同价126000元，{words}。")
    books = books_of(tmp_path, minutes | table("projects/2026", ROAD | {"结算价": 150000}))
    [flag] = SettlementAboveContract().examine(books)
    assert ("同意增加的只有 4,000.00 元" in flag.message) is is_read


def test_a_reason_that_only_speaks_of_the_price_is_quoted(tmp_path):
    books = books_of(tmp_path, tender("川水建筑队,126000,合格", "河口施工队,110000,合格,报价偏低"))
    [flag] = BetterOfferLost().examine(books)
    assert "「报价偏低」" in flag.message


def test_any_payment_to_the_builder_shortly_before_the_tender_is_listed(tmp_path):
    files = tender() | table("projects/2026", ROAD | {"开标日": "2026-06-03", "开工日": "2026-06-20"})
    books = booked(tmp_path, files, paid("进场材料款", "川水建筑队"), paid("购水泵", "兴农机电"))
    assert said(StartBeforeTender(), books) == ["note 9500"]


@pytest.mark.parametrize(
    ("summary", "payee", "expected"),
    [
        ("苗木补偿", "绿源苗木有限公司", ["flag 4350"]),
        ("保洁费", "洁净公司", ["flag 4350"]),
        ("苗木补偿", "丁某", ["note 4350"]),
        ("保洁员工资", "清溪信用社", []),
    ],
)
def test_words_for_money_to_persons_excuse_no_firm_from_a_receipt(tmp_path, summary, payee, expected):
    backed = (f"2026-03-1{at},购纸,办公费,,30{at},,发票 sha256:{str(at) * 64}" for at in range(3))
    files = ledger(f"2026-03-04,{summary},其他支出,,4350", *backed)
    books = books_of(tmp_path, files, private=parties(f"2026-03-04,{summary},4350,{payee},,"))
    assert said(NoReceipt(), books) == expected
