"""Links and natures are offered; only what the clerk confirms is written, and a correction keeps the rest."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.column_mapping import ColumnMapping
from generator.importer.import_options import ImportOptions
from generator.importer.import_results import ImportedTable
from generator.importer.import_tables import import_tables
from generator.importer.links.link_entries import LinkOffer
from generator.read.grids.row_data.row_records import Record
from tests.support.cli import cunwu
from tests.support.new_counties import init_county

pytestmark = pytest.mark.slow

CONTRACTS = "合同号,主体,标的,承包方,年租金\n" + "".join(
    f"2026-0{n},村集体,村口{n}号门面,{party},9600.00\n"
    for n, party in enumerate(("农资店", "小吃店", "理发店", "快递点"), 1)
)
ROAD = "项目号,主体,项目,预算,资金来源,进度\n2026-01,村集体,三组道路硬化,90000.00,自筹,施工中\n"
RENT = "收村口1号门面租金,800,"


@pytest.fixture
def root(tmp_path: Path) -> Path:
    root = tmp_path / "county"
    init_county(root, "--code", "999900", "--name", "安和县", "--township", "柳河镇=999901000000")
    with (root / "site_config/county.yaml").open("a", encoding="utf-8") as settings:
        settings.write('thresholds: {large_expense: "5000"}\n')
    township = next(root.glob("content/*/township.yaml")).parent
    cunwu("new-village", township.name, "xi", "溪口村", "999901201000", "--root", root)
    (township / "xi/contracts").mkdir()
    (township / "xi/contracts/2026.csv").write_text(CONTRACTS, "utf-8")
    return root


def hand_in(
    root: Path,
    month: int,
    *rows: str,
    answer: tuple[str, str, str] | None = None,
    more: str = "",
    links: dict[tuple[str, str, str], bool] | None = None,
) -> ImportedTable:
    opening = ["2026-07-01,期初余额,90000," + "," * more.count(",")] if month == 7 else []
    lines = [
        f"溪口村村集体2026年{month}月银行存款日记账",
        f"日期,摘要,收入,支出{more}",
        *opening,
        *(f"2026-{month:02}-10,{row}" for row in rows),
    ]
    options = ImportOptions(
        confirmed=ColumnMapping(values={answer[:2]: answer[2]} if answer else {}), replaces=True, links=links
    )
    (table,) = import_tables(
        [("账.csv", "\n".join(lines).encode())], load_config(root), options, date(2026, 10, 20)
    ).placed
    assert table.is_sound, [finding.finding.message for finding in table.findings]
    return table


def cells(table: ImportedTable, column: str) -> list[str]:
    return [record.cells[column] for record in table.draft.records if not record.is_opening]


def facts(table: ImportedTable, code: str, name: str) -> list[object]:
    return [finding.finding.facts[name] for finding in table.findings if finding.finding.code == code]


def test_the_three_largest_guesses_are_offered_and_none_is_written(root: Path):
    table = hand_in(root, 7, *(f"收村口{n}号门面租金,{n}10," for n in range(1, 5)))

    assert facts(table, "sheet-link-likely", "value") == ["合同 2026-02", "合同 2026-03", "合同 2026-04"]
    assert "关联" not in table.target.content.decode()


@pytest.mark.parametrize(("answer", "cell"), [("合同 2026-01", "合同 2026-01"), ("无", "")])
def test_an_answer_holds_next_month_but_not_for_the_shop_next_door(root: Path, answer: str, cell: str):
    hand_in(root, 7, RENT, answer=("关联", "收村口1号门面租金", answer))

    table = hand_in(root, 8, RENT, RENT.replace("1", "2"))

    assert cells(table, "关联") == [cell, ""]
    assert facts(table, "sheet-link-likely", "value") == ["合同 2026-02"]


def test_a_correction_takes_no_answer_that_was_given_since(root: Path):
    rows = (RENT, "收光伏收益,4120.66,")
    hand_in(root, 7, *rows, "复印费,,146")
    hand_in(root, 8, *rows, answer=("类别", "收光伏收益", "投资收益"))
    hand_in(root, 9, *rows, answer=("关联", "收村口1号门面租金", "合同 2026-01"))

    table = hand_in(root, 7, *rows, "复印费,,164")

    assert len(table.target.difference.changed) == 1
    assert facts(table, "sheet-category-unsure", "value") == []


def test_a_corrected_row_keeps_its_link_without_a_word_about_receipts(root: Path):
    hand_in(root, 7, RENT, answer=("关联", "收村口1号门面租金", "合同 2026-01"))

    table = hand_in(root, 7, RENT.replace("800", "880"))

    assert cells(table, "关联") == ["合同 2026-01"]
    assert [finding for finding in table.findings if "receipt" in finding.finding.code] == []


@pytest.mark.parametrize(("answer", "cell"), [("", "合同 2026-01"), ("无", "")])
def test_an_empty_cell_takes_no_published_link_back_but_an_answer_does(root: Path, answer: str, cell: str):
    hand_in(root, 7, RENT, answer=("关联", "收村口1号门面租金", "合同 2026-01"))

    table = hand_in(
        root, 7, f"{RENT},", more=",关联", answer=("关联", "收村口1号门面租金", answer) if answer else None
    )

    assert cells(table, "关联") == [cell]


def test_under_a_schema_without_the_column_the_summary_cites_the_contract(root: Path):
    schema = root / "schemas/finance.yaml"
    schema.write_text(re.sub(r"\n    role: (link|meeting)", "", schema.read_text("utf-8")), "utf-8")

    table = hand_in(root, 7, RENT, links={("账.csv", "账", "4.0 合同 2026-01"): True})

    assert cells(table, "摘要") == ["收村口1号门面租金（合同 2026-01）"]


def test_the_sheet_s_own_account_states_a_loan(root: Path):
    table = hand_in(root, 7, "农商行,50000,,短期借款", "农商行,,10000,短期借款", more=",对方科目")

    assert [record.meaning("类别") for record in table.draft.records[-2:]] == ["借入款", "归还借款"]


def test_a_dividend_that_is_received_is_a_return_on_investment(root: Path):
    table = hand_in(root, 7, "茶厂,900,,分红", "各户,,600,分红", more=",类别")

    assert [record.meaning("类别") for record in table.draft.records if not record.is_opening] == [
        "投资收益",
        "分红",
    ]


@pytest.mark.parametrize(("link", "asked"), [("", ["支出"]), ("凭证 2026-07 记-1", [])])
def test_a_negative_entry_that_names_its_voucher_needs_no_words(root: Path, link: str, asked: list[str]):
    rows = ("打印纸,,90,记-1,", "电费,,70,记-2,", f"打印纸,,-20,记-3,{link}", "期末余额,89860,,,")

    table = hand_in(root, 7, *rows, more=",凭证号,关联")

    assert facts(table, "reversal-untold", "column") == asked


@pytest.mark.parametrize(
    ("row", "category"),
    [("付修路尾款,,9000,,项目 2026-01", "工程建设"), ("付修路借款利息,,900,,项目 2026-01", "利息")],
)
def test_a_link_decides_a_category_that_nobody_stated(root: Path, row: str, category: str):
    add_road_and_lease(root)

    table = hand_in(root, 7, row, more=",类别,关联")

    assert (cells(table, "类别"), facts(table, "sheet-category-unsure", "value")) == ([category], [])


def add_road_and_lease(root: Path) -> None:
    village = next(root.glob("content/*/xi"))
    (village / "projects").mkdir()
    (village / "projects/2026.csv").write_text(f"{ROAD}2026-02,村集体,凉亭,7000.00,自筹,施工中\n", "utf-8")
    (village / "contracts/2026.csv").write_text(
        "合同号,主体,标的,承包方,年租金,合同类型\n2026-01,村集体,后山茶园,茶厂,9000.00,租赁\n", "utf-8"
    )


def test_an_offer_recognises_its_entry_by_its_place_and_not_by_its_cells():
    entry = Record({"摘要": "收租金"}, row=3, block=0, file="账.xlsx", sheet="七月")
    offer = LinkOffer(entry, choices=())

    assert offer.is_of(replace(entry, cells={"摘要": "收租金（合同 2026-01）"}))
    assert not offer.is_of(replace(entry, row=4))
    assert not offer.is_of(replace(entry, block=1))
    assert not offer.is_of(replace(entry, sheet="八月"))
    assert not offer.is_of(replace(entry, file="现金.xlsx"))
