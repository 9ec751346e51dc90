"""Empty rows and empty keys cost little, however many a file has."""

from __future__ import annotations

import tracemalloc
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.importer.documents.reading.yaml_record import is_yaml_document
from generator.importer.workbooks.open_file import open_workbook
from generator.read.formats.cells.grid import text_cell
from generator.read.formats.cells.text_file import ROW_LIMIT, TextProblem, split_text
from generator.read.formats.decode_text import decode_or_none
from generator.read.formats.yaml_table import read_yaml_table
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader
from tests.support.importer.making import repacked, xlsx
from tests.support.pages.drawing import SmallCounty, open_village
from tests.support.readers.fields import field_of, schema_of

TABLE = "date,description,income\n2026-10-01,Rent,5\n"
LAST_ROW = "2026-10-02,Fees,6\n"


@pytest.mark.parametrize("row", ["\r", '"";""\n'])
def test_a_million_empty_rows_at_the_end_are_left_out(row):
    text = decode_or_none((TABLE + row * 1_000_000).encode())

    assert text.startswith(TABLE)
    assert len(text) < 2_000
    assert text.endswith(row)


def test_a_row_after_many_empty_ones_is_refused_rather_than_dropped():
    text = decode_or_none((TABLE + "\n" * 2 * ROW_LIMIT + LAST_ROW).encode())

    with pytest.raises(TextProblem) as caught:
        split_text(text, ",", "", text_cell)
    assert caught.value.code == "rows-too-many"


@pytest.mark.slow
def test_a_table_is_not_copied_to_be_refused_for_its_length():
    reader = TableReader(schema_of(field_of("date", {}, name="date"), field_of("string", {}, name="text")))
    content = b"date,text\n" + b"\n" * 30_000_000 + b"2026-10-02,Fees\n"
    # The first reading imports the full reader, whose memory must not count.
    read_csv(b"text,date\n", "a.csv", reader)

    tracemalloc.start()
    try:
        _table, findings = read_csv(content, "a.csv", reader)
        _current, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()

    assert [finding.code for finding in findings] == ["rows-too-many"]
    assert peak < 1.5 * len(content)


def test_empty_rows_beyond_the_limit_are_dropped_whatever_their_separator():
    grid = split_text("a|b\n" + "|\n" * ROW_LIMIT, "|", "", text_cell)

    assert len(grid.rows) == 1


def test_a_workbook_with_a_huge_cell_is_refused():
    content = repacked(xlsx([["huge"]]), lambda _name, part: part.replace(b"huge", b"a" * 100_001))

    assert [entry.finding.code for entry in open_workbook(content, "a.xlsx")[1]] == ["cell-too-long"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("file", "text", "code"),
    [
        (
            "finance/2026-09.csv",
            f"日期,摘要,收入,支出\n2026-09-01,上月结转,900,\n制表人：{'修' * 100_001}\n",
            "cell-too-long",
        ),
        (
            "village_rules/2026.yaml",
            "title: Rules\narticles: [Be kind.]\n" + "".join(f"k{n}: a\n" for n in range(2_000)),
            "rows-too-many",
        ),
    ],
    ids=["cell", "keys"],
)
def test_a_published_file_above_a_limit_stays_online(tmp_path: Path, file: str, text: str, code: str):
    county = SmallCounty(tmp_path)
    county.put(file, text)
    item = file.partition("/")[0]
    (new,) = county.book().items[item]
    county.log_as_published(file)
    (published,) = open_village(load_config(tmp_path), "liuhe").items[item]

    assert code in [finding.code for finding in new.findings if finding.is_error]
    assert not published.is_held_back


def test_too_many_yaml_keys_are_refused_before_each_is_searched_for():
    keys = ", ".join(f"k{number}" for number in range(300))

    assert [problem.code for problem in read_yaml_table(f"- {{{keys}}}\n")] == ["columns-too-many"]


def test_an_imported_yaml_table_is_refused_for_its_columns():
    keys = ", ".join(f"k{number}: a" for number in range(300))
    content = f"- {{{keys}}}\n".encode()

    assert not is_yaml_document("a.yaml", content, (), "")
    assert [entry.finding.code for entry in open_workbook(content, "a.yaml")[1]] == ["columns-too-many"]
