"""A new row continues an old one only on evidence, whatever the caller knows about the rows."""

from __future__ import annotations

import pytest

from generator.core.values.item import Field
from generator.read.tables.pair_rows import KnownRow, pair_rows

FIELDS = [Field(role, "string", {}, role=role) for role in ("date", "lead", "expense")]


def rows(*lines: str) -> dict[int, KnownRow]:
    """Return the rows of lines that have a number, which may be empty, and three cells."""
    split = (line.split(",") for line in lines)
    return {index: KnownRow(tuple(cells), number) for index, (number, *cells) in enumerate(split)}


@pytest.mark.parametrize(
    ("old", "new", "pairs"),
    [
        ([",3,Power,40", ",9,Gravel,70"], [",9,Gravel,70", ",20,Power,55"], {0: 1}),
        ([",3,Power,40", ",9,Gravel,70"], [",9,Gravel,70", ",20,Power,40"], {0: 1, 1: 0}),
        (["1,3,Power,40", "2,9,Gravel,70"], ["3,3,Water,40", "2,9,Gravel,70"], {1: 1}),
        (["1,3,Power,40"], ["1,1,Gravel,70", "2,3,Water,55"], {1: 0}),
    ],
    ids=["a description alone", "a new date", "a kept numbering", "a shifted number"],
)
def test_rows_are_paired_if_half_of_the_evidence_agrees(old, new, pairs):
    assert pair_rows(FIELDS, rows(*old), rows(*new)) == pairs
