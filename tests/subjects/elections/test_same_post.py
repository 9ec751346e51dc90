"""Two names may mean one post, unless the statute or a vote lists both."""

from __future__ import annotations

import pytest

from generator.subjects.elections.committee import PostNames
from generator.subjects.elections.election import CHAIR, DEPUTY_CHAIR, MEMBER
from tests.support.subjects.votes import candidate, vote


@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [
        (CHAIR, DEPUTY_CHAIR, False),
        (CHAIR, MEMBER, False),
        (DEPUTY_CHAIR, "Committee member", False),
        (MEMBER, "妇女委员", True),
        (MEMBER, "Councillor", True),
        (CHAIR, "Treasurer", False),
        ("Treasurer", "Village treasurer", True),
    ],
)
def test_names_may_mean_one_post(first: str, second: str, expected: bool):
    names = PostNames([vote("2026-04-18", candidate("Ann", CHAIR), candidate("Bob", "Treasurer"))])

    assert names.may_be_same(first, second) is expected
    assert names.may_be_same(second, first) is expected
