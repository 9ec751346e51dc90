"""Pages show neither a clerk's answers nor the Chinese punctuation that readers put between English words."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.compare.changes.rows.file_diff import compare_versions
from generator.compare.changes.rows.redaction import with_texts
from generator.core.language.narrow_marks import with_narrow_marks
from generator.core.values.entry_mark import without_mark
from generator.read.record_path import parse_record_path
from tests.support.counties import sample_config
from tests.support.pages.drawing import SmallCounty, draw

LEDGER = """\
date,description,income,expense,remarks
2026-09-03,Stall,100,,
2026-09-04,Hall,50,,
2026-09-30,Old mill,150,,[separate entry] paid in cash
"""
ELECTION = "notes: {Place: [Hall, School]}\ncandidates: [{name: Zhou Jia, post: Chair, votes: 421}]\n"


@pytest.fixture
def county(tmp_path: Path) -> SmallCounty:
    return SmallCounty(tmp_path)


def test_an_answer_is_in_no_page_or_file_and_stays_in_the_digested_record(county: SmallCounty):
    county.put("finance/2026-09.csv", LEDGER)

    village = county.book()
    site = draw(village)

    texts = [*map(repr, site.pages), *(file.content.decode(errors="replace") for file in site.files)]
    assert any("paid in cash" in text for text in texts)
    assert not any("separate entry" in text for text in texts)
    [ledger] = village.items["finance"]
    assert ledger.digested.table.texts["备注"][2] == "[separate entry] paid in cash"
    assert not ledger.is_masked


def test_a_correction_does_not_quote_an_answer():
    subject = parse_record_path("content/qingxi/qingshi/finance/2026-09.csv", sample_config())
    edited = LEDGER.replace("Hall,50,,", "Barn,50,,[separate entry]")
    changes = compare_versions(LEDGER.encode(), edited.encode(), subject)

    [table] = with_texts(changes, without_mark).tables

    [row] = table.entered.changed
    assert [(cell.before, cell.after) for cell in row.cells] == [("Hall", "Barn")]
    assert "[separate entry]" not in row.after.cells


def test_english_values_get_english_punctuation_and_keep_their_digest(county: SmallCounty):
    county.put("election/2026-09-20.yaml", ELECTION)

    [election] = county.book().items["election"]

    assert ["Place: Hall; School"] in map(list, election.table.values.values())
    assert ["Place：Hall；School"] in map(list, election.digested.table.texts.values())


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("Informal：2；Blank：1", "Informal: 2; Blank: 1"),
        ("废票：2\nBlank：1", "废票：2\nBlank: 1"),
        ("1、2", "1、2"),
    ],
)
def test_only_a_line_of_english_words_gets_narrow_marks(text: str, shown: str):
    assert with_narrow_marks(text) == shown
