"""A document's keys may be the English titles that its schema shows."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from generator.compare.changes.rows.file_diff import compare_versions
from generator.core.config.county_config import load_config
from generator.core.values.shown_records import READER_EDITION
from generator.read.documents.document_keys import field_for, names_list
from generator.read.record_path import parse_record_path
from tests.support.counties import ROOT, sample_config
from tests.support.pages.drawing import SmallCounty

CATALOGUE = sample_config().catalogue
FILE = "election/2026-04-18.yaml"
CANDIDATES = """Candidates:
  - {Post: Chair, Name: Zhou Jia, Votes: 421, Result: Elected}
  - {Post: Chair, Name: Wu Yi, Votes: 251, Result: Not elected}
"""


def test_every_title_names_its_field():
    documents = (item for item in CATALOGUE.latest() if item.is_document)

    for schema in (schema for item in documents for schema in (item.schema, *item.parts.values())):
        for field in schema.fields:
            title = field.descriptor["title"]
            for key in (title, title.upper(), title.lower().replace(" ", "_")):
                assert field_for(key, schema, field.example) is field, key


@pytest.mark.parametrize("name", ["election", "village_rules"])
def test_the_comment_on_each_part_begins_with_its_key(name: str):
    item = CATALOGUE.versions[name][-1]
    keys = re.findall("# (.*): one row for", (ROOT / f"schemas/{name}.yaml").read_text("utf-8"))

    assert [part for key in keys for part in item.parts if names_list(key, part, item.schema)] == [
        *item.parts
    ]


@pytest.mark.parametrize(("edition", "code"), [("2", "extra-unshown"), (READER_EDITION, "gap-short")])
@pytest.mark.parametrize(
    "text",
    [
        f"date: 2026-04-18\nDate voter list was published: 2026-04-10\n{CANDIDATES}",
        "选举日: 2026-04-18\n選民名單公布日: 2026-04-10\n候选人: {甲春: 421, 乙夏: 251}\n",
    ],
)
def test_a_document_is_read_as_when_it_was_first_published(
    tmp_path: Path, text: str, edition: str, code: str
):
    county = SmallCounty(tmp_path)
    county.put(FILE, text)
    county.log_as_published(FILE, edition=edition)

    (election,) = county.book().items["election"]

    assert [finding.code for finding in election.findings] == [code]


@pytest.mark.parametrize(
    ("key", "note"),
    [("status: annulled", "status: annulled"), ("起草人: 甲春", ""), ("contact: 6123 4567", "")],
)
def test_an_unknown_key_is_shown_unless_it_may_be_personal(tmp_path: Path, key: str, note: str):
    county = SmallCounty(tmp_path)
    county.put(FILE, f"{key}\n{CANDIDATES}")

    (election,) = county.book().items["election"]

    assert election.table.texts["说明"] == [note]
    assert ("extra-unshown" in [finding.code for finding in election.findings]) is not bool(note)


def test_an_upgrade_shows_no_key_that_was_left_off_the_site(tmp_path: Path):
    county = SmallCounty(tmp_path)
    county.put(FILE, f"weather: fine\n{CANDIDATES}")
    county.log_as_published(FILE)

    (election,) = county.book().items["election"]

    assert election.table.texts["说明"] == [""]
    assert [finding.code for finding in election.findings] == ["extra-unshown"]


def test_a_correction_quotes_no_key_that_was_left_off_the_site(tmp_path: Path):
    county = SmallCounty(tmp_path)
    before = f"weather: fine\n{CANDIDATES}"
    county.put(FILE, before)
    county.log_as_published(FILE)
    subject = parse_record_path(f"content/yunxi/liuhe/{FILE}", load_config(tmp_path))

    assert not compare_versions(before.encode(), CANDIDATES.encode(), subject).tables
    assert compare_versions(before.replace("fine", "wet").encode(), CANDIDATES.encode(), subject).tables
