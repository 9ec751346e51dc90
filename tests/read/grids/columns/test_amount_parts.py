"""A committed list may break its amounts down into parts that add up."""

from __future__ import annotations

import pytest

from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader
from tests.support.counties import sample_config


@pytest.mark.parametrize(
    ("headings", "total", "is_read"),
    [
        ("中央补贴,省级补贴,补贴合计", 390, True),
        ("中央补贴,省级补贴,金额", 390, True),
        ("中央补贴,省级补贴,补贴合计", 400, False),
        ("稻谷补贴,高龄津贴,金额", 390, False),
        ("稻谷补贴,取暖补贴,金额", 390, False),
        ("稻谷补贴中央资金,稻谷补贴省级资金,金额", 390, True),
        ("中央补贴,自筹资金,资金合计", 390, False),
    ],
)
def test_parts_are_left_out_only_if_they_add_up_to_what_was_paid(headings: str, total: int, is_read: bool):
    reader = TableReader(sample_config().catalogue.versions["subsidy"][-1].schema, hides_values=True)
    text = f"稻谷补贴发放表\n姓名,组,{headings}\n岩某温,一组,200,70,270\n玉某香,一组,300,90,{total}\n"

    table, findings = read_csv(text.encode(), "subsidy/2026Q3.csv", reader)

    assert any(finding.is_error for finding in findings) != is_read
    assert not is_read or list(table.column("金额")) == [270, 390]


def test_a_total_of_two_unlisted_subsidies_is_refused():
    reader = TableReader(sample_config().catalogue.versions["subsidy"][-1].schema, hides_values=True)
    text = "姓名,种子补贴,取暖补贴,金额\n岩某温,200,70,270\n玉某香,300,90,390\n"

    _table, findings = read_csv(text.encode(), "subsidy/2026Q3--farmland.csv", reader)

    assert {finding.code for finding in findings if finding.is_error} == {"header-unknown"}
