"""A column that gives a row to another village is recognised by its cells."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.readers.two_months import committed, imported, published

OCTOBER = "date,description,income,expense\n2026-10-01,Opening balance,52000,\n"


def ledger(heading: str, first: str, second: str) -> str:
    rows = f"2026-11-05,{first},Hall hire,400,\n2026-11-16,{second},Bridge repair,,130\n"
    return f"date,{heading},description,income,expense\n{rows}"


@pytest.mark.parametrize("read", [committed, imported])
@pytest.mark.parametrize(
    "column",
    [("地点", "柳河", "白杨"), ("所在地", "柳河村", "溪口村"), ("核算单位", "柳河村委会", "白杨村委会")],
)
def test_another_villages_row_is_an_error(tmp_path: Path, read, column):
    _rows, errors = read(tmp_path, OCTOBER, ledger(*column))

    assert ("title-village" if read is committed else "sheet-column-matters") in errors


@pytest.mark.parametrize("read", [committed, imported])
def test_other_places_and_counterparties_are_accepted(tmp_path: Path, read):
    assert read(tmp_path, OCTOBER, ledger("place", "Liuhe", "Market"))[1] == []


def test_a_published_ledger_keeps_its_figures(tmp_path: Path):
    rows, codes = published(tmp_path, OCTOBER, ledger("village", "Liuhe", "Baiyang"))

    assert (codes, rows["结余"]) == (["shown-error"], [52400, 52270])
