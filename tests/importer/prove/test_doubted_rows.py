"""An import asks about a doubtful row unless it is proved, and stores a file that needs no question."""

from __future__ import annotations

from decimal import Decimal

from generator.core.values.entry_mark import has_mark
from generator.importer.staging.verdict import GivenFigure
from tests.support.importer.outcomes import errors
from tests.support.importer.sheets import LEDGER, LIST, PLAIN, hint, sheet

REPEATED = (LEDGER, *PLAIN, "10-20|付保洁工资||1600")
CLOSING = "131696.47"
HOUSEHOLDS = (LIST, "组|户主|金额|备注", "一组|田某甲|500|", "二组|罗某乙|350|量完地再说", "二组|冉某丙|420|")


def marks(report) -> list[bool]:
    assert errors(report) == []
    return [has_mark(line) for line in report.placed[0].target.content.decode().splitlines()[-2:]]


def test_a_repeated_entry_is_asked_about_and_the_control_figure_is_offered_first():
    report = sheet(*REPEATED)

    assert errors(report) == ["D6:repeated"]
    assert hint(report).index("--against") < hint(report).index("--row")


def test_a_proof_that_the_file_cannot_hold_is_stored_as_a_mark():
    answer = {"figures": (GivenFigure(Decimal(CLOSING)),)}
    assert marks(sheet(*REPEATED, **answer)) == [False, True]


def test_a_stated_closing_balance_needs_neither_a_question_nor_a_mark():
    assert marks(sheet(*REPEATED, f"|本月结余|{CLOSING}|")) == [False, False]


def test_a_settled_remark_does_not_cover_a_later_one():
    settled = (*HOUSEHOLDS[:2], "一组|田某甲|500|新增 [单独一笔]", *HOUSEHOLDS[3:])

    assert errors(sheet(*settled)) == ["D4:sheet-remarks-unread"]
