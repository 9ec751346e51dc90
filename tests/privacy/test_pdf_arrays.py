"""The numbers with which a PDF describes its fonts are nobody's."""

from __future__ import annotations

import pytest

from generator.privacy.extractors.extract import read_file
from generator.privacy.scan.leak_scanner import LeakScanner
from tests.support.privacy import files

WIDTHS = "256 0 0 327 0 557 471 558 557 555 558 558 0 558 0 0"


@pytest.mark.parametrize(
    ("raw", "expected"),
    [
        (f"/W [0 [1000 {WIDTHS}]]", []),
        (f"99 0 obj [ {WIDTHS} ] endobj", []),
        ("/Note [558 557 555 558 558 0]", ["bank-card"]),
        (f"/W [{WIDTHS} 13912345678]", ["mobile"]),
    ],
)
def test_only_a_long_array_of_short_numbers_is_passed_over(raw, expected):
    content = files.pdf("Invoice 12") + f"\n% {raw}\n".encode()

    leaks = LeakScanner(frozenset()).scan("a.pdf", read_file("a.pdf", content), is_content=False)

    assert [leak.kind for leak in leaks] == expected
