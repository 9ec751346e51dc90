"""Officers get no festival money."""

from __future__ import annotations

import pytest

from generator.audit.flags.payments.festival_payouts import FestivalPayouts
from tests.support.flags.books import books_of
from tests.support.flags.entries import outcomes, paid
from tests.support.flags.money_tables import pay

DUTY = [f"{post}值班补贴,误工补贴,800" for post in ("主任", "会计", "委员")]
CASES = {
    "the example": (paid(*(f"02-10,{flag}" for flag in DUTY)), "flag 2400"),
    "in the pay table": (paid(*(f"02-10,{flag}" for flag in DUTY)) | {"cadre_pay/2025Q4.csv": pay(24)}, ""),
    "far from a holiday": (paid(*(f"06-29,{flag}" for flag in DUTY)), ""),
    "called so": (paid("02-10,发过节费,其他支出,5000"), "flag 5000"),
    "for the old": (paid("02-10,老人过节费,福利慰问,5000"), ""),
    "monthly": (paid(*[f"0{n}-10,组长补贴,干部报酬,300" for n in range(1, 7)] * 2), ""),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_officers_get_no_festival_money(tmp_path, files, expected):
    assert outcomes(FestivalPayouts(), tmp_path, files) == expected


def test_the_example_of_its_page_is_what_it_says(tmp_path):
    [flag] = FestivalPayouts().find(books_of(tmp_path, CASES["the example"][0]))
    assert FestivalPayouts.example.endswith(flag.message)
