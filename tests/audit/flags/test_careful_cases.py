"""Traces that are reworded or filed elsewhere, their innocent twins, and what a flag shows of them."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.income.overpaid import DebtDiffers, ProjectOverpaid
from generator._internal.audit.flags.income.unbooked import (
    FundNotBooked,
    IncomeNotBooked,
    ProjectPaymentNotBooked,
)
from generator._internal.audit.flags.land.cheap_leases import LongCheapLease, LowRent
from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.lists.areas import CollectiveFieldArea
from generator._internal.audit.flags.lists.listed_twice import ListedTwice
from generator._internal.audit.flags.meetings.undecided import MeetingOnOtherMatter, NoMeetingNamed
from generator._internal.audit.flags.officers.head_count import MoreOfficersPaid
from generator._internal.audit.flags.officers.own_interest import OfficerBuilder
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from generator._internal.audit.flags.payments.perks import FestivalPayouts, Hospitality
from generator._internal.audit.flags.payments.repeats import PaidAgain, PaidTwice
from generator._internal.audit.flags.payments.split_spending import SplitSpending
from generator._internal.audit.flags.works.overruns import SettlementAboveContract
from generator._internal.audit.flags.works.split_works import SplitWorks
from generator._internal.audit.flags.works.tenders import BuilderNotWinner
from generator._internal.checks.books.sameness import same_party
from generator._internal.model.flag import NotCompared
from tests.support.cli import cunwu
from tests.support.counties import written
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.money_tables import compensation, fund, loan, project
from tests.support.flags.officers import roster
from tests.support.flags.registers import meeting, subsidies, table, tender
from tests.support.sample import lean_sample


def paid(*rows):
    """Return half a year's ledger. A payment is month-day, summary, category, amount and perhaps a remark."""
    cells = (row.split(",") for row in rows)
    return ledger(*(",".join((f"2026-{c[0]}", *c[1:3], "", *c[3:])) for c in cells), end="2026-06")


def road(*more):
    works = project(43000, 43000, 决议="2026-02-12 村民代表会议")
    return {"projects/2026.csv": works} | paid("06-23,付三组道路硬化工程款,工程建设,43000", *more)


def owed(year=2026, **cells):
    row = {"标的": "下坝鱼塘", "承包方": "某农户", "到期日": "2029-12-31", "本年应收": 9000, "已收": 0}
    return table(f"contracts/{year}", row | {"欠收": 9000} | cells)


def leases(*rows, **cells):
    named = (dict(zip(("标的", "数量", "年租金"), row, strict=True)) for row in rows)
    return table("contracts/2026", *named, **{"承包方": "某农户", "计量单位": "亩", **cells})


def handed_on(*rows):
    return {"land_compensation/2026-03-09.csv": compensation()} | paid(*rows)


def built_by(builder):
    row = {"项目": "三组道路硬化", "预算": 31000, "施工单位": builder, "开工日": "2026-06-22"}
    return table("projects/2026", row) | roster()


def instalments(*receipts):
    first, second = (f"发票 sha256:{digit * 64}" for digit in receipts)
    return paid(
        f"05-05,付烘干机款第一期,其他支出,4000,,{first}", f"06-05,付烘干机款第二期,其他支出,4000,,{second}"
    )


