"""The head of a record's page says nothing twice, and its foot is one block."""

from __future__ import annotations

import pytest

from generator.core.config.translations import load_language
from generator.core.language import use_language
from tests.support.pages.drawing import SmallCounty, page_at
from tests.support.pages.parsing import Parsed
from tests.support.sample import ROOT

ELECTION = """\
title: "{title}"
date: 2026-09-05
candidates:
  - {{name: Cy Marsh, post: Chair, votes: 342, result: elected}}
  - {{name: Di Lowe, post: Chair, votes: 187, result: not elected}}
"""


def head_of(county: SmallCounty, url: str) -> str:
    content = page_at(county.site(), url).content
    return " ".join(Parsed(content).texts("header")[0].split())


@pytest.mark.parametrize(
    "title",
    ["Village committee election of September 5, 2026", "Water users' board, 2026-09-05"],
)
def test_the_date_of_an_election_is_shown_once(county: SmallCounty, title: str):
    county.put("election/2026-09-05.yaml", ELECTION.format(title=title))

    with use_language(load_language(ROOT, "en")):
        head = head_of(county, "election/2026-09-05/")

    assert head.count("2026") == 1
