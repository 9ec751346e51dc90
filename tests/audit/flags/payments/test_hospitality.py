"""Words for guests and meals raise a question."""

from __future__ import annotations

import pytest

from generator.audit.flags.payments.perks import Hospitality
from tests.support.flags.books import books_of
from tests.support.flags.entries import outcomes, paid
from tests.support.flags.officers import parties

CASES = {
    "the example": (paid("03-05,接待上级检查,其他支出,860"), "flag 860"),
    "the payee": (paid("03-05,会议费,会议学习,860") | parties("2026-03-05,,860,聚福酒楼,,"), "flag 860"),
    "meals in a flood": (paid("06-05,防汛抢险人员餐费,其他支出,860"), "gap 860"),
    "drink in a flood": (paid("06-05,防汛物资及烟 酒,其他支出,860"), "flag 860"),
    "longer words": (paid("06-06,接待室桌椅,办公费,860", "06-07,误餐费,其他支出,640"), ""),
    "a remark is not read": (paid("03-05,闸门除锈刷漆,维修养护,1380,包工包料，不管饭，无餐费"), ""),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_words_for_guests_and_meals_raise_a_question(tmp_path, files, expected):
    assert outcomes(Hospitality(), tmp_path, files) == expected


def test_the_example_of_its_page_is_what_it_says(tmp_path):
    [flag] = Hospitality().find(books_of(tmp_path, CASES["the example"][0]))
    assert Hospitality.example.endswith(flag.message)
