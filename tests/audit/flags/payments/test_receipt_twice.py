"""A receipt backs one payment."""

from __future__ import annotations

import pytest

from generator.audit.flags.payments.receipts import ReceiptTwice
from tests.support.flags.books import books_of
from tests.support.flags.entries import outcomes, paid, receipt
from tests.support.flags.money_tables import project

A, CONTRACT = receipt("a"), receipt("b", "保洁合同")
ROAD = {"projects/2026.csv": project(900, 9000, 票据=A)}
CASES = {
    "the example": (paid(f"01-05,购水泥,维修养护,900,,{A}", f"06-05,购树苗,其他支出,760,,{A}"), "flag 760"),
    "instalments": (
        paid(f"03-05,广播首付款,公益事业,900,,{A}", f"04-05,广播尾款,公益事业,900,,{A}"),
        "gap 900",
    ),
    "a contract": (paid(*(f"0{n}-05,保洁费,环境卫生,900,,{CONTRACT}" for n in (1, 2))), ""),
    "a project and its payment": (ROAD | paid(f"06-25,首付,工程建设,900,,{A},项目 2026-02"), ""),
    "a project and another payment": (ROAD | paid(f"06-25,购纸,办公费,700,,{A}"), "gap 700"),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_a_receipt_backs_one_payment(tmp_path, files, expected):
    assert outcomes(ReceiptTwice(), tmp_path, files) == expected


def test_one_receipt_in_two_villages_is_a_question_for_both(tmp_path):
    villages = [
        books_of(tmp_path, paid(f"03-01,购水泥,维修养护,900,,{cell}"), slug=slug)
        for slug, cell in (("xi", A), ("nan", receipt("c")), ("bei", A))
    ]
    facts = [fact for books in villages for fact in ReceiptTwice().facts(books)]
    flags = ReceiptTwice().compare(facts, villages[0].config)

    assert [[row.village for row in flag.rows] for flag in flags] == [["xi", "bei"], ["bei", "xi"]]


def test_the_example_of_its_page_is_what_it_says(tmp_path):
    [flag] = ReceiptTwice().find(books_of(tmp_path, CASES["the example"][0]))
    assert ReceiptTwice.example.endswith(flag.message)
