"""A ledger over time: the line of balances, and the columns of income and spending."""

from __future__ import annotations

from operator import attrgetter

from generator.render.village.year.ledger_charts import balance_line, recent_flows
from generator.subjects.finance.coverage import Coverage

PERIOD_END = attrgetter("period.end")
NONE_EMPTY = Coverage(())


def ledgers(book):
    return [book.summaries[r.path] for r in book.items["finance"] if r.path in book.summaries]


def test_the_line_of_balances_starts_at_zero_and_names_both_its_ends(books):
    line = balance_line(ledgers(books["qingshi"]), PERIOD_END, NONE_EMPTY)

    assert (line.first, line.last) == (
        ("2025年9月30日", "62.7 万元"),
        ("2026年9月30日", "66.9 万元"),
    )
    assert line.finding == "比2025年9月30日多 4.2 万元"
    assert (line.zero, line.line.count("M"), line.dots.count("M")) == (100, 1, 13)


def test_a_missing_month_breaks_the_line_and_keeps_its_column(books):
    summaries = ledgers(books["shiqiao"])

    assert balance_line(summaries, PERIOD_END, NONE_EMPTY).line.count("M") == 2
    assert [
        column.title for column in recent_flows(books["shiqiao"], summaries, ()).columns if not column.income
    ] == ["2026年2月"]


def test_income_and_spending_share_one_scale(books):
    chart = recent_flows(books["qingshi"], ledgers(books["qingshi"]), ())
    june, july = chart.columns[8:10]

    assert (june.income, july.expense) == ("90,081.12", "121,430.60")
    assert abs(june.up - july.down * 90081.12 / 121430.60) < 1
    assert chart.findings == ("2026年6月收得最多：9.0 万元", "2026年7月花得最多：12.1 万元")


def test_one_month_makes_no_chart(books):
    first_month = ledgers(books["qingshi"])[:1]

    assert (
        balance_line(first_month, PERIOD_END, NONE_EMPTY),
        recent_flows(books["qingshi"], first_month, ()),
    ) == (
        None,
        None,
    )
