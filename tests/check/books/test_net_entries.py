"""A reversal is subtracted from the entry that it undoes."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.check.books.village_books import Books
from tests.support.flags.books import books_of

OPENING = """日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,关联
2026-07-01,,期初,村集体,银行,期初,,,9000,
2026-07-01,,期初,村委会,银行,期初,,,9000,
"""


def july(root: Path, *rows: str) -> Books:
    return books_of(root, {"finance/2026-07.csv": OPENING + "\n".join(rows) + "\n"})


def net_amounts(root: Path, *rows: str) -> list[str]:
    return [f"{entry.entity} {entry.amount:.0f}" for entry in july(root, *rows).ledger.net_entries]


@pytest.mark.parametrize(
    ("entity", "expected"), [("村集体", ["村集体 0"]), ("村委会", ["村集体 800", "村委会 -800"])]
)
def test_a_reversal_cancels_an_equal_payment_of_its_own_entity_only(tmp_path: Path, entity, expected):
    payment = "2026-07-05,记-001,修水渠,村集体,银行,维修养护,,800,,"
    reversal = f"2026-07-09,记-002,冲销修水渠,{entity},银行,维修养护,,-800,,"

    assert net_amounts(tmp_path, payment, reversal) == expected


def test_a_voucher_number_that_two_entities_use_means_the_entity_of_the_reversal(tmp_path: Path):
    amounts = net_amounts(
        tmp_path,
        "2026-07-05,记-001,修水渠,村集体,银行,维修养护,,800,,",
        "2026-07-06,记-001,修路灯,村委会,银行,维修养护,,800,,",
        "2026-07-09,记-002,冲销,村委会,银行,维修养护,,-800,,凭证 记-001",
    )

    assert amounts == ["村集体 800", "村委会 0"]


def test_a_reversal_ignores_an_equal_payment_of_another_entity(tmp_path: Path):
    books = july(
        tmp_path,
        "2026-07-05,记-001,修水渠,村集体,银行,维修养护,,800,,",
        "2026-07-06,记-002,修路灯,村委会,银行,维修养护,,800,,",
        "2026-07-09,记-003,冲销,村集体,银行,维修养护,,-800,,",
    )
    payment = books.ledger.entries[0]

    (refund,) = books.ledger.refunds

    assert refund.of is payment
    assert refund.is_sure
