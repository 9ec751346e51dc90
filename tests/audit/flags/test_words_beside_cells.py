"""What stands beside a name, a day or a quantity counts, and a flag says what it inferred."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.income.unbooked import FundNotBooked
from generator._internal.audit.flags.land.cheap_leases import LongCheapLease, LowRent
from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.meetings.undecided import (
    MeetingNotOnRecord,
    MeetingOnOtherMatter,
    NoMeetingNamed,
)
from generator._internal.audit.flags.officers.head_count import MoreOfficersPaid
from generator._internal.audit.flags.officers.own_interest import OfficerBuilder, OfficerTenant
from generator._internal.audit.flags.officers.taken_money import HandlerApproves, OfficerDebtor
from generator._internal.audit.flags.payments.receipts import NoReceipt
from generator._internal.audit.flags.payments.repeats import PaidAgain
from generator._internal.audit.flags.works.auction_ends import LetToOther
from generator._internal.audit.flags.works.tenders import BuilderNotWinner
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.entries import booked, said
from tests.support.flags.officers import roster
from tests.support.flags.registers import meeting, table, tender

ROAD = {"项目": "三组道路硬化", "预算": 132000, "合同价": 126000, "开标日": "2026-06-03"}
HILL = {"标的": "后山荒坡", "承包方": "罗大勇", "数量": 1, "计量单位": "处", "年租金": 1500}
HILL |= {"签订日": "2026-07-01", "开始日": "2026-07-01", "到期日": "2066-06-30"}
JULY = meeting("2026-07-10", "停水", "同意停水一天。") | meeting("2026-07-28", "防汛", "同意轮流值班。")


@pytest.mark.parametrize(
    ("aside", "expected"),
    [
        ("转罗大勇班组", ["flag 126000"]),
        ("转包给宏达建筑公司", ["flag 126000"]),
        ("实际施工：宏达建筑公司", ["flag 126000"]),
        ("罗大勇", ["note 126000"]),
        ("不得转包", ["note 126000"]),
        ("中选单位", []),
    ],
)
def test_a_name_in_brackets_does_not_pass_as_the_winning_builder(tmp_path, aside, expected):
    files = tender() | table("projects/2026", ROAD | {"施工单位": f"川水建筑队（{aside}）"})

    assert said(BuilderNotWinner(), books_of(tmp_path, files)) == expected


def test_a_name_in_brackets_does_not_pass_as_the_winning_tenant(tmp_path):
    cells = {"项目": "六组鱼塘发包", "方式": "竞价", "控制价": 15000, "评选办法": "价高者得"}
    pond = {"标的": "六组鱼塘", "承包方": "韩老四（转马老六）", "签订日": "2026-06-10", "年租金": 24000}
    files = tender("韩老四,24000,合格", "马老六,15200,合格", **cells) | table("contracts/2026", pond)

    assert said(LetToOther(), books_of(tmp_path, files)) == ["note 24000"]


def test_a_meeting_cited_by_its_month_is_not_said_to_be_cited_by_its_day(tmp_path):
    books = books_of(tmp_path, JULY | ledger("2026-08-12,购景观石,其他支出,,28600,7月村民代表会议"))

    [flag] = MeetingOnOtherMatter().find(books)

    assert "2026-07-10、2026-07-28" in flag.message and "写到了" not in flag.message


@pytest.mark.parametrize("day", ["七月廿九日", "七月卅日", "7月卅一号"])
def test_a_day_in_old_numerals_is_a_day(tmp_path, day):
    books = books_of(tmp_path, JULY | ledger(f"2026-08-12,购景观石,其他支出,,28600,{day}村民代表会议"))

    assert said(MeetingNotOnRecord(), books) == ["flag 28600"]


@pytest.mark.parametrize(
    ("cells", "register", "is_asked"),
    [
        ({"标的": "后山荒坡 1164 亩"}, {}, True),
        ({"备注": "共 1164 亩，种油茶"}, {}, True),
        ({}, table("resources/2026", {"名称": "后山荒坡", "种类": "四荒地", "面积": 1164}), True),
        ({"备注": "挨着 1164 亩林场"}, {}, False),
        ({}, {}, False),
    ],
)
def test_land_let_by_the_piece_is_measured_by_the_area_on_record(tmp_path, cells, register, is_asked):
    books = books_of(tmp_path, ledger() | register | table("contracts/2026", HILL | cells))

    [found] = LongCheapLease().find(books)

    assert "面积 1,164 亩是从" in found.message if is_asked else "没有写面积" in found.reason


def test_a_pond_let_by_the_piece_is_compared_with_those_let_by_area(tmp_path):
    others = ({"标的": f"{group}组鱼塘", "数量": 5, "计量单位": "亩", "年租金": 4000} for group in "一二")
    pond = {"标的": "五组鱼塘（20 亩）", "数量": 1, "计量单位": "口", "年租金": 3000}
    books = books_of(tmp_path, table("contracts/2026", pond, *others, 承包方="罗大勇"))

    [flag] = LowRent().find(books)

    assert flag.amount == 13000 and flag.is_likely and "面积 20 亩是从" in flag.message


def test_a_new_monthly_post_that_the_roster_cannot_count_is_named(tmp_path):
    usual = {"人数": 2, "标准": 1500, "计算单位": "月", "数量": 3, "发放金额": 9000}
    before = table("cadre_pay/2026Q2", {"岗位": "网格员"}, **usual)
    now = table("cadre_pay/2026Q3", {"岗位": "网格员"}, {"岗位": "综合治理专干"}, **usual)

    assert said(MoreOfficersPaid(), books_of(tmp_path, roster() | before | now)) == ["note 9000"]


def test_a_crew_named_after_a_payee_may_be_that_payee(tmp_path):
    books = booked(
        tmp_path,
        {},
        "2026-07-12,五组水渠维修,维修养护,,4370,罗大勇",
        "2026-09-05,第五村民小组灌溉沟整治工料,公益事业,,4370,大勇施工队",
    )

    assert said(PaidAgain(), books) == ["flag 4370"]


def test_a_crew_named_after_the_officer_in_its_remark_is_asked_about(tmp_path):
    files = roster() | table("projects/2026", ROAD | {"施工单位": "青松工程队", "备注": "负责人甲青松"})

    assert said(OfficerBuilder(), books_of(tmp_path, files, private={})) == ["flag 126000"]


def test_the_chairman_of_the_villages_cooperative_is_an_officer(tmp_path):
    books = booked(tmp_path, roster(), "2026-03-12,暂借周转款,其他支出,,4800,本社理事长")

    assert said(OfficerDebtor(), books) == ["flag 4800"]


@pytest.mark.parametrize(("words", "count"), [("年底卖鱼后再交", 0), (" 9 月底再交", 1)])
def test_leave_to_pay_later_defers_a_rent_until_then(tmp_path, words, count):
    pond = {"标的": "五组鱼塘", "承包方": "吴兵", "约定付款日": "2026-03-31", "已收": 0}
    pond |= dict.fromkeys(("年租金", "本年应收", "欠收"), 7200)
    minutes = meeting("2026-04-10", "鱼塘承包费", f"吴兵今年的承包费 7200 元，同意他{words}。")

    assert len(raised(UnpaidRent(), books_of(tmp_path, minutes | table("contracts/2026", pond)))) == count


def test_a_flag_says_that_it_chose_the_meeting_whose_sum_is_passed(tmp_path):
    minutes = meeting("2026-06-26", "景观石", "同意购景观石 3000 元。")
    books = books_of(tmp_path, minutes | ledger("2026-08-12,购景观石,其他支出,,28000,按四议两公开程序办理"))

    [flag] = MeetingOnOtherMatter().find(books)

    assert "这次会议是程序按字眼找的" in flag.message


@pytest.mark.parametrize(
    ("remark", "expected"),
    [
        ("经手人：甲青松 审批人：甲青松", ["flag 3260"]),
        ("经办：甲青松；批准：甲青松", ["flag 3260"]),
        ("经手人、审批人：甲青松", ["flag 3260"]),
        ("甲青松经办；村主任签批", ["flag 3260"]),
        ("甲青松经办；已报镇里审批", []),
        ("经手人：乙山 审批人：甲青松", []),
    ],
)
def test_handler_and_approver_may_be_named_in_the_remark(tmp_path, remark, expected):
    files = roster() | ledger(f"2026-08-12,购水管,其他支出,,3260,{remark}")

    assert said(HandlerApproves(), books_of(tmp_path, files, private={})) == expected


def test_a_row_in_the_pay_table_does_not_hide_a_large_job(tmp_path):
    row = {"岗位": "景观石", "人数": 2, "标准": 80, "计算单位": "工", "数量": 175, "发放金额": 28000}
    files = JULY | table("cadre_pay/2026Q3", row) | ledger("2026-08-12,景观石用工,误工补贴,,28000")

    assert said(NoMeetingNamed(), books_of(tmp_path, files)) == ["note 28000"]


def test_a_deferral_of_old_debts_leaves_this_years_rent_due(tmp_path):
    pond = {"标的": "五组鱼塘", "承包方": "吴兵", "约定付款日": "2026-03-31", "已收": 0}
    pond |= dict.fromkeys(("年租金", "本年应收", "欠收"), 7200)
    minutes = meeting("2026-07-28", "旧欠缓交", "两户承包户的旧欠 15200 元，同意缓到年底交。")
    debts = ({"对方": f"{group}组承包户", "事由": f"2024 年{group}组果园承包费"} for group in "一二")
    old = table("receivables/2025", *debts, 应收=7600, 已收=0, 尚欠=7600, 约定日="2026-01-31")

    [flag] = UnpaidRent().find(books_of(tmp_path, ledger() | minutes | old | table("contracts/2026", pond)))

    assert (flag.amount, [row.item for row in flag.rows]) == (7200, ["contracts"])


@pytest.mark.parametrize(
    ("source", "is_shared", "expected"),
    [("市烟草公司", False, ["note 13500"]), ("县委组织部", True, ["note 13500"]), ("清溪镇", True, [])],
)
def test_the_treasurys_money_does_not_prove_another_givers_grant(tmp_path, source, is_shared, expected):
    usual = {"上期结转": 0, "使用": 13500, "结余": 0}
    grant = {"资金名称": "办公经费", "来源": source, "指定用途": "办公", "收到": 13500, "用在哪里": "办公"}
    running = {"经费项目": "办公经费", "来源": "财政", "计划拨付": 13500, "实际到账": 13500}
    files = table("special_funds/2026Q3", grant, **usual) | ledger(
        "2026-08-07,收镇财政拨办公经费,财政补助,13500,"
    )
    files |= table("operating_funds/2026Q3", running, **usual) if is_shared else {}

    assert said(FundNotBooked(), books_of(tmp_path, files)) == expected


@pytest.mark.parametrize(
    ("tenant", "relation", "expected"),
    [
        ("甲青松", "村干部近亲属", ["flag 12000"]),
        ("甲青松", "村干部", ["note 12000"]),
        ("甲青松之弟", "村干部近亲属", ["note 12000"]),
    ],
)
def test_a_declared_relation_without_a_meeting_does_not_pass(tmp_path, tenant, relation, expected):
    pond = {"标的": "鱼塘", "承包方": tenant, "年租金": 12000, "关系": relation}
    books = books_of(tmp_path, roster() | table("contracts/2026", pond), private={})

    assert said(OfficerTenant(), books) == expected


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ("购发给农户的垃圾桶,其他支出,,1980", ["flag 1980"]),
        ("购打印机,办公费,,1980,农户无发票", ["note 1980"]),
        ("购水泥砂石及人工工资,维修养护,,18700", ["flag 18700"]),
        ("向农户购竹竿,其他支出,,1980", []),
    ],
)
def test_only_a_purchase_from_farmers_passes_without_a_receipt(tmp_path, words, expected):
    backed = (f"2026-03-0{at},购水泥,维修养护,,900,,发票 sha256:{str(at) * 64}" for at in range(1, 4))

    assert said(NoReceipt(), books_of(tmp_path, ledger(*backed, f"2026-03-12,{words}"))) == expected


def test_a_flag_says_that_only_the_row_tells_of_a_new_name(tmp_path):
    files = tender() | table("projects/2026", ROAD | {"施工单位": "长兴建设公司", "备注": "7月更名"})

    [flag] = BuilderNotWinner().find(books_of(tmp_path, files))

    assert "写着改名或放弃" in flag.message


@pytest.mark.parametrize(
    ("name", "purpose"),
    [("办公场所补助经费", "办公"), ("办公楼维修经费", "办公"), ("产业发展资金", "办公经费")],
)
def test_a_grants_purpose_alone_does_not_prove_it_booked(tmp_path, name, purpose):
    grant = {"资金名称": name, "来源": "镇财政", "指定用途": purpose, "收到": 13500, "结余": 13500}
    files = table("special_funds/2026Q3", grant, 上期结转=0, 使用=0)
    files |= ledger("2026-08-07,收镇财政拨办公经费,财政补助,13500,")

    assert said(FundNotBooked(), books_of(tmp_path, files)) == ["note 13500"]


def test_an_officer_in_the_remark_of_a_debt_is_listed(tmp_path):
    debt = {"种类": "应收款", "对方": "茶叶代销点", "事由": "茶款", "备注": "款在甲青松处"}
    files = table("debts/2026Q3", debt, 期初余额=24800, 本期增加=0, 本期减少=0, 期末余额=24800)

    assert said(OfficerDebtor(), books_of(tmp_path, roster() | files, private={})) == ["note 24800"]
