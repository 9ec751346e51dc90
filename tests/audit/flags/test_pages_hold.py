"""What a rule's page promises holds for records of other shapes too, or the miss is named."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

import pytest

from generator._internal.audit.flags.find_flags import county_flags, village_flags
from generator._internal.audit.flags.income.overpaid import (
    DebtDiffers,
    DividendDiffers,
    ProjectOverpaid,
)
from generator._internal.audit.flags.income.pay import PayAboveTable
from generator._internal.audit.flags.income.unbooked import IncomeNotBooked, ProjectPaymentNotBooked
from generator._internal.audit.flags.land.cheap_leases import LongCheapLease
from generator._internal.audit.flags.land.missing_contracts import LetWithoutContract
from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.lists.areas import LargeArea
from generator._internal.audit.flags.lists.listed_twice import ListedTwice
from generator._internal.audit.flags.meetings.undecided import (
    MeetingNotOnRecord,
    MeetingOnOtherMatter,
    NoMeetingNamed,
)
from generator._internal.audit.flags.officers.head_count import MoreOfficersPaid
from generator._internal.audit.flags.payments.cash import CashAboveLimit
from generator._internal.audit.flags.payments.perks import FestivalPayouts
from generator._internal.audit.flags.payments.shared_payees import SharedPayee
from generator._internal.audit.flags.works.overruns import ContractAboveOffer, SettlementAboveContract
from generator._internal.audit.flags.works.tenders import BuilderNotWinner
from generator._internal.checks.books.village_books import Books
from generator._internal.model.flag import Flag
from tests.support.flags import money_tables
from tests.support.flags.books import books_of, ledger
from tests.support.flags.officers import roster
from tests.support.flags.registers import meeting, subsidies, table, tender

ROAD = {"项目": "三组道路硬化", "预算": 132000, "合同价": 126000, "施工单位": "川水建筑队"}
HILL = {"标的": "后山荒坡", "承包方": "向某子", "年租金": 100}
OWING = {"年租金": 3000, "本年应收": 3000, "已收": 0, "欠收": 3000, "约定付款日": "2025-10-01"}
PONDS = table(
    "contracts/2025",
    {"标的": "东头鱼塘", "承包方": "向某子"},
    {"标的": "西头鱼塘", "承包方": "向某丑"},
    **OWING,
)
[LIGHTING] = tender("光明电器,40000,合格", "红星电器,41000,合格", 项目="太阳能路灯").values()
LAMPS = {"tenders/2026-06-03--lamps.yaml": LIGHTING}
FIELDS = subsidies("2026Q1--farmland", "一组,向某子,40", *(f"一组,向某{one},3" for one in "丑寅卯辰巳"))
RENTED = {"承包方": "向某子", "数量": 40, "计量单位": "亩"}
WELFARE = ({"类别": kind, "金额": 500} for kind in ("临时救助", "低保", "低保"))
CASH = ledger(start="2026-03", end="2026-03")["finance/2026-03.csv"].replace("银行", "现金")


def booked(*entries):
    return ledger(*(f"2026-{entry}" for entry in entries), start="2026-03", end="2026-06")


def debts(kind, matter, first, paid=0, party="川水商店"):
    row = {"种类": kind, "对方": party, "事由": matter, "期初余额": first, "本期增加": 0, "本期减少": paid}
    return table("debts/2026Q2", row | {"期末余额": first - paid})


def unpaid_dividend(kind, matter):
    return booked() | {"distribution/2025.yaml": money_tables.dividend(9000)} | debts(kind, matter, 9000)


def owed(stem, *debts):
    rows = ({"应收": due, "已收": paid, "尚欠": due - paid} for due, paid in debts)
    return table(f"receivables/{stem}", *rows, 对方="向某子", 事由="鱼塘承包费")


def collected(*entries):
    lines = (f"{day},收向某子鱼塘承包费欠款,发包收入,{amount}," for day, amount in entries)
    return ledger(*lines, start="2025-01")


# The red flag, the files, and each result: a flag or a note, its amount, and words of it.
CASES = {
    "back pay to the same officers": (
        MoreOfficersPaid,
        roster()
        | booked(
            "03-15,发 3 月村干部报酬（2 人）,干部报酬,,3000",
            "03-27,补发 3 月村干部报酬（2 人）,干部报酬,,200",
        ),
        [("flag", 200, "分别写着 2、2 人")],
    ),
    "namesakes with half a mu": (
        ListedTwice,
        subsidies("2026Q1--farmland", "一组,罗某甲,6.5", "三组,罗某甲,6.5"),
        [("note", 715, "整亩或半亩")],
    ),
    "any gift by head to officers": (
        FestivalPayouts,
        booked("06-15,端午节发村干部咸鸭蛋（5 人）,其他支出,,2250"),
        [("flag", 2250, "端午")],
    ),
    "a share each before a holiday": (
        FestivalPayouts,
        booked("06-15,村干部粽子券 5 份,福利慰问,,2250"),
        [("flag", 2250, "节假日前")],
    ),
    "what officers bring to others, or learn": (
        FestivalPayouts,
        booked(
            "06-15,端午节村干部给老人送粽子（30 人）,福利慰问,,900",
            "06-16,节前村干部安全培训（5 人）,会议学习,,500",
        ),
        [],
    ),
    "a procedure and no meeting": (
        MeetingNotOnRecord,
        meeting("2026-01-05", "环境卫生", "同意每月打扫。")
        | booked("05-06,购挖掘机,其他支出,,60000,已按四议两公开程序"),
        [("flag", 60000, "没有写是哪一天的会")],
    ),
    "two like debts in one table": (
        IncomeNotBooked,
        owed("2026", (5000, 1000), (8000, 3000)) | collected(("2026-03-05", 1000), ("2026-04-05", 3000)),
        [],
    ),
    "two like debts in two years": (
        IncomeNotBooked,
        owed("2025", (5000, 1000), (8000, 3000))
        | owed("2026", (5000, 1000), (8000, 3500))
        | collected(("2025-03-05", 1000), ("2025-04-05", 3000), ("2026-06-05", 500)),
        [],
    ),
    "one of two like debts is not booked": (
        IncomeNotBooked,
        owed("2025", (5000, 1000), (8000, 3000))
        | owed("2026", (8000, 3500), (5000, 1000))
        | collected(("2025-03-05", 1000), ("2025-04-05", 3000)),
        [("flag", 500, "第 2 行")],
    ),
    "a term beside its first day": (
        LongCheapLease,
        table("contracts/2026", HILL | {"期限": "自2024年1月1日起30年"}),
        [("flag", None, "有 30 年")],
    ),
    "a price for each of thirty years": (
        LongCheapLease,
        table(
            "contracts/2026", HILL | {"期限": "30年", "年租金": "", "数量": 30, "计量单位": "年", "单价": 100}
        ),
        [("flag", None, "一年租金 100.00 元")],
    ),
    "a key before the word for it": (
        LetWithoutContract,
        table("contracts/2026", HILL | {"标的": "蔬菜基地", "数量": 9, "计量单位": "亩"})
        | table(
            "resources/2026", {"名称": "机动田", "面积": 9, "经营方式": "发包", "备注": "见2020-01号合同"}
        ),
        [],
    ),
    "arrears of the second tenant": (
        UnpaidRent,
        PONDS | booked("03-05,收向某丑补交鱼塘旧欠,发包收入,3000,"),
        [("flag", 3000, "东头鱼塘")],
    ),
    "arrears of either tenant": (
        UnpaidRent,
        PONDS | booked("03-05,收鱼塘旧欠,发包收入,3000,"),
        [("flag", 3000, "欠着的也可能是")],
    ),
    "another tender of the same day": (
        ContractAboveOffer,
        table("projects/2026", ROAD | {"合同价": 131000, "开标日": "2026-06-03"}) | tender() | LAMPS,
        [("flag", 5000, "126,000.00")],
    ),
    "a tender of no project": (
        BuilderNotWinner,
        table("projects/2026", ROAD) | LAMPS,
        [("note", 40000, "对不到工程表")],
    ),
    "a change before the tender on record": (
        SettlementAboveContract,
        table("projects/2026", ROAD | {"合同价": "", "结算价": 150000})
        | tender()
        | meeting("2026-04-01", "三组道路硬化", "同意追加 24000 元。"),
        [("flag", 24000, "用的是中选价")],
    ),
    "two tables with one number": (
        ProjectPaymentNotBooked,
        booked()
        | table("projects/2026--a", ROAD | {"已付": 5000, "开工日": "2026-03-02"})
        | table("projects/2026--b", ROAD | {"项目": "五组水渠", "已付": 7000, "开工日": "2026-03-02"}),
        [("flag", 5000, ""), ("flag", 7000, "")],
    ),
    "a loan without interest": (
        DebtDiffers,
        booked("04-05,收到无息借款,其他收入,20000,") | debts("应付款", "货款", 500),
        [("flag", 20000, "像是借款")],
    ),
    "a dividend that is owed": (
        DividendDiffers,
        unpaid_dividend("应付款", "2025年度分红"),
        [("note", 9000, "列为应付")],
    ),
    "a dividend that is owed to the village": (
        DividendDiffers,
        unpaid_dividend("应收款", "入股分红"),
        [("flag", 9000, "")],
    ),
    "an earlier dividend that is owed": (
        DividendDiffers,
        unpaid_dividend("应付款", "2022年度分红"),
        [("flag", 9000, "")],
    ),
    "a running cost around the line": (
        NoMeetingNamed,
        booked(*(f"0{at}-05,垃圾清运费,其他支出,,{7000 + 700 * at}" for at in (3, 4, 5)))
        | debts("应付款", "货款", 500),
        [],
    ),
    "far more than the listed debt": (
        NoMeetingNamed,
        booked("04-05,付水泥欠款,其他支出,,50000") | debts("应付款", "水泥欠款", 5000, 5000),
        [("flag", 50000, "")],
    ),
    "small payments whose summary names the meeting": (
        MeetingOnOtherMatter,
        booked(*(f"04-0{at},太阳能路灯（经3月5日代表会议同意）,其他支出,,9000" for at in (3, 4, 5)))
        | meeting("2026-03-05", "太阳能路灯", "同意安装太阳能路灯，预算 12000 元。"),
        [("flag", 27000, "12,000.00")],
    ),
    "a contract that was ended": (
        LargeArea,
        FIELDS | table("contracts/2024", RENTED | {"标的": "机动田", "状态": "已终止"}),
        [("flag", 4400, "")],
    ),
    "a pond with more words": (
        LargeArea,
        FIELDS | table("contracts/2026", RENTED | {"标的": "二组鱼塘养殖"}),
        [("flag", 4400, "")],
    ),
    "twice after another kind of help": (
        ListedTwice,
        table("welfare_list/2026-03", *WELFARE, 组="一组", 户主="向某子"),
        [("note", 1000, "两类救助"), ("flag", 500, "第 3、4 行")],
    ),
    "cash on the last day of the ledger": (
        CashAboveLimit,
        {
            "finance/2026-03.csv": CASH.replace("5000000.00", "0.00")
            + "002,2026-03-31,记-1,收水费,村集体,现金,其他收入,8000,,8000.00,,\n"
        },
        [("note", 8000, "此后几天的账不在这里")],
    ),
}


@pytest.mark.parametrize("case", CASES)
def test_a_rule_does_what_its_page_says(tmp_path, case):
    red_flag, files, expected = CASES[case]
    lists = {name: text for name, text in files.items() if name.startswith(("subsidy", "welfare"))}
    public = {name: text for name, text in files.items() if name not in lists}
    found = [
        ("flag", one.amount, one.message) if isinstance(one, Flag) else ("note", one.amount, one.reason)
        for one in red_flag().find(books_of(tmp_path, public, private=lists))
    ]
    assert [one[:2] for one in found] == [one[:2] for one in expected]
    assert all(words in said for (*_a, said), (*_b, words) in zip(found, expected, strict=True)), found


def test_pay_above_the_table_leads_with_the_payments_that_can_explain_it(tmp_path):
    listed = {"岗位": "其他村干部", "人数": 1, "标准": 1240, "计算单位": "月", "数量": 1, "发放金额": 1240}
    files = table("cadre_pay/2026Q2", listed) | booked(
        "04-03,清理落石用工,误工补贴,,240",
        "04-15,发村干部报酬,干部报酬,,1000",
        "05-06,发村干部误工补贴,误工补贴,,4300",
        "06-06,发村干部报酬,干部报酬,,4800",
    )
    [flag] = PayAboveTable().find(books_of(tmp_path, files))
    assert [row.stem for row in flag.rows[:2]] == ["2026-06", "2026-05"]


def test_a_work_whose_tender_is_found_by_its_name_was_not_given_without_one(tmp_path):
    assert not list(SharedPayee().facts(books_of(tmp_path, table("projects/2026", ROAD) | tender())))


def test_a_flag_of_the_county_says_which_of_its_village_s_records_are_held_back(tmp_path):
    works, broken = table("projects/2026", ROAD), tender(中选价="很多")
    villages = [books_of(tmp_path / slug, works, slug=slug) for slug in "ab"]
    villages.append(books_of(tmp_path / "c", works | broken, slug="c", held_back=tuple(broken)))
    found = county_flags([village_flags(one, only_facts=True) for one in villages], villages[0].config)
    assert [(one.village, one.is_likely) for one in found.flags] == [("a", False), ("b", False), ("c", True)]
    assert "「招标比选」有的暂不公开" in found.flags[2].message


def test_a_payment_for_works_that_fits_no_project_is_listed(tmp_path):
    entries = ("2026-06-10,付三组道路硬化款,工程建设,,126000", "2026-09-14,付尾款,工程建设,,9300")
    files = table("projects/2026", ROAD | {"已付": 126000}) | ledger(*entries)
    assert [one.amount for one in ProjectOverpaid().find(books_of(tmp_path, files))] == [9300]


def test_a_flag_of_the_county_names_no_officer_in_its_rows(tmp_path):
    works = table("projects/2026", ROAD | {"备注": "甲青松联系"}) | roster()
    villages = [books_of(tmp_path / slug, works, slug=slug) for slug in "abc"]
    found = county_flags([village_flags(one, only_facts=True) for one in villages], villages[0].config)
    assert {dict(row.cells)["备注"] for flag in found.flags for row in flag.rows} == {"某某联系"}


def test_a_county_without_an_item_s_schema_reads_the_item_s_usual_title(tmp_path):
    books = books_of(tmp_path, {})
    bare = replace(books.config, catalogue=replace(books.config.catalogue, versions={}))
    usual, without = (
        {note for note in village_flags(one).not_compared if note.reason.startswith("没有「")}
        for one in (books, Books(books.package, bare, date(2026, 12, 31)))
    )
    assert usual and usual <= without
    assert not any(note.reason[3].isascii() for note in without)
