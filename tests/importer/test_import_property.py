"""However a clerk writes a true ledger or list down, it goes in right or is stopped, and is never wrong."""

from __future__ import annotations

import pytest

from tests.support.importer.habits import UNHEARD, USUAL
from tests.support.readers.roads import KINDS, STOPPED, imported, sheets

pytestmark = [pytest.mark.slow, pytest.mark.hypothesis]


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("words", [USUAL, UNHEARD], ids=["usual words", "unheard-of words"])
def test_a_clerk_s_own_wrong_total_or_closing_always_stops_the_import(
    kind: str, words: dict[str, tuple[str, ...]]
):
    count = 20
    mistaken = [
        (seed, sheet) for seed, sheet in sheets(kind, words, 6, count, "mistake") if sheet.is_mistaken
    ]

    assert len(mistaken) > count / 5
    assert [seed for seed, sheet in mistaken if imported(sheet) != STOPPED] == []
