"""An amendment belongs to the edition that it names, or else to the latest one before it."""

from __future__ import annotations

import pytest

from generator.subjects.rules.amended_edition import amended_edition
from tests.support.subjects.rules import edition, rules_records

EDITIONS = {"2020": edition("adopted: 2020-05-15"), "2026": edition("adopted: 2026-07-20")}


def target_of(head: str, others: dict[str, str] = EDITIONS, title: str = "Amendment") -> str | None:
    """Return the stem of the edition that an amendment of 2026 changes."""
    records = rules_records({**others, "2026--change": f"title: {title}\n{head}\nrepeal: [1]\n"})
    target = amended_edition(records["2026--change"], list(records.values()))
    return target.stem if target else None


@pytest.mark.parametrize(
    ("head", "stem"),
    [
        ("adopted: 2026-07-19", "2020"),
        ("adopted: 2026-07-20", "2026"),
        ("", "2026"),
        ("amends: 2020.yaml", "2020"),
        ("amends: 2020-05", "2020"),
        ("amends: 2020-05-15", "2020"),
        ("amends: 2020-05-16", None),
        ("amends: 2026-07-20\nadopted: 2026-07-19", None),
    ],
)
def test_an_amendment_changes_the_named_or_the_latest_edition(head: str, stem: str | None):
    assert target_of(head) == stem


def test_a_draft_is_not_amended():
    assert target_of("", {"2020": edition(), "2025": edition(title="Village rules (draft)")}) == "2020"


def test_nothing_is_amended_if_two_editions_have_no_order():
    assert target_of("", {"2020--a": edition(), "2020--b": edition()}) is None


def test_an_amendment_of_an_amendment_changes_the_same_edition():
    earlier = {"2021": "title: Amendment\nadopted: 2021-03-15\nrepeal: [1]\n"}

    assert target_of("amends: 2021-03-15", EDITIONS | earlier) == "2020"


def test_two_amendments_that_name_each_other_change_nothing():
    other = {"2026--other": "title: Amendment\nadopted: 2026-03-15\namends: 2026-03-15\nrepeal: [1]\n"}

    assert target_of("adopted: 2026-03-15\namends: 2026-03-15", EDITIONS | other) is None


@pytest.mark.parametrize(
    ("title", "stem"),
    [
        ("Amendment to the water charter", "2022"),
        ("Amendment to the village rules", "2026"),
        ("Amendment to the forest charter", None),
    ],
)
def test_the_title_says_which_text_is_amended(title: str, stem: str | None):
    assert target_of("", EDITIONS | {"2022": edition(title="Water charter")}, title) == stem
