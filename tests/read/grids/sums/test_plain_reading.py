"""The shortcuts for ordinary ledgers give what the full search gives, and only proved ledgers take them."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from generator.read.grids.columns import column_contents
from generator.read.grids.rows import table_kinds
from generator.read.grids.sums import find_structure
from generator.read.grids.sums.plain_reading import proved_plain_reading
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader
from tests.support.counties import sample_config
from tests.support.importer.outcomes import put
from tests.support.readers.committing import LEDGER
from tests.support.readers.varied_ledgers import varied_ledger


@pytest.fixture
def reader() -> TableReader:
    return TableReader(sample_config().catalogue.versions["finance"][-1].schema)


@pytest.fixture
def proofs(monkeypatch) -> list[bool]:
    """Return a list that records, for each table that is read, whether the search was skipped."""
    skipped = []

    def recorded(*arguments):
        plain = proved_plain_reading(*arguments)
        skipped.append(plain is not None)
        return plain

    monkeypatch.setattr(find_structure, "proved_plain_reading", recorded)
    return skipped


@contextmanager
def full_search() -> Iterator[None]:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(find_structure, "proved_plain_reading", lambda *_arguments: None)
        for module in (table_kinds, column_contents):
            patch.setattr(module, "is_ordinary_row", lambda _cells: False)
        yield


def committed_result(text: str, reader: TableReader) -> object:
    table, findings = read_csv(text.encode(), LEDGER, reader)
    return (
        table.texts,
        table.lines,
        table.titles,
        table.balances.states_opening,
        table.balances.states_closing,
        findings,
    )


def imported_result(text: str) -> object:
    report = put(("石桥村2026年10月财务收支.csv", text.encode()))
    return [list(table.rows()) for table in report.placed], list(report.all_findings())


@pytest.mark.slow
def test_a_committed_ledger_is_read_as_by_the_full_search(reader, proofs):
    # The last three seeds give rare layouts.
    seeds = [*range(150), 183, 245, 319]
    for seed in seeds:
        text = varied_ledger(seed)
        with full_search():
            expected = committed_result(text, reader)

        assert committed_result(text, reader) == expected, text
    assert len(seeds) / 5 < sum(proofs) < len(seeds) * 4 / 5


@pytest.mark.slow
def test_an_imported_ledger_is_read_as_by_the_full_search(proofs):
    count = 30
    for seed in range(count):
        text = varied_ledger(seed)
        with full_search():
            expected = imported_result(text)

        assert imported_result(text) == expected, text
    assert sum(proofs) > count / 5


def english(*rows: str) -> str:
    lines = ("01,Opening balance,1000,", *rows)
    return "date,description,income,expense\n" + "".join(f"2026-10-{line}\n" for line in lines)


@pytest.mark.parametrize(
    "text",
    [
        english("03,Hall hire,300,", "09,Gravel,,75", "31,Closing balance,1225,"),
        "现金日记账\n序号,时间,事由,进账,开支,余额\n,,上月结转,,,1000\n1,10月3日,收承包费,300,,1300\n2,10月9日,水泥,,75,1225\n",
    ],
    ids=["closing", "title and running balance"],
)
def test_a_ledger_whose_figures_prove_its_entries_is_not_searched(reader, proofs, text):
    _table, findings = read_csv(text.encode(), LEDGER, reader)

    assert (proofs, [finding.code for finding in findings if finding.is_error]) == ([True], [])


@pytest.mark.parametrize(
    "rows",
    [
        ("03,Hall hire,300,", "09,Gravel,,75"),
        ("03,Hall hire,300,", "09,Cash on hand,75,", "31,Closing balance,1375,"),
    ],
    ids=["no closing", "its words"],
)
def test_any_other_ledger_is_searched(reader, proofs, rows):
    read_csv(english(*rows).encode(), LEDGER, reader)

    assert proofs == [False]


@pytest.mark.parametrize(
    "last",
    [",Paint,,25,1200", "20,Paint,,25,1225"],
    ids=["without a date", "with an unchanged balance"],
)
def test_a_running_balance_does_not_prove_an_odd_row(reader, proofs, last):
    rows = ("01,Opening balance,,,1000", "03,Hall hire,300,,1300", "09,Gravel,,75,1225", last)
    lines = (row if row.startswith(",") else f"2026-10-{row}" for row in rows)
    text = "\n".join(("date,description,income,expense,balance", *lines, ""))

    read_csv(text.encode(), LEDGER, reader)

    assert proofs == [False]
