"""A schema's pattern must match the whole cell, but takes no published record offline."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.item import DisclosureItem
from generator.read.documents.document_file import read_document, read_published_document
from generator.read.folders.find_files import walk_county
from generator.read.tables.csv_file import read_as_shown, read_csv
from generator.read.tables.table_reader import TableReader
from tests.support.counties import sample_config
from tests.support.pages.drawing import SmallCounty

FILE = "meters/2026-10.csv"
SCHEMA = """\
title: Water meters
fields:
  - {name: meter, type: string, constraints: {pattern: 'A[0-9]{3}|B[0-9]{5}|公用|公用表'}}
  - {name: tonnes, type: integer}
"""


@pytest.fixture(scope="module")
def item(tmp_path_factory: pytest.TempPathFactory) -> DisclosureItem:
    root: Path = tmp_path_factory.mktemp("meters")
    SmallCounty(root).write("schemas/meters.yaml", SCHEMA)
    return load_config(root).catalogue.versions["meters"][-1]


def table(cell: str) -> bytes:
    return f"meter,tonnes\n{cell},10\nB12345,20\n".encode()


@pytest.mark.parametrize(
    ("cell", "is_valid"),
    [
        ("A123", True),
        ("公用表", True),
        ("", True),
        ("A123456-old", False),
        ("公用电", False),
        ("xB12345", False),
    ],
)
def test_a_cell_must_match_one_alternative_as_a_whole(item: DisclosureItem, cell: str, is_valid: bool):
    _table, findings = read_csv(table(cell), FILE, TableReader(item.schema))

    expected = [] if is_valid else [(2, "meter", "cell-pattern")]
    assert [(finding.place.line, finding.place.column, finding.code) for finding in findings] == expected


def test_a_published_table_keeps_a_cell_that_matches_in_part_with_a_warning(item: DisclosureItem):
    village = walk_county(sample_config()).villages[0]

    shown, notes = read_as_shown(table("A123456-old"), FILE, TableReader(item.schema), village)

    assert list(shown.column("meter")) == ["A123456-old", "B12345"]
    assert [(note.place.line, note.code, note.is_error) for note in notes] == [(2, "shown-error", False)]


def test_a_cell_that_no_version_accepted_is_not_excused(item: DisclosureItem):
    village = walk_county(sample_config()).villages[0]

    assert read_as_shown(table("C1"), FILE, TableReader(item.schema), village) is None


def test_a_published_document_keeps_such_a_value_too(item: DisclosureItem):
    arguments = (b"meter: A123456-old\ntonnes: 10\n", "2026-10.yaml", TableReader(item.schema), {})

    head, _parts, notes = read_published_document(*arguments)

    assert [finding.code for finding in read_document(*arguments)[2]] == ["cell-pattern"]
    assert (list(head.column("meter")), [note.code for note in notes]) == (["A123456-old"], ["shown-error"])
