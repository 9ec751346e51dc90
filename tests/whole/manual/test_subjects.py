"""Runs each subject's example and correction, and looks on the site for what the manual quotes."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.counties import county_at, written
from tests.support.manual.blocks import Block, Reader, blocks_of
from tests.support.manual.pages import MANUAL, in_both_languages, text_of
from tests.support.pages.amendments import TODAY, page_articles, rules_findings
from tests.support.pages.drawing import SmallCounty
from tests.support.pages.parsing import Parsed

SUBJECTS = [page for page in MANUAL if "subjects/" in page]
PUBLISH = "sh ci/publish.sh ../www"


def section_with(page: str, words: str) -> str:
    """Return the one section of a page that contains ``words``."""
    (section,) = (section for section in text_of(page).split("\n## ") if words in section)
    return section


def missing_quotations(prose: str, folder: Path) -> list[str]:
    """Return the quotations in ``prose`` that the page in ``folder`` does not show."""
    quotations = re.findall("[“「](.*?)[”」]", prose)
    assert quotations, prose
    shown = "".join(Parsed((folder / "index.html").read_text("utf-8")).texts("article"))
    return [words for words in quotations if words not in shown]


def commands_of(page: str) -> list[Block]:
    return [block for block in blocks_of(page) if block.language not in ("text", "yaml")]


def publish_step(reader: Reader, pages: list[str], step: int) -> None:
    """Run one block of each page, and publish them together, which saves three builds."""
    for page in pages:
        reader.follow(commands_of(page)[step])
    done = reader.run(PUBLISH)
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.parametrize("page", SUBJECTS)
def test_a_subject_has_no_commands_that_are_not_run(page: str):
    assert [block.language for block in commands_of(page)] == ["sh", "sh"]
    assert f"`{PUBLISH}`" in text_of(page)


@pytest.mark.slow
def test_the_site_shows_each_example_and_then_its_correction(tmp_path: Path):
    pages = [page for page in SUBJECTS if page.startswith("subjects/")]
    village = "en/qingshi"
    site = tmp_path / "www/current"
    reader = Reader(tmp_path)
    reader.follow(blocks_of("start/tutorial")[0])

    publish_step(reader, pages, 0)
    for page in pages:
        prose = section_with(page, f"`{village}/")
        (address,) = re.findall(f"`({village}/.*?)`", prose)
        assert missing_quotations(prose, site / address) == [], page

    publish_step(reader, pages, 1)
    for page in pages:
        prose = section_with(page, commands_of(page)[1].text)
        assert missing_quotations(prose, site / village / "corrections") == [], page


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
