"""An English table is proved like a Chinese one, and keeps its own words."""

from __future__ import annotations

import pytest

from tests.support.importer.habits import SEPTEMBER
from tests.support.readers.committing import LIST, committed, errors_of, flows_of

HEAD = "date,description,income,expense\n"
REPAIR = "Repair of the irrigation ditch between the second and the third villagers' group"
ENTRIES = f"2026-10-07,Lease,800,\n2026-10-15,{REPAIR},,300\n"


@pytest.mark.parametrize(
    "text",
    [
        f"DATE,Details,money_in,Expenses (CNY)\n{ENTRIES}Total for October,,800,300\n",
        f"日期 Date,摘要 Description,收入 Income,支出 Expense\n{ENTRIES}",
        f"{HEAD},Balance brought forward from September,{SEPTEMBER},\n{ENTRIES}",
        f"{HEAD},B/F,{SEPTEMBER},\n{ENTRIES}2026-10-31,Balance carried forward,{SEPTEMBER + 500},\n",
        f'Date,Type,Item,amount_yuan\n"Oct 7, 2026",IN,Lease,800\n15-Oct-26,Expense,{REPAIR},300\n',
        f'"Unit: 10,000 yuan"\n{HEAD}2026-10-07,Lease,0.08,\n2026-10-15,{REPAIR},,0.03\n',
    ],
    ids=["total", "both languages", "opening", "closing", "type and amount", "scaled"],
)
def test_a_ledger_gives_its_entries(text: str):
    record = committed(text)

    assert (errors_of(record), flows_of(record)) == ([], [800, -300])
    assert list(record.table.texts["摘要"][-2:]) == ["Lease", REPAIR]


def test_an_opening_keeps_its_english_words():
    texts = committed(f"{HEAD}2026-10-01,Opening balance,{SEPTEMBER},\n{ENTRIES}").table.texts

    assert (texts["摘要"][0], texts["类别"][0]) == ("Opening balance", "上月结转")


def test_a_wrong_total_is_found():
    assert errors_of(committed(f"{HEAD}{ENTRIES},Total,800,301\n")) == [(4, "total-wrong")]


def test_an_opening_in_unknown_words_is_not_silently_income():
    record = committed(f"{HEAD}2026-10-01,Money left over after harvest,50,\n{ENTRIES}")

    assert [line for line, _code in errors_of(record)] == [2]


def test_a_payment_that_mentions_a_balance_is_an_entry():
    record = committed(
        f"{HEAD}2026-10-03,Sale of surplus bricks,80,\n2026-10-09,Balance of road contract,,20\n"
    )

    assert (errors_of(record), flows_of(record)) == ([], [80, -20])


def test_a_list_gives_names_areas_and_amounts():
    rows = "1,Abdurehim Muhemmet Tursun,2,95,190\n2,Li Mou,3,95,285\nTotal,,5,,475\n"

    texts = committed(f"No.,Household Head,area_mu,Rate (yuan/mu),Amount\n{rows}", LIST).table.texts

    assert [list(texts[name]) for name in ("单位", "金额")] == [["亩", "亩"], ["190.00", "285.00"]]
