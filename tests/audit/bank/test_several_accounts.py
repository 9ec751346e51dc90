"""A second account neither hides a line of the first, nor turns cash into a transfer."""

from __future__ import annotations

import pytest

from generator._internal.audit.bank.reconcile import reconciliations
from generator._internal.audit.bank.sheets import sheets_of, sheets_text
from generator._internal.audit.flags.evidence.bank_statements import (
    BankBalanceDiffers,
    OnlyAtBank,
    OnlyInLedger,
)
from generator._internal.checks.bank_marks.lines import Override
from generator._internal.model.flag import Flag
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


@pytest.mark.parametrize(("summary", "doubts", "listed"), [("基本户转专户", 2, 0), ("提现后存现", 0, 2)])
def test_cash_that_was_out_for_days_is_no_proved_transfer(tmp_path, summary, doubts, listed):
    entries = f"2026-01-10,{summary},内部转账,,1500", f"2026-01-10,{summary},内部转账,1500,"
    moves = [("2026-01-02", -1500, "现金支取@")], [("2026-01-19", 1500, "现金存入@")]
    (result,) = reconciliations(_bring(Village(tmp_path, *entries, end="2026-01"), *moves))

    assert (sum(len(one.doubts) for one in result.questions), len(result.unproved)) == (doubts, listed)


@pytest.mark.parametrize(("payer", "is_marked"), [(OWN, True), ("xi村村民委员会", False)])
def test_an_unbooked_transfer_between_accounts_is_named_beside_the_flags(tmp_path, payer, is_marked):
    village = Village(tmp_path, end="2026-01")
    books = _bring(village, [("2026-01-17", -3600, f"转账@{OWN}")], [("2026-01-19", 3600, f"转账@{payer}")])

    assert [note.amount for note in OnlyAtBank().find(books)] == [3600]
    assert bool(village.marked()) == is_marked


def test_a_flag_on_the_balance_says_that_an_account_is_missing_and_which_side_has_less(tmp_path):
    village = Village(tmp_path, "2026-01-28,电费,水电费,,31", "2026-02-27,水费,水电费,,17")
    books = _bring(village, [("2026-01-28", -31, "电费@")], [("2026-02-27", -17, "水费@")])

    flag = _flags(BankBalanceDiffers, books)[0]

    assert "还缺一个账户" in flag.message and "银行比账上少" in flag.message and flag.is_likely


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
        (),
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
    return [one for one in rule().find(books) if isinstance(one, Flag)]


@pytest.mark.parametrize("taken", [0, 6540])
def test_both_halves_of_a_payment_to_another_party_are_carried_beyond_a_gap(tmp_path, taken):
    entries, january = ["2026-01-12,付宏达公司水泥款,维修养护,,6540"], [("2026-01-12", -6540, "转账")]

    assert (
        reconciliations(_without_february(tmp_path, entries, january, -6540 - taken))[-1].difference == -taken
    )


def test_no_flag_is_sure_of_what_a_missing_statement_may_change(tmp_path):
    books = _without_february(tmp_path, ["2026-03-03,收场地费,其他收入,2650,"], [], 2648)
    (row,), (balance,) = _flags(OnlyInLedger, books), _flags(BankBalanceDiffers, books)

    assert (
        "上个月的对账单" in row.message
        and "不能肯定" in balance.message
        and "银行比账上" not in balance.message
    )


def test_a_flag_names_the_equal_row_of_a_month_without_a_statement(tmp_path):
    books = _without_february(
        tmp_path, ["2026-02-27,杂项,维修养护,,7000"], [("2026-01-02", -7000, "转账")], -7000
    )
    (flag,) = _flags(OnlyAtBank, books)

    assert "2026-02-27" in flag.message and flag.is_likely and len(flag.rows) == 2


@pytest.mark.parametrize(("paid", "words"), [("永固砂石厂", "可能就是它"), ("钱多多", "不是账上写的那一个")])
def test_the_month_before_the_first_statement_is_a_gap_too(tmp_path, paid, words):
    village = Village(tmp_path, "2026-01-28,付永固砂石厂砂石款,维修养护,,4800", end="2026-03")
    moves = [("2026-02-03", -4800, f"转账@{paid}")]
    village.bring(export(export_rows(OPENING - 2000, moves)), Override.NEW_ACCOUNT, Override.WHOLE)
    (line,), (balance,) = (_flags(rule, village.books()) for rule in (OnlyAtBank, BankBalanceDiffers))

    assert words in line.message and balance.is_likely and "银行比账上" not in balance.message


