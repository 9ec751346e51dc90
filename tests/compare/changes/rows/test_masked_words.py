"""Which words a later version of a record has masked, so that no correction quotes them."""

from __future__ import annotations

import pytest

from generator.compare.changes.rows.masked_words import words_masked_between


@pytest.mark.parametrize(
    ("before", "after", "masked"),
    [
        ("付王守田工资", "付某某工资", {"王守田"}),
        ("Paid John Smith", "Paid (name withheld)", {"John Smith"}),
        ("Paid John Smith and Mary Brown", "Paid (name withheld) and Mary Brown", {"John Smith"}),
        ("Paid John Smith", "Paid Mary Brown, tax withheld", set()),
    ],
)
def test_only_the_name_that_a_placeholder_replaced_is_masked(before, after, masked):
    assert words_masked_between({("摘要", before)}, {("摘要", after)}) == masked
