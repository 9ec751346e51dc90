"""Whether the money agrees, and whether the payee is the right one, are two questions."""

from __future__ import annotations

import shutil
from datetime import date
from decimal import Decimal

import pytest

from generator.audit.bank.bank_change import join_lines, part_lines
from generator.audit.bank.bank_files import read_bank_files
from generator.audit.bank.reconcile import reconciliations
from generator.audit.bank.sheets import sheets_of
from generator.audit.flags.evidence.bank_statements import (
    BankBalanceDiffers,
    OnlyAtBank,
    OnlyInLedger,
)
from generator.check.bank_marks.lines import BankError, Override
from tests.support.bank import PERSON, export, export_rows
from tests.support.cli import cunwu
from tests.support.counties import light_county_at
from tests.support.flags.bank_village import OPENING, Village
from tests.support.flags.books import raised

BOTH, FIRM = ["2026-01", "2026-02"], "示范县宏达建材有限公司"


def brought(root, entries, moves, parties="", until="2026-02-28", end="2026-02"):
    village = Village(root, *entries, end=end)
    if parties:
        village.name(parties)
    village.bring(export(export_rows(OPENING, moves), f"查询日期：2026-01-01 至 {until}"), *Override)
    return village


def january(village):
    return reconciliations(village.books())[0]


def adjusted(village):
    return set(sheets_of([january(village)], ())[0].rows[-1][1::2])


def flagged(village):
    books = village.books()
    return [
        x.split()[1] for rule in (OnlyAtBank, OnlyInLedger, BankBalanceDiffers) for x in raised(rule(), books)
    ]


@pytest.mark.parametrize(
    ("entries", "moves", "moved"),
    [
        (["2026-01-08,收老砖厂场地租金,其他收入,18000,"], [("2026-01-08", 18000, "租金")], 18000),
        (["2026-01-30,买水泥,工程建设,,635"], [("2026-02-02", -635, "")], -635),
        (["2026-01-30,工钱,工程建设,,9013"], [("2026-01-31", -4001, ""), ("2026-02-01", -5012, "")], -9013),
        (
            [
                "2026-01-10,鱼塘款,其他收入,470,",
                "2026-02-20,冲销,其他收入,-470,",
                "2026-01-05,电费,水电费,,31",
            ],
            [("2026-01-05", -31, "")],
            -31,
        ),
        (
            ["2026-01-10,水泥,工程建设,,880", "2026-02-20,冲销,工程建设,,-80"],
            [("2026-01-10", -800, "")],
            -800,
        ),
        (
            ["2026-01-31,社里扣的,办公费,,5"],
            [("2026-01-03", -2, "手续费@"), ("2026-01-19", -3, "短信费@")],
            -5,
        ),
    ],
)
def test_the_adjusted_balance_is_the_money_that_the_village_had(tmp_path, entries, moves, moved):
    village = brought(tmp_path, entries, moves)

    assert (adjusted(village), village.marked(), flagged(village)) == ({f"{OPENING + moved:,.2f}"}, BOTH, [])


@pytest.mark.parametrize(
    ("day", "booked", "paid", "left"),
    [
        ("01-31", "13.50", ["9", "4.50"], 0),
        ("02-02", "13.50", ["9", "4.50"], 0),
        ("01-31", "13.50", ["9", "7", "4.50"], 1),
        ("01-31", "16", ["2"] * 8, 0),
        ("01-31", "13.60", ["9", "4.50"], 3),
        ("01-31", "10", ["9", "6", "1", "4"], 5),
        ("01-31", "1300", ["900", "400"], 3),
    ],
)
def test_a_month_s_small_lines_match_the_row_that_they_add_up_to(tmp_path, day, booked, paid, left):
    moves = [
        (f"2026-01-{2 + 2 * at:02}", -Decimal(amount), "甲乙丙丁戊己庚辛"[at])
        for at, amount in enumerate(paid)
    ]

    village = brought(tmp_path, [f"2026-{day},社里扣的,办公费,,{booked}"], moves)

    assert len(january(village).unmatched) == left