PONDS, PUMP = (("一组鱼塘", 10, 8000), ("二组鱼塘", 10, 8000)), "05-05,购水泵一台,其他支出,2860"
BUILT, CHEAP = ["projects/2026:2 31000.00"], ["contracts/2026:4 7000.00"]
HALVES = table(
    "projects/2026",
    {"项目": "三组道路硬化", "施工单位": "顺发建筑工程有限公司"},
    {"项目": "三组路边沟及挡墙", "施工单位": "试验县顺发建筑公司"},
    预算=70000,
    合同价=70000,
)
LAMPS, ARREARS = "03-05,付村道路灯维修费,维修养护,3860", ["contracts/2026:2 9000.00"]
MAY, FURTHER = ["finance/2026-05:3 2368.00"], ["finance/2026-06:4 9400.00"]
CASES = {
    "a balance in another category": (
        ProjectOverpaid,
        road("06-24,付川水建筑队桥梁尾款,维修养护,9400"),
        FURTHER,
    ),
    "the builder under the same meeting": (
        ProjectOverpaid,
        road("06-24,付川水建筑公司机械费,其他支出,9400,2026-02-12 村民代表会议"),
        FURTHER,
    ),
    "the builder's other job": (ProjectOverpaid, road("06-24,付川水建筑队水渠清淤,维修养护,9400"), []),
    "the day is in the remark": (UnpaidRent, owed(备注="每年3月底前交清"), ARREARS),
    "the month is spelt out": (UnpaidRent, owed(备注="每年十一月三十日前付"), ARREARS),
    "the remark's day is to come": (UnpaidRent, owed(备注="2027年1月底前交清"), []),
    "an earlier year's arrears": (UnpaidRent, owed(备注="2025年承包费未交"), ARREARS),
    "a past period's arrears": (UnpaidRent, owed(2025), ["contracts/2025:2 9000.00"]),
    "a builder under two names": (SplitWorks, HALVES, ["projects/2026:2 140000.00"]),
    "a restaurant": (Hospitality, paid("05-16,付聚福楼酒家3-4月款,会议学习,2368"), MAY),
    "a tab": (Hospitality, paid("05-16,付聚福楼3-4月挂账,会议学习,2368"), MAY),
    "a tab for hardware": (Hospitality, paid("05-16,付五金店挂账,维修养护,2368"), []),
    "an odd sum in other words": (
        PaidAgain,
        paid(LAMPS, "04-22,主干照明设施检查,公益事业,3860"),
        ["finance/2026-04:3 3860.00"],
    ),
    "an odd sum each month": (
        PaidAgain,
        paid("03-05,垃圾转运,环境卫生,3860", "04-05,付环卫公司,其他支出,3860", "05-05,服务费,公益事业,3860"),
        [],
    ),
    "different posts": (
        PaidAgain,
        paid("02-09,付书记年前值守费,其他支出,800", "02-10,付副主任年前值守费,其他支出,800"),
        [],
    ),
    "the households' share": (NoMeetingNamed, handed_on("03-25,兑付农户征地款,其他支出,70000"), []),
    "that share twice": (
        NoMeetingNamed,
        handed_on("03-25,兑付农户征地款,其他支出,70000", "05-25,兑付农户征地款,其他支出,70000"),
        ["finance/2026-05:3 70000.00"],
    ),
    "only a remark says who paid": (
        FundNotBooked,
        {"special_funds/2026Q2.csv": fund(30000, 30000, "镇里直接付给施工队")} | paid(),
        ["special_funds/2026Q2:2 30000.00"],
    ),
    "a low rent's shortfall": (
        LowRent,
        leases(("一组鱼塘", 10, 8000), ("二组鱼塘", 10, 8000), ("大堰鱼塘", 18, 1800)),
        ["contracts/2026:4 12600.00"],
    ),
    "an officer heads the firm": (OfficerBuilder, built_by("顺发施工队（负责人甲青松）"), BUILT),
    "an officer is in charge of it": (OfficerBuilder, built_by("顺发施工队 甲青松负责"), BUILT),
    "an officer represents it": (OfficerBuilder, built_by("顺发公司（法人代表乙山）"), BUILT),
    "an officer heads the firm that is paid": (
        OfficerBuilder,
        roster() | paid("05-16,付顺发施工队（负责人甲青松）工程款,工程建设,2368"),
        MAY,
    ),
    "the winner's labour firm": (
        BuilderNotWinner,
        built_by("天宇建筑劳务有限公司") | tender("天宇建筑有限公司,31000,合格"),
        BUILT,
    ),
    "the winner's full name": (
        BuilderNotWinner,
        built_by("天宇建筑工程有限公司") | tender("天宇建筑公司,31000,合格"),
        [],
    ),
    "a pond by another word": (LowRent, leases(*PONDS, ("三组下堰", 10, 1000)), CHEAP),
    "a pond by the register": (
        LowRent,
        leases(*PONDS, ("三组月亮湾", 10, 1000))
        | table("resources/2026", {"名称": "月亮湾", "种类": "水面", "面积": 10}),
        CHEAP,
    ),
    "a pond by its contract's number": (
        LowRent,
        leases(*PONDS, ("月亮湾", 10, 1000))
        | table("resources/2026", {"名称": "三组大塘", "种类": "水面", "面积": 10, "备注": "合同 2020-03"}),
        CHEAP,
    ),
    "drawn now and settled later": (
        OpenAdvance,
        paid("01-19,先支购肥款，后凭票结算,其他支出,3620"),
        ["finance/2026-01:3 3620.00"],
    ),
    "drawn and then settled": (
        OpenAdvance,
        paid("01-19,先支购肥款，后凭票结算,其他支出,3620", "02-19,购肥款凭票结算，补差,其他支出,80,冲先支款"),
        [],
    ),
    "dishes": (Hospitality, paid("05-16,迎检工作用饭菜,办公费,2368"), MAY),
    "a brand of cigarettes": (Hospitality, paid("05-16,购软中华 2 条,办公费,2368"), MAY),
    "a brand of liquor": (Hospitality, paid("05-16,购剑南春 4 瓶,办公费,2368"), MAY),
    "a book of laws": (Hospitality, paid("05-16,购中华人民共和国民法典,办公费,2368"), []),
    "one word in common": (
        SplitSpending,
        paid("05-04,三组蓄水池清淤用工和水泵租用,维修养护,2940", PUMP, PUMP),
        ["finance/2026-05:4 5720.00"],
    ),
    "instalments of one invoice": (SplitSpending, instalments("a", "a"), []),
    "instalments with an invoice each": (SplitSpending, instalments("a", "b"), ["finance/2026-05:3 8000.00"]),
}


