"""An excuse is used up once and only for what it names, and a row that it lets off is named."""

from __future__ import annotations

from datetime import date

import pytest

from generator._internal.audit.flags.income.overpaid import DebtDiffers, ProjectOverpaid
from generator._internal.audit.flags.income.pay import PayAboveTable
from generator._internal.audit.flags.income.unbooked import ProjectPaymentNotBooked
from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.payments.repeats import PaidAgain
from generator._internal.audit.flags.works.overruns import ContractAboveOffer, SettlementAboveContract
from generator._internal.checks.books.decisions import decision_of
from generator._internal.checks.books.phrases.named_months import months_named
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.money_tables import loan, pay, project
from tests.support.flags.registers import meeting, table, tender


def paid(category, *rows):
    """Return a ledger of 2026 whose rows are month-day, summary, amount and perhaps a remark."""
    cells = (row.split(",", 2) for row in rows)
    return ledger(*(f"2026-{day},{words},{category},,{rest}" for day, words, rest in cells))


def notes(red_flag, books):
    return "".join(one.reason for one in red_flag.examine(books) if not isinstance(one, Flag))


@pytest.mark.parametrize(
    ("text", "months"),
    [
        ("发 3 月保洁员工资", "2026-03"),
        ("十二月份工资", "2025-12"),
        ("第二季度误工补贴", "2026-04 2026-05 2026-06"),
        ("补发上季度误工", "2026-04 2026-05 2026-06"),
        ("3-5月工资", "2026-03 2026-04 2026-05"),
        ("3、5月工资", "2026-03 2026-05"),
        ("2025年12月至2026年2月工资", "2025-12 2026-01 2026-02"),
        ("去年6月工资", "2025-06"),
        ("预发10月工资", "2026-10"),
        ("3个月工资，每月800元", ""),
        ("13月工资", ""),
    ],
)
def test_a_summary_of_july_names_these_months(text, months):
    assert [f"{one:%Y-%m}" for one in months_named(text, date(2026, 7, 10))] == months.split()


TABLES = {f"cadre_pay/2026Q{quarter}.csv": pay(24) for quarter in (1, 2, 3)}
FIRST, THIRD = "03-20,巡山用工,2400", "09-20,巡山用工,2400"
EXTRA = "02-10,清沟误工补贴,2400"


@pytest.mark.parametrize(
    ("rows", "asked"),
    [
        ([FIRST, "07-10,第二季度误工补贴,2400", THIRD], []),
        ([FIRST, "10-10,补发二季度误工补贴,2400", THIRD], []),
        ([EXTRA, FIRST, "07-10,第二季度误工补贴,2400", THIRD], ["2026Q1"]),
        ([EXTRA, FIRST, "07-10,误工补贴,2400,4至6月", THIRD], ["2026Q1"]),
        (["05-10,第二季度误工补贴,2400", "06-10,二季度巡山误工,2400", THIRD], ["2026Q2"]),
        ([FIRST, "06-10,巡山用工,2400", THIRD, "10-10,第二季度误工补贴,2400"], ["2026Q2"]),
    ],
)
def test_pay_counts_in_the_quarter_that_it_names(tmp_path, rows, asked):
    found = PayAboveTable().examine(books_of(tmp_path, TABLES | paid("误工补贴", *rows)))
    flags = [(one.subject, one.amount) for one in found if isinstance(one, Flag)]
    assert flags == [(f"cadre_pay/{quarter}", 2400) for quarter in asked]


@pytest.mark.parametrize("words", ["清沟误工补贴", "第一季度误工补贴"])
def test_pay_that_another_quarter_lacks_is_named(tmp_path, words):
    rows = [FIRST, f"04-10,{words},2400", THIRD] if "季" in words else [f"02-10,{words},2400", FIRST, THIRD]
    books = books_of(tmp_path, TABLES | paid("误工补贴", *rows))
    assert raised(PayAboveTable(), books) == [] and "第 3 行" in notes(PayAboveTable(), books)


