"""An entry counts once, in however many files its period is kept."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.pages.answers import text_of
from tests.support.pages.drawing import SmallCounty

pytestmark = pytest.mark.slow

LEDGER = "日期,摘要,账户,收入,支出\n2026-03-10,存款利息,银行,30,\n2026-03-12,报刊,银行,,530\n"


@pytest.mark.parametrize(
    ("old", "new", "error"), [("530", "350", ("row-copied", 2)), ("银行", "现金", ("book-repeated", None))]
)
def test_a_second_file_repeats_no_entry_of_the_same_book(tmp_path: Path, old, new, error):
    county = SmallCounty(tmp_path)
    county.put("finance/2026-03.csv", LEDGER)
    county.put("finance/2026-03--2.csv", LEDGER.replace(old, new))

    first, second = county.book().items["finance"]

    assert not first.errors
    assert [(error.code, error.place.line) for error in second.errors] == [error]
    assert "份）收" not in "".join(text_of(county.site(), "").split())
