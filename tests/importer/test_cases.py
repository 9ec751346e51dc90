"""Sheets as clerks save them: each becomes exactly what it says, or is told where it cannot."""

from __future__ import annotations

import re

import pytest

from tests.support.importer.cases import CASES, Case
from tests.support.importer.reading import read


@pytest.mark.parametrize("case", CASES, ids=[case.name for case in CASES])
def test_a_sheet_becomes_what_it_says_and_no_message_has_an_unfilled_blank(case: Case):
    reading = read(case.make(), case.file, case.asked(), case.confirmed)

    assert reading.findings == list(case.findings)
    assert reading.tables == {place: list(lines) for place, lines in case.tables.items()}
    assert set(case.skipped) <= set(reading.skipped)
    workbook = reading.understanding
    for cell_finding in [
        *workbook.findings,
        *(finding for draft in workbook.drafts for finding in draft.findings),
    ]:
        words = cell_finding.finding.message + cell_finding.finding.hint
        assert not re.search(r"None|（）|「」|\{|\}", words), words