@pytest.fixture
def apart(tmp_path):
    return brought(tmp_path, ["2026-01-28,收场地费,其他收入,18000,"], [("2026-01-02", 18000, "汇入")])


def test_a_person_joins_two_lines_and_parts_them_again(apart):
    names = [item.reference for item in january(apart).unmatched]

    apart.write(join_lines(apart.books(), names, "审计"))
    assert (adjusted(apart), apart.marked(), flagged(apart)) == ({"5,018,000.00"}, BOTH, [])
    apart.write(part_lines(apart.books(), names, "审计"))
    assert (adjusted(apart), apart.marked(), flagged(apart)) == ({"待查"}, [], ["18000.00"] * 2)


def test_stored_explanations_of_both_sides_count_the_money_once(apart):
    # The references as the third release gave them.
    (apart.root / "content_private/dong/xi/_bank/explanations.csv").write_text(
        "编号,说明,身份,日期\nYJGMGFGA,已核对回单,审计,2026-03-02\nZQHSAGBK-2026-02,已核对回单,审计,2026-03-02\n",
        "utf-8",
    )

    assert (adjusted(apart), flagged(apart)) == ({"5,018,000.00"}, [])


@pytest.mark.parametrize(
    ("count", "more", "words"), [(2, [], "差 100.00"), (1, [], "两边都要"), (1, ["Z"], "没有这个")]
)
def test_lines_that_do_not_add_up_cannot_be_joined(tmp_path, count, more, words):
    village = brought(tmp_path, ["2026-01-08,水泥,工程建设,,800"], [("2026-01-08", -900, "")])
    names = [item.reference for item in january(village).unmatched]

    with pytest.raises(BankError, match=words):
        join_lines(village.books(), names[:count] + more, "审计")


@pytest.mark.parametrize(
    ("entries", "moves", "until", "marked"),
    [
        ([], [("2026-01-12", -900, "现金支取")], "2026-01-31", []),
        ([], [("2026-01-12", 900, "租金")], "2026-01-31", []),
        (["2026-01-30,租金,其他收入,900,"], [], "2026-01-31", []),
        (["2026-01-30,水泥,工程建设,,900"], [], "2026-01-31", ["2026-01"]),
        (["2026-01-30,水泥,工程建设,,900"], [], "2026-02-28", []),
    ],
)
def test_words_excuse_only_a_payment_that_may_still_be_cashed(tmp_path, entries, moves, until, marked):
    entries, moves = [*entries, "2026-01-05,电费,水电费,,31"], [*moves, ("2026-01-05", -31, "")]
    village = brought(tmp_path, entries, moves, until=until)

    village.explain(january(village).unmatched[0].reference)

    assert village.marked() == marked


@pytest.mark.parametrize(("text", "words"), [("好好好好", "太短"), ("转到定期账户" + "1" * 12, "不要写账号")])
def test_an_explanation_needs_words_and_no_long_number(apart, text, words):
    with pytest.raises(BankError, match=words):
        apart.explain(january(apart).unmatched[0].reference, text)


@pytest.mark.parametrize(
    ("payee", "paid", "amount", "asked", "flags"),
    [
        ("宏达建材", f"转账@{FIRM}", 20000, 0, 0),
        ("中国电信示范分公司", "转账@中国电信股份有限公司示范分公司", 20000, 0, 0),
        ("孙某等12户", "代发@批量代发过渡户", 20000, 0, 0),
        (FIRM, "转账", 1999, 0, 0),
        (FIRM, "转账", 2000, 1, 0),
        (FIRM, "转账", 20000, 1, 1),
        (FIRM, "转账@示范县顺风商贸有限公司", 20000, 1, 1),
        ("宏达施工队", "转账@示范县宏达建筑劳务有限公司", 20000, 1, 0),
        (FIRM, "现金支取@", 2000, 1, 1),
        (FIRM, "转账@邻水县宏达建材有限公司", 20000, 1, 0),
        (f"{PERSON}等12户", "转账", 20000, 1, 0),
    ],
)
def test_another_payee_is_asked_about_and_holds_up_no_mark(tmp_path, payee, paid, amount, asked, flags):
    entries, moves = [f"2026-01-08,付款,工程建设,,{amount}"], [("2026-01-08", -amount, paid)]
    village = brought(tmp_path, entries, moves, f"2026-01-08,{amount},{payee}")
    result = january(village)

    assert (len(result.payees), len(flagged(village)), village.marked()) == (asked, flags, BOTH)
    assert PERSON not in repr((sheets_of([result], ()), list(OnlyAtBank().find(village.books()))))


