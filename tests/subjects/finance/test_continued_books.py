"""A new account continues a vanished one if it opens with the same money."""

from __future__ import annotations

from decimal import Decimal

import pytest

from generator.subjects.finance.continued_books import Account, continued_books, is_narrowed, is_refiled
from tests.support.subjects.ledgers import BANK, CASH, COLLECTIVE, COMMITTEE, DEPOSIT, GROUP_1, SPECIAL

UNNAMED = "unnamed"


def key(account: str, owner: str = COLLECTIVE, slug: str = "") -> Account:
    return slug, (owner, account)


def matches(closed: dict[Account, int | None], opened: dict[Account, int | None]):
    return list(continued_books(closed, opened, [UNNAMED]))


@pytest.mark.parametrize(
    ("closing", "opening", "is_renamed"),
    [(50, 50, True), (50, 51, False), (0, 0, False), (None, None, False)],
)
def test_only_an_equal_balance_shows_that_an_account_was_renamed(
    closing: int | None, opening: int | None, is_renamed: bool
):
    assert bool(matches({key(BANK): closing}, {key(SPECIAL): opening})) is is_renamed


def test_one_account_continues_only_one_and_prefers_its_own_name():
    closed = {key(CASH): 50, key(BANK): 50}

    assert matches(closed, {key(BANK, slug="mill"): 50}) == [([key(BANK)], [key(BANK, slug="mill")])]


def test_a_bank_account_may_be_divided_into_named_ones():
    opened = {key(SPECIAL): 30, key(DEPOSIT): 20, key(CASH): 8}

    assert matches({key(BANK): 50}, opened) == [([key(BANK)], [key(SPECIAL), key(DEPOSIT)])]


@pytest.mark.parametrize("whole", [58, 7])
def test_a_ledger_that_starts_or_stops_naming_its_accounts_continues_whatever_its_balance(whole: int):
    named = {key(BANK): 50, key(CASH): 8}

    assert matches({key(UNNAMED): whole}, named) == [([key(UNNAMED)], [*named])]
    assert matches(named, {key(UNNAMED): whole}) == [([*named], [key(UNNAMED)])]


@pytest.mark.parametrize(("whole", "is_merged"), [(58, True), (7, False)])
def test_a_ledger_with_another_slug_continues_accounts_only_with_their_money(whole: int, is_merged: bool):
    assert bool(matches({key(BANK): 50, key(CASH): 8}, {key(UNNAMED, slug="mill"): whole})) is is_merged


def test_a_second_owner_that_starts_in_the_same_period_is_not_part_of_the_unnamed_book():
    whole = key(UNNAMED, UNNAMED)
    opened = {key(BANK): 50, key(CASH): 8, key(BANK, COMMITTEE): 900}

    assert matches({whole: 58}, opened) == [([whole], [key(BANK), key(CASH)])]


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        (("组级集体", BANK), (GROUP_1, BANK), True),
        ((GROUP_1, BANK), ("东一组", BANK), True),
        ((GROUP_1, BANK), ("组级集体", BANK), False),
        ((GROUP_1, BANK), (GROUP_1, BANK), False),
        (("组级集体", BANK), (GROUP_1, CASH), False),
    ],
)
def test_a_villages_own_name_narrows_the_standard_word(old: tuple[str, str], new: tuple[str, str], expected):
    assert is_narrowed(old, new) is expected


@pytest.mark.parametrize(
    ("openings", "expected"),
    [
        pytest.param({"": 58}, True, id="joined"),
        pytest.param({"": 8, "2": 50}, True, id="exchanged"),
        pytest.param({"": 57}, False, id="money is missing"),
        pytest.param({"": 50, "2": 8}, False, id="unchanged"),
        pytest.param({"": 49, "2": 9}, False, id="money has moved"),
    ],
)
def test_unnamed_files_are_refiled_if_they_open_with_all_the_money(openings: dict[str, int], expected: bool):
    closings = {key(UNNAMED): Decimal(50), key(UNNAMED, slug="2"): Decimal(8)}
    opened = {key(UNNAMED, slug=slug): Decimal(amount) for slug, amount in openings.items()}

    assert is_refiled(closings, opened, [UNNAMED]) is expected


def test_named_accounts_are_never_refiled():
    assert not is_refiled({key(BANK): 50, key(CASH, slug="2"): 8}, {key(BANK): 58}, [UNNAMED])
