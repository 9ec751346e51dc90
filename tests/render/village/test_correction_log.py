"""The village's page of corrections shows each mistake once, with old values beside new ones."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from generator.compare.changes.rows.redaction import without_texts
from generator.render.village.compared_values import balance_value
from tests.support.pages.corrections import LINE, RIGHT, ROWS, Corrections, compared_lines, words

pytestmark = pytest.mark.slow

PAGE = "corrections/"
SWAPPED = "更正\n\n更正原因: 数字写反了\n"
STATEMENT = "finance_summary/2026Q3.csv"
STATEMENT_ROWS = "主体,类型,科目,金额\n村集体,支出,办公费,{amount}\n"


@pytest.fixture
def county(tmp_path: Path) -> Corrections:
    return Corrections(tmp_path / "county")


def headlines(page: str) -> list[str]:
    return [words(text).strip() for text in re.findall("<h3[^>]*>(.*?)</h3>", page)]


def quoted_in(page: str) -> str:
    return words(" ".join(text for _tag, text in re.findall(r"<(\w+)[^>]* data-quote>(.*?)</\1>", page)))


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


def test_a_statement_with_the_same_mistake_is_in_its_ledger_s_card(county: Corrections):
    correct_ledger_and_statement(county, "更正\n\n更正原因: 汇总错了\n")

    page = county.content(PAGE)

    assert headlines(page) == ["办公用品：380元 → 308元"]
    assert "办公费" in page.partition("一并更正")[2]


def test_the_balance_of_a_book_whose_name_is_withheld_is_not_shown_as_the_ledger_s(county: Corrections):
    corrected_page(county, *RIGHT)
    [correction] = county.book().corrections.entries

    [table] = without_texts(correction.changes, {"银行"}).tables

    assert [balance_value(effect) for effect in table.entered.effects] == [None]


def test_the_home_page_says_whose_corrections_it_counts(county: Corrections):
    corrected_page(county, *RIGHT)

    assert "9月的账更正过 1 次" in words(county.content(""))


def test_a_correction_offers_no_name_for_sharing(county: Corrections):
    county.put(*(row.replace("办公用品", "付王建国修渠款") for row in ROWS))
    county.records.commit("2026-10-02")
    county.put(*(row.replace("办公用品", "付王建国修渠款") for row in RIGHT))
    county.records.commit("2026-10-12", "更正\n\n更正原因: 付王建国修渠款写反了\n")
    page = county.content(PAGE)

    quoted = quoted_in(page)

    assert "王建国" in headlines(page)[0]
    assert "金额有改动" in quoted
    assert "王建国" not in quoted


def test_a_rule_s_correction_offers_its_article_for_sharing_but_no_former_wording(county: Corrections):
    rules = "名称: 村规民约\n通过日期: 2026-07-18\n条款:\n"
    rules += "- {{条: 1, 标题: 清洁庭院, 内容: {}各户打扫门前院坝和排水沟，垃圾分类投放。}}\n"
    county.county.register(LINE, LINE.replace("财务收支,2026-09", "village_rules,2026"))
    county.county.put("village_rules/2026.yaml", rules.format("每周五"))
    county.records.commit("2026-10-02")
    county.county.put("village_rules/2026.yaml", rules.format("每周六"))
    county.records.commit("2026-10-12", SWAPPED)

    quoted = quoted_in(county.content(PAGE))

    assert "第一条" in quoted
    assert "每周五" not in quoted
