"""The red flags that need the ledger alone: planted carelessly, planted with care, and innocent."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest

from generator._internal.audit.flags.payments.cash import CashAboveLimit
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from generator._internal.audit.flags.payments.perks import FestivalPayouts, Hospitality
from generator._internal.audit.flags.payments.receipts import NoReceipt, ReceiptTwice
from generator._internal.audit.flags.payments.repeats import PaidAgain, PaidTwice
from generator._internal.audit.flags.payments.round_sums import RoundSum
from generator._internal.audit.flags.payments.shared_payees import SharedPayee
from generator._internal.audit.flags.payments.split_spending import SplitSpending
from generator._internal.model.flag import Flag, NotCompared
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.officers import parties, roster

A, B, C = (f"发票 sha256:{digit * 64}" for digit in "abc")
PROJECTS = (
    "项目号,主体,项目,预算,资金来源,决议,开标日,施工单位,"
    "合同价,结算价,已付,开工日,完工日,验收日,进度,备注,票据\n"
)
DEBTS = "编号,主体,种类,对方,事由,期初余额,本期增加,本期减少,期末余额,约定日,备注\n"


def paid(*rows, end="2026-06"):
    """Return a ledger. A row is month-day, summary, category, amount (+ for income), remark, receipts."""
    entries = []
    for row in rows:
        day, summary, category, amount, *more = row.split(",")
        sides = f"{amount[1:]}," if amount[0] == "+" else f",{amount}"
        entries.append(",".join((f"2026-{day}", summary, category, sides, *more)))
    return ledger(*entries, end=end)


def wages(words="保洁员工资"):
    return [f"0{month}-25,{words.format(month)},环境卫生,2400" for month in range(1, 7)]


PLANTED = [
    (PaidTwice, "03:4 1980.00", ["03-05,水泵大修,维修养护,1980", "03-05,水泵大修,维修养护,1980"]),
    (PaidTwice, "03:4 1980.01", ["03-05,水泵大修,维修养护,1980", "03-05,水泵 大修,其他支出,1980.01,已核"]),
    (
        PaidAgain,
        "04:3 1980.00",
        ["03-05,三组提灌站水泵大修,维修养护,1980", "04-09,抽水机维修费,维修养护,1980"],
    ),
    (
        PaidAgain,
        "05:3 5249.99",
        ["02-04,购茶树专用肥,其他支出,5250", "05-09,茶园肥料款,维修养护,5249.99,尾款"],
    ),
    (PaidAgain, "03:4 2400.00", [*wages(), "03-28,保洁人员劳务费,环境卫生,2400"]),
    (PaidAgain, "05:3 2400.00", [*wages("{} 月保洁员工资"), "05-02,补发 3 月保洁工资,环境卫生,2400"]),
    (ReceiptTwice, "03:4 900.00", [f"03-05,购水泥,维修养护,900,,{A}", f"03-05,购水泥,维修养护,900,,{A}"]),
    (
        ReceiptTwice,
        "06:3 760.00",
        [f"01-05,购水泥,维修养护,900,,{A}", f"06-05,购树苗,其他支出,760,分两次付,{B}；{A}"],
    ),
    (
        NoReceipt,
        "03:4 800.00",
        [f"03-02,购水泥,维修养护,900,,{A}", "03-03,材料,其他支出,800", f"03-04,购砂,维修养护,700,,{B}"],
    ),
    (
        NoReceipt,
        "03:4 8600.00",
        [f"03-02,修路,维修养护,9000,,{A}", "03-03,零星用工,其他支出,8600,农户无发票", "03-04,纸,办公费,300"],
    ),
    (Hospitality, "03:3 860.00", ["03-05,接待上级检查,其他支出,860"]),
    (Hospitality, "03:3 860.00", ["03-05,防汛物资及烟 酒,办公费,860"]),
    (Hospitality, "03:3 860.00", ["03-05,迎检用烟,办公费,860"]),
    (Hospitality, "03:3 860.00", ["03-05,会议用酒,办公费,860"]),
    (Hospitality, "03:3 860.00", ["03-05,会议费,会议学习,860,聚福酒楼"]),
    (FestivalPayouts, "02:3 5000.00", ["02-10,发过节费,其他支出,5000"]),
    (FestivalPayouts, "02:3 6000.00", ["02-10,两委值班补贴,误工补贴,6000,每人 1200 元"]),
    (
        FestivalPayouts,
        "01:3 2400.01",
        ["01-28,值班补助甲,其他支出,800", "02-03,加班补贴乙,误工补贴,800.01", "02-11,通讯补贴丙,办公费,800"],
    ),
    (
        SplitSpending,
        "03:3 14550.00",
        [f"03-0{n},广场地砖第{n}批,公益事业,{4950 - 50 * n}" for n in (1, 2, 3)],
    ),
    (
        SplitSpending,
        "03:3 9500.00",
        ["03-20,办公楼粉刷材料,维修养护,4800", "04-25,办公楼粉刷人工,其他支出,4700,已开会"],
    ),
    (SplitSpending, "03:3 19500.00", ["03-20,监控设备,其他支出,9800", "03-27,监控设备安装,其他支出,9700"]),
    (OpenAdvance, "02:3 20000.00", ["02-10,预支工作经费,其他支出,20000"]),
    (
        OpenAdvance,
        "02:3 19000.00",
        [
            "02-10,暂借购苗款,其他支出,20000,已还",
            "03-01,归还暂借购苗款,其他收入,+1000",
            "03-09,收承包费,发包收入,+20000",
        ],
    ),
    (RoundSum, "03:3 8000.00", ["03-05,协调费,其他支出,8000"]),
    (RoundSum, "03:3 8000.00", ["03-05,协调费,其他支出,8000,按合同，每次 300 元"]),
]
INNOCENT = [
    (
        PaidTwice,
        ["03-05,购水泵,维修养护,1980", "03-05,购水泵,维修养护,1980", "03-09,冲销购水泵,维修养护,-1980"],
    ),
    (PaidTwice, ["03-05,保洁员工资,环境卫生,800,1 月", "03-05,保洁员工资,环境卫生,800,2 月"]),
    (PaidAgain, wages()),
    (PaidAgain, wages("{} 月保洁员工资")),
    (PaidAgain, ["03-05,旋耕机第一期款,其他支出,3150", "04-05,旋耕机第二期款,其他支出,3150"]),
    (PaidAgain, ["03-05,一组水渠清淤,维修养护,1980", "04-05,二组水渠清淤,维修养护,1980"]),
    (ReceiptTwice, [f"03-05,广播设备首付款,公益事业,900,,{A}", f"04-05,广播设备尾款,公益事业,900,,{A}"]),
    (
        NoReceipt,
        [
            f"03-02,购水泥,维修养护,900,,{A}",
            "03-03,向农户购竹竿,其他支出,800",
            f"03-04,购砂,维修养护,700,,{B}",
        ],
    ),
    (NoReceipt, [f"03-02,购水泥,维修养护,900,,{A}", "03-03,材料,其他支出,800", "03-04,购砂,维修养护,700"]),
    (
        Hospitality,
        [
            "06-05,防汛抢险人员餐费,其他支出,860",
            "06-06,信访接待室桌椅,办公费,860",
            "06-07,巡查误餐,其他支出,640",
        ],
    ),
    (FestivalPayouts, [f"02-10,春节慰问{group}组困难户,福利慰问,500" for group in "一二三"]),
    (FestivalPayouts, [f"02-10,{group}组春节值守 5 个工,误工补贴,400" for group in "一二三"]),
    (FestivalPayouts, [f"0{month}-15,组长补贴（6 人）,干部报酬,1800" for month in range(1, 7)]),
    (
        SplitSpending,
        ["03-01,围墙维修,维修养护,4800", "03-02,水泵维修,维修养护,4700", "03-03,冷库保养,维修养护,4900"],
    ),
    (OpenAdvance, ["02-10,预支差旅费,其他支出,3000", "02-25,报销差旅退回余款,其他收入,+240"]),
    (OpenAdvance, ["02-10,归还信用社借款,其他支出,3000"]),
    (RoundSum, ["03-05,竹林抚育,维修养护,9000,150 亩，每亩 60 元", f"03-06,购水泵,其他支出,6000,,{A}"]),
]


@pytest.mark.parametrize(("kind", "expected", "rows"), PLANTED)
def test_a_planted_trace_is_flagged_at_its_row(tmp_path, kind, expected, rows):
    assert raised(kind(), books_of(tmp_path, paid(*rows) | roster())) == [f"finance/2026-{expected}"]


@pytest.mark.parametrize(("kind", "rows"), INNOCENT)
def test_an_innocent_explanation_raises_nothing(tmp_path, kind, rows):
    assert raised(kind(), books_of(tmp_path, paid(*rows) | roster())) == []


@pytest.mark.parametrize(("second", "count"), [("兴旺建材 有限公司", 1), ("永发五金店", 0)])
def test_known_payees_outweigh_the_summaries(tmp_path, second, count):
    words = "水泥" if count else "广场地砖二批"
    files = paid("03-01,广场地砖,公益事业,4800", f"03-20,{words},维修养护,4700")
    private = parties("2026-03-01,广场地砖,4800,兴旺建材,,", f"2026-03-20,{words},4700,{second},,")

    assert len(raised(SplitSpending(), books_of(tmp_path, files, private=private))) == count


@pytest.mark.parametrize(("summary", "count"), [("购树苗", 1), ("道路硬化首付款", 0)])
def test_a_projects_receipt_backs_only_its_own_payment(tmp_path, summary, count):
    project = {"projects/2026.csv": f"{PROJECTS}P1,村集体,道路硬化,9000,,,,,,,,,,,未开工,,{A}\n"}
    books = books_of(tmp_path, paid(f"03-01,{summary},其他支出,900,,{A}") | project)

    assert len(raised(ReceiptTwice(), books)) == count


def test_one_receipt_in_two_villages_is_a_question_for_both(tmp_path):
    villages = [
        books_of(tmp_path, paid(f"03-01,购水泥,维修养护,900,,{receipt}", end="2026-03"), slug=slug)
        for slug, receipt in (("xi", A), ("nan", B), ("bei", A))
    ]
    facts = [fact for books in villages for fact in ReceiptTwice().facts(books)]
    flags = ReceiptTwice().compare(facts, villages[0].config)

    assert [[(row.village, row.line) for row in flag.rows] for flag in flags] == [
        [("xi", 3), ("bei", 3)],
        [("bei", 3), ("xi", 3)],
    ]


def test_receipts_of_a_whole_month_are_not_held_against_single_payments(tmp_path):
    register = "项目,期间,次,类型,编制,审核,审核日,张贴起,张贴止,地点,说明,票据\n"
    register += f"财务收支,2026-03,1,公开,报账员,监委会,2026-04-05,2026-04-06,2026-04-26,公开栏,,{C}\n"
    files = paid(f"03-02,水泥,维修养护,900,,{A}", "03-03,材料,其他支出,800", f"03-04,砂,维修养护,700,,{B}")

    found = NoReceipt().find(books_of(tmp_path, files | {"publications.csv": register}))

    assert [type(one) for one in found] == [NotCompared]


def test_duty_in_the_last_quarters_pay_table_is_no_festival_money(tmp_path):
    table = (
        "编号,主体,岗位,人数,标准,计算单位,数量,发放金额,标准依据,"
        "备注\nB1,村集体,防火值班,5,80,工,15,6000,,\n"
    )
    files = paid("02-10,两委值班补贴,误工补贴,6000,每人 1200 元") | {"cadre_pay/2025Q4.csv": table}

    assert raised(FestivalPayouts(), books_of(tmp_path, files)) == []


def test_an_advance_at_the_ledgers_end_is_not_called_open(tmp_path):
    found = OpenAdvance().find(books_of(tmp_path, paid("06-10,预支差旅费,其他支出,3000")))

    assert [type(one) for one in found] == [NotCompared]


@pytest.mark.parametrize(
    ("debt", "rows", "expected"),
    [
        ("暂借款,0,8000,0,8000,", [], ["debts/2026Q2:2 8000.00"]),
        ("借支,8000,0,500,7500,2030-01-01", [], ["debts/2026Q2:2 7500.00"]),
        ("暂借款,8000,0,0,8000,", ["02-10,暂借款,其他支出,8000"], ["finance/2026-02:3 8000.00"]),
        ("预支差旅费,8000,0,8000,0,", ["02-10,预支差旅费,其他支出,8000"], []),
        ("预支差旅费,0,8000,0,8000,2026-07-15", [], []),
    ],
)
def test_an_advance_among_the_debts_is_one_question_while_it_is_open(tmp_path, debt, rows, expected):
    files = paid(*rows) | {"debts/2026Q2.csv": f"{DEBTS}Z1,村集体,其他债权,经办人,{debt},\n"}

    assert raised(OpenAdvance(), books_of(tmp_path, files)) == expected


@pytest.mark.parametrize(("day", "limit", "count"), [(27, 5000, 1), (4, 5000, 0), (27, 20000, 0)])
def test_cash_above_the_limit_is_a_question_unless_it_is_soon_paid_out(tmp_path, day, limit, count):
    text = (
        "序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注\n001,"
        "2026-03-01,,期初,村集体,现金,期初,,,100,\n"
        "002,2026-03-03,,收承包费,村集体,现金,发包收入,12000,,12100,\n"
        f"003,2026-03-{day:02},,发敬老金,村集体,现金,福利慰问,,12000,100,\n"
    )
    books = books_of(tmp_path, {"finance/2026-03.csv": text}, as_of=date(2026, 5, 1))

    assert raised(CashAboveLimit(cash_limit=Decimal(limit)), books) == ["finance/2026-03:3 12100.00"] * count


@pytest.mark.parametrize(
    ("opened", "others", "count"), [("", 9000, 3), ("2026-03-01", 9000, 0), ("", 60000, 0)]
)
def test_one_builder_with_most_untendered_works_is_a_question_in_each_village(
    tmp_path, opened, others, count
):
    facts = []
    for slug, builder in (("xi", "川水建设"), ("nan", "川水建设有限公司"), ("bei", "川水 建设")):
        rows = f"P1,村集体,修路,50000,,,{opened},{builder},45000,,,,,,未开工,,\n"
        rows += f"P2,村集体,修渠,70000,,,,{slug}施工队,{others},,,,,,未开工,,\n"
        books = books_of(tmp_path, {"projects/2026.csv": PROJECTS + rows}, slug=slug)
        facts += SharedPayee().facts(books)

    flags = (one for one in SharedPayee().compare(facts, books.config) if isinstance(one, Flag))
    assert [flag.amount for flag in flags] == [45000] * count


def test_two_bodies_do_not_pay_one_invoice_in_parts(tmp_path):
    files = paid(f"03-05,广播设备首付款,公益事业,900,,{A}", end="2026-03")
    files["finance/2026-03.csv"] += (
        "003,2026-03-06,,期初,村委会,银行,期初,,,1000.00,,\n"
        f"004,2026-03-25,记-002,广播设备尾款,村委会,银行,公益事业,,700,300.00,,{A}\n"
    )

    assert raised(ReceiptTwice(), books_of(tmp_path, files)) == ["finance/2026-03:5 700.00"]
