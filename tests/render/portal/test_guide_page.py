"""Guides: each item says how it is filled in, when, what it looks like, and what goes wrong."""

from __future__ import annotations

import pytest

from generator.check.registry import CHECKS
from generator.core.config.county_config import CountyConfig
from generator.render.parts.place_names import KIND_TITLES
from generator.render.portal.example_rows import example_rows
from generator.render.portal.guide_page import guide_page, mistake_lines
from generator.render.renderer import Renderer
from tests.support.pages.parsing import Parsed
from tests.support.sample import ROOT


@pytest.fixture(scope="module")
def renderer() -> Renderer:
    return Renderer(ROOT / "site_config" / "theme")


def guide(config: CountyConfig, renderer: Renderer, name: str) -> Parsed:
    item = config.catalogue.versions[name][-1]
    return Parsed(guide_page(config, item, renderer, "", KIND_TITLES).content)


def test_every_law_has_a_mistake_of_its_own_in_words():
    assert len({check.mistake for check in CHECKS} - {""}) == len(CHECKS)


def test_a_guide_shows_two_rows_as_the_template_and_the_schema_have_them(config, renderer):
    page = guide(config, renderer, "finance")
    rows = example_rows(config.catalogue.versions["finance"][-1])

    # Receipts are attached, never typed.
    typed = [[text for name, text in row.items() if name != "票据"] for row in rows]

    assert page.rows()[:2] == typed
    assert "cunwu template finance --village 青石村 --period 2026-03" in page.texts("code")
    assert "cunwu import 表格.xlsx" in page.texts("code")


def test_a_guide_says_by_which_rule_an_item_is_due_or_that_there_is_none(config, renderer):
    bound = guide(config, renderer, "welfare_list").texts("li")
    partly = guide(config, renderer, "finance").texts("li")
    standing = next(item for item in config.catalogue.latest() if item.cadence == "standing")

    assert "10 个工作日内公开（" in bound[0]
    assert partly[0] == "每月一次，月底以后 15 天内公开（《重庆市实施办法》第三十条）"
    assert partly[1].startswith("社区没有查到规定公开到哪一天的，建议：")
    assert guide(config, renderer, standing.name).texts("li")[0].startswith("长期公开")


def test_a_document_is_begun_with_an_outline_and_shows_no_rows(config, renderer):
    page = guide(config, renderer, "election")

    assert "填好的样子" not in page.texts("h2")
    assert any(text.startswith("cunwu new ") for text in page.texts("code"))


def test_the_common_mistakes_name_the_item_s_own_columns(config):
    lines = list(mistake_lines(config.catalogue.versions["finance"][-1]))

    assert any("收入、支出、结余按元写" in line for line in lines)
    assert not any("只能写规定的几个词" in line for line in lines)
    assert any("结余接不上" in line for line in lines)
    assert not any("身份证号" in line for line in lines)


def test_the_guide_says_what_lists_of_persons_must_not_hold(config):
    lines = list(mistake_lines(config.catalogue.versions["welfare_list"][-1]))

    assert any("身份证号" in line for line in lines)
