"""Ledgers whose balances are carried from one period to the next."""

from __future__ import annotations

from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader
from tests.support.checks.small import VILLAGE
from tests.support.counties import sample_packages

BANK, CASH, GROUP = "村集体,银行", "村委会,现金", "组级集体,银行"


def item(name: str) -> DisclosureItem:
    return sample_packages()[0].catalogue.versions[name][-1]


def file_of(name: str, stem: str, rows: list[str]) -> Resource:
    """Return a file of an item whose rows are written as in it."""
    described = item(name)
    header = ",".join(
        field.name for field in described.schema.filled_in[: rows[0].count(",") + 1 if rows else None]
    )
    path = f"{stem}.csv"
    content = "\n".join([header, *rows]).encode() + b"\n"
    table, findings = read_csv(content, path, TableReader(described.schema))
    period, _, slug = stem.partition("--")
    return Resource(VILLAGE, described, Period.parse(period), slug, path, "", table, findings=tuple(findings))


def ledger(stem: str, accounts: dict[str, str], word: str = "上月结转") -> Resource:
    """Return a month in which each account is brought forward and nothing happens."""
    rows = [
        f"{at:03},{stem[:7]}-01,,{word},{account},{word},,,{balance},"
        for at, (account, balance) in enumerate(accounts.items(), 1)
    ]
    return file_of("finance", stem, rows)
