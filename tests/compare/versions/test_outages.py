"""What a village lacks while its lists cannot be fetched changes nothing that a correction is made from."""

from __future__ import annotations

from datetime import date

import pytest

from generator.compare.versions.logged_lines import LoggedLine
from generator.compare.versions.unreached_lists import without_outages

LIST = "subsidy/2026Q1.sealed.yaml"


@pytest.mark.parametrize(
    ("before", "meanwhile"),
    [
        ("money=0/0/1", "state=missing,money=0/0/1"),
        ("state=cut", "state=missing"),
        ("state=held", "state=closed,money=0/0/1"),
        ("money=0/0/1", "state=held"),
        ("unsealed=yes", ""),
        ("receipts=1/a", "receipts=3/b"),
    ],
)
def test_a_loss_counts_from_the_line_that_confirms_it(before: str, meanwhile: str):
    log = [
        {".": "setup=a", LIST: before},
        {".": "setup=a,unreached=yes", LIST: meanwhile},
        {},
        {".": "setup=a"},
    ]

    lines = without_outages([LoggedLine(1, date.min, date.min, shown=shown) for shown in log])

    assert [line.shown[LIST] for line in lines] == [before, before, before, meanwhile]
