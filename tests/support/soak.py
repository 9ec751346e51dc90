"""Further seeds of a model, which only `make soak` runs."""

from __future__ import annotations

from collections.abc import Collection

import pytest


def with_soak(cases: Collection[object], *further: object) -> list[object]:
    """Return ``cases`` for ``parametrize``; those named as ``further`` repeat what another case shows."""
    assert set(further) < set(cases)
    return [pytest.param(case, marks=pytest.mark.soak) if case in further else case for case in cases]
