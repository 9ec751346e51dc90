"""A cell with a line break cannot pass for a line of a report."""

from __future__ import annotations

import sys
from pathlib import Path

import pytest

from generator.core.language.report_lines import report_text, with_continuations
from tests.support.git.first_records import LEDGER, VILLAGE, NewCounty

FILE = f"{VILLAGE}/finance/2026-08.csv"
FORGED = "金额没有变化"


def test_no_character_breaks_a_line_of_a_report():
    every_character = "".join(map(chr, range(sys.maxunicode + 1)))

    assert len(report_text([every_character, "next"]).splitlines()) == 2


def test_only_the_indented_lines_of_a_finding_stay_apart():
    text = with_continuations("“a\r\nb” is unknown\n    (1) a proposal")

    assert text.splitlines() == ["“a\\nb” is unknown", "    (1) a proposal"]


@pytest.mark.slow
@pytest.mark.parametrize("command", [("diff", "HEAD~1", "HEAD"), ("log", FILE, "2")])
def test_a_report_prints_the_cell_on_one_line(tmp_path: Path, command: tuple[str, ...]):
    county = NewCounty(tmp_path)
    county.write(FILE, LEDGER)
    county.commit()
    county.write(FILE, LEDGER.replace("路灯电费,,300", f'"路灯电费\n{FORGED}",,200'))
    county.commit()

    quoting = [line for line in county.run(*command).splitlines() if FORGED in line]

    assert quoting
    assert all(f"路灯电费\\n{FORGED}" in line for line in quoting)
