"""English categories, posts and units have their standard meaning, and pages keep the village's words."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from generator.check.check_village import check_village
from generator.read.formats.cells.normalise_label import listed_word
from generator.read.package_reader import PackageReader
from generator.read.tables.standard_words import standard_word
from generator.render.renderer import Renderer
from generator.render.village.shown_aspects import CountyAppearance, ShownAspects
from tests.support.counties import ROOT, sample_config
from tests.support.pages.drawing import AS_OF, SmallCounty
from tests.support.pages.statements import election_fact

ELECTION = """type: general
turnout: 702
candidates:
  - {name: Zheng Bing, post: Member, votes: 500, result: elected}
  - {name: Zhou Jia, post: Chairman, votes: 421, result: elected}
  - {name: Wu Yi, post: Chairman, votes: 251, result: not elected}
"""
LEDGER = """date,description,category,income,expense,note
2026-09-01,Opening balance,,41000,,
2026-09-06,Walnuts,Operating income,12480,,First harvest
2026-09-19,Pump house roof,Construction,,10490,
"""


@pytest.fixture
def county(tmp_path: Path) -> SmallCounty:
    return SmallCounty(tmp_path)


def test_the_manual_s_categories_are_the_ledger_s_standard_ones():
    manual = (ROOT / "docs/subjects/finances.md").read_text("utf-8")
    names = manual.partition("The standard categories are: ")[2].partition(".")[0].split(", ")
    item = sample_config().catalogue.versions["finance"][-1]
    field = item.schema.field_named("类别")

    meant = {standard_word(item, field, name, side, ()) for name in names for side in ("income", "expense")}

    assert meant.difference(names) == set(field.words).difference(item.schema.rows.openings)


@pytest.mark.parametrize(
    ("text", "unit"), [("mu", "亩"), ("person", "人"), ("Household", "户"), ("months", "月"), ("acre", "")]
)
def test_a_rate_s_unit_may_be_singular_or_plural(text: str, unit: str):
    schema = sample_config().catalogue.versions["subsidy_standard"][-1].schema

    assert listed_word(text, schema.field_named("单位")) == unit


def test_a_published_election_with_too_many_votes_stays_online_with_a_note(county: SmallCounty):
    county.put("election/2026-04-18.yaml", ELECTION.replace("251", "400"))
    book = county.book()
    package = PackageReader(book.config).read_package(book.village)

    checked = check_village(replace(package, shown=package.resources), book.config, AS_OF)

    (election,) = checked.package.resources
    assert "shown-error" in [finding.code for finding in election.findings]
    assert [finding.code for finding in election.findings if finding.is_error] == []


def test_a_new_chair_replaces_one_whose_post_was_written_in_english(county: SmallCounty):
    county.put("election/2026-04-18.yaml", ELECTION)
    winner = "{name: 冯某丁, post: 主任, votes: 400, result: elected}"
    county.put("election/2026-09-20.yaml", f"type: by-election\ncandidates: [{winner}]\n")

    assert election_fact(county.book())[0] == "冯某丁当选主任"


def test_a_recognised_category_keeps_its_former_address(county: SmallCounty):
    county.put("finance/2026-09.csv", LEDGER)

    urls = {page.url for page in county.site().pages}

    assert {"liuhe/year/out-gongchengjianshe/", "liuhe/year/out-9dc7e90e/"} <= urls


def test_recognising_a_category_changes_nothing_that_the_log_compares(county: SmallCounty):
    renderer = Renderer(county.root / "site_config/theme")
    aspects = ShownAspects(CountyAppearance("", ""), renderer, renderer)
    county.put("finance/2026-09.csv", LEDGER.replace("Construction", "Roofing"))
    unknown = aspects.of(county.book())
    county.put("finance/2026-09.csv", LEDGER)

    book = county.book()

    assert [finding.code for finding in book.items["finance"][0].findings] == ["required-when"]
    assert aspects.of(book) == unknown
