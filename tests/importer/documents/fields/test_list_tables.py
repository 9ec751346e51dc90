"""The total of a table inside a document is compared with the rows above it."""

from __future__ import annotations

import pytest

from generator.importer.dispositions.source_lines import OPEN, UNDERSTOOD
from generator.read.documents.document_yaml import rows_of
from tests.support.importer.word_documents import read
from tests.support.importer.word_files import table


@pytest.mark.parametrize(("total", "disposition"), [("800", UNDERSTOOD), ("900", OPEN)])
def test_a_total_is_not_a_row_and_is_left_open_if_it_is_wrong(total: str, disposition: str):
    shares = table("组|份额|金额", "一组|10|500", "二组|6|300", f"合计|16|{total}")

    reading = read("distribution", "收益分配方案", shares)

    assert [row["组"] for row in rows_of(reading.fields, "各组分配")] == ["一组", "二组"]
    assert [line.disposition for line in reading.lines if "合计" in line.text] == [disposition]
