"""A transfer is whole if as much arrives as has left, within 31 days."""

from __future__ import annotations

from datetime import date

import pytest

from generator.subjects.finance.unmatched_transfers import (
    IN_TRANSIT,
    Run,
    days_of_other_half,
    inflow,
    transfers_without_half,
    unmatched_runs,
)
from tests.support.subjects.ledgers import BANK, CASH, TRANSFER, Cells, income, ledger_of, opening, payment


def left(day: str, amount: int = 700) -> Cells:
    return payment(f"2026-{day}", amount, category=TRANSFER)


def arrived(day: str, amount: int = 700, account: str = CASH) -> Cells:
    return income(f"2026-{day}", amount, category=TRANSFER, account=account)


def transfers_of(*rows: Cells) -> Run:
    return ledger_of({"2026": [opening(9000), opening(100, account=CASH), *rows]}).transfers


@pytest.mark.parametrize(
    ("rows", "unmatched"),
    [
        pytest.param([left("07-01")], [-700], id="one half"),
        pytest.param([left("07-01"), arrived("08-01")], [], id="31 days"),
        pytest.param([left("07-01"), arrived("08-02")], [-700, 700], id="32 days"),
        pytest.param([left("07-01"), arrived("07-01", 70)], [-630], id="another amount"),
        pytest.param([left("07-01"), arrived("07-02", 300), arrived("08-01", 400)], [], id="in parts"),
        pytest.param([left("07-01"), left("12-01", -700)], [], id="reversed much later"),
        pytest.param([left("07-01"), arrived("07-01", account=BANK)], [], id="one account, one day"),
        pytest.param([left("07-01"), arrived("07-02", account=BANK)], [0], id="put back later"),
    ],
)
def test_a_transfer_needs_its_other_half(rows: list[Cells], unmatched: list[int]):
    assert list(map(inflow, transfers_without_half(transfers_of(*rows)))) == unmatched


@pytest.mark.parametrize(("day", "unmatched"), [("07-04", []), ("07-05", [-700, 700])])
def test_money_is_in_transit_for_three_days(day: str, unmatched: list[int]):
    runs = unmatched_runs(transfers_of(left("07-01"), arrived(day)), IN_TRANSIT)

    assert list(map(inflow, runs)) == unmatched


def test_close_halves_pair_before_distant_ones():
    [[entry]] = transfers_without_half(transfers_of(left("07-01"), arrived("07-20"), left("07-21")))

    assert entry.day == date(2026, 7, 1)


@pytest.mark.parametrize(("half", "days"), [(left("07-10"), [10, 13]), (arrived("07-10"), [7, 10])])
def test_money_arrives_after_it_has_left(half: Cells, days: list[int]):
    assert [day.day for day in days_of_other_half(transfers_of(half), IN_TRANSIT)] == days
