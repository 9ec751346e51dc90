"""Money that no rule compares is named, and what is said of it is so."""

from __future__ import annotations

from datetime import date

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.income import unbooked
from generator._internal.audit.flags.income.overpaid import DebtDiffers
from generator._internal.audit.flags.income.pay import PayAboveTable
from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.works.tenders import BuilderNotWinner
from tests.support.flags import money_tables
from tests.support.flags.books import books_of, ledger
from tests.support.flags.entries import booked, said
from tests.support.flags.registers import table, tender

POND = {"标的": "大堰塘", "承包方": "袁老大", "本年应收": 7200}
PAID = table("contracts/2026", POND | {"已收": 7200, "欠收": 0})
ROAD = {"项目": "三组道路硬化", "预算": 9000, "合同价": 9000}
TRACTOR = {"名称": "拖拉机", "原值": 9000, "使用状况": "已处置", "评估价": 5000}
LAND = {f"land_compensation/2026-{day}.csv": money_tables.compensation() for day in ("03-10", "09-10")}
CLAIM = {"种类": "其他债权", "对方": "川水商店", "事由": "垫付货款", "期初余额": 0, "本期减少": 0}
GOODS = {"收到日": "2026-05-01", "捐赠方": "川水商店", "款物": "大米", "计量单位": "袋", "上期结存": 0}
ARREARS = {"对方": "袁老大", "事由": "大堰塘承包费", "应收": 5000}
COSTS = {"经费项目": "办公经费", "来源": "其他", "上期结转": 0, "计划拨付": 600, "使用": 0, "结余": 600}
OWED = {"种类": "应付款", "对方": "全体成员", "事由": "2025年分红", "期初余额": 800, "本期增加": 0}
CASES = {
    "a contract without 已收": (
        unbooked.IncomeNotBooked,
        table("contracts/2026", POND | {"本年应收": "", "年租金": 7200, "欠收": 200}),
        7000,
    ),
    "receipts that a later table lowers": (
        unbooked.IncomeNotBooked,
        table("receivables/2025", ARREARS | {"已收": 3000, "尚欠": 2000})
        | table("receivables/2026", ARREARS | {"已收": 1000, "尚欠": 4000}),
        2000,
    ),
    "running costs from elsewhere": (
        unbooked.FundNotBooked,
        table("operating_funds/2026Q2", COSTS | {"实际到账": 600}),
        600,
    ),
    "a dividend that is no longer owed": (
        DebtDiffers,
        table("debts/2026Q2", OWED | {"本期减少": 800, "期末余额": 0}),
        800,
    ),
    "tendered works without a builder": (
        BuilderNotWinner,
        table("projects/2026", ROAD | {"已付": 4000, "开标日": "2026-06-03"}) | tender(),
        4000,
    ),
    "pay that the ledger lacks": (PayAboveTable, {"cadre_pay/2026Q2.csv": money_tables.pay(30)}, 3000),
    "a new claim": (DebtDiffers, table("debts/2026Q2", CLAIM | {"本期增加": 700, "期末余额": 700}), 700),
    "a gift of goods": (
        unbooked.FundNotBooked,
        table("donations/2026Q2", GOODS | {"收到": 9, "使用": 0, "结存": 9, "折价": 900}),
        900,
    ),
    "a second compensation": (unbooked.CompensationNotBooked, LAND, 100_000),
    "a disposal without proceeds": (unbooked.IncomeNotBooked, table("assets/2026", TRACTOR), 5000),
    "a disposal below its value": (
        unbooked.IncomeNotBooked,
        table("assets/2026", TRACTOR | {"处置收入": 1000}),
        4000,
    ),
    "finished works without 已付": (
        unbooked.ProjectPaymentNotBooked,
        table("projects/2026", ROAD | {"完工日": "2026-05-01"}),
        9000,
    ),
    "payments that a later table lowers": (
        unbooked.ProjectPaymentNotBooked,
        table("projects/2025", ROAD | {"已付": 8000}) | table("projects/2026", ROAD | {"已付": 0}),
        8000,
    ),
}


@pytest.mark.parametrize("case", CASES)
def test_a_row_whose_money_is_not_compared_is_named(tmp_path, case):
    kind, files, amount = CASES[case]

    assert f"note {amount}" in said(kind(), books_of(tmp_path, files | ledger()))


@pytest.mark.parametrize(
    ("again", "expected"),
    [
        ("05-28,购办公耗材,办公费,,3850,聚福楼", [3850]),
        ("05-28,购办公耗材,办公费,,3850,文具店", []),
        ("05-28,购办公耗材,办公费,,2000,聚福楼", []),
        ("07-28,购办公耗材,办公费,,3850,聚福楼", []),
    ],
)
def test_nearly_the_reversed_sum_to_the_same_payee_in_other_words_is_named(tmp_path, again, expected):
    rows = ("05-11,招待费,办公费,,3860,聚福楼", "05-28,冲销5月11日招待费,办公费,,-3860,聚福楼", again)
    books = booked(tmp_path, {}, *(f"2026-{row}" for row in rows))

    assert [one.amount for one in village_flags(books).not_compared if "重记" in one.reason] == expected


@pytest.mark.parametrize(("key", "is_named"), [("", True), ("（合同 2020-02）", False)])
def test_another_ponds_rent_is_only_called_alike_and_not_if_it_cites_that_pond(tmp_path, key, is_named):
    files = table(
        "contracts/2026", POND | {"已收": 7200}, {"标的": "小堰塘", "承包方": "秦小红", "已收": 900}
    )
    books = books_of(tmp_path, files | ledger(f"2026-03-18,收秦小红小堰塘承包费{key},发包收入,900,"))

    [flag] = unbooked.IncomeNotBooked().find(books)

    assert ("字面相近" in flag.message, "财务收支" in flag.message) == (is_named, is_named)


def test_rent_due_on_the_ledgers_last_day_is_not_put_down_to_missing_months(tmp_path):
    files = table("contracts/2026", POND | {"已收": 0, "欠收": 7200, "约定付款日": "2026-12-31"})

    [note] = UnpaidRent().find(books_of(tmp_path, files | ledger(), as_of=date(2027, 1, 20)))

    assert "账只到 2026-12-31" in note.reason and "不全" not in note.reason


def test_rent_booked_as_a_transfer_is_cited(tmp_path):
    rows = ("2026-03-10,现金存入银行,内部转账,,7200", "2026-03-10,收承包费（合同 2020-01）,内部转账,7200,")

    [flag] = unbooked.IncomeNotBooked().find(books_of(tmp_path, PAID | ledger(*rows)))

    assert [(row.item, row.line) for row in flag.rows] == [("contracts", 2), ("finance", 4)]


def test_rent_that_is_booked_and_written_off_is_named(tmp_path):
    rows = (
        "2026-03-18,应收大堰塘承包费（合同 2020-01）,发包收入,7200,",
        "2026-12-21,核销坏账,其他支出,,7200",
    )

    assert said(unbooked.IncomeNotBooked(), books_of(tmp_path, PAID | ledger(*rows))) == ["note 7200"]
