"""The Python API: what a researcher's program is given, in types that it can reckon with."""

from __future__ import annotations

import warnings
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from generator.api import CountyRecords, RecordsWarning, SetupError, open_county
from tests.support import counties
from tests.support.chinese_sample import chinese_sample
from tests.support.privacy.planted import number
from tests.support.sample import AS_OF, lean_sample

LEDGER = "content/qingxi/qingshi/finance/2026-09.csv"


@pytest.fixture(scope="module")
def county() -> CountyRecords:
    return open_county(chinese_sample())


def test_a_row_has_money_as_decimal_days_as_dates_and_nothing_as_none(county: CountyRecords):
    table = county.table("finance", village="qingshi", period="2026-09")
    row = next(row for row in table if row["收入"] or row["支出"])

    assert (table.village.name, table.item, table.period, table.path) == (
        "青石村",
        "finance",
        "2026-09",
        LEDGER,
    )
    assert isinstance(row["日期"], date)
    assert {type(row["收入"]), type(row["支出"])} == {Decimal, type(None)}
    assert len(list(table)) == len(table) > 1


def test_an_item_is_known_by_its_name_and_by_its_title(county: CountyRecords):
    by_name, by_title = (
        [table.path for table in county.tables(word, period="2026-09")] for word in ("finance", "财务收支")
    )

    assert by_name == by_title
    assert LEDGER in by_name


def test_an_unknown_name_is_an_error_and_no_empty_answer(county: CountyRecords):
    with pytest.raises(KeyError):
        list(county.tables("finances"))
    with pytest.raises(KeyError):
        list(county.tables("finance", village="nowhere"))
    with pytest.raises(LookupError, match="0 张表"):
        county.table("finance", village="qingshi", period="1999-01")


def test_a_folder_that_is_no_county_is_reported(tmp_path: Path):
    with pytest.raises(SetupError):
        open_county(tmp_path)


@pytest.mark.usefixtures("system_tools")
def test_dataframes_sum_to_the_same_cent(county: CountyRecords):
    table = county.table("finance", village="qingshi", period="2026-09")
    total = sum(row["支出"] or Decimal(0) for row in table)

    assert table.to_pandas()["支出"].dropna().sum() == total
    assert table.to_polars()["支出"].sum() == total


@pytest.mark.slow
def test_a_program_checks_and_builds_a_county(tmp_path: Path):
    root = lean_sample(tmp_path / "county", "finance")
    text = (root / LEDGER).read_text(encoding="utf-8")
    (root / LEDGER).write_text(text.replace("2026-09-01", "2026-13-01", 1), encoding="utf-8")
    county = open_county(root)

    (finding,) = [finding for finding in county.check(AS_OF).findings if finding["code"] == "cell-type"]
    report = county.build(AS_OF)

    assert (finding["file"], finding["line"]) == (LEDGER, 2)
    assert county.table("finance", village="qingshi", period="2026-09").findings
    assert report.built > 1
    assert finding in report.errors
    assert (root / "site/qingshi/index.html").is_file()


@pytest.mark.usefixtures("system_tools")
def test_a_table_has_the_findings_of_check_and_warns_where_rows_go_out_in_bulk(tmp_path: Path):
    root = counties.lean(counties.county_at(tmp_path))
    path = root / "content/dong/xi/finance/2026-02.csv"
    *rows, last = path.read_text(encoding="utf-8").splitlines()
    cells = last.split(",")
    cells[rows[0].split(",").index("结余")] = "7.77"
    path.write_text("\n".join((*rows, ",".join(cells), "")), encoding="utf-8")
    county = open_county(root)

    table = county.table("finance", village="xi", period="2026-02")

    reported = [
        finding["code"] for finding in county.check(counties.AS_OF).findings if finding["file"] == table.path
    ]
    assert "running-balance" in reported
    assert sorted(finding.code for finding in table.findings) == sorted(reported)
    assert table.is_held_back
    with pytest.warns(RecordsWarning, match="2026-02.csv 有错") as caught:
        list(county.tables("finance", village="xi"))
    assert caught[0].filename == __file__
    with pytest.warns(RecordsWarning, match="2026-02.csv 有错"):
        table.to_polars()
    path = path.rename(path.with_name("二月.csv"))
    with pytest.warns(RecordsWarning, match="二月.csv 有错"):
        list(open_county(root).tables("finance", village="xi"))
    # A ledger that is named after a book needs its period in its name.
    path.rename(path.with_name("现金.csv"))
    with pytest.warns(RecordsWarning, match="没有读 .*现金.csv"):
        list(open_county(root).tables("finance", village="xi"))


@pytest.mark.parametrize("period", ["2026-9", "2026-09-03"])
def test_a_period_that_no_table_can_have_is_an_error(county: CountyRecords, period: str):
    with pytest.raises(ValueError, match="2026-0"):
        list(county.tables("finance", period=period))


