"""An entry counts once, in however many files its period is kept."""

from __future__ import annotations

from datetime import date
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


HEADER = "date,description,income,expense\n"
OCTOBER = f"{HEADER}2026-10-01,Opening balance,52000,\n2026-10-08,Rent,8000,\n2026-10-09,Lamps,,20\n"


@pytest.mark.parametrize(
    ("month", "description", "errors"),
    [
        ("11", "Canal repair", [("row-copied", 2)]),
        ("12", "Canal repair", [("row-copied", 2)]),
        ("11", "Canal, east", []),
    ],
)
def test_an_entry_is_in_one_period_only(tmp_path: Path, month: str, description: str, errors):
    county = SmallCounty(tmp_path)
    october = OCTOBER.replace("\n", ",\n").replace("expense,", "expense,remarks")
    county.put("finance/2026-10.csv", f"{october}2026-{month}-02,Canal repair,,3200,Paid later\n")
    county.put(f"finance/2026-{month}.csv", f'{HEADER}2026-{month}-02,"{description}",,3200\n')

    first, second = county.book(date(2027, 1, 5)).items["finance"]

    assert not first.errors
    assert [(error.code, error.place.line) for error in second.errors] == errors


def test_an_entry_that_is_added_to_an_earlier_period_stops_that_file(tmp_path: Path):
    county = SmallCounty(tmp_path)
    county.put("finance/2026-11.csv", f"{HEADER}2026-11-02,Canal repair,,3200\n")
    county.log_as_published("finance/2026-11.csv")
    county.put("finance/2026-10.csv", f"{OCTOBER}2026-11-02,Canal repair,,3200\n")

    october, _november = county.book(date(2027, 1, 5)).items["finance"]

    assert [(error.code, error.place.line) for error in october.errors] == [("row-copied", 5)]
