"""Context: the rows of which a rule speaks, and the articles that govern them."""

from __future__ import annotations

from datetime import date

import pytest

from generator.check.check import Rule
from generator.check.check_context import CheckContext, CheckedRows, cited
from tests.support.checks.small import LAW, article, context_of, read, resource_of
from tests.support.counties import sample_config

TABLE = read("类型 状态", "诉求,办结", "诉求,", "出租,办结", ",办结")
ROWS = CheckedRows(resource_of(TABLE), context_of(article()), TABLE, range(len(TABLE)), {})


@pytest.mark.parametrize(
    ("where", "rows"),
    [
        ({}, [0, 1, 2, 3]),
        ({"类型": ["诉求"]}, [0, 1]),
        ({"类型": ["诉求", "出租"]}, [0, 1, 2]),
        ({"类型": ["诉求"], "状态": ["办结"]}, [0]),
        ({"类型": ["没有"]}, []),
    ],
)
def test_a_rule_speaks_of_the_rows_that_hold_one_word_in_each_column(
    where: dict[str, list[str]], rows: list[int]
):
    table, findings = Rule(where=where).select(resource_of(TABLE))

    assert (table, list(findings)) == (TABLE, rows)


def test_a_rule_with_a_part_speaks_of_that_part():
    resource = resource_of(read("名称", "甲"), parts={"事项": TABLE})

    table, rows = Rule(part="事项", where={"类型": ("出租",)}).select(resource)

    assert (table, list(rows)) == (TABLE, [2])


@pytest.mark.parametrize(("day", "number"), [(date(2019, 12, 31), 0), (date(2020, 1, 1), 1)])
def test_only_articles_in_force_on_the_day_are_cited(day: date, number: int):
    articles = ROWS.articles(LAW["articles"], day)

    assert len(list(articles)) == number


def test_a_rule_without_articles_cites_none():
    assert list(ROWS.articles({})) == []


def test_the_context_of_a_county_holds_its_law_thresholds_and_holidays():
    config = sample_config()

    context = CheckContext.of(config, date(2026, 3, 10))

    assert context.statutes is config.law
    assert context.thresholds is config.settings.thresholds
    assert context.workdays.is_workday(date(2026, 2, 14))
    assert not context.others


def test_nothing_is_cited_in_no_brackets():
    assert (cited(""), cited("《试行办法》第一条")) == ("", "（《试行办法》第一条）")
