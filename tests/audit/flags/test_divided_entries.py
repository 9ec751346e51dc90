"""An entry with two kinds of money counts as two entries if it gives its parts, and is named if not."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.income.overpaid import DebtDiffers, ProjectOverpaid
from generator._internal.audit.flags.income.unbooked import IncomeNotBooked, ProjectPaymentNotBooked
from generator._internal.audit.flags.meetings.undecided import NoMeetingNamed
from generator._internal.audit.flags.officers.taken_money import OfficerDebtor
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger
from tests.support.flags.money_tables import contracts, loan, project
from tests.support.flags.officers import roster

RULES = (
    OpenAdvance,
    OfficerDebtor,
    DebtDiffers,
    NoMeetingNamed,
    IncomeNotBooked,
    ProjectOverpaid,
    ProjectPaymentNotBooked,
)
# A summary's end, and after a bar the remark.
INTEREST = (
    "本金{own}元、利息{other}元",
    "利息{other}元、本金{own}元",
    "（其中利息{other}元）",
    "本金及利息（本金{own}元、利息{other}元）",
    "本息|本金{own}元，利息{other}元",
    "本息|其中本金{own}元",
)
YEARS = (
    "2025年{other}元、2026年{own}元",
    "（含去年欠款{other}元）",
    "{own}元、去年欠款{other}元",
    "|其中2025年欠款{other}元，2026年{own}元",
    "|含去年欠款{other}元",
)
FEES = ("{own}元、设计费{other}元", "（含设计费{other}元）")
# The wordings with parts, those of two entries, and those without parts.
LOANS = INTEREST, ("本金", "利息"), ("本金及利息", "本息", "（含利息）")
RENTS = (
    YEARS,
    ("（2026年）", "（2025年）"),
    ("（含去年欠款）", "及去年欠款", "（2025、2026年）", "（2026年）|含去年欠款", "及欠款"),
)
WORKS = FEES, ("", "设计费"), ("及设计费",)
POND = {"contracts/2026.csv": contracts("2024-03,二组鱼塘,王家养殖场,8000", 年租金="8000")}
ROAD = {"projects/2026.csv": project(8000, 8000)}
REPAID, RENT = "还清溪信用社借款{},其他支出,,{}", "收二组鱼塘承包费{},发包收入,{},"
LENT = "2026-05-06,借给赵大山周转,其他支出,,9300"
# The tables, the entry, its two parts, the wordings, and the flags.
MATTERS = {
    "advance": (
        {},
        "收赵大山还借款{},其他收入,{},",
        (7300, 2000),
        LOANS,
        ["open-advance 2000", "officer-debtor 2000"],
    ),
    "loan": ({"debts/2026Q2.csv": loan(0, 10000)}, REPAID, (10000, 900), LOANS, []),
    "short loan": ({"debts/2026Q2.csv": loan(0, 10900)}, REPAID, (10000, 900), LOANS, ["debt-differs 900"]),
    "rent": (POND, RENT, (5000, 3000), RENTS, ["income-not-booked 3000"]),
    "cited rent": (
        POND,
        RENT.replace("{}", "{}（合同 2024-03）", 1),
        (5000, 3000),
        RENTS,
        ["income-not-booked 3000"],
    ),
    "full rent": (POND, RENT, (8000, 3000), RENTS, []),
    "works": (ROAD, "付三组道路硬化工程{},工程建设,,{}", (8000, 1000), WORKS, []),
}


def found_in(root, matter, *entries, files=None):
    tables, row = MATTERS[matter][:2]
    rows = [LENT] if matter == "advance" else []
    for words, amount in entries:
        end, _bar, remark = words.partition("|")
        end = f"款{end}" if matter == "works" and end != "设计费" else end
        rows.append(f"2026-06-25,{row.format(end, amount)},{remark}")
    officers = roster("村民委员会,主任,赵大山,2021-04-18") if matter == "advance" else {}
    books = books_of(root, ledger(*rows) | (files or tables) | officers, private={})
    return [(rule.name, one) for rule in RULES for one in rule().find(books)]


def flags(found):
    return [f"{name} {one.amount:.0f}" for name, one in found if isinstance(one, Flag)]


@pytest.mark.parametrize("matter", MATTERS)
def test_two_entries_raise_the_flags_of_their_own_money(tmp_path, matter):
    _tables, _row, parts, wordings, expected = MATTERS[matter]

    assert flags(found_in(tmp_path, matter, *zip(wordings[1], parts, strict=True))) == expected


@pytest.mark.parametrize(("matter", "words"), [(m, w) for m, case in MATTERS.items() for w in case[3][0]])
def test_an_entry_that_gives_its_parts_raises_the_flags_of_two_entries(tmp_path, matter, words):
    own, other = MATTERS[matter][2]

    found = found_in(tmp_path, matter, (words.format(own=own, other=other), own + other))

    assert flags(found) == MATTERS[matter][4]
    notes = "".join(one.reason for _name, one in found if not isinstance(one, Flag))
    assert "没有找到这笔债" not in notes and "各是多少" not in notes


@pytest.mark.parametrize(("matter", "words"), [(m, w) for m, case in MATTERS.items() for w in case[3][2]])
def test_an_entry_that_does_not_give_its_parts_is_named_as_not_compared(tmp_path, matter, words):
    found = found_in(tmp_path, matter, (words, sum(MATTERS[matter][2])))

    assert flags(found) == []
    assert any("各是多少" in one.reason and "6月" in one.reason.replace(" ", "") for _name, one in found)


@pytest.mark.parametrize("words", ["本金10000元、利息900元", "本息"])
def test_one_quarter_s_interest_is_not_the_next_one_s_principal(tmp_path, words):
    third = loan(0, 2000).replace("60000", "50000").replace("58000", "48000")
    files = {"debts/2026Q2.csv": loan(0, 10000), "debts/2026Q3.csv": third}

    assert flags(found_in(tmp_path, "loan", (words, 10900), files=files)) == ["debt-differs 2000"]


@pytest.mark.parametrize(
    "words", ["利息（本金60000元）", "利息一季度500元、二季度400元", "利息（含罚息100元）"]
)
def test_interest_alone_repays_nothing(tmp_path, words):
    assert flags(found_in(tmp_path, "loan", (words, 900))) == ["debt-differs 10000"]
