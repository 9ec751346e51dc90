"""The compensation that a table gives to households is held against what the ledger pays them."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.income.unbooked import CompensationNotBooked
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger
from tests.support.flags.money_tables import compensation, table

LAND = {"land_compensation/2026-05-09.csv": compensation()}
WHOLE = "2026-05-12,收县道拓宽土地补偿费,其他收入,100000,"
KEPT = "2026-05-12,收县道拓宽土地补偿费,其他收入,30000,"
DEBT = {"编号": "Z01", "种类": "应付款", "对方": "一组农户", "事由": "未领的征地款", "期初余额": 0}
OWED = {"debts/2026Q3.csv": table("debts", DEBT | {"本期增加": 20000, "本期减少": 0, "期末余额": 20000})}


def paid(amount, words="兑付农户县道拓宽土地补偿费", day="05-20"):
    return f"2026-{day},{words},其他支出,,{amount}"


CASES = {
    "paid short": (LAND, [WHOLE, paid(50000)], ["flag 20000"]),
    "no project named": (
        LAND,
        [KEPT, "2026-05-13,代收征地款,其他收入,70000,", paid(50000, "发放征地款")],
        ["flag 20000"],
    ),
    "paid and taken back": (
        LAND,
        [WHOLE, paid(70000), paid(-20000, "冲销兑付农户县道拓宽土地补偿费", "06-02")],
        ["flag 20000"],
    ),
    "listed again": (
        LAND | {"land_compensation/2026-06-09.csv": compensation()},
        [WHOLE, paid(50000)],
        ["flag 20000"],
    ),
    "paid in parts": (LAND, [WHOLE, paid(50000), paid(20000, "补发青苗补偿", "09-01")], []),
    "paid by the township": (LAND, [KEPT, "2026-06-01,收公益林补偿,财政补助,70000,"], []),
    "nothing found paid": (LAND, [WHOLE], ["note 70000"]),
    "the rest in other words": (LAND, [WHOLE, paid(50000), paid(20000, "付一组三户款")], ["note 20000"]),
    "still paying": (LAND, [WHOLE, paid(50000, day="12-20")], ["note 20000"]),
    "listed as owed": (LAND | OWED, [WHOLE, paid(50000)], ["note 20000"]),
    "said to be unclaimed": (
        {"land_compensation/2026-05-09.csv": compensation("两户外出未领")},
        [WHOLE, paid(50000)],
        ["note 20000"],
    ),
    "no receipt found": (LAND, [KEPT, paid(50000)], ["note 20000"]),
    "paid too much": (LAND, [WHOLE, paid(90000)], ["note 20000"]),
}


def outcomes(books):
    found = CompensationNotBooked().find(books)
    return [
        f"{'flag' if isinstance(one, Flag) else 'note'} {one.amount:.0f}"
        for one in found
        if "「分配到户」是" in (one.message if isinstance(one, Flag) else one.reason)
    ]


@pytest.mark.parametrize("case", CASES)
def test_payouts_that_differ_from_the_table_are_asked_about_or_listed(tmp_path, case):
    files, entries, expected = CASES[case]
    assert outcomes(books_of(tmp_path, files | ledger(*entries))) == expected


def test_payouts_that_may_stand_in_a_missing_month_are_only_listed(tmp_path):
    files = LAND | ledger(WHOLE, paid(50000), end="2026-07") | ledger(start="2026-09")
    assert outcomes(books_of(tmp_path, files)) == ["note 20000"]


@pytest.mark.parametrize("words", ["收县道拓宽土地补偿费", "代收征地款"])
def test_a_flag_shows_the_receipt_that_was_taken_for_the_households(tmp_path, words):
    books = books_of(tmp_path, LAND | ledger(f"2026-05-12,{words},其他收入,70000,", paid(70000)))
    [flag] = [one for one in CompensationNotBooked().find(books) if isinstance(one, Flag)]
    assert "当作了农户的钱" in flag.message
    assert ("2026-05", 3) in [(row.stem, row.line) for row in flag.rows]
