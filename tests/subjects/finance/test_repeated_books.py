"""Two tables hold the same money if their names allow it and most of their entries agree."""

from __future__ import annotations

from collections import Counter
from decimal import Decimal

import pytest

from generator.subjects.finance.books import book_named
from generator.subjects.finance.repeated_books import BookFigures, may_be_one_book, repeats
from tests.support.subjects.ledgers import BANK, CASH, COLLECTIVE, COMMITTEE, GROUP_1, GROUP_2, SPECIAL


def book(opening: int | None, days: str, owner: str = COLLECTIVE, account: str = BANK) -> BookFigures:
    """Return a book with an equal entry on each of the ``days``, which are letters."""
    entries = Counter((day, Decimal(50)) for day in days)
    return BookFigures(book_named(owner, account), None if opening is None else Decimal(opening), entries)


@pytest.mark.parametrize(
    ("first", "second", "may_be_one"),
    [
        ((COLLECTIVE, BANK), ("", ""), True),
        ((COLLECTIVE, BANK), (COLLECTIVE, SPECIAL), True),
        ((COLLECTIVE, "基本户"), (COLLECTIVE, SPECIAL), False),
        ((COLLECTIVE, BANK), (COLLECTIVE, CASH), False),
        ((COLLECTIVE, BANK), (COMMITTEE, BANK), False),
        ((GROUP_1, BANK), ("Group 1", BANK), True),
        ((GROUP_1, BANK), ("组级集体", BANK), True),
        ((GROUP_1, BANK), (GROUP_2, BANK), False),
    ],
)
def test_a_missing_or_standard_name_may_mean_a_named_book(
    first: tuple[str, str], second: tuple[str, str], may_be_one: bool
):
    assert may_be_one_book(book_named(*first), book_named(*second)) is may_be_one
    assert may_be_one_book(book_named(*second), book_named(*first)) is may_be_one


@pytest.mark.parametrize(
    ("first", "second", "is_repeated"),
    [
        pytest.param(book(900, "abcd"), book(900, "abcxyz"), True, id="more than half"),
        pytest.param(book(900, "abcd"), book(900, "abxy"), False, id="exactly half"),
        pytest.param(book(None, "abc"), book(None, "abx"), True, id="more than half, no openings"),
        pytest.param(book(None, "abcd"), book(None, "abxy"), False, id="exactly half, no openings"),
        pytest.param(book(900, "a"), book(900, "a"), True, id="one entry and the opening"),
        pytest.param(book(None, "a"), book(None, "a"), False, id="one entry alone"),
        pytest.param(book(900, ""), book(900, "a"), True, id="the opening of one account"),
        pytest.param(book(900, ""), book(900, "", account=CASH), False, id="the openings of two accounts"),
        pytest.param(book(0, ""), book(0, ""), False, id="openings of zero"),
        pytest.param(book(900, "ab"), book(20, "ab"), True, id="another opening"),
        pytest.param(book(900, "ab"), book(20, "ab", account=CASH), False, id="the fees of two accounts"),
        pytest.param(book(900, "ab"), book(None, "ab", account=CASH), True, id="a copy under another name"),
        pytest.param(book(900, "ab", GROUP_1), book(900, "ab", GROUP_2), False, id="two groups"),
    ],
)
def test_a_book_repeats_another_that_has_most_of_its_entries(
    first: BookFigures, second: BookFigures, is_repeated: bool
):
    assert repeats(first, second) is is_repeated
    assert repeats(second, first) is is_repeated
