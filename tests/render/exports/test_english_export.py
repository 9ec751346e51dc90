"""An export follows the county's language, whatever the language of its files or its user."""

from __future__ import annotations

import csv
import json
import re
import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager
from datetime import date
from pathlib import Path

import frictionless
import pytest

from generator.audit.query_lines import QUERY_LINES
from generator.core.config.county_config import load_config
from generator.core.config.translations import load_language
from generator.core.language.translate import user_reads
from generator.publish.builder.portal.county_downloads import write_downloads
from generator.render.exports.export_county import export_county
from generator.render.exports.export_tables import item_tables
from tests.support.cli import chinese_in
from tests.support.counties import sample_config
from tests.support.english_county import (
    AUTHOR,
    CLASSIFIED_LEDGER,
    VILLAGE,
    EnglishCounty,
    county_with_records,
)
from tests.support.sample import tree

pytestmark = pytest.mark.slow

AS_OF = date(2026, 12, 20)
CHINESE_LEDGER = """\
日期,摘要,类别,收入,支出
2026-11-02,Orchard lease,租赁收入,700,
2026-11-03,Gravel,工程建设,,4000
2026-11-05,Cement,工程建设,,3000
2026-11-20,Pump,维修养护,,6000
2026-11-21,Wages,干部报酬,,9000
"""


def exported(root: Path, target: Path, form: str) -> Path:
    export_county(load_config(root), target, form, as_of=AS_OF, query_lines=QUERY_LINES)
    return target


def ask(folder: Path, query: str) -> list[tuple[object, ...]]:
    with closing(sqlite3.connect(folder / "county.sqlite")) as database:
        return database.execute(query).fetchall()


@contextmanager
def as_chinese(county: EnglishCounty) -> Iterator[Path]:
    path = county.root / "site_config/county.yaml"
    settings = path.read_text("utf-8")
    path.write_text(re.sub("(?m)^language:.*", "language: zh-Hans", settings), "utf-8")
    try:
        yield county.root
    finally:
        path.write_text(settings, "utf-8")


@pytest.fixture(scope="module")
def county(tmp_path_factory: pytest.TempPathFactory) -> EnglishCounty:
    """Return a county whose village has ledgers in both languages, and a corrected one among them."""
    county = county_with_records(tmp_path_factory.mktemp("export"))
    county.write(f"{VILLAGE}/finance/2026-11.csv", CHINESE_LEDGER)
    posted = ("--posted-from", "2026-11-01", "--posted-to", "2026-11-16")
    county.run("register", "qingshi", "finance", "2026-10", *posted)
    county.git("add", "--all")
    county.git("commit", "-m", "Add November")
    county.run("build", "--workers", "1")
    county.run("publish", "../www")
    county.write(f"{VILLAGE}/finance/2026-10.csv", CLASSIFIED_LEDGER.replace("Construction", "Office costs"))
    county.git("commit", "--all", *AUTHOR, "-m", "Fix\n\nCorrection-Reason: Wrong category")
    return county


@pytest.fixture(scope="module")
def database(county: EnglishCounty) -> Path:
    return exported(county.root, county.root.parent / "sqlite", "sqlite")


@pytest.fixture(scope="module")
def chinese_database(county: EnglishCounty) -> Path:
    with as_chinese(county) as root:
        return exported(root, root.parent / "chinese", "sqlite")


def test_files_in_both_languages_give_one_table_with_one_column_for_each_field(
    county: EnglishCounty, tmp_path: Path
):
    text = (exported(county.root, tmp_path / "csv", "csv") / "finance.csv").read_text("utf-8-sig")
    rows = list(csv.DictReader(text.splitlines()))

    assert text.partition("\n")[0] == (
        "village,village_code,village_name,period,slug,line,number,date,voucher_number,description,entity,"
        "account,category,income,expense,balance,remarks,belongs_to,resolution,for_the_period,"
        "attached_receipts,position"
    )
    assert [row["income"] for row in rows if row["category"] == "Rental income"] == ["8000.00", "700.00"]


def test_the_database_and_its_queries_and_metadata_have_no_chinese(database: Path):
    with closing(sqlite3.connect(database / "county.sqlite")) as connection:
        texts = list(connection.iterdump())
    texts += [path.read_text("utf-8") for path in database.glob("*.sql")]
    texts.append(str(json.loads((database / "metadata.json").read_bytes())))

    assert [text for text in texts if chinese_in(text)] == []


def test_the_views_name_corrected_columns_and_choices_in_english(database: Path):
    query = "SELECT description, field, old, new FROM ledger JOIN changes USING (village, row_id)"

    assert ask(database, query) == [("Canal repair", "category", "Construction", "Office costs")]
    assert ask(database, "SELECT sum(expense_fen) FROM finance WHERE period = '2026-10'") == [(321000,)]


@pytest.mark.parametrize(
    ("name", "column", "expected"),
    [
        ("round_sums", 3, ["Pump"]),
        ("split_spending", 5, ["7000.00"]),
        ("late_corrections", 7, ["Wrong category"]),
        ("shared_payees", 0, []),
    ],
)
def test_a_saved_query_finds_the_same_in_both_languages(
    database: Path, chinese_database: Path, name: str, column: int, expected: list[str]
):
    for folder in (database, chinese_database):
        assert [row[column] for row in ask(folder, (folder / f"{name}.sql").read_text("utf-8"))] == expected


def test_the_data_package_is_english_and_passes_stock_frictionless(county: EnglishCounty, tmp_path: Path):
    descriptor = exported(county.root, tmp_path / "package", "datapackage") / "datapackage.json"

    assert frictionless.validate(str(descriptor)).valid
    assert chinese_in(descriptor.read_text("utf-8")) == []


def test_a_chinese_county_s_export_is_the_same_for_an_english_user(
    county: EnglishCounty, chinese_database: Path, tmp_path: Path
):
    with as_chinese(county) as root, user_reads(load_language(root, "en")):
        exported(root, tmp_path / "sqlite", "sqlite")

    assert tree(tmp_path / "sqlite") == tree(chinese_database)
    assert ask(chinese_database, "SELECT 类别, 支出_分 FROM finance WHERE 摘要 = 'Pump'") == [
        ("维修养护", 600000)
    ]


def test_the_site_s_downloads_follow_the_site_and_have_english_copies(county: EnglishCounty, tmp_path: Path):
    downloads = write_downloads(load_config(county.root), tmp_path, tmp_path / "work", AS_OF)

    assert {file.name for file in downloads.files} == {
        "county.sqlite",
        "county.zip",
        "county.en.sqlite",
        "county.en.zip",
    }
    assert ask(tmp_path / "downloads", "SELECT 村名 FROM villages WHERE 标识 = 'qingshi'") == [("Qingshi",)]


def test_a_record_s_column_gives_way_to_the_export_s_own_of_the_same_name():
    table = item_tables(sample_config().catalogue, "en")["finance_summary", ""]
    names = {column.original: column.name for column in table.columns}

    assert (names["行号"], names["行次"]) == ("line", "line_in_table")
