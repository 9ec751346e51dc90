"""The files that lie beside the records read the same after a spreadsheet has saved them."""

from __future__ import annotations

import csv
import io

import pytest

from generator.read.registers.invoice_file import parse_invoices
from generator.read.registers.marks_file import read_marks
from generator.read.registers.party_file import read_party_lines

INVOICES = (
    "sha256,发票号码,开票日期,价税合计,不含税金额,购买方,销售方,doubts\n"
    f"{'a' * 64},No1,2026-02-03,5.00,,甲,乙,\n"
)
FILES = {
    "invoices": (parse_invoices, INVOICES),
    "parties": (
        lambda content: [(line.key, line.parties) for line in read_party_lines(content, 2026) or ()],
        '日期,金额,对方\n2026-02-03,"1,200.50",甲店\n',
    ),
    "marks": (read_marks, "期间,主体,对账日期,校验值,以后入账\n2026-01,村集体,2026-02-13,0a1b,\n"),
}


@pytest.mark.parametrize("separator", ["\t", ";", ", "])
@pytest.mark.parametrize("name", FILES)
def test_title_separator_and_order_of_columns_change_nothing(name: str, separator: str):
    read, text = FILES[name]
    cell = '"{}"' if len(separator) == 1 else "{}"
    rows = ([cell.format(c) for c in ("", *row[::-1])] for row in csv.reader(io.StringIO(text)))
    saved = "\r\n".join(("标题", *map(separator.join, rows), " "))

    assert read((saved if len(separator) == 1 else saved.replace("1,2", "12")).encode("gbk")) == read(
        text.encode()
    )
    assert read(text.encode())


@pytest.mark.parametrize(("cell", "damaged"), [("2026-02-03", "03/02/2026"), ("5.00", '"5,00"')])
def test_a_receipt_with_a_damaged_line_counts_as_not_read(cell: str, damaged: str):
    second = INVOICES.splitlines()[1].replace("No1", "No2").replace(cell, damaged)

    assert parse_invoices((INVOICES + second).encode()) == {}
