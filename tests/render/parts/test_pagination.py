"""A long list is split into pages by the weight of its entries."""

from __future__ import annotations

from generator.render.parts.pagination import parts_of


def test_a_page_takes_entries_until_it_is_exactly_full():
    entries = [("first", 2), ("second", 3), ("third", 1)]

    assert list(parts_of(entries, most=5)) == [["first", "second"], ["third"]]