def test_a_check_finds_the_villages_anew(tmp_path: Path):
    root = counties.lean(counties.county_at(tmp_path))
    county = open_county(root)
    assert list(county.tables("finance", village="xi"))
    (root / "content/dong/xi").rename(root / "content/dong/nan")
    counties.changed(root, "content/dong/nan/village.yaml", ("slug: xi", "slug: nan"))

    county.check(counties.AS_OF)

    assert "nan" in county.villages
    assert "xi" not in county.villages
    assert list(county.tables("finance", village="nan"))


@pytest.mark.parametrize("call", ["check", "flags", "build"])
def test_tables_follow_the_schemas_that_the_last_run_used(tmp_path: Path, call: str):
    root = lean_sample(tmp_path, "finance")
    county = open_county(root)
    assert not county.table("finance", village="qingshi", period="2026-09").is_held_back
    rule = "  laws:\n    limits: {rules: [{less: 结余, more: 支出}]}\n"
    schema = root / "schemas/finance.yaml"
    text = schema.read_text("utf-8")
    # A copy's files may be links to the sample's.
    schema.unlink()
    schema.write_text(text.replace("  laws:\n", rule), "utf-8")

    with warnings.catch_warnings():
        warnings.simplefilter("ignore", RecordsWarning)
        getattr(county, call)(AS_OF)

    assert county.table("finance", village="qingshi", period="2026-09").is_held_back


@pytest.mark.parametrize(("item", "period"), [("meeting", "2026"), ("", "2026-09")])
def test_a_period_warns_of_the_tables_within_it_that_are_named_by_their_day(
    county: CountyRecords, item: str, period: str
):
    with pytest.warns(RecordsWarning, match=r"2026-\d\d-\d\d"):
        assert all(table.period == period for table in county.tables(item, village="青石村", period=period))


def test_a_withheld_village_s_errors_of_an_earlier_build_are_not_reported_again(tmp_path: Path):
    root = lean_sample(tmp_path, "finance")
    county, text = open_county(root), (root / LEDGER).read_text("utf-8")
    (root / LEDGER).unlink()
    (root / LEDGER).write_text(text.replace(",90.00,", ",91.00,"), "utf-8")
    assert [error["code"] for error in county.build(AS_OF).errors] == ["running-balance"]
    (root / LEDGER).write_text(text.replace("公厕疏通", f"身份证{number(1)}"), "utf-8")

    report = county.build(AS_OF)

    assert report.errors == report.withheld[0].errors


@pytest.mark.usefixtures("system_tools")
def test_data_frames_can_have_english_columns(county: CountyRecords):
    table = county.table("finance", village="qingshi", period="2026-09")
    expenses = [row["支出"] for row in table]

    assert [row["expense"] for row in table] == expenses
    assert list(table.to_pandas(english=True)["expense"]) == expenses
    assert list(table.to_polars(english=True)["expense"]) == expenses


def test_a_document_s_lists_answer_to_english_names(county: CountyRecords):
    parts = next(county.tables("election", village="qingshi")).parts

    assert parts["candidates"][0]["votes"] == parts["候选人"][0]["得票"]


def test_the_cunwu_package_offers_the_same_objects():
    import cunwu
    from generator import api

    assert [getattr(cunwu, name) for name in cunwu.__all__] == [getattr(api, name) for name in api.__all__]


def test_a_ledger_gives_its_balances_and_its_money_without_openings_or_transfers(tmp_path: Path):
    root = counties.county_at(tmp_path)
    for ledger in (root / "content/dong/xi/finance").iterdir():
        ledger.unlink()
    rows = (
        "date,account,description,category,income,expense",
        "2026-01-01,Bank,Opening balance,,1000,",
        "2026-01-01,Cash,Opening balance,,50,",
        "2026-01-05,Bank,Loan,Borrowed,400,",
        "2026-01-06,Bank,Withdrawal,Internal transfer,,70",
        "2026-01-06,Cash,Withdrawal,Internal transfer,70,",
        "2026-01-09,Cash,Paper,Office costs,,30.50",
    )
    counties.written(root, "content/dong/xi/finance/2026-01.csv", "\n".join(rows))

    table = open_county(root).table("finance", "xi", "2026-01")

    figures = (table.opening_balance, table.money_in, table.money_out, table.closing_balance)
    assert figures == (1050, 400, Decimal("30.50"), Decimal("1419.50"))


def test_a_table_that_is_not_a_ledger_has_no_totals(county: CountyRecords):
    table = next(county.tables("election", "qingshi"))

    assert (table.opening_balance, table.money_in, table.money_out, table.closing_balance) == (None,) * 4


def test_a_row_contains_the_english_names_of_its_columns(county: CountyRecords):
    row = next(iter(county.table("finance", "qingshi", "2026-09")))

    assert "income" in row
    assert "votes" not in row


def test_entries_leave_out_the_totals_and_repr_shows_no_cell(tmp_path: Path):
    table = open_county(counties.county_at(tmp_path)).table("finance_summary", "xi", "2025Q4")

    assert [row["金额"] for row in table.entries()] == [4000, Decimal("12.50"), Decimal("712.50")]
    assert repr(table) == f"<RecordTable {table.path}: 7 rows>"
