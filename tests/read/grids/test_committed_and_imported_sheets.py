"""A committed sheet is read as well as an imported one: as the truth, or with a question."""

from __future__ import annotations

import pytest

from tests.support.importer.habits import UNHEARD, USUAL
from tests.support.readers.roads import KINDS, RIGHT, STOPPED, WRONG, record_of, sheets, verdict

pytestmark = pytest.mark.slow

WORDS = pytest.mark.parametrize("words", [USUAL, UNHEARD], ids=["usual words", "unheard-of words"])


@pytest.mark.parametrize("kind", KINDS)
@WORDS
def test_a_committed_sheet_is_never_misread(kind: str, words):
    assert [
        seed for seed, sheet in sheets(kind, words, 8, 40) if verdict(sheet, record_of(sheet)) == WRONG
    ] == []


@pytest.mark.parametrize("kind", KINDS)
@WORDS
def test_a_clerk_s_own_wrong_total_or_closing_never_passes_in_silence(kind: str, words):
    count = 20
    mistaken = [
        (seed, sheet) for seed, sheet in sheets(kind, words, 6, count, "mistake") if sheet.is_mistaken
    ]

    assert len(mistaken) > count / 5
    for seed, sheet in mistaken:
        record = record_of(sheet)
        # Under an unknown word, a sum in a note may be anything: the clerk is told that it was not checked.
        is_told = words is UNHEARD and any(finding.code == "line-unread" for finding in record.findings)
        assert verdict(sheet, record) in ((STOPPED, RIGHT) if is_told else (STOPPED,)), seed
