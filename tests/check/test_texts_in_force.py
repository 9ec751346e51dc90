"""Rules are not shown as in force if their own file shows that they are not, or may not be whole."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.pages.amendments import ARTICLES, HEAD, TODAY, amended, page_articles, rules_findings
from tests.support.pages.drawing import SmallCounty

KIND = "articles: [Be kind.]\n"
PART = "# 村规民约\n\n通过日期：2026年11月18日\n\n第二条 婚宴不超过15桌。\n\n第三条 不得焚烧秸秆。\n"
STRUCK = "# Village rules\n\nArticle 1 Be kind.\n\nArticle 2 At most ~~20~~ 15 tables.\n"
LOST = f"adopted: 2026-11-18\nvotes_for: 12\nvotes_against: 48\n{KIND}"


@pytest.fixture
def county(tmp_path: Path) -> SmallCounty:
    return SmallCounty(tmp_path)


def errors_of(county: SmallCounty, text: str, suffix: str = "yaml") -> list[str]:
    county.put(f"village_rules/2026.{suffix}", text)
    (rules,) = county.book(TODAY).items["village_rules"]
    return [error.code for error in rules.errors]


@pytest.mark.parametrize(
    ("text", "errors"),
    [
        (LOST, ["vote-lost"]),
        (LOST.replace("48", "12"), ["vote-lost"]),
        (LOST.replace("48", "11"), []),
        ("通过日期: 2026-11-18\n同意: 9\n反对: 30\n条款: [扫路。]", ["vote-lost"]),
        (
            KIND + "votes: [{date: 2026-03-01, for: 1, against: 9}, {date: 2026-04-01, for: 9, against: 1}]",
            [],
        ),
        (f"title: Village rules (draft)\nremarks: Rejected by 48 votes to 12.\n{KIND}", []),
    ],
)
def test_the_last_vote_on_a_text_has_more_for_than_against(county: SmallCounty, text: str, errors: list[str]):
    assert errors_of(county, text) == errors


def test_an_amendment_that_was_voted_down_changes_nothing(county: SmallCounty):
    village = amended(county, f"{HEAD}votes_for: 12\nvotes_against: 48\nrepeal: [1]")

    assert rules_findings(village) == ["vote-lost"]
    assert page_articles(village) == list(ARTICLES)


@pytest.mark.parametrize(
    ("suffix", "text", "errors"),
    [
        ("md", STRUCK, ["text-struck"]),
        (
            "txt",
            "村规民约\n第一条 扫路。\n~~第二条 出工。\n第三条 交粮。~~\n第四条 拴狗。",
            ["sequence-gap", "text-struck"],
        ),
        ("md", STRUCK.replace("~~20~~", "<del>20</del>"), ["text-struck"]),
        (
            "md",
            STRUCK.replace("~~20~~", '<span style="text-decoration: line-through">20</span>'),
            ["text-struck"],
        ),
        ("txt", STRUCK.replace("~~20~~", "2\u03360\u0336"), ["text-struck"]),
        ("yaml", "articles: [Be kind., <s>Pay a fee.</s>]", ["text-struck"]),
        ("md", STRUCK.replace("~~20~~", "10~12 or 13~"), []),
        ("md", f"{STRUCK.replace('~~20~~', '')}\n~~~~~~\n\nArticle 3 Repealed\n\n~~~~~~\n", []),
    ],
)
def test_struck_out_words_are_asked_about(county: SmallCounty, suffix: str, text: str, errors: list[str]):
    assert errors_of(county, text, suffix) == errors


@pytest.mark.parametrize(
    ("text", "errors"),
    [(PART, ["articles-missing"]), (PART.replace("\n\n", "\n\n取代：-\n\n", 1), [])],
)
def test_a_first_text_begins_with_its_first_article(county: SmallCounty, text: str, errors: list[str]):
    assert errors_of(county, text, "md") == errors


@pytest.mark.parametrize(
    ("line", "codes"), [("", ["edition-unclear"]), ("修改对象：2026-07-20", []), ("取代：2026-07-20", [])]
)
def test_a_later_text_without_its_first_article_says_what_it_is(county: SmallCounty, line: str, codes):
    village = amended(county, PART.replace("村规民约", f"部分条文\n\n{line}"), "md")

    assert rules_findings(village) == codes


@pytest.mark.parametrize(("suffix", "text"), [("yaml", LOST), ("md", STRUCK), ("md", PART)])
def test_a_published_text_stays_online_with_a_note(county: SmallCounty, suffix: str, text: str):
    county.put(f"village_rules/2026.{suffix}", text)
    county.log_as_published(f"village_rules/2026.{suffix}")

    assert rules_findings(county.book(TODAY)) == ["shown-error"]
