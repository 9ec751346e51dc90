"""A committed sheet is read as well as an imported one: as the truth, or with a question."""

from __future__ import annotations

from random import Random

import pytest

from tests.support.importer.habits import UNHEARD, USUAL
from tests.support.importer.outcomes import put
from tests.support.readers.committing import as_csv, committed, errors_of, flows_of
from tests.support.readers.roads import KINDS, RIGHT, STOPPED, WRONG, imported, record_of, sheets, verdict
from tests.support.readers.saving import WAYS, saved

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


def test_nineteen_in_twenty_ledgers_that_import_takes_are_taken_when_committed():
    count = 40
    taken = [
        sheet for _seed, sheet in sheets("ledger", USUAL, 3, count) if imported(sheet, is_csv=True) == RIGHT
    ]
    records = [(sheet, record_of(sheet)) for sheet in taken]

    assert len(records) > 0.8 * count
    assert sum(verdict(sheet, record) == RIGHT for sheet, record in records) >= 0.95 * len(records)


def test_what_import_writes_is_taken_when_committed_however_it_is_saved_again():
    count = 25
    tried = 0
    for seed, sheet in sheets("ledger", USUAL, 3, count):
        report, chance = put(("表.csv", as_csv(sheet.rows).encode())), Random(seed)
        if report.has_errors:
            continue
        (table,) = report.placed
        record = committed(table.target.content)
        again = saved(
            table.target.content, record.item.schema, "石桥村2026年10月收支", chance.sample(WAYS, 5), chance
        )
        tried += 1

        assert (errors_of(record), verdict(sheet, record)) == ([], RIGHT), seed
        assert flows_of(committed(again)) == flows_of(record), seed
    assert tried > 0.8 * count
