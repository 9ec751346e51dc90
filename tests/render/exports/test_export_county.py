"""Exporting: the sample county in each format, opened by what its readers will open it with."""

from __future__ import annotations

import csv
import sqlite3
import sys
from decimal import Decimal
from pathlib import Path

import pytest

from generator.audit.query_lines import QUERY_LINES
from generator.core.config.county_config import load_config
from generator.core.values.finding import SetupError
from generator.render.exports.export_county import FORMATS, ExportResult, export_county
from generator.render.exports.sqlite_export import NAME
from tests.support.chinese_sample import chinese_sample
from tests.support.pages.drawing import SmallCounty, ledger
from tests.support.sample import AS_OF, ROOT, lean_sample

pytestmark = pytest.mark.slow


def exported(target: Path, form: str, root: Path | None = None) -> ExportResult:
    return export_county(
        load_config(root or chinese_sample()), target, form, as_of=AS_OF, query_lines=QUERY_LINES
    )


@pytest.fixture(scope="module")
def formats(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a folder with the sample county in the formats that need nothing more."""
    folder = tmp_path_factory.mktemp("exports")
    for form in FORMATS[:3]:
        exported(folder / form, form)
    return folder


def ask(folder: Path, question: str) -> list[tuple[object, ...]]:
    with sqlite3.connect(f"file:{folder / NAME}?mode=ro", uri=True) as database:
        return database.execute(question).fetchall()


def test_money_is_exact_as_text_and_adds_up_in_fen(formats: Path):
    where = "村标识 = 'qingshi' AND 期间 = '2026-09'"
    path = ROOT / "content/qingxi/qingshi/finance/2026-09.csv"
    with path.open(encoding="utf-8-sig", newline="") as file:
        committed = [row["支出"] for row in csv.DictReader(file)]

    spent = [row[0] or "" for row in ask(formats / "sqlite", f"SELECT 支出 FROM finance WHERE {where}")]
    ((total,),) = ask(formats / "sqlite", f"SELECT sum(支出_分) FROM finance WHERE {where}")

    assert spent == committed
    assert total == sum(Decimal(text or 0) for text in committed) * 100


def test_every_table_that_is_there_is_explained(formats: Path):
    tables = {
        row[0] for row in ask(formats / "sqlite", "SELECT name FROM sqlite_master WHERE type = 'table'")
    }

    assert {row[0] for row in ask(formats / "sqlite", "SELECT 表 FROM tables")} == tables
    assert {path.stem for path in (formats / "csv").glob("*.csv")} == tables


def test_no_name_of_a_list_of_persons_is_in_any_export(formats: Path):
    names = set()
    for path in sorted((chinese_sample() / "content_private").rglob("*.csv")):
        with path.open(encoding="utf-8-sig", newline="") as file:
            names |= {row["户主"] for row in csv.DictReader(file) if row.get("户主")}
    assert len(names) > 50

    written = [path for path in formats.rglob("*") if path.is_file()]
    for content in (path.read_bytes() for path in written):
        assert [name for name in names if name.encode() in content] == []
    assert not {"subsidy", "welfare_list"} & {path.stem for path in written}


def test_a_village_whose_records_show_a_number_of_a_person_is_left_out_and_named(tmp_path: Path):
    root = lean_sample(tmp_path / "county", "finance", villages=("qingxi/qingshi", "qingxi/zhuyuan"))
    mobile = "139" + "0" * 4 + "1234"
    path = root / "content/qingxi/zhuyuan/finance/2026-08.csv"
    path.write_text(path.read_text(encoding="utf-8").replace("收", f"收{mobile}", 1), encoding="utf-8")

    done = exported(tmp_path / "out", "csv", root)

    assert done.withheld == ["竹园村"]
    assert not [p for p in (tmp_path / "out").iterdir() if mobile.encode() in p.read_bytes()]


def test_a_folder_with_something_in_it_is_left_as_it_is(tmp_path: Path):
    (tmp_path / "note.txt").write_text("x")

    with pytest.raises(SetupError):
        exported(tmp_path, "csv")
    assert [path.name for path in tmp_path.iterdir()] == ["note.txt"]


def test_without_pyarrow_parquet_is_one_clear_error_and_nothing_is_left(tmp_path: Path, monkeypatch):
    monkeypatch.setitem(sys.modules, "pyarrow", None)

    with pytest.raises(SetupError, match="pyarrow"):
        exported(tmp_path / "out", "parquet")
    assert list(tmp_path.iterdir()) == []


@pytest.mark.usefixtures("system_tools")
def test_parquet_keeps_decimals_exact(county: SmallCounty, tmp_path_factory: pytest.TempPathFactory):
    from pyarrow import parquet

    county.put("finance/2026-09.csv", ledger("1,期初,村委会,银行,期初,,,1000.10"))
    target = tmp_path_factory.mktemp("parquet")

    exported(target, "parquet", county.root)

    (row,) = parquet.read_table(target / "finance.parquet").to_pylist()
    assert row["结余"] == Decimal("1000.10")


def test_a_subsidy_list_is_exported_as_its_count_and_total(formats: Path):
    expected = []
    for path in (ROOT / "content_private/qingxi/qingshi/subsidy").glob("*.csv"):
        with path.open(encoding="utf-8-sig", newline="") as file:
            amounts = [Decimal(row["金额"]) for row in csv.DictReader(file)]
        expected.append((len(amounts), float(sum(amounts))))

    rows = ask(formats / "sqlite", "SELECT recipients, amount FROM subsidy_lists WHERE village = 'qingshi'")

    assert set(rows) >= set(expected) != set()
