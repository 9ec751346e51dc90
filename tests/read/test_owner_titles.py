"""Which words above a ledger name its owner."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader
from tests.support.counties import county_at

ROWS = "date,description,income\n2026-03-05,Rent,100\n"


def owner(folder: Path, titles: str, *, is_earlier: bool = False) -> str:
    [finance] = (item for item in load_config(county_at(folder)).catalogue.latest() if item.name == "finance")
    reader = TableReader(finance.schema, reads_owner_in_any_title=is_earlier)
    table, _findings = read_csv(f"{titles}\n{ROWS}".encode(), "2026-03.csv", reader)
    assert len(table) == 1
    return table.titles.book.get("主体", "")


@pytest.mark.parametrize(
    "titles",
    ["Approved by: Village Supervisory Committee", "3月收支表\n审批单位：村委会"],
)
def test_a_body_that_signs_or_is_mentioned_is_not_the_owner(tmp_path: Path, titles: str):
    assert owner(tmp_path, titles) == ""


@pytest.mark.parametrize(
    "titles",
    ["Village Committee accounts\nApproved by: Cooperative", "3月收支表\n说明：本表为村委会账目"],
)
def test_the_title_or_a_label_for_the_owner_names_the_owner(tmp_path: Path, titles: str):
    assert owner(tmp_path, titles) == "村委会"


def test_the_reader_of_an_earlier_release_still_takes_a_signer_for_the_owner(tmp_path: Path):
    assert owner(tmp_path, "Approved by: Village Committee", is_earlier=True) == "村委会"
