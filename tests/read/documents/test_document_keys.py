"""A document's keys may be the English titles that its schema shows."""

from __future__ import annotations

import hashlib
import re
from datetime import UTC, datetime
from pathlib import Path

import pytest

from generator.core.values.publication_log import NAME, START, LogEntry, LogKind
from generator.core.values.shown_records import READER_EDITION
from generator.read.documents.document_keys import field_for, names_list
from tests.support.counties import ROOT, sample_config
from tests.support.pages.drawing import AS_OF, SmallCounty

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


def test_lists_and_fields_under_their_titles_are_checked(tmp_path: Path):
    county = SmallCounty(tmp_path)
    lists = (
        "Voting rounds: [{Registered voters: 812, Voted: 702}]\nSeats to fill: [{Post: Chair, Seats: 1}]\n"
    )
    county.put(FILE, f"Total seats: 3\n{lists}{CANDIDATES}")

    (election,) = county.book().items["election"]

    assert [finding.code for finding in election.findings if finding.is_error] == ["part-totals"]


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
    folder = "content/yunxi/liuhe"
    changes = {f"{folder}/{FILE}": hashlib.sha256(text.encode()).hexdigest()}
    shown = {folder: {".": f"reader={edition}", FILE: "rules=a"}}
    moment = datetime(2026, 5, 1, tzinfo=UTC)
    entry = LogEntry(1, START, LogKind.PUBLICATION, moment, AS_OF, "0.5.0", START, changes, shown=shown)
    county.write(NAME, entry.line() + b"\n")

    (election,) = county.book().items["election"]

    assert [finding.code for finding in election.findings] == [code]
