"""The examples of a tally and of an amendment do what the manual says."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.counties import county_at, written
from tests.support.manual.blocks import Block, blocks_of
from tests.support.manual.pages import in_both_languages
from tests.support.pages.amendments import TODAY, page_articles, rules_findings
from tests.support.pages.drawing import SmallCounty


def commands_of(page: str) -> list[Block]:
    return [block for block in blocks_of(page) if block.language not in ("text", "yaml")]


@pytest.mark.parametrize("page", in_both_languages("subjects/elections"))
def test_the_example_of_a_tally_is_valid_and_only_its_voters_limit_the_votes(tmp_path: Path, page: str):
    (tally,) = (block.text for block in blocks_of(page) if block.language == "text")
    county = county_at(tmp_path / "county")
    file = "content/dong/xi/election/2026-02-09.csv"
    mistyped = tally.replace("421", "4210")
    without_voters = mistyped.split("\n", 2)[2]

    for text, code in ((tally, 0), (mistyped, 1), (without_voters, 0)):
        written(county, file, text)
        done = cunwu("check", file, cwd=county)
        assert done.returncode == code, done.stdout + done.stderr


@pytest.mark.parametrize(
    ("page", "kept", "added"),
    [("subjects/rules", "15 tables", "dogs"), ("zh/subjects/rules", "15桌", "遛狗")],
)
def test_the_example_of_an_amendment_changes_the_example_of_rules(tmp_path: Path, page, kept, added):
    edition = commands_of(page)[0].text.split("END")[1].removeprefix("'\n")
    (amendment,) = (block.text for block in blocks_of(page) if block.language == "yaml")
    county = SmallCounty(tmp_path)
    county.put("village_rules/2026.yaml", edition)
    county.put("village_rules/2026-11-18.yaml", amendment)
    village = county.book(TODAY)

    repealed, replaced, new = page_articles(village)

    assert rules_findings(village) == []
    assert repealed == "已废止。"
    assert kept in replaced
    assert added in new
