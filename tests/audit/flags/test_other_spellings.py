"""An empty cell, a word in the remark or another spelling does not silence a red flag."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.income.overpaid import ProjectOverpaid
from generator._internal.audit.flags.income.pay import PayAboveTable
from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.officers.own_interest import OfficerBuilder, OfficerTenant
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from generator._internal.audit.flags.payments.perks import FestivalPayouts, Hospitality
from generator._internal.audit.flags.payments.split_spending import SplitSpending
from generator._internal.audit.flags.works.split_works import SplitWorks
from generator._internal.checks.books.sameness import Sameness, party_groups, sameness
from generator._internal.model.flag import NotCompared
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.officers import parties, roster
from tests.support.flags.registers import table

POND = {"标的": "下坝鱼塘", "承包方": "某农户", "到期日": "2029-12-31", "约定付款日": "2026-10-10"}
PAY = {"岗位": "保洁员", "人数": 1, "标准": 100, "计算单位": "月", "数量": 1, "发放金额": 100}
DITCH = {"项目": "五组排水沟", "预算": 60000, "开工日": "2026-03-01"}
MAY = ["finance/2026-05:3 3140.00"]


def pond(**cells):
    return table("contracts/2026", POND | cells)


def paid(*entries):
    return ledger(*(f"2026-05-{entry}" for entry in entries), start="2026-04", end="2026-06")


def labour(remark):
    entries = "08,保洁员工资,干部报酬,,100", f"06,环境整治劳务,其他支出,,3140,{remark}"
    return table("cadre_pay/2026Q2", PAY) | paid(*entries)


def fee(summary):
    return table("cadre_pay/2026Q2", PAY) | paid(
        "08,保洁员工资,干部报酬,,100", f"06,{summary},其他支出,,3140"
    )


def ditches(*builders):
    return table("projects/2026", *(DITCH | {"施工单位": one} for one in builders))


HALVES = ["projects/2026:2 120000.00"]
CASES = {
    "arrears left empty": (UnpaidRent, pond(本年应收=1800, 已收=300), ["contracts/2026:2 1500.00"]),
    "nothing owed, left empty": (UnpaidRent, pond(本年应收=1800, 已收=1800), []),
    "receipts left empty too": (UnpaidRent, pond(本年应收=1800), NotCompared),
    "only the yearly rent": (UnpaidRent, pond(年租金=1800, 已收=0), NotCompared),
    "the yearly rent left empty": (
        OfficerTenant,
        roster() | pond(承包方="甲青松", 签订日="2026-01-20", 数量=10, 计量单位="亩", 单价=90),
        ["contracts/2026:2 900.00"],
    ),
    "a project without price or payments": (
        ProjectOverpaid,
        table("projects/2026", DITCH) | ledger("2026-05-06,付五组排水沟款（项目 2020-01）,工程建设,,3140"),
        NotCompared,
    ),
    "officers' pay in the remark": (PayAboveTable, labour("村干部误工补贴"), MAY),
    "a remark that denies it": (PayAboveTable, labour("不含村干部误工补贴"), []),
    "a remark on who approved": (PayAboveTable, labour("村主任审批的民工工资"), []),
    "a date between post and fee": (PayAboveTable, fee("发村干部2026年4月至6月通讯费"), MAY),
    "the fee before the post": (PayAboveTable, fee("发第二季度话费（两委成员）"), MAY),
    "an officer who hands it on": (PayAboveTable, fee("发高龄补贴（村主任经手）"), []),
    "a fare": (PayAboveTable, fee("报销村干部赴县城参加培训的交通费"), []),
    "a town without its suffix": (SplitWorks, ditches("白云镇石工队", "白云石工队"), HALVES),
    "a town's only builders": (SplitWorks, ditches("白云镇建筑队", "白云建筑队"), HALVES),
    "another town": (SplitWorks, ditches("白云镇石工队", "青山镇石工队"), []),
    "cartons counted in words": (Hospitality, paid("06,购中华两条,其他支出,,3140"), MAY),
    "a street": (Hospitality, paid("06,中华一条街路灯,其他支出,,3140"), []),
}


@pytest.mark.parametrize("case", CASES)
def test_a_case_is_flagged_or_said_not_to_be_compared(tmp_path, case):
    kind, files, expected = CASES[case]
    books = books_of(tmp_path, files)
    if expected is NotCompared:
        assert [type(one) for one in kind().examine(books)] == [NotCompared]
    else:
        assert raised(kind(), books) == expected


def test_an_officer_paid_for_lost_time_is_no_builder(tmp_path):
    files = roster() | paid("06,误工费,其他支出,,3140")
    private = parties("2026-05-06,误工费,3140,甲青松,,")
    assert raised(OfficerBuilder(), books_of(tmp_path, files, private=private)) == []


@pytest.mark.parametrize(
    ("entry", "said"),
    [
        ("08-06,购超市购物卡", "摘要里有「购物卡」"),
        ("08-06,补发村干部端午补贴", "摘要里有「端午」"),
        ("09-20,村干部补贴每人 500", "在法定节假日前 30 天内"),
    ],
)
def test_a_payout_is_flagged_with_the_condition_that_it_met(tmp_path, entry, said):
    [flag] = FestivalPayouts().find(books_of(tmp_path, ledger(f"2026-{entry},其他支出,,1500")))
    assert said in flag.message
    assert "节日前后" not in flag.message


def test_a_rule_that_looks_for_words_says_that_the_remark_may_be_unread():
    assert "只写在备注里" in OpenAdvance().stated_rule


@pytest.mark.parametrize(
    ("other", "expected"),
    [
        ("示范县 鑫源五金店（王强）", Sameness.CERTAIN),
        ("鑫源五金经营部", Sameness.LIKELY),
        ("示范县鑫源五金门市", Sameness.LIKELY),
        ("鑫原五金店", Sameness.NEAR),
        ("鑫源饭店", Sameness.OTHER),
    ],
)
def test_two_spellings_are_one_party_as_surely_as_they_show(other, expected):
    assert sameness("鑫源五金店", other) is sameness(other, "鑫源五金店") is expected


@pytest.mark.parametrize(
    ("first", "second", "groups"),
    [
        ("永固工程队", "柳河永固工程有限公司", 1),
        ("柳河镇永固工程队", "柳河永固建筑有限公司", 1),
        ("青山镇永固工程队", "柳河永固工程有限公司", 2),
        ("永固工程队", "新永固工程有限公司", 2),
        ("永固工程队", "柳河永固建材有限公司", 2),
        ("建国", "欧阳建国", 2),
    ],
)
def test_a_town_without_its_suffix_makes_no_other_firm(first, second, groups):
    assert len(set(party_groups([first, second]).values())) == groups


def test_a_kind_of_firm_joins_no_two_firms():
    assert len(set(party_groups(["顺发建筑工程队", "建筑工程队", "天宇建筑工程队"]).values())) == 3


def test_payments_to_three_spellings_of_a_shop_are_added_up_whole(tmp_path):
    rows = [
        ("02", "购护栏", 4900, "示范县鑫源五金店"),
        ("03", "购油漆", 4800, "清溪镇鑫源五金经营部"),
        ("04", "购焊条", 4700, "鑫源五金"),
    ]
    files = paid(*(f"{day},{what},维修养护,,{amount}" for day, what, amount, _who in rows))
    private = parties(*(f"2026-05-{day},{what},{amount},{who},," for day, what, amount, who in rows))
    [flag] = SplitSpending().find(books_of(tmp_path, files, private=private))
    assert (flag.amount, flag.is_likely) == (14400, True)


def test_an_officers_open_advance_is_one_flag(tmp_path):
    files = roster() | ledger("2026-03-18,甲青松预支差旅费,其他支出,,3700")
    [flag] = village_flags(books_of(tmp_path, files, private={})).flags
    assert flag.name == "officer-debtor"
    assert "找不到退回或报账" in flag.message


def test_a_project_paid_again_is_one_flag(tmp_path):
    row = DITCH | {"项目号": "2026-07", "合同价": 43000, "已付": 43000}
    entries = (f"2026-{day},付五组排水沟工程款（项目 2026-07）,工程建设,,43000" for day in ("08-29", "09-22"))
    flags = village_flags(books_of(tmp_path, table("projects/2026", row) | ledger(*entries))).flags
    assert "paid-again" not in [flag.name for flag in flags]
    assert [flag.name for flag in flags if "已经付过" in flag.message] == ["project-overpaid"]


@pytest.mark.parametrize(
    ("other", "expected"),
    [("大江工程队", Sameness.LIKELY), ("大江建筑队", Sameness.LIKELY), ("大江五金店", Sameness.OTHER)],
)
def test_words_for_the_building_trade_stand_for_one_another(other: str, expected: Sameness):
    assert sameness("大江施工队", other) is expected
