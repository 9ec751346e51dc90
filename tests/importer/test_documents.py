"""Documents read from tables: what a sheet marks is counted, and what it leaves open stays open."""

from __future__ import annotations

from generator._internal.importer.documents.fields.recognise_document import recognise_document
from generator._internal.importer.documents.reading.text_source import DocumentTable
from tests.support.counties import sample_config


def test_seats_that_an_election_s_sheet_does_not_state_are_as_many_as_were_elected_and_that_is_reported():
    rows = (
        ("职务", "候选人", "得票数", "结果"),
        ("主任", "甲某某", "421", "当选"),
        ("委员", "乙某某", "400", "当选"),
        ("委员", "丙某某", "390", "当选"),
        ("委员", "丁某某", "120", "未当选"),
        ("副主任", "戊某某", "200", "进入另行选举"),
    )

    found = recognise_document(sample_config().catalogue.versions["election"][-1], [DocumentTable(rows)])

    seats = [found.fields.get(f"职数.{number}.应选", "") for number in range(3)]
    assert seats == ["1", "2", ""]
    assert "主任、委员" in found.notes[0]
