"""Rows that share a line of their file are each exported once."""

from __future__ import annotations

import sqlite3
from contextlib import closing
from pathlib import Path

from generator.core.config.county_config import load_config
from generator.render.exports.export_county import export_county
from tests.support.pages.drawing import SmallCounty
from tests.support.sample import AS_OF


def exported(folder: Path, path: str, text: str, query: str) -> list[tuple[object, ...]]:
    county = SmallCounty(folder / "county")
    county.put(path, text)
    export_county(load_config(county.root), folder / "export", "sqlite", as_of=AS_OF)
    with closing(sqlite3.connect(folder / "export/county.sqlite")) as database:
        return database.execute(query).fetchall()


def test_a_statement_is_exported_with_its_computed_totals(tmp_path: Path):
    text = "type,category,amount\nIncome,Rent,80\nIncome,Grants,30\nExpense,Repairs,32\nExpense,Office,4\n"
    query = "SELECT 金额_分 / 100 FROM finance_summary WHERE 金额_分 ORDER BY 1"

    rows = exported(tmp_path, "finance_summary/2026Q3.csv", text, query)

    assert rows == [(4,), (30,), (32,), (36,), (80,), (110,)]


def test_two_entries_on_one_line_appear_once_each_in_the_ledger_view(tmp_path: Path):
    text = (
        "日期,摘要,现金收入,现金支出,现金余额,银行收入,银行支出,银行余额\n"
        "2026-09-01,上月结转,,,1000,,,9000\n"
        "2026-09-05,修水渠,,100,900,,700,8300\n"
    )

    rows = exported(tmp_path, "finance/2026-09.csv", text, "SELECT line, expense FROM ledger ORDER BY 2")

    assert rows == [(3, 100), (3, 700)]