def wages(amount=800):
    return [f"0{month}-25,{month}月保洁员工资,{amount}" for month in range(1, 7)]


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        ([*wages(), "07-02,3月保洁员工资,800"], ["07:3 800.00"]),
        ([*wages(2400), "11-02,补发三月份保洁工资,2400"], ["11:3 2400.00"]),
        ([*wages(2400), "04-02,3月保洁员工资,2400"], ["04:3 2400.00"]),
        ([*wages(), "08-02,6-7月保洁员工资,1600"], ["08:3 800.00"]),
        ([*wages(), "07-02,3月护林员工资,800"], []),
        ([*wages(), "07-02,2025年3月保洁员工资,800"], []),
        (["03-25,一组3月保洁员工资,800", "07-02,二组3月保洁员工资,800"], []),
    ],
)
def test_the_wage_of_one_month_is_paid_once(tmp_path, rows, expected):
    books = books_of(tmp_path, paid("环境卫生", *rows))
    assert raised(PaidAgain(), books) == [f"finance/2026-{one}" for one in expected]


def test_another_sum_for_a_month_that_was_paid_is_named(tmp_path):
    books = books_of(tmp_path, paid("环境卫生", *wages(), "07-02,3月保洁员工资,760"))
    assert raised(PaidAgain(), books) == [] and "第 3 行" in notes(PaidAgain(), books)


ROAD = {"项目": "三组道路硬化", "预算": 132000, "合同价": 134600, "结算价": 143200, "开标日": "2026-06-03"}
MORE = "同意三组道路硬化追加 8600 元。"


@pytest.mark.parametrize(
    ("minutes", "asked"),
    [
        ({"06-08": MORE}, ["结算价高于合同价"]),
        ({"08-08": MORE}, ["合同价高于中选价"]),
        ({"06-08": MORE, "06-09": MORE}, ["结算价高于合同价"]),
        ({"06-08": "同意三组道路硬化追加 8600 元，合同价调整为 134600 元。"}, ["结算价高于合同价"]),
        ({"06-08": "同意三组道路硬化追加 8600 元，其中材料 5000 元、人工 3600 元。"}, ["结算价高于合同价"]),
        ({"06-08": "同意三组道路硬化追加 8600 元，水塔追加 9000 元。"}, ["结算价高于合同价"]),
        ({"06-08": "三组道路硬化申请追加 20000 元，同意追加 8600 元。"}, ["结算价高于合同价"]),
        ({"06-08": MORE, "08-08": "同意三组道路硬化再追加 8600 元。"}, []),
        ({"06-08": "同意三组道路硬化追加 17200 元。"}, []),
        ({"08-08": "同意三组道路硬化结算价 143200 元。"}, []),
    ],
)
def test_an_approved_increase_covers_one_rise(tmp_path, minutes, asked):
    files = table("projects/2026", ROAD) | tender(合同签订日="2026-06-12")
    for day, words in minutes.items():
        files |= meeting(f"2026-{day}", "村务", words)
    books = books_of(tmp_path, files)
    assert [
        one.title for one in (ContractAboveOffer(), SettlementAboveContract()) if raised(one, books)
    ] == asked


@pytest.mark.parametrize(
    ("words", "lines"),
    [
        ("同意道路硬化和水塔共追加 8600 元。", [3]),
        ("同意道路硬化和水塔各追加 8600 元。", []),
        ("同意道路硬化追加 100 元。同意水塔追加 8600 元。", [2]),
    ],
)
def test_an_approved_increase_covers_one_project(tmp_path, words, lines):
    files = table(
        "projects/2026", {"项目": "道路硬化"}, {"项目": "水塔"}, 预算=50000, 合同价=50000, 结算价=58600
    )
    books = books_of(tmp_path, files | meeting("2026-08-08", "道路硬化和水塔", words))
    assert raised(SettlementAboveContract(), books) == [f"projects/2026:{line} 8600.00" for line in lines]


def test_an_increase_that_the_contract_has_covers_no_payment_beyond_it(tmp_path):
    files = table("projects/2026", ROAD | {"结算价": ""}) | tender() | meeting("2026-06-08", "村务", MORE)
    books = books_of(tmp_path, files | paid("工程建设", "09-10,三组道路硬化工程款,143200"))
    assert raised(ProjectOverpaid(), books) == ["finance/2026-09:3 8600.00"]


