"""A village's balance counts each book once, and names the books that it leaves out."""

from __future__ import annotations

from decimal import Decimal
from random import Random

import pytest

from generator.subjects.finance.village_balance import VillageBalance, by_entity, follow_accounts
from tests.support.subjects.ledgers import (
    BANK,
    CASH,
    COLLECTIVE,
    COMMITTEE,
    DEPOSIT,
    GROUP_1,
    GROUP_2,
    SPECIAL,
    TRANSFER,
    Cells,
    income,
    ledger_of,
    opening,
    payment,
)

JULY = [opening(5000), opening(300, account=CASH), opening(40, account=DEPOSIT), opening(7, account=SPECIAL)]


def balances_of(rows_by_stem: dict[str, list[Cells]]) -> list[VillageBalance]:
    files = ledger_of(rows_by_stem).files.values()
    return [balance for _period, balance in follow_accounts((file.resource, file.accounts) for file in files)]


def omitted_money(balance: VillageBalance) -> list[Decimal | None]:
    return [account.closing for account in balance.omitted]


def test_the_books_of_several_files_are_added_up_by_owner():
    [balance] = balances_of({"2026-07": JULY, "2026-07--2": [opening(900, owner=GROUP_1)]})

    assert balance.total == 6247
    assert by_entity(balance.counted) == {COLLECTIVE: 5347, GROUP_1: 900}


def test_a_balance_without_books_or_after_a_missing_month_is_unknown():
    _july, september = balances_of({"2026-07": [opening(5000)], "2026-09": [payment(2, 50)]})

    assert september.total is None
    assert VillageBalance().total is None


def test_a_month_that_is_split_by_date_has_one_opening_and_one_closing():
    files = {"2026-07": [payment(20, 400)], "2026-07--2": [opening(9000), income(5, 700)]}

    [balance] = balances_of(files)

    assert [(account.opening, account.closing, len(account.paths)) for account in balance.listed] == [
        (9000, 9300, 2)
    ]


@pytest.mark.parametrize(
    ("bank", "omitted", "excess"),
    [
        pytest.param(5000, [300, 40, 7], [], id="none"),
        pytest.param(5300, [40, 7], [], id="one"),
        pytest.param(5047, [300], [], id="two"),
        pytest.param(5347, [], [], id="all"),
        pytest.param(5301, [300, 40, 7], [301], id="one yuan more"),
        pytest.param(4700, [300, 40, 7], [-300], id="less"),
    ],
)
def test_books_are_merged_only_if_an_opening_gains_exactly_their_money(
    bank: int, omitted: list[int], excess: list[int]
):
    _july, august = balances_of({"2026-07": JULY, "2026-08": [opening(bank)]})

    assert (august.total, omitted_money(august)) == (bank, omitted)
    assert [change.excess for change in august.unexplained] == excess
    assert bool(august.heirs) == (len(omitted) < 3)


def test_a_renamed_book_is_counted_once():
    _july, august = balances_of({"2026-07": [opening(5000)], "2026-08": [opening(5000, account=SPECIAL)]})

    assert (august.total, august.omitted, august.unexplained) == (5000, [], [])


def test_a_book_stays_omitted_until_a_file_lists_it_again():
    both = [opening(5000), opening(300, account=CASH)]

    balances = balances_of({"2026-07": both, "2026-08": both[:1], "2026-09": both[:1], "2026-10": both})

    assert list(map(omitted_money, balances)) == [[], [300], [300], []]
    assert [balance.total for balance in balances] == [5300, 5000, 5000, 5300]


@pytest.mark.parametrize(
    ("earlier", "listed", "named"),
    [
        ([], [GROUP_2, GROUP_1], (GROUP_1, GROUP_2)),
        ([], [GROUP_1, COLLECTIVE], ()),
        ([COMMITTEE], [GROUP_1, COLLECTIVE], (COLLECTIVE, GROUP_1)),
        ([GROUP_2], [COLLECTIVE], ()),
    ],
)
def test_a_balance_names_its_owners_if_it_lacks_the_villages_own_money(
    earlier: list[str], listed: list[str], named: tuple[str, ...]
):
    rows = [opening(amount, owner=owner) for amount, owner in enumerate([*listed, *earlier], 500)]

    _july, august = balances_of({"2026-07": rows, "2026-08": rows[: len(listed)]})

    assert august.only_owners == named


def test_the_balance_of_a_random_year_is_the_first_one_plus_all_money_in_and_out():
    chance = Random(4)
    for _year in range(3):
        files = {}
        totals = []
        held = {BANK: 90_000, CASH: 40_000}
        for month in range(1, 13):
            # A month may leave out its openings, or keep each book in a file of its own.
            states_openings = month == 1 or chance.random() < 0.5
            books = {name: [opening(held[name], account=name)] * states_openings for name in held}
            for day in range(2, 6):
                source, target = chance.sample([BANK, CASH], 2)
                earned, spent, moved = chance.sample(range(1, 900), 3)
                books[target] += [
                    income(day, earned, account=target),
                    income(day, moved, account=target, category=TRANSFER),
                ]
                books[source] += [
                    payment(day, spent, account=source),
                    payment(day, moved, account=source, category=TRANSFER),
                ]
                held[target] += earned + moved
                held[source] -= spent + moved
            if chance.random() < 0.5:
                files[f"2026-{month:02}"] = books[BANK] + books[CASH]
            else:
                files[f"2026-{month:02}"] = books[BANK]
                files[f"2026-{month:02}--2"] = books[CASH]
            totals.append(held[BANK] + held[CASH])

        balances = balances_of(files)

        assert [balance.total for balance in balances] == totals
        assert not any(balance.omitted for balance in balances)
