"""The editions of village rules are ordered by their dates, whatever their files are called."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

import pytest

from generator.render.answers.village_answers import item_lead
from generator.render.village.shown_aspects import text_digest
from generator.subjects.rules.succession import rules_in_force
from tests.support.pages.answers import text_of
from tests.support.pages.drawing import SmallCounty, draw
from tests.support.pages.statements import rules_fact

TODAY = date(2026, 11, 20)
MARCH = "通过日期: 2026-03-08"
OCTOBER = "通过日期: 2026-10-25"


def put(county: SmallCounty, stem: str, head: str, articles: str = "[扫路。]") -> None:
    county.put(f"village_rules/{stem}.yaml", f"{head}\n条款: {articles}\n")


def stems_in_force(county: SmallCounty) -> list[str]:
    book = county.book(TODAY)
    return [edition.stem for edition in rules_in_force(book.checked_village.package.resources, book.has_come)]


@pytest.mark.parametrize(
    ("heads", "expected"),
    [
        ({"2026": MARCH, "2026--b": "名称: 村规民约（2026年9月修订）"}, ["2026--b"]),
        ({"2021--b": "通过日期: 2021-05-01", "2026": "通过日期: 2021-05-01"}, ["2026"]),
        ({"2026": MARCH, "2026--b": ""}, ["2026", "2026--b"]),
        ({"2026": "施行日期: 2026-10-01", "2026--b": "施行日期: 2026-03-01"}, ["2026"]),
    ],
)
def test_dates_decide_which_edition_is_in_force_and_then_periods(county: SmallCounty, heads, expected):
    for stem, head in heads.items():
        put(county, stem, head)

    assert stems_in_force(county) == expected


def test_a_start_that_the_published_text_has_always_stated_changes_no_digest(county: SmallCounty):
    text = "公约\n为建设家园，经全体村民讨论通过，订立本约。\n1、扫路。\n2、本约自2026年10月1日起施行。\n"
    county.put("village_rules/2026.txt", text)
    (resource,) = county.book(TODAY).items["village_rules"]
    undated = replace(
        resource.table,
        texts={**resource.table.texts, "施行日期": [""]},
        former=resource.table.former._replace(newly_read=()),
    )

    assert list(resource.table.texts["施行日期"]) == ["2026-10-01"]
    assert text_digest(resource) == text_digest(replace(resource, table=undated))


def test_no_page_calls_either_of_two_editions_of_one_date_the_latest(county: SmallCounty):
    stages = "步骤: [{步骤: 征集民意, 日期: 2026-01-05}]"
    put(county, "2026", f"名称: 村规民约\n{MARCH}\n{stages}")
    put(county, "2026--b", f"名称: 村规民约\n{MARCH}", "[扫路。, 拴狗。]")
    book = county.book(TODAY)
    site = draw(book)

    assert rules_fact(book)[2] == "liuhe/village_rules/"
    for url in ("", "topics/rules/", "village_rules/", "village_rules/2026/", "village_rules/2026--b/"):
        text = text_of(site, url)
        assert "记录未显示哪一版在后" in text
        assert not [word for word in ("最新村规", "现行", "新版", "已停用") if word in text]


@pytest.mark.parametrize(
    ("head", "is_latest"),
    [
        ("名称: 红白理事会章程", True),
        ("名称: 红白理事会章程\n施行日期: 2026-02-30", True),
        ("名称: 村规民约实施细则", False),
        ("名称: 村规民约\n施行日期: 2026-02-30", False),
    ],
)
def test_rules_are_called_the_latest_unless_a_later_file_may_be_their_revision(
    county: SmallCounty, head: str, is_latest: bool
):
    put(county, "2026", MARCH)
    put(county, "2026--b", f"{head}\n{OCTOBER}")

    lead = item_lead(county.book(TODAY), "village_rules")

    assert lead.url == "liuhe/village_rules/2026/"
    assert ("最新" in lead.sentence) == is_latest
