"""A downloaded table of the sample county is imported to the same bytes."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.importer.staging.table_csv import csv_content
from generator.read.stems.village_files import list_files
from tests.support.importer.reading import asked_for, county, read


def tables() -> list[tuple[str, str]]:
    """Return the village and path of a few tables of the sample."""
    config, walked = county()
    by_key = {}
    for village in walked.villages:
        for file in list_files(village, config).files:
            if file.suffix == "csv" and file.item in ("finance", "land_compensation"):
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
