"""A scheme's total counts each payment once, or is not given."""

from __future__ import annotations

from random import Random

import pytest

from generator.core.values.period import Period
from generator.subjects.subsidies.scheme import schemes_of, total_of_all, without_repeats
from tests.support.subjects.records import held_back, read_records
from tests.support.subjects.subsidies import (
    ELDERLY,
    FARMLAND,
    known_schemes,
    paid_list,
    schemes_in,
    totals_table,
)

YEAR = Period.parse("2026")
SPRING = paid_list("2026Q1--elderly", 300, 200)
RECOVERY = paid_list("2026Q1--recovered--elderly", 40)


def table(stem: str, amount: int, name: str = ELDERLY) -> dict[str, str]:
    return totals_table(stem, f"{name},{amount}")


def test_back_payments_are_added_and_recoveries_are_kept_apart():
    files = (
        SPRING | RECOVERY | paid_list("2026Q3--supplementary--elderly", 7) | paid_list("2025Q4--elderly", 1)
    )

    total = schemes_in(files)["elderly"].total(YEAR)

    assert (total.paid, total.recovered, total.net) == (507, 40, 467)
    assert [period.text for period in total.covered] == ["2026Q1", "2026Q3"]


@pytest.mark.parametrize(("stated", "agrees"), [(500, True), (460, True), (540, False), (501, False)])
def test_a_table_agrees_with_its_lists_before_or_after_recoveries(stated: int, agrees: bool):
    scheme = schemes_in(SPRING | RECOVERY | table("2026Q1", stated))["elderly"]

    assert scheme.comparison(scheme.batches[-1]).agrees is agrees


def test_a_table_is_not_compared_with_recoveries_alone():
    scheme = schemes_in(RECOVERY | table("2026Q1", 500))["elderly"]

    assert list(map(scheme.comparison, scheme.batches)) == [None, None]


@pytest.mark.parametrize(
    ("files", "paid"),
    [
        pytest.param(SPRING | table("2026Q1", 500), 500, id="a table that agrees"),
        pytest.param(SPRING | table("2026Q1", 501), None, id="a table that differs"),
        pytest.param(SPRING | table("2026Q2", 70), None, id="a table that may report the list later"),
        pytest.param(SPRING | table("2026Q1", 500) | table("2026Q2", 70), 570, id="a table for each quarter"),
        pytest.param(table("2026Q1", 500) | table("2026Q2", 70), 570, id="only tables"),
        pytest.param(table("2026Q1", 500) | table("2026", 570), None, id="a quarter and its year"),
        pytest.param(SPRING | paid_list("2026-03--elderly", 70), None, id="a quarter and its month"),
        pytest.param(paid_list("2026Q1--elderly", 0), 0, id="zero"),
        pytest.param(paid_list("2025Q4--elderly", 70), None, id="another year"),
    ],
)
def test_a_total_is_given_only_if_no_money_can_be_counted_twice(files: dict[str, str], paid: int | None):
    total = schemes_in(files)["elderly"].total(YEAR)

    assert (total.paid if total else None) == paid


def test_a_held_back_list_makes_the_total_unknown():
    first, second = read_records(SPRING | paid_list("2026Q2--elderly", 70))

    scheme = schemes_of([first, held_back(second)], known_schemes())["elderly"]

    assert scheme.total(YEAR) is None
    assert scheme.total(Period.parse("2026Q1")).paid == 500


def test_batches_are_ordered_by_period_then_kind_then_number():
    slugs = ["elderly", "elderly-2", "elderly-10", "supplementary--elderly", "recovered--elderly"]
    stems = [
        "2025Q4--elderly",
        *(f"2026Q1--{slug}" for slug in slugs),
        "2026Q1",
        "2026Q2--recovered--elderly",
    ]
    files = {}
    for stem in stems:
        files |= paid_list(stem, 5) if "--" in stem else table(stem, 5)

    scheme = schemes_in(files)["elderly"]

    assert [batch.resource.stem for batch in scheme.batches] == stems
    assert scheme.latest_regular.resource.stem == "2026Q1--elderly"
    assert [period.text for period in scheme.periods("quarter")] == ["2025Q4", "2026Q1", "2026Q2"]


def test_a_translated_name_joins_the_scheme_of_its_alias():
    records = read_records(SPRING | table("2026Q1", 500, "Pension"))

    [scheme] = schemes_of(records, known_schemes(), aliases={"pension": "elderly"}).values()

    assert (scheme.key, scheme.name, scheme.other_keys) == ("elderly", ELDERLY, {"pension"})


@pytest.mark.parametrize(
    ("files", "net"),
    [
        pytest.param(SPRING | RECOVERY | table("2026", 70, FARMLAND), 530, id="two known schemes"),
        pytest.param(SPRING | paid_list("2026Q1--tea", 70), 570, id="two lists"),
        pytest.param(totals_table("2026", "Tea,70", "Pension,500"), 570, id="two rows of one table"),
        pytest.param(table("2026Q1", 70, "Tea") | table("2026Q2", 500), 570, id="tables of two quarters"),
        pytest.param(table("2026Q1", 70, "Tea") | table("2026", 500), None, id="tables that overlap"),
        pytest.param(SPRING | table("2026", 70, "Tea"), None, id="a list and an unknown name"),
        pytest.param(
            SPRING | table("2026Q1", 501) | paid_list("2026--farmland", 70), None, id="one unknown total"
        ),
        pytest.param({}, None, id="no schemes"),
    ],
)
def test_schemes_are_added_up_only_if_they_are_certainly_distinct(files: dict[str, str], net: int | None):
    total = total_of_all(list(schemes_in(files).values()), YEAR)

    assert (total.net if total else None) == net


@pytest.mark.parametrize(
    ("stated", "keys"), [(500, ["pension"]), (460, ["pension"]), (501, ["elderly", "pension"])]
)
def test_lists_whose_sum_a_table_states_under_another_name_are_left_out(stated: int, keys: list[str]):
    schemes = schemes_in(SPRING | RECOVERY | table("2026Q1", stated, "Pension"))

    assert [scheme.key for scheme in without_repeats(list(schemes.values()), YEAR)] == keys


def test_a_random_year_is_counted_once_whether_lists_or_tables_report_it():
    chance = Random(5)
    unknown_years = 0
    for _year in range(10):
        files = {}
        paid = 0
        recovered = 0
        reports = [chance.choice(["lists", "table", "both", "both"]) for _quarter in range(4)]
        for quarter, report in enumerate(reports, 1):
            regular, second, taken_back = chance.sample(range(1, 900), 3)
            paid += regular + second
            if report != "lists":
                files |= table(f"2026Q{quarter}", regular + second)
            if report != "table":
                files |= paid_list(f"2026Q{quarter}--elderly", regular)
                files |= paid_list(f"2026Q{quarter}--elderly-2", second)
                files |= paid_list(f"2026Q{quarter}--recovered--elderly", taken_back)
                recovered += taken_back

        total = schemes_in(files)["elderly"].total(YEAR)

        # A table without lists may report the money of the lists without a table.
        if "lists" in reports and "table" in reports:
            unknown_years += 1
            assert total is None
        else:
            assert (total.paid, total.recovered) == (paid, recovered)
    assert 0 < unknown_years < 10
