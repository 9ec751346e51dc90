"""Numbers and days in English: exact, and written as English writes them."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from generator.core.config.translations import load_language
from generator.core.language import use_language
from generator.core.language.counts import finding_counts
from generator.core.language.translate import translate_fact
from generator.core.values.book_names import book_name, group_name
from generator.core.values.period import Period
from generator.publish.serving_rules import temporary_pages_pattern
from generator.render.answers.declared.blank_clauses import beside_figure
from generator.render.answers.declared.counted_nouns import pieces_with_nouns, with_noun
from generator.render.answers.figures import number
from generator.render.answers.time_spans import months_text
from generator.render.parts.number_text import (
    close_to_unit,
    day,
    in_unit,
    ledger_figure,
    money_text,
    month_day,
    rounded_amount,
    signed_figure,
)
from generator.render.village.households.household_comparison import household_facts
from generator.render.village.period.table_warnings import word_notes
from generator.render.village.year.ledger_charts import named_tick
from tests.support.pages.drawing import VILLAGE, SmallCounty, page_at
from tests.support.sample import ROOT


@pytest.fixture(autouse=True)
def english() -> Iterator[None]:
    with use_language(load_language(ROOT, "en")):
        yield


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        ("9999.50", "¥9,999.50"),
        ("12000", "¥12,000"),
        ("12345.60", "¥12,345.60"),
        ("123456", "¥123,456"),
        ("123456789", "¥123,456,789"),
        ("-12345", "−¥12,345"),
    ],
)
def test_a_headline_is_exact(value: str, expected: str):
    assert rounded_amount(Decimal(value)) == expected


def test_a_figure_stands_beside_its_unit():
    assert in_unit("12,345.60", "元") == "¥12,345.60"
    assert in_unit("3.50", "亩") == "3.50 mu"
    assert [close_to_unit(n, "月") for n in ("1", "1.5", "3")] == ["1 month", "1.5 months", "3 months"]


def test_days_and_periods_have_their_months_by_name():
    assert (day(date(2026, 10, 20)), month_day(date(2026, 3, 5))) == ("20 October 2026", "5 March")
    periods = ("2026-03", "2026Q1", "2026H1", "2026", "2026-03-15")
    assert [Period.parse(text).title for text in periods][:2] == ["March 2026", "2026 Q1"]
    assert Period.parse("2026-03-15").title == "15 March 2026"


def test_a_page_of_persons_is_known_as_one_in_every_language():
    pattern = re.compile(temporary_pages_pattern(("subsidy",), ("en", "zh-Hant")))

    assert all(
        pattern.match(path) for path in ("/qs/subsidy/2026/", "/en/qs/subsidy/2026/", "/zh-Hant/qs/subsidy/")
    )
    assert not pattern.match("/en/qs/finance/2026/")
    assert not pattern.match("/x/qs/subsidy/2026/")


def test_a_range_of_months_is_named():
    assert months_text({1, 2, 3, 9}) == "January–March, September"


def test_errors_and_warnings_each_take_their_own_plural():
    assert finding_counts(1, 2) == "1 error, 2 warnings"
    assert finding_counts(0, 1) == "0 errors, 1 warning"


def test_a_translation_may_name_what_a_number_counts():
    first, last = pieces_with_nouns("it has {建制村:sum}[village|villages] in all.")
    forms = first[3]

    assert last[0] == " in all."
    assert [with_noun(number(n, "个"), forms) for n in (1, 1036)] == ["1 village", "1,036 villages"]


@pytest.mark.parametrize(
    ("figure", "rest"),
    [
        ("{a}", "{b} was used and {c} is left."),
        ("{b}", "{a} came in and {c} is left."),
        ("{c}", "{a} came in and {b} was used."),
    ],
)
def test_a_sentence_without_its_main_figure_keeps_its_conjunction(figure: str, rest: str):
    assert beside_figure("{a} came in, {b} was used and {c} is left.", figure, "") == rest


def test_a_category_is_not_explained_by_its_own_name(tmp_path: Path):
    county = SmallCounty(tmp_path)
    county.put(
        "finance/2026-09.csv", "date,description,category,income,expense\n2026-09-06,Loan,Borrowed,900,\n"
    )

    assert word_notes(county.book().items["finance"][0]) == {0: "“Borrowed” is neither income nor spending. "}


@pytest.mark.parametrize("formatter", [money_text, rounded_amount, ledger_figure])
@pytest.mark.parametrize(
    ("value", "unit", "expected"),
    [("12480.00", "元", "¥12,480"), ("1.25", "万元", "¥12,500"), ("12480.5", "DKK", "12,480.50 DKK")],
)
def test_money_has_one_format_and_keeps_its_currency(formatter, value, unit, expected):
    assert formatter(Decimal(value), unit) == expected


def test_an_entry_has_its_sign_before_the_currency():
    assert [signed_figure(Decimal(value)) for value in (20, -2300, 0)] == ["+¥20", "−¥2,300", "¥0"]


def test_another_currency_is_never_shown_as_yuan(county: SmallCounty):
    county.write("content/yunxi/liuhe/village.yaml", f'{VILLAGE}households: "10"\n')
    for item in ("finance", "finance_summary"):
        schema = (ROOT / f"schemas/{item}.yaml").read_text("utf-8")
        county.write(f"schemas/{item}.yaml", schema.replace("unit: 元", "unit: DKK"))
        for path in (ROOT / "content/riverside/willow" / item).glob("*.csv"):
            county.put(f"{item}/{path.name}", path.read_bytes())
    site = county.site()

    assert "DKK" in page_at(site, "finance_summary/2026Q3/").content
    assert [page.url for page in site.pages if re.search(r"¥\d", page.description + page.content)] == []
    assert household_facts(county.book()) == []


@pytest.mark.parametrize(
    ("kind", "columns", "tick"), [("month", 3, "Jul"), ("month", 12, "J"), ("quarter", 4, "Q3")]
)
def test_a_chart_names_its_periods_as_far_as_there_is_room(kind, columns: int, tick: str):
    assert named_tick(Period.holding(date(2026, 7, 1), kind), columns) == tick


@pytest.mark.parametrize(
    ("name", "printed"),
    [
        ("十二组", "Group 12"),
        ("合作社", "Cooperative"),
        ("村委会", "Villagers' committee"),
        ("东三组", "东三组"),
    ],
)
def test_a_books_name_is_translated_unless_it_is_the_villages_own(name: str, printed: str):
    assert book_name(name) == printed


def test_a_group_that_is_only_a_number_is_called_a_group():
    assert [group_name(name) for name in ("1", "二组", "East")] == ["Group 1", "Group 2", "East"]


def test_a_finding_translates_a_term_but_never_a_path():
    assert translate_fact("item", "财务") == "Money"
    assert translate_fact("folder", "财务") == "财务"
