"""A table gets the same figures and the same findings whether it is committed or imported."""

from __future__ import annotations

import re
from datetime import date
from pathlib import Path
from random import Random
from typing import Any

import pytest

from generator.check.check_village import check_village
from generator.core.config.county_config import load_config
from generator.core.values.entry_mark import has_mark
from generator.core.values.resource import Resource
from generator.importer.import_options import ImportOptions
from generator.importer.import_results import ImportReport
from generator.importer.import_tables import import_tables
from generator.read.folders.find_files import walk_county
from generator.read.formats.cells.row_words import Role
from generator.read.package_reader import PackageReader
from generator.render.data.village_data import VillageData
from generator.render.portal.township_page import newest_books, total_of
from tests.support.generated_books import FATES, Book, Month, generate
from tests.support.importer.outcomes import errors
from tests.support.pages.answers import text_of
from tests.support.pages.drawing import SmallCounty, draw

TODAY = date(2026, 10, 20)
# A seed decides the fate of a book, and whether a month has one sheet or one for each book.
SEEDS = (0, 7)
OMISSION = re.compile(r"这一期没有([^。]+?)的账，未计入（[^）]*还有([\d,]+)元）")
# The exact figure of a balance. A rounded one may come first, and May's is the year's opening.
BALANCE = re.compile(
    r"(?:(?<!5月31日)账上还?有|(?<!5月31)日有|账上结余|以上合计)(?:[\d.]+万元)?([\d,]+)(?:\.00)?元"
)


def committed(root: Path, sheets: dict[int, list[str]]) -> VillageData:
    county = SmallCounty(root)
    for month, texts in sheets.items():
        for number, text in enumerate(texts, 1):
            suffix = f"--{number}" if number > 1 else ""
            county.put(f"finance/2026-{month:02}{suffix}.csv", text)
    return county.book(TODAY)


def imported(root: Path, sheets: dict[int, list[str]]) -> VillageData:
    county = SmallCounty(root)
    config = load_config(root)
    for texts in sheets.values():
        files = [(f"账{number}.csv", text.encode()) for number, text in enumerate(texts)]
        report = import_tables(files, config, ImportOptions(), TODAY)
        assert [
            cell_finding.finding.message
            for _file, cell_finding in report.all_findings()
            if cell_finding.finding.is_error
        ] == []
    return county.book(TODAY)


def assert_same_books(village: VillageData, month: Month) -> None:
    files = [
        summary.file
        for summary in village.summaries.values()
        if summary.resource.period.end.month == month.number
    ]
    books = [totals for file in files for totals in file.books]
    closings = {Book(book.book.owner.name, book.book.account.name): book.closing for book in books}
    assert closings == month.closings
    assert sum(book.money_in for book in books) == month.money_in
    assert sum(book.money_out for book in books) == month.money_out


def omitted_books(page: str, month: Month) -> dict[Book, int]:
    """Return the books that a page names as left out, and assert that it states their true last balance."""
    remarks = OMISSION.findall(page)
    if not remarks:
        return {}
    names, amount = remarks[-1]
    absent = month.idle | month.emptied
    omitted = {}
    for name in names.split("、"):
        named = {book: money for book, money in absent.items() if name in (book.owner, "".join(book))}
        assert named, name
        omitted |= named
    assert amount == f"{sum(omitted.values()):,}"
    return omitted


def assert_true_balance(page: str, month: Month) -> int:
    """Assert that each balance on a page is the true one, less the idle books that it names; return it.

    Nothing is omitted unless a book was emptied. That book's money is in the bank, and counts there.
    """
    omitted = omitted_books(page, month)
    assert omitted.keys() >= month.emptied.keys()
    assert month.emptied or not omitted
    expected = month.total - sum(money for book, money in omitted.items() if book in month.idle)
    stated = {match[1] for match in BALANCE.finditer(page)}
    assert stated == {f"{expected:,}"}
    return expected


