"""However a clerk writes a true ledger or list down, it goes in right or is stopped, and is never wrong."""

from __future__ import annotations

from collections import Counter

import pytest

from tests.support.hypothesis_examples import scaled
from tests.support.importer.habits import UNHEARD, USUAL
from tests.support.readers.roads import KINDS, RIGHT, STOPPED, WRONG, imported, sheets
from tests.support.soak import with_soak

pytestmark = [pytest.mark.slow, pytest.mark.hypothesis]


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("words", [USUAL, UNHEARD], ids=["usual words", "unheard-of words"])
@pytest.mark.parametrize("count", with_soak((20, 400), 400))
def test_a_sound_sheet_is_never_wrong(kind: str, words: dict[str, tuple[str, ...]], count: int):
    assert [seed for seed, sheet in sheets(kind, words, 8, count) if imported(sheet) == WRONG] == []


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("words", [USUAL, UNHEARD], ids=["usual words", "unheard-of words"])
@pytest.mark.parametrize("count", with_soak((20, 400), 400))
def test_a_clerk_s_own_wrong_total_or_closing_always_stops_the_import(
    kind: str, words: dict[str, tuple[str, ...]], count: int
):
    mistaken = [
        (seed, sheet) for seed, sheet in sheets(kind, words, 6, count, "mistake") if sheet.is_mistaken
    ]

    assert len(mistaken) > count / 5
    assert [seed for seed, sheet in mistaken if imported(sheet) != STOPPED] == []


@pytest.mark.soak
@pytest.mark.parametrize("kind", KINDS)
def test_nearly_nine_in_ten_sheets_with_up_to_three_habits_go_in_at_once(kind: str):
    outcomes = Counter(imported(sheet) for _seed, sheet in sheets(kind, USUAL, 3, scaled(400)))

    assert outcomes[WRONG] == 0
    assert outcomes[RIGHT] >= 0.88 * outcomes.total()