def test_a_match_with_a_month_that_has_no_statement_is_called_provisional(tmp_path):
    village = Village(tmp_path, "2026-02-03,付永固砂石厂砂石款,维修养护,,3310")
    results = village.bring(
        export(export_rows(OPENING, [("2026-01-29", -3310, "砂石款@永固砂石厂")])), Override.WHOLE
    )

    assert "暂算对上" in "".join(sheets_text("xi", sheets_of(results, ())))


@pytest.mark.parametrize("taken", [0, 150000])
def test_an_account_without_statements_hides_no_shortage_of_another(tmp_path, taken):
    entries = "2026-01-28,电费,水电费,,31", "2026-01-28,水费,水电费,,17", "2026-03-28,电费,水电费,,32"
    village = Village(tmp_path, *entries, end="2026-03")
    _bring(village, [("2026-01-28", -31, "电费@")], [("2026-01-28", -17, "水费@")])
    village.bring(export(export_rows(OPENING - 9031 - taken, [("2026-03-28", -32, "电费@")])), Override.WHOLE)

    assert [flag.amount for flag in _flags(BankBalanceDiffers, village.books())] == [taken] * bool(taken)


def test_a_transfer_to_the_villages_own_name_may_end_in_a_statement_that_is_not_here(tmp_path):
    (flag,) = _flags(OnlyAtBank, _without_february(tmp_path, [], [("2026-01-31", -2000, f"转账@{OWN}")], 0))

    assert flag.is_likely and "本村的户名" in flag.message


@pytest.mark.parametrize("moved", [-4000, -4900])
def test_a_sheet_after_a_gap_says_that_it_dropped_the_open_rows(tmp_path, moved):
    books = _without_february(tmp_path, ["2026-01-18,买砂石,维修养护,,4900"], [], moved)
    sheets = sheets_of(reconciliations(books), ())

    assert ["没有再列" in "".join(sheet.notes) for sheet in sheets] == [False, True]
    assert "银行比账上" not in repr(_flags(BankBalanceDiffers, books))


def test_the_note_on_an_account_without_statements_has_its_money(tmp_path):
    entries = "2026-01-28,电费,水电费,,31", "2026-01-28,水费,水电费,,17", "2026-02-27,电费,水电费,,32"
    first = [("2026-01-28", -31, "电费@"), ("2026-02-27", -32, "电费@")]
    (note,) = BankBalanceDiffers().find(
        _bring(Village(tmp_path, *entries), first, [("2026-01-28", -17, "水费@")])
    )

    assert note.amount == 8983 and "尾号 9999" in note.reason


def test_an_accounts_missing_months_include_those_that_all_accounts_lack(tmp_path):
    entries = "2026-01-28,电费,水电费,,31", "2026-01-28,水费,水电费,,17", "2026-03-28,电费,水电费,,32"
    village = Village(tmp_path, *entries, end="2026-04")
    _bring(village, [("2026-01-28", -31, "电费@")], [("2026-01-28", -17, "水费@")])
    village.bring(export(export_rows(OPENING - 9031, [("2026-03-28", -32, "电费@")])), Override.WHOLE)
    (note,) = BankBalanceDiffers().find(village.books())

    assert "2026-02、2026-03、2026-04" in note.reason


def test_one_partys_row_is_named_months_away_though_its_month_has_no_statement(tmp_path):
    village = Village(tmp_path, "2026-01-10,付水泥款,维修养护,,735", end="2026-06")
    village.name("2026-01-10,735,宏达建材")
    moves = [("2026-05-10", -735, "转账@宏达建材")]
    village.bring(export(export_rows(OPENING, moves)), Override.NEW_ACCOUNT, Override.WHOLE)

    assert "2026-01-10" in _flags(OnlyAtBank, village.books())[0].message


def test_a_difference_that_changed_sides_is_said_to_have_moved(tmp_path):
    village = Village(tmp_path, "2026-01-28,电费,水电费,,31", "2026-03-28,电费,水电费,,32", end="2026-03")
    for opening, move in ((-3000, ("2026-01-28", -31, "电费@")), (2969, ("2026-03-28", -32, "电费@"))):
        village.bring(export(export_rows(OPENING + opening, [move])), Override.WHOLE)

    assert "6,000.00 元" in _flags(BankBalanceDiffers, village.books())[-1].message
