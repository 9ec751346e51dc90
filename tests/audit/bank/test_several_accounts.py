"""A second account neither hides a line of the first, nor turns cash into a transfer."""

from __future__ import annotations

import pytest

from generator.audit.bank.reconcile import reconciliations
from generator.audit.flags.evidence.bank_statements import (
    BankBalanceDiffers,
    OnlyAtBank,
    OnlyInLedger,
)
from generator.check.bank_marks.lines import Override
from generator.core.values.flag import Flag
from tests.support.bank import export, export_rows
from tests.support.flags.bank_village import OPENING, Village
from tests.support.flags.books import raised

OWN = "xi村股份经济合作社"


def _bring(village, first, second, opening=9000):
    village.bring(export(export_rows(OPENING - 9000, first)), Override.NEW_ACCOUNT, Override.WHOLE)
    village.bring(export(export_rows(opening, second), number="9" * 12), Override.NEW_ACCOUNT, Override.WHOLE)
    return village.books()


@pytest.mark.parametrize("seen", ["2026-01-28", "2026-03-28"])
def test_one_row_covers_one_line_though_another_account_lacks_statements(tmp_path, seen):
    entries = ["2026-01-28,电费,水电费,,31", "2026-03-02,购水泥,维修养护,,4321", f"{seen},水费,水电费,,17"]
    first = [("2026-01-28", -31, "电费@"), ("2026-02-27", -4321, "水泥"), ("2026-03-03", -4321, "水泥")]
    books = _bring(Village(tmp_path, *entries, end="2026-04"), first, [(seen, -17, "水费@")])

    assert [flag.split()[1] for flag in raised(OnlyAtBank(), books)] == ["4321.00"]


def _after_a_gap(root, entries, first, opening=9000):
    """Return a village whose second account has only February's statement, and that month's result."""
    usual = "2026-01-28,电费,水电费,,31", "2026-02-26,电费,水电费,,32", "2026-02-27,水费,水电费,,17"
    village = Village(root, *usual, *entries)
    first = [("2026-01-28", -31, "电费@"), ("2026-02-26", -32, "电费@"), *first]
    return village, reconciliations(_bring(village, first, [("2026-02-27", -17, "水费@")], opening))[-1]


@pytest.mark.parametrize("taken", [0, 3000])
def test_a_payment_under_way_is_matched_across_the_month_in_which_an_account_appears(tmp_path, taken):
    entries, first = ["2026-01-30,付砖款,维修养护,,1345"], [("2026-02-02", -1345, "砖款")]
    village, result = _after_a_gap(tmp_path, entries, first, 9000 - taken)

    assert (result.difference, result.outstanding, raised(OnlyInLedger(), village.books())) == (
        -taken,
        [],
        [],
    )


@pytest.mark.parametrize("taken", [0, 3000])
def test_an_unbooked_line_stays_open_beyond_a_missing_statement(tmp_path, taken):
    village, result = _after_a_gap(tmp_path, [], [("2026-01-09", 3000, "租金")], 9000 - taken)

    assert (result.difference, [x.line.amount for x in result.outstanding], village.marked()) == (
        -taken,
        [3000],
        [],
    )


def test_a_row_that_a_missing_statement_may_hold_is_not_carried_on(tmp_path):
    village, _result = _after_a_gap(tmp_path, ["2026-01-12,付砖款,维修养护,,1345"], [], 9000 - 1345)

    assert village.marked() == ["2026-02"]


@pytest.mark.parametrize("unbooked", [0, 3000])
def test_a_month_without_any_statement_neither_drops_a_line_nor_spoils_the_next(tmp_path, unbooked):
    entries = [
        "2026-02-02,购水泥,维修养护,,411",
        "2026-02-12,购沙,维修养护,,77",
        "2026-02-27,付砖款,维修养护,,1345",
    ]
    village = Village(tmp_path, *entries, end="2026-03")
    january = [("2026-01-30", -411, "水泥"), *[("2026-01-09", unbooked, "租金")] * bool(unbooked)]
    village.bring(export(export_rows(OPENING, january)), Override.WHOLE)
    village.bring(
        export(export_rows(OPENING + unbooked - 488, [("2026-03-02", -1345, "砖款")])), Override.WHOLE
    )

    march = reconciliations(village.books())[-1]

    assert (march.difference, sum(x.line.amount for x in march.outstanding)) == (0, unbooked)


def _without_february(root, entries, january, moved):
    """Return books with statements of January and March, by whose start the bank has ``moved`` so much."""
    village = Village(
        root, "2026-01-28,电费,水电费,,31", "2026-03-28,电费,水电费,,32", *entries, end="2026-04"
    )
    village.bring(export(export_rows(OPENING, [("2026-01-28", -31, "电费@"), *january])), Override.WHOLE)
    village.bring(export(export_rows(OPENING - 31 + moved, [("2026-03-28", -32, "电费@")])), Override.WHOLE)
    return village.books()


def _flags(rule, books):
    return [flag for flag in rule().find(books) if isinstance(flag, Flag)]


@pytest.mark.parametrize("taken", [0, 6540])
def test_both_halves_of_a_payment_to_another_party_are_carried_beyond_a_gap(tmp_path, taken):
    entries, january = ["2026-01-12,付宏达公司水泥款,维修养护,,6540"], [("2026-01-12", -6540, "转账")]

    assert (
        reconciliations(_without_february(tmp_path, entries, january, -6540 - taken))[-1].difference == -taken
    )


def test_an_accounts_missing_months_include_those_that_all_accounts_lack(tmp_path):
    entries = "2026-01-28,电费,水电费,,31", "2026-01-28,水费,水电费,,17", "2026-03-28,电费,水电费,,32"
    village = Village(tmp_path, *entries, end="2026-04")
    _bring(village, [("2026-01-28", -31, "电费@")], [("2026-01-28", -17, "水费@")])
    village.bring(export(export_rows(OPENING - 9031, [("2026-03-28", -32, "电费@")])), Override.WHOLE)
    (note,) = BankBalanceDiffers().find(village.books())

    assert "2026-02、2026-03、2026-04" in note.reason
