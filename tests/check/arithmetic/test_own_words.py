"""What a village's own word for a category counts as, and when it is asked about."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

import pytest

from generator.check.arithmetic.own_words import with_standard_words, word_doubts
from generator.check.arithmetic.table_totals import totals_of
from generator.check.check_village import check_tables
from generator.core.values.resource import Package, WordLine
from generator.subjects.finance.ledger_file import ledger_file
from tests.support.checks.ledgers import file_of
from tests.support.counties import sample_config

OPENING = "001,2026-02-01,,上月结转,村集体,银行,上月结转,,,100.00,"
CAME, WENT = "20,,120", ",20,80"


@pytest.mark.parametrize(
    ("word", "amounts", "stated", "meant", "asked"),
    [
        ("修路款", WENT, (), "修路款", []),
        ("修路款", WENT, ("维修养护", "工程建设"), "工程建设", []),
        ("误工费", WENT, (), "误工补贴", []),
        ("分红", CAME, (), "投资收益", []),
        ("分红", WENT, ("押金",), "分红", []),
        ("贷款利息", WENT, (), "贷款利息", []),
        ("转账手续费", WENT, (), "转账手续费", []),
        ("提现", WENT, (), "提现", ["内部转账"]),
        ("construction", WENT, (), "工程建设", []),
        ("Construction", WENT, ("维修养护",), "维修养护", []),
        ("Construction", CAME, (), "工程建设", []),
        ("Loan", CAME, (), "Loan", []),
        ("定期存款", WENT, (), "定期存款", []),
        ("代管资金结转", CAME, (), "代管资金结转", ["上月结转"]),
        ("贷款", WENT, ("借入款",), "贷款", []),
        ("贷款", CAME, ("借入款", "归还借款"), "借入款", []),
    ],
)
def test_a_word_stays_and_only_one_that_may_change_the_sums_is_asked_about(
    word: str, amounts: str, stated: tuple[str, ...], meant: str, asked: list[str]
):
    read = file_of("finance", "2026-02", [OPENING, f"002,2026-02-03,,一笔,村集体,银行,{word},{amounts},"])
    lines = tuple(WordLine("finance", "类别", word, standard) for standard in stated)

    (ledger,) = with_standard_words(Package(read.village, (read,), (), (), words=lines)).resources

    assert (ledger.table.written_words("类别")[1], ledger.table.column("类别")[1]) == (word, meant)
    assert [finding.facts["likely"] for finding in word_doubts(ledger)] == asked


@pytest.mark.parametrize(
    ("stated", "was_shown", "asked"),
    [((), False, ["error"]), ((), True, ["warning"]), (("借入款",), False, []), (("其他收入",), False, [])],
)
def test_a_statement_s_loan_is_asked_about_until_the_ledger_s_word_is_answered(stated, was_shown, asked):
    read = replace(file_of("finance_summary", "2026Q1", ["1,村集体,收入,贷款,20,"]), was_shown=was_shown)
    lines = tuple(WordLine("finance", "类别", "贷款", standard) for standard in stated)

    (statement,) = with_standard_words(Package(read.village, (read,), (), (), words=lines)).resources

    assert [finding.severity for finding in word_doubts(statement)] == asked


@pytest.mark.parametrize(
    ("label", "counted", "passing"),
    [
        ("Borrowed", [], ["借入款"]),
        ("Collected and passed on", [], ["代收代付"]),
        ("代收款", [], ["代收代付"]),
        ("Rental income", ["Rental income"], []),
    ],
)
def test_a_statement_knows_the_ledger_s_names_for_money_that_is_not_income(label, counted, passing):
    read = file_of("finance_summary", "2026Q1", [f"1,村集体,收入,{label},20,"])

    (statement,) = with_standard_words(Package(read.village, (read,), (), ())).resources

    categories = totals_of(ledger_file(statement)).categories
    assert [key[-1] for key in categories.counted] == counted
    assert [key[-1] for key in categories.passing] == passing
    assert list(word_doubts(statement)) == []


@pytest.mark.parametrize(("stated", "codes"), [(40, []), (2, ["cross-total"])])
def test_money_under_an_own_word_explains_a_larger_sum_and_no_smaller_one(stated: int, codes: list[str]):
    rows = ["002,2026-02-03,,纸,村集体,银行,办公费,,20,80,", "003,2026-02-04,,车票,村集体,银行,盘缠,,20,60,"]
    ledger = file_of("finance", "2026-02", [OPENING, *rows])
    statement = file_of(
        "finance_summary", "2026-02", [f"1,村集体,支出,办公费,{stated},", f"2,村集体,支出,合计,{stated},"]
    )

    checked = check_tables(
        Package(ledger.village, (ledger, statement), (), ()), sample_config(), date(2026, 3, 1)
    )

    assert [finding.code for finding in checked.resources[1].findings] == codes