@pytest.mark.parametrize("seed", SEEDS)
def test_both_workflows_give_the_model_s_books_and_balances(tmp_path: Path, seed: int):
    months = generate(Random(seed), FATES[seed % len(FATES)])
    by_book = bool(seed // len(FATES) % 2)
    sheets = {month.number: month.sheets(by_book=by_book) for month in months}

    for workflow in (committed, imported):
        village = workflow(tmp_path / workflow.__name__, sheets)
        assert [error.message for table in village.items["finance"] for error in table.errors] == []
        site = draw(village)
        for month in months:
            assert_same_books(village, month)
            assert_true_balance(text_of(site, f"finance/2026-{month.number:02}/"), month)
        balances = {assert_true_balance(text_of(site, url), months[-1]) for url in ("", "finance/", "year/")}
        assert balances == {total_of(newest_books(village), "closing")}


LIST = "subsidy/2026Q3--farmland.csv"
DEBTS = "debts/2026Q3.csv"
CONTRACTS = "contracts/2026.csv"
TITLES = {
    LIST: "柳河村2026年第三季度耕地地力保护补贴发放表",
    DEBTS: "柳河村2026年第三季度债权债务明细表",
    CONTRACTS: "柳河村2026年承包合同台账",
}
OWED = "编号,主体,种类,对方,事由,期末余额,备注\nZ01,村集体,"
LET = "合同号,主体,标的,承包方,年租金,备注\n2026-01,村集体,停车场,"


def import_of(county: SmallCounty, path: str, text: str, **answers: Any) -> ImportReport:
    source = ("表.csv", f"{TITLES[path]}\n{text}\n".encode())
    return import_tables([source], load_config(county.root), ImportOptions(writes=False, **answers), TODAY)


def commit_of(county: SmallCounty, path: str, text: str) -> Resource:
    put = county.put_private if path == LIST else county.put
    put(path, f"{text}\n")
    config = load_config(county.root)
    village = walk_county(config).village_named("liuhe")
    assert village is not None
    (resource,) = check_village(PackageReader(config).read_package(village), config, TODAY).package.resources
    return resource


def error_codes(resource: Resource) -> list[str]:
    """Return the codes of a record's errors, apart from the commitment that only an import writes."""
    return [error.code for error in resource.errors if error.code != "seal-missing"]


@pytest.mark.parametrize(
    ("path", "text", "expected"),
    [
        (DEBTS, f"{OWED}借款,某专业户,村里借给周转,5000,", ["debt-side"]),
        (DEBTS, f"{OWED}借款,农商行,借给村里修路,5000,", []),
        (DEBTS, f"{OWED}应付款,某建筑队,欠村道工程款,5000,", []),
        (DEBTS, f"{OWED}应付款,柳河村,工程款,5000,", ["party-is-village"]),
        (CONTRACTS, f"{LET}柳河村委会,3000,", ["party-is-village"]),
    ],
)
def test_both_workflows_doubt_the_same_rows(tmp_path: Path, path: str, text: str, expected: list[str]):
    county = SmallCounty(tmp_path)

    assert [error.partition(":")[2] for error in errors(import_of(county, path, text))] == expected
    assert error_codes(commit_of(county, path, text)) == expected


def test_an_answer_in_an_import_also_settles_the_stored_file(tmp_path: Path):
    county = SmallCounty(tmp_path)
    answers = {("表.csv", "", "A3"): Role.ENTRY}

    report = import_of(county, DEBTS, f"{OWED}借款,某专业户,村里借给周转,5000,", rows=answers)
    stored = report.placed[0].target.content.decode()

    assert errors(report) == []
    assert has_mark(stored)
    assert error_codes(commit_of(county, DEBTS, stored.strip())) == []


def test_a_published_table_stays_online_with_a_note_on_its_doubt(tmp_path: Path):
    county = SmallCounty(tmp_path)
    text = f"{OWED}借款,某专业户,村里借给周转,5000,"
    county.put(DEBTS, f"{text}\n")
    county.log_as_published(DEBTS)

    resource = commit_of(county, DEBTS, text)

    assert not resource.is_held_back
    assert "shown-error" in [finding.code for finding in resource.findings]


@pytest.mark.parametrize(
    ("headings", "row", "is_read"),
    [
        ("姓名,耕地地力保护补贴,稻谷补贴,合计金额", "田某甲,550,200,750", False),
        ("姓名,耕地地力保护补贴中央资金,耕地地力保护补贴省级资金,合计金额", "田某甲,550,200,750", True),
        ("儿童,监护人姓名,金额", "田某甲,田某乙,750", False),
    ],
)
def test_both_workflows_read_or_refuse_the_same_columns(
    tmp_path: Path, headings: str, row: str, is_read: bool
):
    county = SmallCounty(tmp_path)
    text = f"{headings}\n{row}"

    assert (errors(import_of(county, LIST, text)) == []) is is_read
    assert (error_codes(commit_of(county, LIST, text)) == []) is is_read


def test_balances_prove_unknown_headings_in_both_workflows(tmp_path: Path):
    ledger = (
        "柳河村2026年9月收支表\n哪天,摘要,进,出,余额\n2026-09-01,上月结转,,,9000\n"
        "2026-09-09,收租金,500,,9500\n2026-09-12,修水渠,,3200,6300\n"
    )

    for workflow in (committed, imported):
        (summary,) = workflow(tmp_path / workflow.__name__, {9: [ledger]}).summaries.values()
        assert [(book.money_in, book.money_out) for book in summary.file.books] == [(500, 3200)]
