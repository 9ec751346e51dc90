"""Further cases of a test, which only `make soak` runs."""

from __future__ import annotations

from collections.abc import Collection
from itertools import cycle

import pytest


def with_soak(cases: Collection[object], *further: object) -> list[object]:
    """Return ``cases`` for ``parametrize``; those named as ``further`` repeat what another case shows."""
    assert set(further) < set(cases)
    return [pytest.param(case, marks=pytest.mark.soak) if case in further else case for case in cases]


def in_turn(cases: Collection[object], modes: Collection[object], *further: object) -> list[object]:
    """Return every case in every mode; the tiers take the modes in turn, and leave out ``further``."""
    chosen = list(zip((case for case in cases if case not in further), cycle(modes)))
    pairs = [(case, mode) for case in cases for mode in modes]
    return [pytest.param(*pair, marks=() if pair in chosen else pytest.mark.soak) for pair in pairs]
