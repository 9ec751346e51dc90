"""Generated ledgers have the same books and figures whether they are committed or imported."""

from __future__ import annotations

import re
from datetime import date
from decimal import Decimal
from pathlib import Path
from random import Random

import pytest

from generator._internal.config.county_config import load_config
from generator._internal.importer.import_options import ImportOptions
from generator._internal.importer.import_tables import import_tables
from generator._internal.site.portal.township_page import newest_books, total_of
from generator._internal.site.village_data import VillageData
from tests.support.generated_books import FATES, Book, Month, generate
from tests.support.pages.answers import text_of
from tests.support.pages.drawing import SmallCounty, draw
from tests.support.soak import with_soak

TODAY = date(2026, 10, 20)
# A seed decides the fate of a book, and whether a month has one sheet or one for each book.
SEEDS = range(80)
QUICK = (0, 1, 6, 7)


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
        assert [one.finding.message for _file, one in report.all_findings() if one.finding.is_error] == []
    return county.book(TODAY)


def assert_same_books(village: VillageData, month: Month) -> None:
    files = [one.file for one in village.summaries.values() if one.resource.period.end.month == month.number]
    books = [totals for file in files for totals in file.books]
    closings = {Book(one.book.owner.name, one.book.account.name): one.closing for one in books}
    assert closings == month.closings
    assert sum(one.money_in for one in books) == month.money_in
    assert sum(one.money_out for one in books) == month.money_out


def assert_true_balance(page: str, month: Month) -> None:
    """Assert that a page has the true balance, less the money that it says it omits.

    Nothing is omitted unless a book was emptied. That book's money is in the bank, and counts there.
    """
    named = re.search(r"的账，未计入（[^）]*还有([\d,]+)元）", page)
    omitted = int(named[1].replace(",", "")) if named else 0
    assert omitted >= month.unsure if month.unsure else omitted == 0
    assert re.search(f"(有|结余|万元){month.total - omitted + month.unsure:,}", page)


@pytest.mark.parametrize("seed", with_soak(SEEDS, *(seed for seed in SEEDS if seed not in QUICK)))
def test_both_workflows_give_the_model_s_books_and_balances(tmp_path: Path, seed: int):
    months = generate(Random(seed), FATES[seed % len(FATES)])
    by_book = bool(seed // len(FATES) % 2)
    sheets = {month.number: month.sheets(by_book=by_book) for month in months}

    for workflow in (committed, imported):
        village = workflow(tmp_path / workflow.__name__, sheets)
        assert [one.message for table in village.items["finance"] for one in table.errors] == []
        site = draw(village)
        for month in months:
            assert_same_books(village, month)
            assert_true_balance(text_of(site, f"finance/2026-{month.number:02}/"), month)
        for url in ("", "finance/", "year/"):
            assert_true_balance(text_of(site, url), months[-1])
        in_township = newest_books(village)
        omitted = Decimal(in_township[0].left_out or 0)
        assert total_of(in_township, "closing") == months[-1].total - omitted + months[-1].unsure
