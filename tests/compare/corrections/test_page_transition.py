"""A changed page is attributed to the program only if an upgrade is its cause."""

from __future__ import annotations

from datetime import date

import pytest

from generator.compare.corrections.aspect_changes import has_upgraded_schema
from generator.compare.corrections.page_transition import PageTransition
from generator.compare.versions.logged_lines import LoggedLine

RECORD = "election/2026.csv"


@pytest.mark.parametrize(
    ("name", "changed_file", "has_new_reader", "is_reread"),
    [
        ("order", "finance/2026-01.csv", True, True),
        ("cells", "finance/2026-01.csv", True, True),
        ("money", "finance/2026-01.csv", True, True),
        ("cells", "finance/2026-01.csv", False, False),
        ("order", RECORD, True, False),
        ("apart", "words.csv", True, False),
        ("register", "publications.csv", True, False),
    ],
)
def test_only_an_unchanged_file_is_read_differently(
    name: str, changed_file: str, has_new_reader: bool, is_reread: bool
):
    line = LoggedLine(2, date(2026, 10, 1), date(2026, 10, 1), files={changed_file})

    page = PageTransition(RECORD, line, {name: "a"}, {name: "b"}, True, has_new_reader)

    assert page.is_reread([name]) == is_reread


@pytest.mark.parametrize(
    ("name", "has_new_rules", "authors"),
    [("rules", True, []), ("money", False, []), ("money", True, ["admin"]), ("look", True, ["admin"])],
)
def test_whoever_commits_an_upgrade_is_not_the_author_of_a_built_in_schema(name, has_new_rules, authors):
    line = LoggedLine(2, date(2026, 10, 1), date(2026, 10, 1), files=set(), by={"site_config": "admin"})

    page = PageTransition(
        RECORD, line, {name: "a"}, {name: "b"}, has_new_rules, False, has_upgraded_schema=True
    )

    assert page.authors([name]) == authors


@pytest.mark.parametrize(
    ("before", "after", "is_upgraded"),
    [
        ({"built_in": "a"}, {"built_in": "b"}, True),
        ({"built_in": "a"}, {"built_in": "b", "own_items": "finance/water"}, True),
        ({"built_in": "a"}, {"built_in": "b", "own_items": "debts/water"}, False),
        ({"built_in": "a", "own_items": "debts"}, {"built_in": "b"}, False),
        ({"built_in": "a"}, {"built_in": "a"}, False),
        ({}, {}, False),
    ],
)
def test_an_upgrade_does_not_explain_a_change_of_a_county_s_own_schema(before, after, is_upgraded):
    assert has_upgraded_schema("debts", before, after) == is_upgraded


@pytest.mark.parametrize(
    ("before", "has_new_reader", "names"),
    [({"text": "a"}, True, ["text"]), ({"text": "b"}, True, []), ({}, True, []), ({"text": "a"}, False, [])],
)
def test_a_new_reading_of_the_text_alone_is_a_change(before: dict, has_new_reader: bool, names: list[str]):
    line = LoggedLine(2, date(2026, 10, 1), date(2026, 10, 1), files=set())

    page = PageTransition(
        RECORD, line, {"rules": "a"} | before, {"rules": "a", "text": "b"}, False, has_new_reader
    )

    assert list(page.changed_names()) == names


@pytest.mark.parametrize(
    ("before", "after", "is_upgrade", "names"),
    [
        ({"look": "ab"}, {}, True, []),
        ({"look": "ab"}, {}, False, ["look"]),
        ({"look": "ab"}, {"look": "cd"}, True, ["look"]),
        ({}, {"look": "ab"}, True, ["look"]),
    ],
)
def test_only_an_upgrade_may_end_a_template_s_effect_without_a_correction(before, after, is_upgrade, names):
    day = date(2026, 10, 20)
    page = PageTransition(
        "finance/2026-08.csv",
        LoggedLine(2, day, day),
        {"money": "0/10/0", **before},
        {"money": "0/10/0", **after},
        has_new_rules=True,
        has_new_reader=is_upgrade,
        had_neutral_sums=True,
    )

    assert list(page.changed_names()) == names
