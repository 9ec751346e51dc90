"""A statement's column of budgets is an unknown column of amounts."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.read.tables.row_doubts import NOTE
from tests.support.pages.drawing import SmallCounty
from tests.support.readers.two_months import TODAY, log_as_published

PATH = "finance/2026.csv"
STATEMENTS = ["类别,项目,预算数,实际数\n收入,租赁收入,9000,8000\n支出,办公费,700,450\n"]


@pytest.mark.parametrize("statement", STATEMENTS)
def test_a_published_statement_keeps_its_figures_with_a_note(tmp_path: Path, statement):
    county = SmallCounty(tmp_path)
    log_as_published(county, {PATH: statement})

    [record] = county.book(TODAY).checked_village.package.resources

    assert [finding.code for finding in record.findings] == [NOTE]
    assert {8000, 450} <= set(record.table.column("金额"))