@pytest.mark.parametrize("case", CASES)
def test_a_trace_is_found_in_other_words_and_its_innocent_twin_is_not(tmp_path, case):
    kind, files, expected = CASES[case]
    assert raised(kind(), books_of(tmp_path, files)) == expected


def lamps(*rows, resolution="同意安装路灯，不超过 12000 元。"):
    return meeting("2026-03-10", "路灯和值班人员", resolution) | paid(*rows)


def hill(topic, resolution):
    lease = leases(("后山荒坡", 1164, 0), 开始日="2026-04-01", 到期日="2066-03-31")
    return lease | meeting("2026-03-06", topic, resolution)


def halves(**cells):
    rows = ({"项目": f"五组道路硬化{part}段", "预算": 70000, "施工单位": "顺达建筑队"} for part in "一二")
    return table("projects/2026", *rows, **cells)


def begun_earlier(**cells):
    works = project(43000, 43000, **{"开工日": "2025-08-11", **cells})
    return {"projects/2026.csv": works} | paid("05-08,付三组道路硬化工程款,工程建设,43000")


CITED, ASKED = "2026-03-10 村民代表会议", ["finance/2026-05:3 16350.00"]
HILL, RECEIVED = ["contracts/2026:2 0.00"], owed(已收=9000, 欠收=0)
# What is raised, or else NotCompared where only words speak for a row.
PROOFS = {
    "minutes that forbid it": (
        OfficerBuilder,
        built_by("甲青松") | meeting("2026-06-01", "三组道路硬化", "同意硬化，村干部不得承揽。"),
        BUILT,
    ),
    "minutes in which he only oversees": (
        OfficerBuilder,
        built_by("甲青松") | meeting("2026-06-01", "三组道路硬化", "同意硬化，由甲青松监督施工。"),
        BUILT,
    ),
    "a meeting on the same land": (LongCheapLease, hill("后山荒坡防火", "同意开防火隔离带。"), HILL),
    "a meeting on a shorter term": (LongCheapLease, hill("后山荒坡发包", "同意发包三年。"), HILL),
    "a meeting on a higher rent": (LongCheapLease, hill("后山荒坡发包", "同意，每亩 80 元。"), HILL),
    "a meeting that names no rent": (LongCheapLease, hill("后山荒坡发包", "同意发包。"), NotCompared),
    "an insurance payout of that amount": (
        IncomeNotBooked,
        RECEIVED | ledger("2026-07-20,收下坝鱼塘灾害保险赔款,其他收入,9000,"),
        ARREARS,
    ),
    "a purchase among the utilities": (NoMeetingNamed, lamps("05-16,购监控设备,水电费,16350"), ASKED),
    "one large electricity bill": (NoMeetingNamed, lamps("05-16,电费,水电费,16350"), NotCompared),
    "a general word in common": (
        MeetingOnOtherMatter,
        lamps(f"05-16,付招商人员,其他支出,16350,{CITED}"),
        ASKED,
    ),
    "a topic that was then refused": (
        MeetingOnOtherMatter,
        lamps(f"05-16,购路灯,其他支出,16350,{CITED}", resolution="经讨论，不同意安装路灯。"),
        ASKED,
    ),
    "one word in common and no sum": (
        MeetingOnOtherMatter,
        lamps(f"05-16,购景观装饰路灯,其他支出,16350,{CITED}", resolution="同意。"),
        NotCompared,
    ),
    "parts that pass the meeting's sum": (
        MeetingOnOtherMatter,
        lamps(f"03-16,购路灯,其他支出,8000,{CITED}", "05-16,购路灯,其他支出,8350,3.10 代表会"),
        ASKED,
    ),
    "a day of opening without its tender": (
        SplitWorks,
        halves(开标日="2026-05-01") | tender(),
        ["projects/2026:2 140000.00"],
    ),
    "a day of opening where no tender is published": (SplitWorks, halves(开标日="2026-05-01"), NotCompared),
    "paid before the ledger, and again": (
        ProjectOverpaid,
        begun_earlier(备注="2025 年 8 月先付了 16350 元"),
        ASKED,
    ),
    "perhaps paid before the ledger": (ProjectOverpaid, begun_earlier(), NotCompared),
    "a balance at that place under that meeting": (
        ProjectOverpaid,
        road("06-24,三组路面浇筑尾款,维修养护,9400,2026-02-12 村民代表会议"),
        FURTHER,
    ),
    "a project paid in short words": (
        ProjectPaymentNotBooked,
        {"projects/2026.csv": project(43000, 43000)}
        | ledger("2026-07-01,付修路款,工程建设,,30000", "2026-08-01,付修路尾款,工程建设,,13000"),
        [],
    ),
    "a loan booked in part, in other words": (
        DebtDiffers,
        {"debts/2026Q2.csv": loan(30000, 0)} | ledger("2026-05-10,借清溪信用社周转金,其他收入,18000,"),
        ["debts/2026Q2:2 12000.00"],
    ),
    "a change that another sentence allows": (
        SettlementAboveContract,
        {"projects/2026.csv": project(0, 43000, 结算价="74000")}
        | meeting("2026-08-01", "几件事", "通报三组道路硬化进度。增加保洁员一名。"),
        BUILT,
    ),
    "guests and a flood": (Hospitality, paid("05-16,防汛检查接待费,其他支出,2368"), MAY),
    "a meal for pupils and visitors": (Hospitality, paid("05-16,学生家长及镇领导用餐,其他支出,2368"), MAY),
    "a meal for firefighters": (Hospitality, paid("05-16,火灾扑救人员工作餐,其他支出,2368"), NotCompared),
    "a trip paid ahead": (
        OpenAdvance,
        paid("01-19,预付考察经费,其他支出,3620"),
        ["finance/2026-01:3 3620.00"],
    ),
    "a promise to repay": (
        OpenAdvance,
        paid("01-19,暂借款（下月还）,其他支出,3620"),
        ["finance/2026-01:3 3620.00"],
    ),
    "goods paid ahead": (OpenAdvance, paid("01-19,预付树苗款,其他支出,3620"), NotCompared),
    "equal sums to officers under any name": (
        FestivalPayouts,
        roster() | paid("02-12,付甲青松联络费,办公费,880", "02-12,付书记联络费,办公费,880"),
        ["finance/2026-02:3 1760.00"],
    ),
    "a low rent of no known kind": (LowRent, leases(*PONDS, ("月亮湾", 10, 1000)), CHEAP),
    "a deferral that has run out": (
        UnpaidRent,
        owed(约定付款日="2026-03-31") | meeting("2026-04-20", "下坝鱼塘承包费", "同意缓到 6 月底。"),
        ARREARS,
    ),
}


