"""Answered flags and reconciled months hold digests of cells, which are spelt as version 0.5 read them."""

from __future__ import annotations

from dataclasses import replace

import pytest

from generator.audit.flags.flagged_rows import flagged_row
from generator.check.derived_cells import complete_package
from generator.core.values.resource import Package, WordLine
from generator.read.books.stated_books import with_book_in_name
from generator.subjects.finance.ledger_file import LedgerFile
from generator.subjects.finance.rows import Row
from tests.support.readers.committing import committed


def payment(column: str, cell: str, book_in_name: str = "", words: tuple[WordLine, ...] = ()) -> Row:
    read = committed(f"日期,摘要,{column},收入,支出\n2026-10-03,修水渠,{cell},,900\n".encode())
    read = with_book_in_name(replace(read, path=read.path.replace(".csv", f"{book_in_name}.csv")))
    (ledger,) = complete_package(Package(read.village, (read,), (), (), words=words)).resources
    (entry,) = LedgerFile(ledger).entries
    return entry.row


@pytest.mark.parametrize(
    ("column", "name", "kind", "other_kind"),
    [("账户", "基本户", "银行", "现金"), ("主体", "股份经济合作社", "村集体", "村委会")],
)
def test_a_flagged_row_is_digested_with_the_kind_of_its_book(
    column: str, name: str, kind: str, other_kind: str
):
    digest = flagged_row(payment(column, name)).digest

    assert digest == flagged_row(payment(column, kind)).digest
    assert digest != flagged_row(payment(column, other_kind)).digest


def test_a_book_in_the_name_of_the_file_does_not_change_a_digest():
    named = payment("类别", "维修养护", book_in_name="银行")

    assert named.text("账户") == "银行"
    assert flagged_row(named).digest == flagged_row(payment("类别", "维修养护")).digest


@pytest.mark.parametrize(
    ("written", "digested"),
    [("Office costs", "Office costs"), ("Loan repaid", "归还借款"), ("Construction", "维修养护")],
    ids=["custom in 0.5", "known in 0.5", "mapped"],
)
def test_an_english_category_is_digested_as_version_0_5_read_it(written: str, digested: str):
    row = payment("类别", written, words=(WordLine("finance", "类别", "Construction", "维修养护"),))

    assert row.digested(row.table.schema.field_named("类别"), row.text("类别")) == digested
