"""What people type beside a table stays text in every file that a spreadsheet opens."""

from __future__ import annotations

import csv

import pytest

from generator.core.config.county_config import load_config
from generator.core.git.repository import GitRefusedError
from generator.desk.submissions.posting import Posting
from generator.desk.submissions.privacy_check import reason_of, validate_role
from generator.desk.submissions.submission_message import csv_line
from generator.importer.staging.register_entry import with_line
from generator.read.formats.cells.damaged_text import spreadsheet_text
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader
from tests.support.chinese_sample import chinese_sample
from tests.support.counties import AS_OF

FORMULAS = ("=1+1", "+补记一笔", "@镇农经站 要求改写", "＝合计", "-合计(一组)")


@pytest.mark.parametrize("text", FORMULAS)
def test_the_desk_refuses_a_formula_as_reason_role_or_place(text: str):
    for take in (reason_of, validate_role, lambda place: Posting(AS_OF, None, place).cells()):
        with pytest.raises(GitRefusedError, match="看成公式"):
            take(f" {text}")


def test_a_line_that_reaches_the_register_by_another_road_does_not_break_it():
    schema = load_config(chinese_sample()).catalogue.register.schema
    register = None
    for attempt, text in enumerate(FORMULAS, start=1):
        cells = ("财务收支", "2026-09", str(attempt), "更正", text, text, "", "", "", text, text)
        register = with_line(register, csv_line(cells), schema)

    assert register is not None
    assert list(read_csv(register, "publications.csv", TableReader(schema))[1]) == []
    assert [row[-1] for row in csv.reader(register.decode().splitlines()[1:])] == [f"'{t}" for t in FORMULAS]


@pytest.mark.parametrize(
    ("text", "written"),
    [("-1+1", "'-1+1"), ("-镇里要求", "'-镇里要求"), ("=A1", "'=A1"), ("-12.50", "-12.50"), ("--", "--")],
)
def test_a_report_guards_what_would_be_computed_and_leaves_numbers_and_dashes(text: str, written: str):
    assert spreadsheet_text(text) == written
