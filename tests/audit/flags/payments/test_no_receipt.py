"""A payment lacks a receipt only where others have one."""

from __future__ import annotations

import pytest

from generator.audit.flags.payments.no_receipt import NoReceipt
from tests.support.flags.books import books_of
from tests.support.flags.entries import outcomes, paid, receipt
from tests.support.flags.officers import parties

BACKED = (f"03-02,水泥,维修养护,900,,{receipt('a')}", f"03-24,河砂,维修养护,700,,{receipt('b')}")
LARGE, SMALL = (paid(*BACKED, f"03-13,材料款,其他支出,{amount}") for amount in (3650, 800))
REGISTER = (
    "项目,期间,次,类型,编制,审核,审核日,张贴起,张贴止,地点,说明,票据\n"
    f"财务收支,2026-03,1,公开,报账员,监委会,2026-04-05,2026-04-06,2026-04-26,公开栏,,{receipt('c')}\n"
)
CASES = {
    "the example": (LARGE, "flag 3650"),
    "perhaps to a farmer": (SMALL, "gap 800"),
    "to a shop": (SMALL | parties("2026-03-13,,800,永发五金店,,"), "flag 800"),
    "pay and an advance": (paid(*BACKED, "03-13,巡山,误工补贴,3650", "03-14,预支差旅费,其他支出,3000"), ""),
    "few have one": (paid(BACKED[0], "03-13,材料款,其他支出,3650"), ""),
    "receipts on the whole month": (LARGE | {"publications.csv": REGISTER}, ""),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_a_payment_lacks_a_receipt_only_where_others_have_one(tmp_path, files, expected):
    assert outcomes(NoReceipt(), tmp_path, files) == expected


def test_the_example_of_its_page_is_what_it_says(tmp_path):
    [flag] = NoReceipt().find(books_of(tmp_path, CASES["the example"][0]))
    assert NoReceipt.example.endswith(flag.message)
