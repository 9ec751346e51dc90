"""That a ledger names no categories is no sign of anything."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.audit.flags.payments.repeats import PaidAgain
from tests.support.flags.books import books_of, raised


@pytest.mark.parametrize(("again", "count"), [("冬季修水利用工", 0), ("购买办公打印机", 1)])
def test_an_equal_amount_is_asked_about_only_for_the_same_matter(tmp_path: Path, again: str, count: int):
    text = f"日期,摘要,收入,支出\n,上月结转,9000,\n1月5日,购买办公打印机,,2160\n1月25日,{again},,2160\n"

    books = books_of(tmp_path, {"finance/2026-01.csv": text})

    assert len(raised(PaidAgain(), books)) == count
