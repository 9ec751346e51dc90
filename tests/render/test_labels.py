"""A figure's label says whose it is, and of which time."""

from __future__ import annotations

import pytest

from generator.render.answers.village_answers import item_lead, village_answers
from tests.support.pages.answers import text_of


@pytest.mark.parametrize(
    ("url", "words"),
    [
        ("contracts/2026/", "2026年的租金已收10.8万元"),
        ("contracts/no-2022-01/", "尚欠8,400元"),
        ("relief_funds/2026Q3/", "42,000元不经村账，涉及的款项结存3,200元"),
        ("points/2026/", "所有户合计原有130分"),
        ("roster/2026/", "党组织的任期到2031年1月15日。村民委员会的任期到2031年4月17日。"),
        ("topics/projects/", "三组道路硬化（项目2026-02）中选价12.6万元"),
    ],
)
def test_a_page_says_what_its_figure_covers(sites, url: str, words: str):
    assert words in text_of(sites["qingshi"], url)


@pytest.mark.parametrize(
    ("item", "words"),
    [
        ("org_code", "54999901MF1000015G"),
        ("team_structure", "村民委员会（第十二届）：4 人，女 2 人"),
        ("group_council", "2026年9月10日，三组议了"),
    ],
)
def test_a_lead_opens_with_what_was_asked(books, item: str, words: str):
    sentence = item_lead(books["qingshi"], item).sentence

    assert words in sentence
    assert "今年以来" not in sentence


def test_a_household_finds_its_balance_on_the_page_and_in_no_answer(sites, books):
    assert "按户号看结余（分）QS-1-00380QS-1-02815QS-2-01430" in text_of(sites["qingshi"], "points/2026/")
    assert "QS-1-003" not in repr(village_answers(books["qingshi"]))


def test_a_year_of_one_table_is_compared_once(sites):
    assert text_of(sites["qingshi"], "points/").count("165分55分") == 1


def test_no_sentence_below_a_big_figure_leans_on_the_one_before(config):
    rules = [rule for item in config.catalogue.latest() for rule in item.answers if rule.figure]

    assert [
        sentence.say for rule in rules for sentence in rule.sentences if sentence.say.startswith("其中")
    ] == []