@pytest.mark.parametrize("case", PROOFS)
def test_an_exemption_needs_a_proof_or_is_said_not_to_be_compared(tmp_path, case):
    kind, files, expected = PROOFS[case]
    books = books_of(tmp_path, files)
    if expected is NotCompared:
        assert [type(one) for one in kind().examine(books)] == [NotCompared]
    else:
        assert raised(kind(), books) == expected


@pytest.mark.parametrize("other", ["顺发建材公司", "顺发劳务公司", "乙乡顺发建筑公司", "顺达建筑公司"])
def test_a_firm_of_another_trade_or_town_is_another_party(other):
    assert not same_party("试验县顺发建筑工程有限公司", other)


def test_arrears_without_any_day_are_said_not_to_be_compared(tmp_path):
    [note] = UnpaidRent().find(books_of(tmp_path, owed()))
    assert isinstance(note, NotCompared)
    assert note.amount == 9000


@pytest.mark.parametrize(("end", "expected"), [("2026-06", ARREARS), ("2026-04", [])])
def test_rent_received_is_missing_once_the_ledger_reaches_the_day_of_its_table(tmp_path, end, expected):
    register = "项目,期间,次,类型,编制,审核,审核日,张贴起,张贴止,地点,说明\n"
    register += "承包租赁合同,2026,1,公开,报账员,村务监督委员会,2026-07-03,2026-07-04,2026-07-20,公开栏,\n"
    files = owed(已收=9000, 欠收=0) | ledger(end=end) | {"publications.csv": register}
    assert raised(IncomeNotBooked(), books_of(tmp_path, files)) == expected


