"""One set of books has the same figures however it is divided into files, committed or imported."""

from __future__ import annotations

import random
from collections import Counter
from collections.abc import Sequence
from datetime import date
from pathlib import Path
from typing import NamedTuple

import pytest

from generator.core.config.county_config import load_config
from generator.importer.import_options import ImportOptions
from generator.importer.import_tables import import_tables
from generator.importer.recognise.table_identity import GivenIdentity
from generator.subjects.finance.ledger_file import LedgerFile
from tests.support.importer.making import xlsx
from tests.support.pages.drawing import SmallCounty

pytestmark = pytest.mark.slow

TODAY = date(2027, 1, 15)
MONTHS = (1, 2, 3, 4, 5, 6)
QUARTERS = {"2026年第一季度": MONTHS[:3], "2026年第二季度": MONTHS[3:]}
Name = tuple[str, str]


class Entry(NamedTuple):
    book: Name
    day: date
    description: str
    category: str
    flow: int


class Books:
    """A village's made-up books. Its main owner is "" if the village does not name it."""

    def __init__(self, seed: int) -> None:
        chance = random.Random(seed)
        owner = ("股份经济合作社", "", "村委会")[seed % 3]
        accounts = ["基本户", *chance.sample(["专户", "现金", "定期存款"], 1 if owner else 2)]
        names = [(owner, account) for account in accounts]
        names += [(group, "银行") for group in chance.sample(["一组", "二组", "十一组"], 2) if owner]
        self.openings = {name: chance.randrange(50_000, 90_000) for name in names}
        self.entries: list[Entry] = []
        for month in MONTHS:
            moved = chance.randrange(100, 900)
            self.entries.append(Entry(names[0], date(2026, month, 3), "划出", "内部转账", -moved))
            self.entries.append(Entry(names[1], date(2026, month, 3), "划入", "内部转账", moved))
            for day in sorted(chance.sample(range(4, 28), 5)):
                words, category, sign = chance.choice([("收租金", "租赁收入", 1), ("付电费", "水电费", -1)])
                flow = sign * chance.randrange(1_000, 3_000)
                self.entries.append(
                    Entry(chance.choice(names), date(2026, month, day), words, category, flow)
                )

    def table(self, months: Sequence[int], only: Name | None = None) -> list[list[str]]:
        """Return the table of all books, or of ``only`` one without the columns that name it."""
        rows = [["主体", "账户", "日期", "摘要", "类别", "收入", "支出", "余额"]]
        for name in [only] if only else self.openings:
            entries = [entry for entry in self.entries if entry.book == name]
            balance = self.openings[name] + sum(
                entry.flow for entry in entries if entry.day.month < months[0]
            )
            rows.append([*name, f"2026-{months[0]:02}-01", "上期结转", "", "", "", str(balance)])
            for entry in (entry for entry in entries if entry.day.month in months):
                balance += entry.flow
                sides = [str(entry.flow), ""] if entry.flow > 0 else ["", str(-entry.flow)]
                rows.append([*name, str(entry.day), entry.description, entry.category, *sides, str(balance)])
        first = 2 if only else 0 if rows[1][0] else 1
        return [row[first:] for row in rows]

    def files(self, layout: str) -> dict[str, bytes]:
        if layout == "one table":
            return {f"2026年{month}月.csv": as_csv(self.table([month])) for month in MONTHS}
        if layout == "by quarter":
            return {f"{title}.csv": as_csv(self.table(months)) for title, months in QUARTERS.items()}
        if layout == "a file for each book":
            return {
                f"2026年{month}月{''.join(name)}日记账.csv": as_csv(self.table([month], name))
                for month in MONTHS
                for name in self.openings
            }
        if layout == "a sheet for each month":
            sheets = {f"{month}月": self.table([month]) for month in MONTHS}
        else:
            sheets = {"".join(name): self.table(MONTHS, name) for name in self.openings}
        first = next(iter(sheets))
        return {"2026年收支明细.xlsx": xlsx(sheets.pop(first), sheet=first, more=dict(sheets))}

    def figures(self) -> Counter[tuple[Name, str]]:
        figures = Counter({(name, "closing"): opening for name, opening in self.openings.items()})
        for entry in self.entries:
            figures[entry.book, "closing"] += entry.flow
            if entry.category != "内部转账":
                figures[entry.book, "in" if entry.flow > 0 else "out"] += abs(entry.flow)
        return figures


def as_csv(rows: list[list[str]]) -> bytes:
    return "".join(",".join(row) + "\n" for row in rows).encode()


def published_figures(county: SmallCounty) -> Counter[tuple[Name, str]]:
    ledgers = county.book(TODAY).items["finance"]
    # A made-up cash book may exceed the county's limit.
    assert {finding.code for ledger in ledgers for finding in ledger.findings} <= {"threshold-exceeded"}
    figures: Counter[tuple[Name, str]] = Counter()
    for ledger in ledgers:
        for totals in LedgerFile(ledger).books:
            name = totals.book.owner.name, totals.book.account.name
            figures[name, "in"] += int(totals.money_in)
            figures[name, "out"] += int(totals.money_out)
            if ledger.period == ledgers[-1].period:
                figures[name, "closing"] += int(totals.closing or 0)
    return figures


CSV_LAYOUTS = ["a file for each book"]


@pytest.mark.parametrize("layout", CSV_LAYOUTS)
def test_committed_books_have_their_figures(tmp_path: Path, layout: str):
    books = Books(0)
    county = SmallCounty(tmp_path)
    for name, content in books.files(layout).items():
        county.put(f"finance/{name}", content)

    assert published_figures(county) == books.figures()


@pytest.mark.parametrize("layout", ["one table", "a sheet for each month", "a sheet for each book"])
def test_imported_books_have_their_figures(tmp_path: Path, layout: str):
    books = Books(0)
    county = SmallCounty(tmp_path)
    options = ImportOptions(asked=GivenIdentity(village=county.book(TODAY).village))

    report = import_tables(list(books.files(layout).items()), load_config(tmp_path), options, TODAY)

    assert [
        (file, cell_finding.finding.message)
        for file, cell_finding in report.all_findings()
        if cell_finding.finding.is_error
    ] == []
    assert published_figures(county) == books.figures()