@pytest.mark.parametrize(
    ("words", "limit"),
    [
        ("同意购买健身器材 8000 元，广播设备 60000 元。", 8000),
        ("同意购买广播设备 60000 元、健身器材 8000 元。", 8000),
        ("同意购买广播设备 60000 元和健身器材 8000 元，合计 68000 元。", 8000),
        ("同意用 8000 元购买健身器材，用 60000 元修路。", 8000),
        ("健身器材预算由 30000 元调整为 8000 元。", 8000),
        ("健身器材报价 30000 元，同意不超过 8000 元。", 8000),
        ("从上级补助 50000 元中安排 8000 元购买健身器材。", 8000),
        ("同意购买健身器材 8000 元，其中运费 500 元。", 8000),
        ("同意购买健身器材 8000 元。同意购买消防器材 60000 元。", 8000),
        ("同意购买健身器材 8000 元。健身器材的 8000 元从公益金列支。", 8000),
        ("同意安排 68000 元，其中健身器材 8000 元，广播设备 60000 元。", 8000),
        ("同意购买健身器材和广播设备共 68000 元，其中广播设备 60000 元，健身器材 8000 元。", 8000),
        ("同意购买健身器材（预算 8000 元）和广播设备（预算 60000 元）。", 8000),
        ("同意购买健身器材 8000 元，困难户补助 60000 元。", 8000),
        ("同意购买健身器材，另购广播设备 3000 元。", None),
        ("同意安排 8000 元，购买健身器材。", 8000),
        ("同意购买健身器材 8000 元，安装费 500 元。", 8500),
        ("同意购买健身器材，上级补助 5000 元，村集体自筹 3000 元。", 8000),
        ("同意购买健身器材，先付 3000 元，验收后再付 5000 元。", 8000),
    ],
)
def test_of_two_sums_in_the_minutes_the_matters_own_is_read(tmp_path, words, limit):
    books = books_of(tmp_path, meeting("2026-05-10", "村务", words) | paid("其他支出", "05-16,购健身器材,90"))
    [entry] = books.payments
    assert decision_of(books, "", entry.summary, None, entry.day, row=entry.row).limit == limit


def test_a_sum_that_was_written_off_covers_one_repayment(tmp_path):
    files = {f"debts/2026Q{quarter}.csv": loan(0, 5000) for quarter in (2, 3)}
    files["debts/2026Q3.csv"] = files["debts/2026Q3.csv"].replace("55000", "50000").replace("60000", "55000")
    books = books_of(tmp_path, files | ledger() | meeting("2026-05-10", "村务", "光伏电站借款减免 5000 元。"))
    assert raised(DebtDiffers(), books) == ["debts/2026Q3:2 5000.00"]


def test_a_part_that_the_township_paid_covers_no_more(tmp_path):
    files = meeting("2026-07-10", "村务", "三组道路硬化有 3000 元由镇财政直接支付。")
    books = books_of(tmp_path, files | ledger() | {"projects/2026.csv": project(50000, 50000)})
    assert len(raised(ProjectPaymentNotBooked(), books)) == 1


POND = {"合同号": "2024-03", "标的": "二组鱼塘", "承包方": "某农户", "年租金": 6000, "本年应收": 6000}
ARREARS = "2026-03-02,收二组鱼塘欠款（合同 2024-03）,发包收入,6000,"


@pytest.mark.parametrize(
    ("more", "expected"),
    [([], ["contracts/2025:2 6000.00"]), (["2026-04-02,收二组鱼塘承包费,发包收入,6000,"], [])],
)
def test_one_receipt_does_not_pay_both_the_old_debt_and_the_new_year(tmp_path, more, expected):
    files = table("contracts/2025", POND | {"已收": 0, "欠收": 6000, "约定付款日": "2025-03-31"})
    files |= table("contracts/2026", POND | {"已收": 6000, "欠收": 0})
    assert raised(UnpaidRent(), books_of(tmp_path, files | ledger(ARREARS, *more))) == expected


@pytest.mark.parametrize(
    ("day", "words", "count"), [("2026", "减免", 0), ("2026", "缓交", 1), ("2025", "减免", 1)]
)
def test_a_waiver_of_that_year_s_rent_does_not_run_out(tmp_path, day, words, count):
    files = table("contracts/2026", POND | {"已收": 0, "欠收": 6000, "约定付款日": "2026-03-31"})
    files |= meeting(f"{day}-05-10", "村务", f"同意{words}二组鱼塘租金 6000 元。")
    assert len(raised(UnpaidRent(), books_of(tmp_path, files, as_of=date(2027, 8, 1)))) == count


def test_rent_is_not_deferred_by_the_sum_of_another_matter(tmp_path):
    files = table("contracts/2026", POND | {"已收": 0, "欠收": 6000, "约定付款日": "2026-03-31"})
    files |= meeting("2026-05-10", "村务", "同意二组鱼塘租金缓交 1000 元，村部门面租金缓交 9000 元。")
    assert raised(UnpaidRent(), books_of(tmp_path, files)) == ["contracts/2026:2 5000.00"]
