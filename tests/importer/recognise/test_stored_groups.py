"""An import keeps a group's whole name, unless it repeats a table that is stored under the short one."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.importer.import_options import ImportOptions
from generator.importer.import_results import ImportReport
from generator.importer.import_tables import import_tables
from generator.importer.staging.import_target import ImportState
from tests.support.importer.outcomes import errors
from tests.support.pages.drawing import SmallCounty

OCTOBER = "柳河村{}2026年10月收支明细\n日期,摘要,收入,支出\n10-1,上月结转,6400,\n10-9,收鱼塘租金,900,\n"
LIST = "柳河村{}2026年第四季度耕地地力保护补贴公示表\n序号,户主,金额\n1,向某甲,300\n2,田某乙,410\n"


def put(root: Path, *sheets: str) -> ImportReport:
    files = [(f"表{number}.csv", text.encode()) for number, text in enumerate(sheets)]
    return import_tables(files, load_config(root), ImportOptions(), date(2026, 12, 18))


@pytest.fixture
def root(tmp_path: Path) -> Path:
    return SmallCounty(tmp_path).root


def test_two_groups_with_one_number_are_two_books(root: Path):
    report = put(root, OCTOBER.format("东三组"), OCTOBER.format("西三组").replace("6400", "350"))

    assert errors(report) == []
    assert {row["主体"]: row["结余"] for row in report.placed[0].rows()} == {
        "东三组": "7300.00",
        "西三组": "1250.00",
    }


@pytest.mark.parametrize("sheets", [(OCTOBER,), (LIST,)], ids=["opened", "list"])
def test_a_table_that_is_stored_under_the_short_name_is_recognised(root: Path, sheets: tuple[str, ...]):
    for sheet in sheets:
        assert errors(put(root, sheet.format("三组"))) == []

    report = put(root, sheets[-1].format("东三组"))

    assert errors(report) == []
    assert [table.state for table in report.placed] == [ImportState.SAME]


def test_another_group_does_not_take_the_stored_name(root: Path):
    put(root, OCTOBER.format("三组"))

    (table,) = put(root, OCTOBER.format("西三组").replace("6400", "350").replace("900", "45")).placed

    assert {record.cells["主体"] for record in table.draft.records} == {"西三组"}
    assert table.state == ImportState.HELD
