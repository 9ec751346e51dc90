"""A shortened name, a renamed tender or an everyday word does not hide a trace."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.income.overpaid import ProjectOverpaid
from generator._internal.audit.flags.income.unbooked import IncomeNotBooked
from generator._internal.audit.flags.lists.areas import CollectiveFieldArea
from generator._internal.audit.flags.officers.own_interest import OfficerTenant
from generator._internal.audit.flags.officers.taken_money import OfficerDebtor
from generator._internal.audit.flags.payments.perks import Hospitality
from generator._internal.audit.flags.payments.receipts import NoReceipt, ReceiptTwice
from generator._internal.audit.flags.payments.repeats import PaidAgain
from generator._internal.audit.flags.payments.split_spending import SplitSpending
from generator._internal.audit.flags.works.split_works import SplitWorks
from generator._internal.audit.flags.works.tenders import BuilderNotWinner, StartBeforeTender
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.entries import booked, said
from tests.support.flags.money_tables import contracts
from tests.support.flags.officers import roster
from tests.support.flags.registers import subsidies, table, tender


@pytest.mark.parametrize(
    ("payments", "expected"),
    [
        (["07-02,广场渣土清运", "07-22,广场挖机租金", "08-13,广场水电安装"], ["flag 14400"]),
        (["03-02,广场渣土清运", "05-22,广场挖机租金", "08-13,广场水电安装"], ["note 14400"]),
        (["06-02,垃圾清运费", "07-02,垃圾清运费", "08-02,垃圾清运费"], []),
    ],
)
def test_hire_and_haulage_are_running_costs_only_where_they_recur(tmp_path, payments, expected):
    entries = (f"2026-{one},公益事业,,{4700 + 100 * at},宏达建材店" for at, one in enumerate(payments))

    assert said(SplitSpending(), booked(tmp_path, {}, *entries)) == expected


@pytest.mark.parametrize(("summary", "found"), [("付宏达五社挡土墙尾款", "flag"), ("付宏达挖机费", "note")])
def test_a_builder_is_known_by_its_own_name_alone(tmp_path, summary, found):
    wall = {"项目": "五组堡坎", "施工单位": "宏达建筑队", "开工日": "2026-07-05"}
    wall |= dict.fromkeys(("预算", "合同价", "结算价", "已付"), 30000)
    paid = "2026-09-03,付五组堡坎工程款（项目 2020-01）,工程建设,,30000,"
    books = booked(tmp_path, table("projects/2026", wall), paid, f"2026-09-23,{summary},维修养护,,4650,")

    assert said(ProjectOverpaid(), books) == [f"{found} 4650"]


@pytest.mark.parametrize(("name", "count"), [("三社通组公路", 1), ("五组水池", 0)])
def test_a_tender_under_another_name_is_found_by_winner_and_price(tmp_path, name, count):
    road = {"项目": "三组道路硬化", "预算": 132000, "合同价": 126000, "施工单位": "川水建筑队"}
    files = tender(项目=name) | table("projects/2026", road | {"开工日": "2026-05-10"})

    assert len(raised(StartBeforeTender(), books_of(tmp_path, files))) == count


def test_a_farm_named_after_the_officer_in_its_remark_is_asked_about(tmp_path):
    pond = {"标的": "鱼塘", "承包方": "青松家庭农场", "年租金": 4000, "备注": "经营者甲青松"}
    books = books_of(tmp_path, roster() | table("contracts/2026", pond), private={})

    assert said(OfficerTenant(), books) == ["flag 4000"]


@pytest.mark.parametrize(
    "payee", ["一组青松", "青松（一组）", "青松", "青松（茶叶代销）", "茶园经办（青松）"]
)
def test_an_officers_given_name_is_listed(tmp_path, payee):
    books = booked(tmp_path, roster(), f"2026-03-12,暂借周转款,其他支出,,4800,{payee}")

    assert said(OfficerDebtor(), books) == ["note 4800"]


def test_many_missing_receipts_do_not_silence_the_rule(tmp_path):
    backed = (f"2026-03-0{at},购水泥,维修养护,,900,,发票 sha256:{str(at) * 64}" for at in range(1, 6))
    bare = (f"2026-03-1{at},购砂石,维修养护,,950" for at in range(4))

    assert said(NoReceipt(), books_of(tmp_path, ledger(*backed, *bare))) == ["note 3800"]


def test_a_flag_says_why_instalments_do_not_explain_one_acknowledgement(tmp_path):
    parts = (f"2026-0{at}-05,打印机第{at}期款,办公费,,1500,,收据 sha256:{'a' * 64}" for at in (1, 2))

    [flag] = ReceiptTwice().find(books_of(tmp_path, ledger(*parts)))

    assert "只证明一次收款" in flag.message


@pytest.mark.parametrize(("summary", "count"), [("购天子2条", 1), ("购江小白1件", 1), ("天子山购毛巾2条", 0)])
def test_a_brand_by_the_carton_is_tobacco_or_drink(tmp_path, summary, count):
    books = books_of(tmp_path, ledger(f"2026-03-12,{summary},办公费,,1380"))

    assert len(raised(Hospitality(), books)) == count


@pytest.mark.parametrize(
    ("thing", "summary", "is_told"),
    [
        ("秋粮烘干房", "收秋粮烘干机使用费", True),
        ("秋粮烘干房", "收秋粮烘干费", True),
        ("冷库", "收冷库车租金", True),
        ("冷库", "收冷库租金", False),
        ("秋粮烘干房", "收陶大山秋粮烘干室租金", False),
    ],
)
def test_a_name_that_differs_by_one_character_proves_no_rent(tmp_path, thing, summary, is_told):
    files = {"contracts/2026.csv": contracts(f"2024-04,{thing},陶大山,4200")}
    books = books_of(tmp_path, files | ledger(f"2026-08-10,{summary},发包收入,4200,"))

    assert [one.amount for one in IncomeNotBooked().examine(books)] == [4200] * is_told


def test_a_firm_named_only_in_the_summaries_ties_the_parts_together(tmp_path):
    parts = ("03,地砖", 4650), ("08,水泥河沙", 4380), ("12,路沿石", 4820)
    entries = (f"2026-08-{words}（宏发建材）,维修养护,,{amount}" for words, amount in parts)

    assert said(SplitSpending(), books_of(tmp_path, ledger(*entries))) == ["flag 13850"]


def test_a_balance_paid_in_a_projects_group_is_listed(tmp_path):
    works = table("projects/2026", {"项目": "四组饮水工程", "预算": 30000, "施工单位": "宏达建筑队"})
    books = booked(tmp_path, works, "2026-07-19,4社自来水管道安装余款,维修养护,,4700,")

    assert said(ProjectOverpaid(), books) == ["note 4700"]


@pytest.mark.parametrize(
    ("other", "expected"), [("罗大勇,12.7", ["flag 3080"]), ("罗大勇,12", []), ("罗小勇,12.7", [])]
)
def test_one_names_rows_together_may_be_the_collectives_field(tmp_path, other, expected):
    usual = (f"一组,田{name},5" for name in "甲乙丙丁戊")
    lists = subsidies("2026Q1--farmland", *usual, "三组,罗大勇,15.3", f"六组,{other}")
    field = table("resources/2026", {"名称": "集体机动地", "种类": "耕地", "面积": 28})

    assert said(CollectiveFieldArea(), books_of(tmp_path, field, private=lists)) == expected


@pytest.mark.parametrize(("place", "expected"), [("三社", ["flag 3880"]), ("五社", [])])
def test_an_odd_sum_for_the_same_group_is_asked_about_for_longer(tmp_path, place, expected):
    paid = (
        "2026-06-20,暴雨冲垮三组机耕道抢修,维修养护,,3880",
        f"2026-08-29,付{place}生产路恢复费,公益事业,,3880",
    )

    assert said(PaidAgain(), books_of(tmp_path, ledger(*paid))) == expected


@pytest.mark.parametrize("unit", ["第二施工班组", "劳务队", "工程部", "二班", "清溪项目组", "一标段"])
def test_any_unit_after_a_companys_name_is_that_company(tmp_path, unit):
    jobs = (
        {"项目": "五组果园便道", "施工单位": "宏达建筑有限公司", "开工日": "2026-07-20"},
        {"项目": "五组入户通行改善", "施工单位": f"宏达建筑有限公司{unit}", "开工日": "2026-09-10"},
    )
    books = books_of(tmp_path, table("projects/2026", *jobs, 预算=69000, 合同价=69000))

    assert said(SplitWorks(), books) == ["flag 138000"]


@pytest.mark.parametrize("words", ["转罗大勇班组", "委托大勇施工队", "（宏达公司代施工）"])
def test_a_crew_that_was_handed_the_work_is_not_the_winner(tmp_path, words):
    road = {"项目": "三组道路硬化", "预算": 132000, "合同价": 126000, "施工单位": f"川水建筑公司{words}"}
    files = tender("川水建筑公司,126000,合格") | table("projects/2026", road)

    assert said(BuilderNotWinner(), books_of(tmp_path, files)) == ["flag 126000"]
