"""An English table is proved like a Chinese one, and keeps its own words."""

from __future__ import annotations

import pytest

from tests.support.readers.committing import LIST, committed, errors_of, flows_of

HEAD = "date,description,income,expense\n"
REPAIR = "Repair of the irrigation ditch between the second and the third villagers' group"
ENTRIES = f"2026-10-07,Lease,800,\n2026-10-15,{REPAIR},,300\n"


@pytest.mark.parametrize(
    "text",
    [
        f'Date,Type,Item,amount_yuan\n"Oct 7, 2026",IN,Lease,800\n15-Oct-26,Expense,{REPAIR},300\n',
        f"Accounts (in 1000 yuan)\n{HEAD}2026-10-07,Lease,0.8,\n2026-10-15,{REPAIR},,0.3\n",
    ],
    ids=["type and amount", "scaled by its title"],
)
def test_a_ledger_gives_its_entries(text: str):
    record = committed(text)

    assert (errors_of(record), flows_of(record)) == ([], [800, -300])
    assert list(record.table.texts["摘要"][-2:]) == ["Lease", REPAIR]


def test_a_payment_that_mentions_a_balance_is_an_entry():
    record = committed(
        f"{HEAD}2026-10-03,Sale of surplus bricks,80,\n2026-10-09,Balance of road contract,,20\n"
    )

    assert (errors_of(record), flows_of(record)) == ([], [80, -20])


def test_a_list_gives_names_areas_and_amounts():
    rows = "1,Abdurehim Muhemmet Tursun,2,95,190\n2,Li Mou,3,95,285\nTotal,,5,,475\n"

    texts = committed(f"No.,Household Head,area_mu,Rate (yuan/mu),Amount\n{rows}", LIST).table.texts

    assert [list(texts[name]) for name in ("单位", "金额")] == [["亩", "亩"], ["190.00", "285.00"]]


@pytest.mark.parametrize(
    ("unit", "worth"),
    [(" (thousand yuan)", 1_000), (" (CNY '000)", 1_000)],
)
def test_a_scale_holds_in_a_heading_and_is_never_passed_over_in_a_title(unit: str, worth: int):
    headed = committed(f"date,description,income{unit},expense{unit}\n{ENTRIES}")
    stated = committed(f"Unit: {unit.strip(' _()')}\n{HEAD}{ENTRIES}")

    assert flows_of(headed) == flows_of(stated) == [800 * worth, -300 * worth]
    titled = committed(f"Village accounts{unit}\n{HEAD}{ENTRIES}")
    if unit.startswith(" in "):
        assert flows_of(titled) == flows_of(stated)
    else:
        assert errors_of(titled) == [(1, "sheet-units-differ")]


@pytest.mark.parametrize(
    "title",
    ["Accounts of Qingshui Wan", "Unit: Wan'an"],
)
def test_a_name_or_a_sum_is_no_scale(title: str):
    record = committed(f"{title}\n{HEAD}{ENTRIES.replace('Lease', 'Lease (10k yuan)')}")

    assert (errors_of(record), flows_of(record)) == ([], [800, -300])
