"""Exports of one village: every public row with where it stands, and no list of persons."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from generator.render.exports.export_rows import village_data_rows, village_rows
from generator.render.exports.export_tables import PERIODS, PUBLICATIONS, fixed_tables, item_tables
from tests.support.pages.drawing import SmallCounty, ledger


def rows_of(county: SmallCounty) -> list[tuple[str, dict[str, object]]]:
    village_data = county.book(date(2026, 10, 20))
    tables = item_tables(village_data.config.catalogue)
    by_name = {table.name: table for table in (*fixed_tables(), *tables.values())}
    rows = [*village_rows(village_data.village), *village_data_rows(village_data, tables)]
    return [
        (name, dict(zip([c.name for c in by_name[name].columns], row, strict=True))) for name, row in rows
    ]


def test_a_row_tells_village_period_and_line_and_keeps_every_digit(county: SmallCounty):
    county.put("finance/2026-09.csv", ledger("1,期初,村委会,银行,期初,,,1000.10"))

    (row,) = [row for name, row in rows_of(county) if name == "finance"]

    assert (row["村标识"], row["村代码"], row["村名"]) == ("liuhe", "999801201000", "柳河村")
    assert (row["期间"], row["分表"], row["行号"]) == ("2026-09", "", 2)
    assert row["日期"] == date(2026, 9, 1)
    assert row["结余"] == Decimal("1000.10")
    assert row["收入"] is None


def test_a_table_held_back_has_a_line_among_the_periods_and_no_rows(county: SmallCounty):
    county.put("finance/2026-09.csv", ledger("1,期初,村委会,银行,期初,,,x"))

    rows = rows_of(county)

    assert [row["状态"] for name, row in rows if name == PERIODS] == ["待更正"]
    assert "finance" not in {name for name, _row in rows}


def test_lists_of_persons_are_in_no_table_even_while_displayed(county: SmallCounty):
    county.put_private(
        "subsidy/2026Q3--elderly.csv",
        "编号,组,户主,数量,单位,标准,金额,备注\n001,一组,田某甲,3.00,月,50.00,150.00,\n",
    )
    county.register(
        "补贴发放,2026Q3--elderly,1,公开,民政专干,村务监督委员会,2026-10-12,2026-10-14,2026-10-29,公开栏,"
    )

    rows = rows_of(county)

    assert {name for name, _row in rows} == {"villages", PUBLICATIONS}
    assert "田某甲" not in repr(rows)


def test_a_custom_item_gets_a_table_name_that_is_neither_taken_nor_reserved(county: SmallCounty):
    for name in ("election_1", "sqlite_trees"):
        county.write(f"schemas/{name}.yaml", f"title: {name}\nfields:\n- {{name: 棵数, type: integer}}\n")

    names = [table.name for table in item_tables(county.book().config.catalogue).values()]

    assert len(set(names)) == len(names)
    assert "item_sqlite_trees" in names
