"""The sample county's own tables, typed into workbooks and back: every item comes home."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.importer.staging.table_csv import csv_content
from generator.read.folders.find_files import list_files
from tests.support.importer.reading import ROOT, asked_for, county, read


def tables() -> list[tuple[str, str]]:
    """Return the village and path of every table of the sample, one of each item and village."""
    config, walked = county()
    by_key = {}
    for village in walked.villages:
        for file in list_files(village, config).files:
            if file.suffix == "csv" and config.catalogue.versions[file.item][-1].period_kind != "day":
                by_key.setdefault((village.slug, file.item), (village.slug, file.path))
    return sorted(by_key.values())


TABLES = tables()


@pytest.mark.parametrize(("slug", "path"), TABLES, ids=[Path(path).parent.name for _slug, path in TABLES])
def test_a_table_of_the_sample_comes_back_from_its_download_to_the_byte(slug: str, path: str):
    place = Path(path)
    name = f"{place.parent.name}-{place.stem}".lower().replace("--", "-").replace("_", "-")
    content = place.read_bytes()

    reading = read(content, f"{name}.csv", asked_for(village=slug))

    assert reading.findings == []
    (draft,) = reading.understanding.drafts
    assert draft.stem == place.stem
    assert draft.item.name == place.parent.name
    assert csv_content(draft.item.schema, draft.rows) == canonical(content)


def canonical(content: bytes) -> bytes:
    """Return bytes without the mark and the line ends that one village's spreadsheet put there."""
    return content.removeprefix(b"\xef\xbb\xbf").replace(b"\r\n", b"\n")


def test_the_sample_shows_many_items():
    assert ROOT.is_dir()
    assert len({Path(path).parent.name for _slug, path in TABLES}) > 50
