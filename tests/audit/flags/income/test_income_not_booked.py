"""Rent, collected debts and proceeds that the ledger lacks."""

from __future__ import annotations

import pytest

from generator.audit.flags.income.unbooked import IncomeNotBooked
from generator.render.village.period.table_warnings import public_warnings
from tests.support.flags.books import books_of, ledger
from tests.support.flags.money_tables import contracts
from tests.support.flags.registers import table
from tests.support.flags.sums import decision, outcome, village

POND, OTHER = "2024-03,二组鱼塘,王家养殖场,8000", "2024-04,四组鱼塘,李家养殖场,8000"
RENT, TWO = {"contracts/2026.csv": contracts(POND)}, {"contracts/2026.csv": contracts(POND, OTHER)}
YEARLY = {"contracts/2026.csv": contracts(POND, 年租金="8000")}
SOLD = table("assets/2026", {"名称": "旧拖拉机", "原值": 9000, "使用状况": "已处置", "处置收入": 3000})
OLD = table("receivables/2026", {"对方": "砖厂", "事由": "电费", "应收": 900, "已收": 900, "尚欠": 0})


def paid(amount, link="合同 2024-03", day="2026-03-02", category="发包收入"):
    return f"{day},收款,{category},{amount},,,,{link}"


CASES = {
    "never booked": (RENT, ["flag 8000"]),
    "booked": (RENT, paid(8000), []),
    "booked short": (RENT, paid(5000), ["flag 3000"]),
    "reversed": (RENT, paid(8000), paid(-8000, day="2026-04-02"), ["flag 8000"]),
    "a remark excuses nothing": (
        {"contracts/2026.csv": contracts(POND, 备注="2025 年 8 月已预收")},
        ["flag 8000"],
    ),
    "paid ahead": (RENT, paid(8000, day="2025-12-20"), []),
    "arrears hide nothing": (YEARLY, paid(8000, "合同 2024-03,,2025"), ["flag 8000"]),
    "three years at once": (YEARLY, paid(24000, "合同 2024-03,,2025", day="2025-12-01"), []),
    "a deposit is no rent": (RENT, paid(8000, category="押金"), ["flag 8000"]),
    "other earnings hide nothing": (RENT, paid(50000, "", category="经营收入"), ["flag 8000"]),
    "another's rent hides nothing": (TWO, paid(16000), ["flag 8000"]),
    "one entry for two": (TWO, paid(16000, "合同 2024-03；合同 2024-04"), []),
    "unlinked and enough": (RENT, paid(9000, ""), ["gap 8000"]),
    "unlinked and of last year": (RENT, paid(9000, "", day="2025-12-17"), ["flag 8000"]),
    "unlinked and too little": (RENT, paid(1000, ""), ["flag 7000"]),
    "guesses make one note": (TWO, "2026-03-02,二组鱼塘,发包收入,8000,", paid(8000, ""), ["note 16000"]),
    "sold": (SOLD, ["flag 3000"]),
    "sold and booked": (SOLD, paid(3000, "", category="其他收入"), []),
    "collected": (OLD, ["flag 900"]),
    "partly waived": (OLD | decision("2026-05-01", "减免", "应收 001", 金额=500), ["flag 400"]),
}


@pytest.mark.parametrize("case", CASES)
def test_a_table_is_held_against_linked_and_unlinked_income(case, tmp_path):
    files, *entries, expected = CASES[case]

    assert outcome(IncomeNotBooked(), village(tmp_path, files, *entries)) == expected


@pytest.mark.parametrize(
    ("cells", "expected"),
    [({}, "note 8000"), ({"约定付款日": "2026-11-10"}, "flag 7700"), ({"签订日": "2026-10-08"}, "flag 7700")],
)
def test_three_months_of_ledger_can_lack_only_the_rent_of_their_time(cells, expected, tmp_path):
    books = village(
        tmp_path,
        {"contracts/2026.csv": contracts(POND, **cells)},
        paid(300, "", "2026-11-02"),
        start="2026-10",
    )

    assert outcome(IncomeNotBooked(), books) == [expected]


def test_the_next_part_of_a_rent_may_be_in_a_month_that_is_not_yet_filed(tmp_path):
    parts = (paid(2000, day=f"2026-0{month}-06") for month in (1, 4, 7))

    assert outcome(IncomeNotBooked(), books_of(tmp_path, RENT | ledger(*parts, end="2026-09"))) == [
        "note 2000"
    ]


@pytest.mark.parametrize("first_half", ["2026-02-06", "2026-10-06"])
def test_a_half_that_is_not_due_in_the_unfiled_month_is_missing(tmp_path, first_half):
    books = books_of(tmp_path, RENT | ledger(paid(4000, day=first_half), end="2026-11"))

    assert outcome(IncomeNotBooked(), books) == ["flag 4000"]


def test_many_equal_rents_each_need_an_entry_of_their_own(tmp_path):
    rows = [f"2026-{number},鱼塘,养殖户,800" for number in range(41)]
    books = village(tmp_path, {"contracts/2026.csv": contracts(*rows)}, *[paid(800, "")] * 40)

    assert outcome(IncomeNotBooked(), books) == ["flag 800", "note 32000"]


@pytest.mark.parametrize(
    ("entries", "expected"),
    [
        ([paid(5000)], ["已收", "收入"]),
        ([paid(5000), paid(3000, "")], []),
        (["2026-03-02,二组鱼塘,发包收入,5000,"], []),
    ],
)
def test_only_a_stated_link_reminds_the_clerk_and_it_tells_no_reader(entries, expected, tmp_path):
    resources = village(tmp_path, RENT, *entries).package.resources

    assert (
        sorted(
            f.place.column for resource in resources for f in resource.findings if f.code == "ledger-differs"
        )
        == expected
    )
    assert not [warning for resource in resources for warning in public_warnings(resource)]


def test_the_example_of_its_page_holds(tmp_path):
    (flag,) = IncomeNotBooked().find(village(tmp_path, *CASES["booked short"][:-1]))

    assert IncomeNotBooked.example.endswith(flag.message)
