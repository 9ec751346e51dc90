"""A reversal takes back the entry that it names, in any spelling; a loan or a treat is seen in any words."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.income.unbooked import IncomeNotBooked
from generator._internal.audit.flags.payments.likeness import marked_apart
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from generator._internal.audit.flags.payments.perks import Hospitality
from generator._internal.checks.books.reversals import reversals_in
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.money_tables import contracts

# Each is its month's voucher 1.
RENTS = {
    "2025-12-10": "收门面承包费,发包收入,7000,",
    "2026-03-10": "收上堰塘承包费,发包收入,12800,",
    "2026-07-10": "收河边机动地承包费,发包收入,9000,",
    "2026-08-02": "收五组果园承包费,发包收入,15000,",
}


def reversed_by(root, summary, amount=5000):
    rows = (f"{day},{rest}" for day, rest in RENTS.items())
    files = ledger(*rows, f"2026-08-11,{summary},发包收入,-{amount},", start="2025-12", end="2026-08")
    return books_of(root, files)


def netted(books):
    return [entry.day.month for entry in books.net_entries if entry.amount != entry.booked]


def is_listed(books):
    notes = village_flags(books).not_compared
    return any("冲的是哪一笔" in note.reason and "第 4 行" in note.reason for note in notes)


@pytest.mark.parametrize(
    ("summary", "month"),
    [
        ("冲销三月记-001", 3),
        ("更正三月份记-001 号凭证", 3),
        ("冲销３月记１号", 3),
        ("冲销3月1号凭证", 3),
        ("冲销三月十日第一号凭证", 3),
        ("冲销 2026.3 记-001", 3),
        ("冲销记-001（三月）多记 5000", 3),
        ("冲销记-001 上堰塘承包费", 3),
        ("冲销三月多记承包费", 3),
        ("冲销上月记字第1号", 7),
        ("冲销本月记-001", 8),
        ("冲销去年12月记-001", 12),
        ("冲销二〇二五年十二月记-001", 12),
    ],
)
def test_a_reversal_nets_the_entry_that_it_names(tmp_path, summary, month):
    books = reversed_by(tmp_path, summary)

    assert netted(books) == [month] and not books.netting.unsure


@pytest.mark.parametrize(
    "summary",
    [
        "冲销记-001",
        "冲销腊月记-001",
        "冲销上季度记-001",
        "冲销三四月记-001",
        "冲销 2-3 月记-001",
        "冲销三月记-001至003",
        "冲销去年3月记-001",
        "冲销三月记-009 承包费",
        "冲销五月承包费",
    ],
)
def test_a_reference_that_fits_no_entry_or_several_nets_none_and_is_listed(tmp_path, summary):
    books = reversed_by(tmp_path, summary)

    assert netted(books) == [] and is_listed(books)


def test_a_reversal_that_is_larger_than_its_voucher_takes_from_no_other_entry(tmp_path):
    books = reversed_by(tmp_path, "冲销三月记-001 承包费", 14000)

    assert set(netted(books)) <= {3} and is_listed(books)


@pytest.mark.parametrize("words", ["收许正国承包费", "收承包费"])
def test_a_flag_on_rent_that_was_wholly_reversed_cites_both_entries(tmp_path, words):
    rents = f"2026-05-18,{words},发包收入,6000,", "2026-05-28,冲销5月18日错账,发包收入,-6000,"
    table = contracts("2024-08,六组耕地,许正国,6000", "2024-09,鱼塘,高志远,9000")
    books = books_of(tmp_path, ledger(*rents) | {"contracts/2026.csv": table})

    flags = (one for one in IncomeNotBooked().find(books) if isinstance(one, Flag))

    assert {flag.amount: [(row.stem, row.line) for row in flag.rows] for flag in flags} == {
        6000: [("2026", 2), ("2026-05", 3), ("2026-05", 4)],
        9000: [("2026", 3)],
    }


def test_a_flag_that_rests_on_a_guessed_reversal_says_so(tmp_path):
    rents = "2026-03-02,收鱼塘承包费,发包收入,8000,", "2026-03-03,收河边机动地承包费,发包收入,9000,"
    table = contracts("2024-03,鱼塘,王家养殖场,8000", "2024-04,河边机动地,李家农场,9000")
    files = ledger(*rents, "2026-04-02,冲多记承包费,发包收入,-3000,") | {"contracts/2026.csv": table}
    books = books_of(tmp_path, files)

    (flag,) = (one for one in IncomeNotBooked().find(books) if isinstance(one, Flag))

    assert flag.is_likely and "看不出冲的是哪一笔" in flag.message and books.netting.unsure


def test_a_refund_that_only_the_remark_names_is_taken_off(tmp_path):
    rows = "2026-03-14,收六组茶园承包费,发包收入,7000,", "2026-09-14,付陈某甲款,其他支出,,7000,退回茶园承包费"

    assert netted(books_of(tmp_path, ledger(*rows))) == [3]


@pytest.mark.parametrize("label", ["冲销电费（三月）", "冲销三月份电费", "冲销上上月电费"])
def test_a_page_hides_the_payment_of_the_month_that_is_named(label):
    rows = [(40, "电费", 3), (40, "电费", 4), (-40, label, 5)]
    entries = ((Decimal(sum_), "村集体", "水电费", text, date(2026, month, 5)) for sum_, text, month in rows)

    assert reversals_in(entries).cancelled == {0}


def test_a_month_is_the_same_in_numerals_and_in_figures():
    assert not marked_apart("十二月电费", "12 月电费") and marked_apart("十月电费", "十一月电费")


def asked(root, red_flag, *rows):
    """Return the rows, each a summary and perhaps a remark, that raise ``red_flag``."""
    cells = ((*row.split("/"), "")[:2] for row in rows)
    entries = (f"2026-03-05,{text},其他支出,,{900 + at},{note}" for at, (text, note) in enumerate(cells))
    return [rows[int(one.split()[1][:3]) - 900] for one in raised(red_flag, books_of(root, ledger(*entries)))]


def test_money_out_that_turns_on_lending_is_a_loan(tmp_path):
    loans = ["借李某甲", "再借孙某甲", "续借周某丁", "钱某甲借", "借吴某甲医药费", "郑某甲借用现金"]
    loans += ["付临时用款/暂借，年底还", "付冯某庚/续借"]
    others = ["还借款", "归还所借王某甲款", "借用场地费", "借调人员补助", "租借音响", "借记卡年费"]
    others += ["借挖机台班费", "付修路款/资金来源：借款", "付水泥款/借款支付", "还信用社/借款"]

    assert asked(tmp_path, OpenAdvance(), *loans, *others) == loans


def test_a_loan_that_is_renewed_and_repaid_is_settled(tmp_path):
    rows = "2026-03-05,再借孙某甲,其他支出,,900", "2026-04-05,孙某甲还款,其他收入,900,"

    assert not list(OpenAdvance().find(books_of(tmp_path, ledger(*rows))))


def test_food_for_visitors_is_hospitality(tmp_path):
    treats = ["迎检工作用膳", "镇干部下村生活费", "考核组来村买菜", "购水果/上级调研", "购土鸡送县领导"]
    others = ["迎检卫生清理", "购菜苗", "验收鱼塘护坡", "领导慰问困难户生活费", "五保户生活费"]

    assert asked(tmp_path, Hospitality(), *treats, *others) == treats
