"""Records that version 0.4.0 published correctly stay online, and none gains a logged warning."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest

from generator.check.derived_cells import complete_as_shown
from generator.core.values.conflict_markers import without_markers
from generator.read.folders.find_files import walk_county
from generator.read.tables.csv_file import read_as_shown, read_csv
from generator.read.tables.table_reader import TableReader
from tests.support.counties import sample_config
from tests.support.pages.drawing import SmallCounty

HEADER = "日期,摘要,收入,支出,余额"
FILE = "finance/2026-11.csv"


def ledger(headings: str, cells: str) -> bytes:
    return f"{HEADER},{headings}\n2026-11-02,收租金,500,,1500,{cells}\n".encode()


def reader() -> TableReader:
    return TableReader(sample_config().catalogue.versions["finance"][-1].schema)


@pytest.mark.parametrize(
    "headings", ["现金余额,银行余额", "现金收入,现金支出,现金余额,银行收入,银行支出,银行余额"]
)
def test_unused_columns_for_cash_and_bank_are_ignored(headings: str):
    table, findings = read_csv(ledger(headings, "," * headings.count(",")), FILE, reader())

    assert (table.keys(("收入", "结余")), findings) == ([(500, 1500)], [])


def test_a_column_far_to_the_right_is_read():
    gap = "," * 300

    table, findings = read_csv(ledger(f"{gap}备注", f"{gap}鱼塘"), FILE, reader())

    assert (list(table.column("备注")), findings) == (["鱼塘"], [])


def test_a_conflict_marker_in_a_cell_is_only_a_note_once_published():
    content = ledger("备注", '"鱼塘\n=======\n果园"')

    published = read_as_shown(content, FILE, reader(), walk_county(sample_config()).villages[0])

    assert [finding.code for finding in read_csv(content, FILE, reader())[1]] == ["row-unmerged"]
    assert published is not None
    assert (list(published[0].column("收入")), [finding.code for finding in published[1]]) == (
        [500],
        ["shown-error"],
    )


def test_an_article_after_a_conflict_marker_is_kept():
    assert without_markers(">>>>>>> main\r>>>>>>> 第二条 拴狗。") == "\n第二条 拴狗。"


@pytest.mark.parametrize(
    ("files", "notes"),
    [
        ({"2026-11": ["现金", "银行"]}, ["shown-doubt"]),
        ({"2026-11": ["现金"], "2026-11--2": ["银行"]}, ["shown-error", "shown-error"]),
    ],
)
def test_a_possible_transfer_is_logged_only_if_it_was_asked_about_before(tmp_path: Path, files, notes):
    rows = {"现金": "2026-11-06,周转,300,,2300,现金\n", "银行": "2026-11-06,划出,,300,4700,银行\n"}
    county = SmallCounty(tmp_path)
    for name, accounts in files.items():
        county.put(f"finance/{name}.csv", f"{HEADER},账户\n" + "".join(rows[account] for account in accounts))
    ledgers = [replace(resource, findings=()) for resource in county.book(date(2027, 1, 15)).items["finance"]]

    published = complete_as_shown(ledgers, lambda _item: frozenset())

    assert [finding.code for resource, _amounts in published for finding in resource.findings] == notes
