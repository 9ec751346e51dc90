"""Which time the search page understands when a question names a month without its year."""

from __future__ import annotations

import json

import pytest

from generator.render.search.vocabulary import words_file
from generator.render.templating.own_assets import PACKAGE_THEME

READ = '([tables, text, today]) => cunwuQuestion(tables, "").readExactly(text, today)'


@pytest.mark.parametrize(
    ("asked", "today", "start", "is_unsure"),
    [
        ("8月", "2027-01-03", "2026-08-01", False),
        ("7月", "2027-01-03", "2026-07-01", True),
        ("3月", "2026-10-18", "2026-03-01", False),
    ],
)
def test_a_month_of_last_year_is_meant_if_it_is_nearer_than_this_year_s(
    browser, asked: str, today: str, start: str, is_unsure: bool
):
    tables = json.loads(words_file({}).content)

    with browser.new_page(service_workers="block") as page:
        page.add_script_tag(path=PACKAGE_THEME / "assets/question.js")
        question = page.evaluate(READ, [tables, f"{asked}花了多少钱", today])

    assert question["time"]["start"] == start
    assert bool(question.get("isUnsure")) == is_unsure
