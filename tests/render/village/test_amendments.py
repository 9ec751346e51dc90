"""An amendment changes the articles that it names, and never becomes an edition."""

from __future__ import annotations

import pytest

from generator.render.answers.editions import current_edition
from generator.render.search.rule_changes import rule_changes
from generator.render.search.search_text import ARTICLE, document_texts
from generator.render.village.period.statute_view import articles_for_search
from tests.support.pages.amendments import (
    ARTICLES,
    CHINESE_HEAD,
    HEAD,
    amended,
    page_articles,
    rules_findings,
)
from tests.support.pages.answers import text_of
from tests.support.pages.drawing import SmallCounty, draw
from tests.support.pages.statements import rules_fact

RUBBISH, _STRAW, DOGS, POULTRY = ARTICLES
NEW = "Compost straw."
REPEALED = "已废止。"
SECTIONS = """\
adopted: 2026-07-20
articles:
  Chapter 1 Fields: {1: Weed., 2: Sow.}
  Chapter 2 Pets: {1: Feed., 2: Walk.}
"""


@pytest.mark.parametrize(
    "text",
    [
        HEAD + f"changes: [{{replace: 2, with: {NEW}}}]",
        HEAD + "changes: [{article: 2, from: Do not burn, to: Compost}]",
        HEAD + f"articles: [{{number: 2, text: {NEW}}}]",
        HEAD + f"article: 2\ntext: {NEW}",
        HEAD + f"article_2: {NEW}",
        f"title: Amendment No. 1\ndate: 2026-11-18\namendments: [{{rule: 2, text: {NEW}}}]",
        CHINESE_HEAD + f"修改内容: [{{条款: 第二条, 操作: 修改, 修改为: {NEW}}}]",
        CHINESE_HEAD + f"条款: {{第二条: {NEW}}}",
    ],
)
def test_an_article_is_replaced(county: SmallCounty, text: str):
    village = amended(county, text)

    assert rules_findings(village) == []
    assert page_articles(village) == [RUBBISH, NEW, DOGS, POULTRY]


@pytest.mark.parametrize(
    "text",
    [
        HEAD + f"changes: [{{article: 5, action: add, text: {NEW}}}, {{article: 2, repealed: true}}]",
        HEAD + f"changes: [{{add: {NEW}}}, {{repeal: 2}}]",
    ],
)
def test_articles_are_added_and_repealed(county: SmallCounty, text: str):
    village = amended(county, text)

    assert rules_findings(village) == []
    assert page_articles(village) == [RUBBISH, REPEALED, DOGS, POULTRY, NEW]


def test_a_section_tells_apart_the_articles_with_one_number(county: SmallCounty):
    text = HEAD + "changes: [{section: Pets, article: 1, action: replace, text: Groom.}]"

    assert page_articles(amended(county, text, edition=SECTIONS)) == ["Weed.", "Sow.", "Groom.", "Walk."]


def test_search_indexes_the_current_wording_of_amended_articles(county: SmallCounty):
    county.put("village_rules/2026-12-01.yaml", "amends: 2026-07-20\nreplace: {2: Bale straw.}")
    village = amended(county, HEAD + f"replace: {{2: {NEW}}}\nadd: {{1a: Sort glass.}}")

    groups = [
        group
        for record in village.items["village_rules"]
        for group in document_texts(record, amended=articles_for_search(village, record))
    ]

    by_anchor = {f"a{before + 1}": lines[0] for kind, before, lines in groups if kind == ARTICLE}
    assert by_anchor["a2"].endswith("Bale straw.")
    assert by_anchor["a5"].endswith("Sort glass.")
    assert NEW not in str(groups)


@pytest.mark.parametrize(
    ("suffix", "text"),
    [
        ("yaml", HEAD + "changes: [Article 2 now allows fires in winter.]"),
        ("yaml", HEAD + "changes: [{article: 2, append: It allows fires in winter.}]"),
        ("yaml", HEAD + "changes: [{article: 2, action: append, text: It allows fires in winter.}]"),
        ("yaml", HEAD + "changes: [{article: 2, action: repeal, text: only for fires in winter}]"),
    ],
)
def test_prose_is_shown_beside_its_edition(county: SmallCounty, suffix: str, text: str):
    village = amended(county, text, suffix)

    assert rules_findings(village) == []
    assert page_articles(village) == list(ARTICLES)
    assert "firesinwinter" in text_of(draw(village), "village_rules/2026-07-20/")
    assert "修订" in rules_fact(village)[1]


@pytest.mark.parametrize(
    "text",
    [
        "# Amendment\n\nAdopted on 18 Nov 2026. Effective from January 1, 2027.\n\n1. No fires.",
        "# 村规民约修正案\n\n（2026年11月18日通过）\n一、禁火。\n二、本修正案自2027年1月1日起施行。",
    ],
)
def test_prose_that_is_yet_to_take_effect_is_only_announced(county: SmallCounty, text: str):
    village = amended(county, text, "md")

    assert current_edition(village).amended.amendments == ()
    assert "2026年11月18日的修正案（2027年1月1日起施行）尚未施行" in rules_fact(village)[1].replace(" ", "")


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("amends: 2019-03-01\nrepeal: [2]", "edition-unknown"),
        (HEAD + f"changes: [{{article: 9, text: {NEW}}}]", "amendment-misfit"),
        (HEAD + f"add: {{2: {NEW}}}", "amendment-misfit"),
        (HEAD + "changes: [{article: 2, from: hay, to: grass}]", "amendment-misfit"),
        (HEAD + f"articles: [{RUBBISH}, {NEW}, {DOGS}, {POULTRY}]", "edition-unclear"),
    ],
)
def test_a_text_that_does_not_fit_is_an_error_and_changes_nothing(county: SmallCounty, text: str, code: str):
    village = amended(county, text)

    assert rules_findings(village) == [code]
    assert page_articles(village) == list(ARTICLES)


REVISED = f"title: Village rules\nadopted: 2026-12-10\narticles: [{RUBBISH}, {NEW}, {DOGS}, {POULTRY}]\n"


def test_a_new_edition_names_an_amendment_in_prose_and_quotes_no_outdated_wording(county: SmallCounty):
    county.put("village_rules/2026-12-10.yaml", REVISED)
    village = amended(county, HEAD + "text: Article 2 now asks for straw to be composted.")

    page = text_of(draw(village), "village_rules/2026-12-10/")
    (answer,) = rule_changes(village)

    assert "burn" not in page
    assert "2026年11月18日" in page
    assert "2026年11月18日" in answer.sentence.replace(" ", "")


def test_running_text_beside_a_list_of_changes_is_shown_as_prose(county: SmallCounty):
    village = amended(county, HEAD + f"replace: {{2: {NEW}}}\narticles: The village allows fires in winter.")

    assert rules_findings(village) == []
    assert page_articles(village) == [RUBBISH, NEW, DOGS, POULTRY]
    assert "firesinwinter" in text_of(draw(village), "village_rules/2026-07-20/")
