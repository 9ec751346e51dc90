"""What every honest village writes is listed at most, and a flag says what is known and no more."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.payments.receipts import NoReceipt
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger
from tests.support.flags.officers import parties

BACKED = [
    f"2026-03-{day},{what},维修养护,,900,,发票 sha256:{key * 64}"
    for day, what, key in (("02", "购水泥", "a"), ("20", "购砂", "b"))
]


@pytest.mark.parametrize(
    ("summary", "amount", "months", "is_flag"),
    [
        *((bill, 390, "23", False) for bill in ("付电费", "交自来水费", "办公电话费", "银行账户管理费")),
        ("付电费", 2001, "23", True),
        ("付电费", 390, "3", True),
        ("购电线", 390, "23", True),
    ],
)
def test_a_small_recurring_bill_without_a_receipt_is_only_listed(tmp_path, summary, amount, months, is_flag):
    bills = (f"2026-0{month}-10,{summary},办公费,,{amount}" for month in months)

    [one] = NoReceipt().find(books_of(tmp_path, ledger(*BACKED, *bills)))

    assert (isinstance(one, Flag), one.amount) == (is_flag, amount)


@pytest.mark.parametrize(("month", "is_unsure"), [("03", True), ("10", False)])
def test_a_stale_payee_casts_doubt_only_on_the_month_that_a_rule_reads(tmp_path, month, is_unsure):
    files = ledger(*BACKED, "2026-03-10,购电线,办公费,,390")
    stale = parties(f"2026-{month}-11,招待费,2260,聚福酒楼,,")

    [flag] = village_flags(books_of(tmp_path, files, private=stale)).flags

    assert (flag.name, bool(flag.caveat)) == ("no-receipt", is_unsure)


@pytest.mark.parametrize(
    ("summary", "amounts"),
    [("购分红大会用桌椅", [4650]), ("发放分红", []), ("购农机贷款利息第一期", []), ("预支购材料款", [])],
)
def test_a_thing_bought_for_a_dividend_needs_a_receipt(tmp_path, summary, amounts):
    books = books_of(tmp_path, ledger(*BACKED, f"2026-03-10,{summary},其他支出,,4650"))

    assert [one.amount for one in NoReceipt().find(books) if isinstance(one, Flag)] == amounts
