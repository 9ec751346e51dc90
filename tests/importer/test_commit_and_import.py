"""Generated ledgers have the same books and figures whether they are committed or imported."""

from __future__ import annotations

import re
from datetime import date
from pathlib import Path
from random import Random

import pytest

from generator.core.config.county_config import load_config
from generator.importer.import_options import ImportOptions
from generator.importer.import_tables import import_tables
from generator.render.data.village_data import VillageData
from generator.render.portal.township_page import newest_books, total_of
from tests.support.generated_books import FATES, Book, Month, generate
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
