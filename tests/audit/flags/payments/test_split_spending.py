"""Parts under the line are added up."""

from __future__ import annotations

import pytest

from generator.audit.flags.payments.split_spending import SplitSpending
from tests.support.flags.books import books_of
from tests.support.flags.entries import decided, outcomes, paid
from tests.support.flags.officers import parties
from tests.support.flags.registers import meeting

TILES = [f"03-0{n},购广场地砖,公益事业,{9950 - 150 * n}" for n in (1, 3, 5)]
UNLIKE = paid("03-01,围墙,维修养护,4800", "03-02,水泵,维修养护,4700")
CASES = {
    "the example": (paid(*TILES), "flag 28500"),
    "called wages": (paid(*(entry.replace("购广场地砖", "护栏民工工资") for entry in TILES)), "flag 28500"),
    "unrelated": (UNLIKE, ""),
    "one payee": (
        UNLIKE | parties("2026-03-01,,4800,兴旺建材,,", "2026-03-02,,4700,兴旺建材有限公司,,"),
        "flag 9500",
    ),
    "decided": (
        paid(*(entry + ",,,,2026-02-10" for entry in TILES)) | decided("2026-02-10", "同意,,30000"),
        "",
    ),
    "a meeting speaks of it": (paid(*TILES) | meeting("2026-02-10", "广场铺地砖", "同意。"), "gap 28500"),
    "monthly wages": (paid(*(f"0{n}-25,保洁,环境卫生,9000" for n in (1, 2, 3))), ""),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_parts_under_the_line_are_added_up(tmp_path, files, expected):
    assert outcomes(SplitSpending(), tmp_path, files) == expected


def test_the_example_of_its_page_is_what_it_says(tmp_path):
    [flag] = SplitSpending().find(books_of(tmp_path, CASES["the example"][0]))
    assert SplitSpending.example.endswith(flag.message)
