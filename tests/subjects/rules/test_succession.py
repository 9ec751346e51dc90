"""The latest edition that has taken effect is in force, and only dates decide which is the latest."""

from __future__ import annotations

from datetime import date
from itertools import permutations

import pytest

from generator.read.documents.edition_titles import subject_in
from generator.subjects.rules.succession import (
    earliest,
    latest,
    naming_period,
    precedes,
    rules_in_force,
    versions_of,
)
from tests.support.subjects.records import held_back
from tests.support.subjects.rules import edition, rules_records


def in_force_on(today: date, records) -> list[str]:
    return [record.stem for record in rules_in_force(records, lambda day: day <= today)]


@pytest.mark.parametrize(
    ("dates", "eve", "first_day"),
    [
        ("adopted: 2026-03-15\neffective: 2026-07-20", date(2026, 7, 19), date(2026, 7, 20)),
        ("adopted: 2026-03-15\neffective: 2026-01-20", date(2026, 3, 14), date(2026, 3, 15)),
        ("adopted: 2026-03-15", date(2026, 3, 14), date(2026, 3, 15)),
        ("", date(2025, 12, 31), date(2026, 1, 1)),
    ],
)
def test_an_edition_is_in_force_from_its_first_day_and_never_before_its_adoption(dates, eve, first_day):
    records = rules_records({"2020": edition(), "2026": edition(dates)}).values()

    assert in_force_on(eve, records) == ["2020"]
    assert in_force_on(first_day, records) == ["2026"]


def test_drafts_other_texts_amendments_and_held_back_editions_replace_nothing():
    records = rules_records(
        {
            "2020": edition(),
            "2021": edition(title="Village rules (draft)"),
            "2022": edition(title="Water charter"),
            "2023": "title: Amendment\nrepeal: [1]\n",
            "2024": edition(),
        }
    )
    records["2024"] = held_back(records["2024"])

    assert in_force_on(date(2026, 1, 1), records.values()) == ["2020"]
    assert [record.stem for record in versions_of(records["2020"], records.values())] == [
        "2020",
        "2021",
        "2024",
    ]


@pytest.mark.parametrize(
    ("title", "subject"),
    [
        ("Ferry rules of Willow Village", "ferry"),
        ("Ferry rules, Willow Village (2026)", "ferry"),
        ("Willow Village ferry rules", "ferry"),
        ("Rules of Willow Village", ""),
        ("Riverside Township, Willow Village rules", ""),
    ],
)
def test_a_place_in_a_title_does_not_hide_its_subject(title: str, subject: str):
    assert subject_in(title, "Willow") == subject


@pytest.mark.parametrize(
    ("first", "second", "is_ordered"),
    [
        ("adopted: 2026-03-15", "adopted: 2026-03-16", True),
        ("effective: 2026-03-15", "effective: 2026-03-16", True),
        ("effective: 2026-03-15", "effective: 2026-03-15", False),
        ("adopted: 2026-03-15\neffective: 2026-04-15", "adopted: 2026-03-15\neffective: 2026-05-15", False),
        ("", "adopted: 2026-03-15", False),
    ],
)
def test_two_editions_of_one_year_are_ordered_only_by_their_dates(first: str, second: str, is_ordered: bool):
    records = rules_records({"2026--b": edition(first), "2026--a": edition(second)})

    assert precedes(records["2026--b"], records["2026--a"]) is is_ordered
    assert not precedes(records["2026--a"], records["2026--b"])
    assert len(latest(list(records.values()))) == (1 if is_ordered else 2)


def test_the_order_in_which_editions_are_given_decides_nothing():
    days = {"2026--a": "2026-09-15", "2026--b": "2026-01-15", "2026--c": "2026-09-14"}
    records = rules_records({stem: edition(f"adopted: {day}") for stem, day in days.items()})

    for versions in permutations(records.values()):
        assert (earliest(versions), latest(versions)) == ([records["2026--b"]], [records["2026--a"]])


@pytest.mark.parametrize(
    ("other", "name"), [("2025-03-20", "2026"), ("2026-01-20", "2026-03"), ("2026-03-14", "2026-03-15")]
)
def test_an_edition_is_named_as_briefly_as_tells_it_from_the_others(other: str, name: str):
    records = rules_records({other: edition(f"adopted: {other}"), "2026": edition("adopted: 2026-03-15")})

    assert naming_period(records["2026"], records.values()).text == name
