"""A corrected document keeps the keys, comments and extra keys of its file."""

from __future__ import annotations

import pytest

from generator.editing.next_version import EditError
from generator.importer.documents.keep_format import in_format_of
from generator.read.documents.document_yaml import fields_of
from tests.support.counties import sample_config

ELECTION = """\
# counted twice
title: Village committee election
election_day: 2026-04-18
Folder: blue box
candidates:
  - {name: Alma Thornquist, post: Chair, votes: 534}  # sheet 1
  - {name: Bram Oakhollow, post: Chair, votes: 210, Folder: red box}
"""
TALLY = "姓名,职务,得票,存放处\n甲氏东田,主任,534,蓝盒\n乙氏西坡,主任,210,红盒\n"


def corrected(stored: str, wanted: str, name: str = "2026-04-18.yaml") -> str:
    item = sample_config().catalogue.versions["election"][-1]
    return in_format_of(name, stored.encode(), item, fields_of(item, wanted.encode(), name)).decode()


def test_only_the_corrected_cells_of_a_yaml_document_change():
    wanted = ELECTION + "  - {name: Cora Windlemere, post: Chair, votes: 12}\n"
    assert corrected(ELECTION, wanted) == wanted


def test_a_tally_keeps_its_extra_column_when_votes_change():
    assert corrected(TALLY, TALLY.replace("534", "543"), "2026-04-18.csv") == TALLY.replace("534", "543")


def test_a_tally_is_not_regenerated_without_its_extra_column():
    with pytest.raises(EditError) as raised:
        corrected(TALLY, TALLY + "丙氏南塘,主任,12,\n", "2026-04-18.csv")

    assert raised.value.finding.code == "file-not-edited"
