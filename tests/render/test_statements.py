"""Statements: accounting entities side by side."""

from __future__ import annotations

from tests.support.pages.drawing import page_at
from tests.support.pages.parsing import Parsed


def test_a_quarter_stands_in_one_line_for_each_kind_of_money(sites):
    page = Parsed(page_at(sites["qingshi"], "finance_summary/2026Q3/").content)

    rows = [row for row in page.rows() if row]
    assert ["38,652.88", "663,897.79", "12,305.88"] in rows
    assert ["", "24,400.00", "2,600.00"] in rows
    assert {"银行", "发包收入", "合计"} <= set(page.texts("th"))
    assert page.values("scope").count("rowgroup") == 4
