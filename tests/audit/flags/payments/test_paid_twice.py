"""Equal payments of one day are asked about."""

from __future__ import annotations

import pytest

from generator.audit.flags.payments.repeats import PaidTwice
from tests.support.flags.books import books_of
from tests.support.flags.entries import outcomes, paid

PUMP = "03-05,水泵大修,维修养护,1980"
CASES = {
    "the example": (paid(PUMP, PUMP), "flag 1980"),
    "a cent and a category apart": (paid(PUMP, "03-05,水泵 大修,其他支出,1980.01"), "flag 1980"),
    "a remark excuses nothing": (paid(PUMP + ",1 月", PUMP + ",2 月"), "flag 1980"),
    "two periods": (paid(PUMP + ",,,,,2026-01", PUMP + ",,,,,2026-02"), ""),
    "reversed": (paid(PUMP, PUMP, "03-09,冲销,维修养护,-1980"), ""),
    "pairs every month": (paid(*[f"0{n}-05,保洁员工资,环境卫生,800" for n in (1, 2, 3)] * 2), ""),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_equal_payments_of_one_day_are_asked_about(tmp_path, files, expected):
    assert outcomes(PaidTwice(), tmp_path, files) == expected


def test_the_example_of_its_page_is_what_it_says(tmp_path):
    [flag] = PaidTwice().find(books_of(tmp_path, CASES["the example"][0]))
    assert PaidTwice.example.endswith(flag.message)
