"""Places and sums are recognised in a description, even if they are abbreviated."""

from __future__ import annotations

import pytest

from generator.check.phrases.wording import places_of
from generator.check.phrases.written_sums import sums_in


@pytest.mark.parametrize(("text", "groups"), [("3至5组修路", "345"), ("一、三组修路", "13")])
def test_a_list_or_range_of_groups_names_each_group(text: str, groups: str):
    assert places_of(text) == {("组", number) for number in groups}


@pytest.mark.parametrize(
    ("text", "amount"), [("付3万5千元", 35_000), ("付3万5", 35_000), ("付1万零500元", 10_500)]
)
def test_a_sum_may_mix_digits_and_chinese_units(text: str, amount: int):
    assert sums_in(text) == [amount]
