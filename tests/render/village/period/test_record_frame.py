"""The head of a record's page says nothing twice, and its foot is one block."""

from __future__ import annotations

import pytest

from generator.check.elections.elected_body import may_elect_other_body
from generator.core.config.translations import load_language
from generator.core.language import use_language
from tests.support.pages.drawing import SmallCounty, ledger, page_at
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


@pytest.mark.parametrize("url", ["water_quality/", "water_quality/2026-09/"])
def test_an_item_without_titles_is_named_once(county: SmallCounty, url: str):
    county.write("schemas/water_quality.yaml", "fields: [{name: place, type: string}]\n")
    county.put("water_quality/2026-09.csv", "place\nWell\n")

    assert head_of(county, url).count("water_quality") == 1


@pytest.mark.parametrize(
    "title",
    [
        "Village committee election",
        "Village committee election, 5 September 2026",
        "Village committee election of September 5, 2026",
        "Water users' board, 2026-09-05",
        "2026年9月5日村委会选举",
    ],
)
def test_the_date_of_an_election_is_shown_once(county: SmallCounty, title: str):
    county.put("election/2026-09-05.yaml", ELECTION.format(title=title))

    with use_language(load_language(ROOT, "en")):
        head = head_of(county, "election/2026-09-05/")

    assert head.count("2026") == 1


def test_the_number_of_a_term_is_not_taken_for_the_date(county: SmallCounty):
    county.put("election/2026-09-05.yaml", ELECTION.format(title="2026年第5届村委会选举"))

    assert "9月5日" in head_of(county, "election/2026-09-05/")


def test_an_election_of_the_village_chair_is_the_committee_s(county: SmallCounty):
    county.put("election/2026-09-05.yaml", ELECTION.format(title="Choosing our new village chair"))

    (election,) = county.book().items["election"]

    assert not may_elect_other_body(election)


def test_an_english_page_calls_the_voters_of_another_body_electors(county: SmallCounty):
    record = ELECTION.format(title="Water users' board") + "registered_voters: 600\nturnout: 540\n"
    county.put("election/2026-09-05.yaml", record)

    with use_language(load_language(ROOT, "en")):
        content = page_at(county.site(), "election/2026-09-05/").content

    assert "Electors" in content
    assert "选举人" not in content


def test_the_status_the_downloads_and_the_source_are_in_one_block(county: SmallCounty):
    county.put("finance/2026-09.csv", ledger("2,租金,村集体,银行,租赁收入,300.00,,"))

    content = page_at(county.site(), "finance/2026-09/").content

    foot = content.partition('<div class="card record-foot">')[2].partition("</div>")[0]
    assert all(part in foot for part in ("data-sign-off", " download>", 'class="proof"'))
