"""The desk's list of changes words the result of the one comparison."""

from __future__ import annotations

from datetime import date
from pathlib import Path

from generator.core.config.county_config import load_config
from generator.core.values.period import Period
from generator.desk.pages.views.compared_tables import ComparedTables, Versions
from generator.desk.pages.views.diff_view import TableChanges, list_changes
from generator.desk.stores.table_location import TablePath
from generator.read.folders.find_files import walk_county
from tests.support.counties import EXAMPLES, county_at

VILLAGE = "content/dong/he"
JANUARY = f"{VILLAGE}/finance/2026-01.csv"
HEADER = "日期,主体,账户,类别,摘要,收入,支出\n"
BANK = "2026-01-01,一组,银行,上月结转,上月结转,9000,\n2026-01-05,一组,银行,杂项甲,付老账,,7800\n"
CASH = "2026-01-01,村集体,现金,上月结转,上月结转,2000,\n2026-01-09,村集体,现金,办公费,买纸,,260\n"
LEDGER = (HEADER + BANK + CASH).encode()


def january(folder: Path, versions: Versions) -> TableChanges:
    root = county_at(folder / "county", EXAMPLES / "good/empty-register")
    (root / JANUARY).parent.mkdir(exist_ok=True)
    (root / JANUARY).write_bytes(LEDGER)
    config = load_config(root)
    village = next(village for village in walk_county(config).villages if village.folder == "dong/he")
    item = config.catalogue.versions["finance"][-1]
    location = TablePath(JANUARY, village, item, Period.parse("2026-01"), "")
    return ComparedTables(config, village, versions, date(2026, 4, 1)).of(location)


def test_another_owner_is_one_change_that_names_both_and_counts_the_money_once(tmp_path: Path):
    given = LEDGER.replace("一组,银行".encode(), "二组,现金".encode())

    changes = january(tmp_path, {JANUARY: (LEDGER, given)})

    assert changes.rows == ()
    assert "一组 → 二组" in changes.notes[0]
    assert "1,200.00" in changes.notes[-1]


def test_rows_that_moved_to_another_file_are_not_removed(tmp_path: Path):
    cash = JANUARY.replace(".csv", "--cash.csv")
    versions = {JANUARY: (LEDGER, (HEADER + BANK).encode()), cash: (None, (HEADER + CASH).encode())}

    changes = january(tmp_path, versions)

    assert changes.rows == ()
    assert "不算更正" in changes.summary


def test_a_submitted_word_changes_the_totals_of_a_table_that_is_not_submitted(tmp_path: Path):
    words = "item,column,word,standard\nfinance,category,杂项甲,归还借款\n".encode()

    totals, amount = january(tmp_path, {f"{VILLAGE}/words.csv": (None, words)}).notes

    assert totals.index("8,060.00") < totals.index("260.00")
    assert "7,800.00" in amount


def subsidy_list(folder: Path) -> TablePath:
    config = load_config(county_at(folder / "county", EXAMPLES / "good/empty-register"))
    village = next(village for village in walk_county(config).villages if village.folder == "dong/he")
    item = config.catalogue.versions["subsidy"][-1]
    return TablePath(
        "content_private/dong/he/subsidy/2026-01.csv", village, item, Period.parse("2026-01"), ""
    )


def test_a_household_that_leaves_a_list_changes_no_other_row(tmp_path: Path):
    before = "编号,户主,金额\n1,冉某戊,150\n2,牟某壬,100\n3,简某丙,80\n".encode()
    after = "编号,户主,金额\n1,牟某壬,100.00\n2,简某丙,95\n".encode()

    changes = list_changes(subsidy_list(tmp_path), before, after)

    assert [(row.kind, row.number) for row in changes.rows] == [("changed", 2), ("removed", 0)]
    assert [column for column, _old, _new in changes.rows[0].cells] == ["金额"]


def test_a_list_that_replaces_an_unreadable_one_is_counted_and_not_compared(tmp_path: Path):
    after = "编号,户主,金额\n1,牟某壬,100\n2,简某丙,95\n".encode()

    changes = list_changes(subsidy_list(tmp_path), b"\xff\x00\xff", after)

    assert (changes.summary, changes.rows) == ("原来的文件读不懂，整份换成这 2 行", ())
