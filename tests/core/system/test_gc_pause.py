"""Processes look after their memory."""

from __future__ import annotations

import gc
import weakref

import pytest

from generator.core.system.gc_pause import gc_paused


class _Knot:
    def __init__(self) -> None:
        self.own = self


def test_a_reference_cycle_is_gone_after_the_block_and_not_within_it():
    with gc_paused():
        left = weakref.ref(_Knot())
        for _number in range(100_000):
            _Knot.__new__(_Knot).own = []  # would have the collector look, were it not told to wait
        assert left() is not None
    assert left() is None


@pytest.mark.parametrize("is_enabled", [True, False])
def test_the_collector_is_left_as_it_was_found_even_after_trouble(is_enabled: bool):
    was_enabled = gc.isenabled()
    try:
        (gc.enable if is_enabled else gc.disable)()
        with pytest.raises(ValueError, match="trouble"), gc_paused():
            raise ValueError("trouble")
        assert gc.isenabled() is is_enabled
    finally:
        (gc.enable if was_enabled else gc.disable)()
