"""A committed summary of subsidies may be by group, and its mistakes are reported at their rows."""

from __future__ import annotations

import pytest

from generator.core.values.finding import Finding
from generator.core.values.table import Table
from generator.privacy.scan.admission.named_totals import lists_persons
from generator.read.formats.cells.scheme_titles import scheme_in_title
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader
from tests.support.counties import sample_config


def read(lines: str) -> tuple[Table, list[Finding]]:
    schema = sample_config().catalogue.versions["subsidy_totals"][-1].schema
    content = lines.replace(";", "\n").encode()
    assert not lists_persons(content, schema)
    return read_csv(content, "subsidy/2026Q3.csv", TableReader(schema))


@pytest.mark.parametrize(
    ("title", "scheme"),
    [
        ("清溪镇青石村2026年第三季度耕地地力保护补贴分组汇总表", "耕地地力保护补贴"),
        ("2026年青石村各组高龄津贴汇总", "高龄津贴"),
        ("青石村城乡居民养老金汇总表", "城乡居民养老金"),
        ("黄金村2026年稻谷补贴汇总表", "稻谷补贴"),
        ("青石村2026年农村低保分组汇总表", "农村低保"),
        ("青石村2026年补贴汇总表", ""),
        ("黄金村分组汇总表", ""),
        ("Willow Village grain subsidy by group", "Grain subsidy"),
    ],
)
def test_a_title_names_its_scheme_without_place_and_time(title: str, scheme: str):
    assert scheme_in_title(title) == scheme


@pytest.mark.parametrize(
    ("lines", "scheme"),
    [
        ("青石村稻谷补贴汇总表;组别,户数,金额;一组,10,500;二组,10,500;三组,20,1000", "稻谷补贴"),
        ("Grain subsidy;group,households,amount;Group 1,1,50;Group 2,1,50;Group 3,2,100", "Grain subsidy"),
    ],
)
def test_each_group_gets_the_scheme_in_the_title(lines: str, scheme: str):
    table, findings = read(lines)

    assert (list(table.column("补贴项目")), findings) == ([scheme] * 3, [])


@pytest.mark.parametrize(
    ("rows", "code"),
    [("高龄津贴,10,5oo;稻谷补贴,10,500", "cell-type"), ("高龄津贴,10户,约1,500元", "row-cells")],
)
def test_a_mistyped_amount_is_reported_at_its_row(rows: str, code: str):
    _table, findings = read(f"补贴项目,户数,金额;{rows}")

    assert (2, code) in [(finding.place.line, finding.code) for finding in findings]
