"""Pauses the garbage collector while a village is built."""

from __future__ import annotations

import gc
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache


@cache
def skip_loaded_objects() -> None:
    """Keep the collector from visiting the modules and schemas loaded so far, which live until the end.

    Only the first call has an effect, because a later one would keep the garbage of earlier builds for ever.
    """
    gc.freeze()


@contextmanager
def gc_paused(*, collects: bool = True) -> Iterator[None]:
    """Collect garbage once after the block instead of repeatedly in it, if it ``collects`` at all.

    A village's records and pages form few cycles, so reference counting frees nearly all of them. The rest is
    in the youngest generation.
    """
    was_enabled = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if collects:
            gc.collect(0)
        if was_enabled:
            gc.enable()