def test_farmland_is_not_taken_for_a_pond(tmp_path):
    rows = [f"二组,田某{name},4" for name in "甲乙丙丁戊己"]
    pond = table("resources/2026", {"名称": "二组鱼塘", "种类": "水面", "面积": 13})
    books = books_of(tmp_path, pond, private=subsidies("2026Q1--farmland", "一组,向某子,13", *rows))
    assert raised(CollectiveFieldArea(), books) == []


def test_no_cell_of_a_flag_names_an_officer(tmp_path):
    files = (
        roster()
        | leases(("鱼塘", 10, 8000), 承包方="甲 青松家庭农场")
        | paid("03-05,甲青松暂借款,其他支出,3000")
    )
    flags = village_flags(books_of(tmp_path, files, private={})).flags
    assert {"officer-tenant", "officer-debtor"} <= {flag.name for flag in flags}
    assert "青松" not in repr(flags)


def test_much_land_for_nothing_comes_before_a_small_sum(tmp_path):
    files = leases(("后山", 1164, 0), 开始日="2010-01-01", 到期日="2049-12-31") | paid(
        "05-16,招待费,其他支出,2368"
    )
    first, second = village_flags(books_of(tmp_path, files)).flags
    assert (first.name, first.amount, second.name) == ("long-cheap-lease", None, "hospitality")
    assert "每亩 300 元" in first.message