def test_a_pair_of_names_is_asked_once_until_the_answer_is_taken_back(tmp_path):
    entries = [f"{month}-08,水泥,工程建设,,20000" for month in BOTH]
    village = brought(
        tmp_path, entries, [("2026-01-08", -20000, "")], f"2026-01-08,20000,{FIRM}", "2026-01-31"
    )
    (question,) = january(village).payees
    village.explain(question.reference)

    village.name(f"2026-02-08,20000,{FIRM}")
    village.bring(export(export_rows(OPENING - 20000, [("2026-02-08", -20000, "")])), Override.WHOLE)
    assert flagged(village) == []
    village.write(part_lines(village.books(), [question.reference], "审计"))
    assert flagged(village) == ["40000.00"]


@pytest.mark.parametrize(("day", "amount", "count"), [(12, 900, 1), (29, 900, 0), (29, 18000, 1)])
def test_only_a_small_line_at_the_months_end_waits_for_the_next_ledger(tmp_path, day, amount, count):
    village = brought(tmp_path, [], [(f"2026-01-{day}", amount, "租金")], until="2026-01-31", end="2026-01")

    assert (len(raised(OnlyAtBank(), village.books(date(2026, 2, 5)))), len(flagged(village))) == (count, 1)


def test_a_month_without_a_statement_is_named_and_nothing_is_claimed_of_it(tmp_path):
    entries = ["2026-01-05,电费,水电费,,31", "2026-02-05,水泥,工程建设,,900"]
    village = brought(tmp_path, entries, [("2026-01-05", -31, "")], until="2026-01-31")
    (note,) = OnlyInLedger().find(village.books())

    assert (note.reason[-8:], flagged(village), village.marked()) == ("：2026-02", [], ["2026-01"])


@pytest.mark.parametrize(
    ("rule", "entries", "moves"),
    [
        (OnlyAtBank, [], [("2026-01-12", -873, "转账"), ("2026-01-13", 873, "冲正")]),
        (OnlyAtBank, ["2026-02-27,水泥,工程建设,,873"], [("2026-01-02", -873, "")]),
        (OnlyInLedger, ["2026-01-01,租金,其他收入,873,"], [("2026-01-31", 873, "")]),
    ],
)
def test_money_that_was_elsewhere_for_a_while_is_a_gap(tmp_path, rule, entries, moves):
    assert [note.gap.amount for note in rule().find(brought(tmp_path, entries, moves).books())] == [873]


def test_the_command_stores_an_explanation_as_the_auditor_s(apart):
    light_county_at(apart.root)
    # The titles of these records name the example's village, and the ledger's village has another name.
    for item in ("election", "village_rules"):
        shutil.rmtree(apart.root / "content/dong/xi" / item)
    reference = january(apart).unmatched[0].reference
    place = ("--village", "xi", "--as-of", "2026-03-02")

    done = cunwu("bank", "explain", reference, "已核对回单", *place, cwd=apart.root)

    assert done.returncode == 0, done.stderr
    (stored,) = read_bank_files(apart.books().package).explanations
    assert stored.reference.startswith(reference)
    assert (stored.text, stored.by, stored.day) == ("已核对回单", "审计人员", date(2026, 3, 2))
