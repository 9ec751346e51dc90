"""The village's page of corrections shows each mistake once, with old values beside new ones."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from generator.compare.changes.rows.redaction import without_texts
from generator.core.config.translations import load_language
from generator.core.language import use_language
from generator.render.portal.village_news import latest_news
from generator.render.village.compared_values import balance_value
from generator.render.village.correction_feeds import correction_news
from tests.support.pages.corrections import RIGHT, ROWS, Corrections, compared_lines, words
from tests.support.pages.summaries import packed
from tests.support.sample import ROOT

pytestmark = pytest.mark.slow

PAGE = "corrections/"
SWAPPED = "更正\n\n更正原因: 数字写反了\n"
STATEMENT = "finance_summary/2026Q3.csv"
STATEMENT_ROWS = "主体,类型,科目,金额\n村集体,支出,办公费,{amount}\n"


@pytest.fixture
def county(tmp_path: Path) -> Corrections:
    return Corrections(tmp_path / "county")


def headlines(page: str) -> list[str]:
    return [words(text).strip() for text in re.findall("<h3>(.*?)</h3>", page)]


def topics(page: str) -> list[str]:
    return re.findall(r'class="mistake about-(\w+)', page)


def corrected_page(county: Corrections, *rows: str) -> str:
    county.put(*rows)
    county.records.commit("2026-10-12", SWAPPED)
    return county.content(PAGE)


def correct_ledger_and_statement(county: Corrections, message: str, amount: int = 308) -> None:
    county.county.put(STATEMENT, STATEMENT_ROWS.format(amount=380))
    county.county.register(
        "财务收支,2026-09,1,公开,报账员,监委会,2026-10-08,2026-10-09,2026-10-14,公开栏,",
        "finance_summary,2026Q3,1,公开,报账员,监委会,2026-10-08,2026-10-09,2026-10-14,公开栏,",
    )
    county.records.commit("2026-10-02")
    county.put(*RIGHT)
    county.records.commit("2026-10-12", SWAPPED)
    county.county.put(STATEMENT, STATEMENT_ROWS.format(amount=amount))
    county.records.commit("2026-10-12", message)


def test_an_amount_and_its_balance_are_shown_before_and_after(county: Corrections):
    page = corrected_page(county, *RIGHT)

    assert headlines(page) == ["办公用品：380元 → 308元"]
    assert topics(page) == ["money"]
    assert compared_lines(page) == [
        ("办公用品", "380元", "308元"),
        ("本期结余 村集体 银行", "620元", "692元"),
    ]


def test_the_english_page_translates_the_book_of_a_balance(county: Corrections):
    corrected_page(county, *RIGHT)

    with use_language(load_language(ROOT, "en")):
        page = county.content(PAGE)

    assert compared_lines(page)[-1] == ("Closing balance Village collective, Bank", "¥620", "¥692")
    assert "银行" not in page


def test_a_ledger_without_an_opening_balance_shows_only_the_difference(tmp_path: Path):
    county = Corrections(tmp_path / "county")
    county.put("5,办公用品,村集体,银行,办公费,,380.00,")
    county.records.commit("2026-10-02")

    page = corrected_page(county, "5,办公用品,村集体,银行,办公费,,308.00,")

    assert compared_lines(page) == [("办公用品", "380元", "308元")]
    assert "本期结余 +72.00 元" in page.partition("<table")[0]


def test_a_changed_description_is_not_interpreted(county: Corrections):
    longer = "办公用品，包括打印纸、墨盒和村务公开栏用的图钉"

    page = corrected_page(county, ROWS[0], ROWS[1].replace("办公用品", longer))

    assert headlines(page) == ["摘要有改动"]
    assert topics(page) == ["other"]
    assert [line[1:] for line in compared_lines(page)] == [("办公用品", longer)]


def test_a_deleted_entry_is_described_in_a_sentence(county: Corrections):
    page = corrected_page(county, ROWS[0])

    assert headlines(page) == ["2026年9月 财务收支"]
    assert "办公用品" in page.partition("<table")[0]
    assert compared_lines(page) == [("本期结余 村集体 银行", "620元", "1,000元")]


def test_a_record_with_an_error_has_no_table(county: Corrections):
    page = corrected_page(county, ROWS[0], ROWS[1].replace("380.00", "三千"))

    assert "数字写反了" in page
    assert compared_lines(page) == []


def test_a_statement_with_the_same_mistake_is_in_its_ledger_s_card(county: Corrections):
    correct_ledger_and_statement(county, "更正\n\n更正原因: 汇总错了\n")

    page = county.content(PAGE)

    assert headlines(page) == ["办公用品：380元 → 308元"]
    assert "办公费" in page.partition("一并更正")[2]


def test_a_statement_with_another_figure_has_its_own_card(county: Corrections):
    correct_ledger_and_statement(county, SWAPPED, amount=350)

    assert len(headlines(county.content(PAGE))) == 2


def test_the_county_s_page_lists_a_mistake_once_and_its_feed_lists_both_records(county: Corrections):
    correct_ledger_and_statement(county, SWAPPED)
    news = correction_news(county.book())
    titles = {"pages": [[news_item.url, news_item.title, "", "digest"] for news_item in news]}
    village = packed(slug="liuhe", name="六合村", news=[news_item._asdict() for news_item in news])

    _posted, lines = latest_news(lambda _slug: titles, [village])

    assert len(news) == 2
    assert [line.amount[0] for line in lines] == ["办公用品"]


def test_the_balance_of_a_book_whose_name_is_withheld_is_not_shown_as_the_ledger_s(county: Corrections):
    corrected_page(county, *RIGHT)
    [correction] = county.book().corrections.entries

    [table] = without_texts(correction.changes, {"银行"}).tables

    assert [balance_value(effect) for effect in table.entered.effects] == [None]
