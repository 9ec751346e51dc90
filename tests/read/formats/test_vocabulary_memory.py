"""A vocabulary lives as long as its process, and is asked about every cell of every village."""

from __future__ import annotations

import sys

from generator.core.values.item import Field, TableSchema
from generator.read.formats.cells.header_names import Vocabulary

CELLS = 10_000


def test_a_vocabulary_does_not_remember_every_cell():
    vocabulary = Vocabulary(TableSchema((Field("金额", "number", {}),)))

    def blocks_after(amounts: range) -> int:
        for amount in amounts:
            vocabulary.field_of("", f"{amount}.50")
        return sys.getallocatedblocks()

    with_full_caches = blocks_after(range(CELLS))

    assert blocks_after(range(CELLS, 2 * CELLS)) - with_full_caches < CELLS / 2