def test_the_answer_on_a_low_rent_outlasts_a_change_of_other_contracts(tmp_path):
    before, after = (
        next(
            LowRent().find(
                books_of(tmp_path, leases(("一组鱼塘", 1, rent), ("二组鱼塘", 1, 900), ("大塘", 1, 90)))
            )
        )
        for rent in (800, 850)
    )
    assert before.amount != after.amount
    assert before.digest == after.digest


def test_a_sum_over_several_periods_says_so(tmp_path):
    row = {"岗位": "村干部", "人数": 3, "数量": 3, "发放金额": 9000, "标准": 1000, "计算单位": "月"}
    files = roster() | table("cadre_pay/2026Q1", row) | table("cadre_pay/2026Q2", row)
    lists = {}
    for year in (2025, 2026):
        lists |= subsidies(f"{year}Q1--farmland", "一组,向某子,5", "一组,向某子,5")
    books = books_of(tmp_path, files, private=lists)
    [pay], [twice] = MoreOfficersPaid().find(books), ListedTwice().find(books)
    assert "2026年第二季度" in pay.message
    assert "2 份名单" in twice.message


def test_the_county_hears_of_money_that_was_not_compared_before_missing_tables(tmp_path):
    root = lean_sample(
        tmp_path, "finance", "contracts", "resources", villages=("qingxi/qingshi", "yunling/meiling")
    )
    written(root, "content/yunling/meiling/contracts/2026.csv", owed()["contracts/2026.csv"])
    done = cunwu("flags", cwd=root)
    assert "没有比对的（" in done.stdout, done
    lines = done.stdout.partition("没有比对的（")[2].splitlines()
    routine = next(at for at, line in enumerate(lines) if "个村和单位" in line)
    assert any("涉及 9,000.00 元" in line for line in lines[:routine]), lines


def test_a_lease_of_no_known_kind_is_said_not_to_be_compared(tmp_path):
    [note] = LowRent().find(books_of(tmp_path, leases(*PONDS, ("月亮湾", 10, 7000))))
    assert isinstance(note, NotCompared)
    assert "第 4 行" in note.reason


@pytest.mark.parametrize(("start", "is_compared"), [("2025-10", False), ("2025-08", True)])
def test_rent_paid_ahead_is_compared_only_if_the_ledger_has_that_month(tmp_path, start, is_compared):
    files = owed(已收=9000, 欠收=0, 备注="2025 年 8 月已预收") | ledger(start=start)
    [found] = IncomeNotBooked().find(books_of(tmp_path, files))
    assert isinstance(found, NotCompared) != is_compared
    assert "第 2 行" in (found.message if is_compared else found.reason)


def test_a_payment_without_meeting_and_receipt_gives_one_flag_that_says_both(tmp_path):
    backed = (
        f"05-0{n},购{thing},办公费,{n}17,,发票 sha256:{str(n) * 64}" for n, thing in ((3, "纸"), (4, "墨"))
    )
    files = roster() | paid(*backed, "05-16,暴雨塌方抢险挖机费,其他支出,17200")
    [flag] = village_flags(books_of(tmp_path, files)).flags
    assert flag.name == "no-meeting-named"
    assert "没有附票据" in flag.message


def test_farmland_is_not_taken_for_a_wood(tmp_path):
    rows = [f"二组,田某{name},4" for name in "甲乙丙丁戊己"]
    wood = table("resources/2026", {"名称": "四组林下场地", "种类": "林地", "面积": 42})
    books = books_of(tmp_path, wood, private=subsidies("2026Q1--farmland", "一组,向某子,42", *rows))
    assert raised(CollectiveFieldArea(), books) == []


def test_a_duplicate_of_the_same_amount_is_called_so(tmp_path):
    [flag] = PaidTwice().find(books_of(tmp_path, paid(PUMP, PUMP)))
    assert flag.message == "2026-05-05 有 2 笔支出摘要相同，每笔都是 2,860.00 元。"
