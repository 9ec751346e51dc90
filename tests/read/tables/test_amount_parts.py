"""A committed list whose amount is the sum of several columns."""

from __future__ import annotations

import pytest

from generator.read.tables.csv_file import read_as_shown, read_csv
from generator.read.tables.table_reader import TableReader
from tests.support.counties import sample_config


@pytest.mark.parametrize(
    "headings", ["第三季度补贴,第四季度补贴,合计", "第三季度补贴,第四季度补贴,金额", "Q3金额,Q4金额,合计"]
)
def test_a_sum_of_two_quarters_is_refused_unless_it_is_already_published(headings: str):
    reader = TableReader(sample_config().catalogue.versions["subsidy"][-1].schema)
    content = f"姓名,{headings}\n田某甲,100,200,300\n".encode()

    _table, findings = read_csv(content, "2026Q4--elderly.csv", reader, None)
    published, notes = read_as_shown(content, "2026Q4--elderly.csv", reader, None)

    assert "header-unknown" in [finding.code for finding in findings if finding.is_error]
    assert list(published.column("金额")) == [300]
    assert not any(note.is_error for note in notes)
