"""Files that are no sheets, or no sound ones: each is refused in words, and nothing of it is read."""

from __future__ import annotations

import io
import zipfile

import pytest

from generator.importer.workbooks.open_file import open_workbook
from tests.support.importer.cases import PLAIN
from tests.support.importer.making import repacked, xlsx
from tests.support.importer.odd_files import (
    FILES,
    mixed,
)
from tests.support.importer.reading import read


@pytest.mark.parametrize("name", FILES)
def test_a_file_that_cannot_be_read_is_refused_in_one_remark(name: str):
    file, make, remark = FILES[name]

    reading = read(make(), file)

    assert reading.findings == [remark]
    assert not reading.understanding.drafts


def test_two_encodings_are_reported_at_the_line_where_the_second_begins():
    _workbook, (finding,) = open_workbook(mixed(), "表.csv")

    assert finding.finding.place.line == 4
    assert "CSV UTF-8" in finding.finding.hint


def test_macros_are_not_looked_at():
    content = repacked(xlsx(PLAIN), lambda _name, part: part, {"xl/vbaProject.bin": b"Sub Auto_Open()"})

    reading = read(content, "表.xlsm")

    assert reading.findings == []
    assert list(reading.tables) == ["qingshi/finance/2026-03"]


@pytest.mark.parametrize("length", range(0, 6000, 997))
def test_a_workbook_cut_anywhere_is_read_or_refused(length: int):
    content = xlsx(PLAIN)

    workbook, findings = open_workbook(content[:length], "表.xlsx")

    assert workbook.grids or findings


def test_a_workbook_with_a_spoilt_part_is_read_or_refused():
    content = xlsx(PLAIN)
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        names = archive.namelist()
    for spoilt in names:
        for part in (b"", b"<", b"<a/>", b"\xff" * 50):
            changed = repacked(
                content, lambda name, old, spoilt=spoilt, part=part: part if name == spoilt else old
            )

            workbook, findings = open_workbook(changed, "表.xlsx")

            assert workbook.grids or findings, spoilt
