"""Item pages: every period of an item, and how its figures went."""

from __future__ import annotations

import re

from generator.render.village.item_page import comparison_charts, item_view, rule_book_jumps
from tests.support.pages.drawing import page_at
from tests.support.pages.parsing import Parsed


def view_of(book, name: str):
    return item_view(book, book.latest_item(name))


def test_every_period_stands_there_with_its_state_the_newest_first(books):
    lines = view_of(books["qingshi"], "finance").lines

    assert [(line.title, line.note, line.chip.text) for line in lines][:1] + [
        (line.title, line.note, line.chip.text)
        for line in lines
        if line.chip.tone == "late" or "更正" in line.note
    ] == [
        ("2026年9月 财务收支", "2026年10月12日张贴", "公示至10月27日"),
        ("2026年5月 财务收支", "2026年6月15日张贴 · 更正 1 次", "按时公开"),
        ("2026年1月 财务收支", "2026年2月24日张贴", "迟 9 天公开"),
    ]
    assert [line.title.split()[0] for line in lines] == [
        *(f"2026年{month}月" for month in range(9, 0, -1)),
        "2025年12月",
        "2025年11月",
        "2025年10月",
    ]


def test_charts_of_one_entity_stay_together_and_run_with_time(books):
    village = books["qingshi"]
    ledgers = [due for due in village.checked_village.obligations if due.item.name == "finance"]

    groups = list(comparison_charts(village, ledgers))

    assert [group.title for group in groups] == [
        "村委会历期结余、收入、支出",
        "村集体历期结余、收入、支出",
        "组级集体历期结余、收入、支出",
    ]
    closing = groups[0].charts[0]
    assert (closing.title, closing.bars[0].label, closing.bars[-1].label, closing.bars[-1].figure) == (
        "期末结余（元）",
        "2025年10月",
        "2026年9月",
        "44,278.21",
    )


def test_a_page_says_why_it_is_disclosed_and_links_to_its_columns(sites):
    page = Parsed(page_at(sites["qingshi"], "finance/").content)

    assert "村里的钱从哪里来，花到哪里去，还剩多少？" in page.text
    assert "《村民委员会组织法》第三十五条" in page.text
    assert "../../dictionary/finance/" in page.values("href")


def test_a_community_is_bound_by_its_own_law(sites):
    assert "《城市居民委员会组织法》" in page_at(sites["hexin"], "finance/").content
    assert "《村民委员会组织法》" not in page_at(sites["hexin"], "finance/").content


def test_a_category_gives_each_item_s_answer_with_its_span(sites):
    page = page_at(sites["qingshi"], "topics/finance/")
    text = Parsed(page.content).text

    assert "一共欠别人 13.8 万元" in text
    assert "2026年第三季度" in text
    assert "收到征地补偿 35.4 万元" in text
    assert re.sub("别的表里.*?不能相加", "", text).count("债权债务") == 1
    assert 'qingshi/debts/2026Q3/"' in page.content
    assert 'qingshi/debts/"' in page.content


def test_a_category_tells_only_the_total_of_a_list_of_persons(sites):
    text = Parsed(page_at(sites["qingshi"], "topics/welfare/").content).text

    assert "公示至10月30日" in text
    assert "4,580" not in text
    assert "5 户" not in text
    assert "7,200" in text


def test_the_articles_of_the_rule_book_are_linked_by_their_titles_alone(books):
    book = books["qingshi"]
    jumps = {
        title: (url, words) for url, title, words in rule_book_jumps(book, book.latest_item("village_rules"))
    }

    assert jumps["牲畜管护"] == ("qingshi/village_rules/2026/#a9", "")
    assert rule_book_jumps(book, book.latest_item("finance")) == ()
