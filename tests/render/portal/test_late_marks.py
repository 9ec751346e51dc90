"""Wherever villages are listed, one that missed a binding deadline is marked."""

from __future__ import annotations

import re

import pytest

from generator.core.values.village import Township
from generator.render.portal.township_page import township_pages
from generator.render.renderer import Renderer
from generator.render.templating.built_in_templates import TEMPLATES
from tests.support.pages.parsing import Parsed
from tests.support.pages.portal import drawn
from tests.support.pages.summaries import packed

STATEMENT = {"item": "收支报表", "period": "", "due": "2026-10-15", "posted": "", "days": "", "basis": ""}
PAY = STATEMENT | {"item": "干部报酬", "due": "2026-07-15", "posted": "2026-07-18", "days": "3"}
OVERDUE_BALANCE = ["700", "元", "2026-08-31", {}, True]


def village(slug: str, *late: dict[str, str], township: str = "t", **more):
    return packed(slug=slug, name=f"{slug}村", township=township, late=late, **more)


def marked_links(page: str) -> list[str]:
    return [text for text in Parsed(page).texts("a") if "逾期" in text or "迟公开" in text]


def test_the_county_names_what_is_overdue_and_what_was_late_and_links_to_the_dates(config):
    page = drawn(config, [village("a", PAY, STATEMENT), village("b")], {}.get)

    assert marked_links(page) == ["逾期 收支报表", "迟公开 干部报酬"]
    assert Parsed(page).values("href").count("households/t/#late") == 2


def test_a_township_marks_the_card_of_the_late_village_alone(config):
    page = drawn(config, [village("a"), village("b", PAY, STATEMENT)], {}.get, "township t")

    [card] = marked_links(page)
    assert card.startswith("b村")
    assert "逾期 收支报表" in card
    assert "迟公开 干部报酬" in card


def test_many_late_items_are_not_counted(config):
    late = [STATEMENT | {"item": item, "due": f"2026-0{month}-15"} for month, item in enumerate("甲乙丙", 1)]

    assert marked_links(drawn(config, [village("a", *late)], {}.get)) == ["逾期 丙、乙等"]


@pytest.mark.parametrize(("others", "count"), [([], 0), ([STATEMENT], 1)])
def test_overdue_accounts_get_a_second_mark_only_if_more_is_overdue(config, others, count):
    late = village("a", STATEMENT | {"item": "财务收支"}, *others, balance=OVERDUE_BALANCE, year=2026)

    assert drawn(config, [late], {}.get).count("#late") == count


@pytest.mark.parametrize(("count", "tag"), [(16, "summary"), (101, "a")])
def test_a_township_is_marked_where_its_villages_are_folded_or_on_another_page(config, count, tag):
    offices = [packed(slug=folder, kind="township", township=folder) for folder in ("s", "t")]
    punctual = [village(f"v{number}", township="s") for number in range(count - 1)]
    page = Parsed(drawn(config, [*offices, *punctual, village("a", PAY, STATEMENT)], {}.get))

    townships = [text for text in page.texts(tag) if text.startswith("云溪镇")]
    assert ["逾期" in text for text in townships] == [False, True]


def test_a_large_county_marks_the_villages_of_a_township_without_a_page(config):
    villages = [village("a", PAY), *(village(f"v{number}") for number in range(100))]

    [line] = [text for text in marked_links(drawn(config, villages, {}.get)) if text.startswith("a村")]
    assert line.endswith("迟公开")


def test_a_townships_late_records_name_their_periods():
    late = [STATEMENT | {"period_key": f"2025Q{n}", "due": f"2026-0{n}-15"} for n in range(1, 5)]
    renderer = Renderer(TEMPLATES)

    (_url, make), *_answers = township_pages(Township("t", "甲镇", ""), [village("a", *late)], renderer, {})

    text = Parsed(make().content).text
    assert re.findall("2025年第(.)季度", text) == ["四", "三", "二"]
    assert "还没有公开等" not in text
