"""Arithmetic: sums and balances hold, or break at the line where they break."""

from __future__ import annotations

import random
from collections.abc import Callable
from dataclasses import replace
from decimal import Decimal
from pathlib import Path

import pytest
from hypothesis import assume, given, settings
from hypothesis import strategies as st

from generator.check.arithmetic.balances import PeriodBalance
from generator.check.check_village import check_village
from generator.check.figures import money
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader
from tests.support.counties import AS_OF, changed, sample_packages, verdict_on, written
from tests.support.hypothesis_examples import scaled

Spoil = Callable[..., list[str]]
FEBRUARY, SHEET = "finance/2026-02.csv", "finance_summary/2025Q4.csv"


@pytest.mark.parametrize(
    ("amount", "text"),
    [
        (Decimal("1234567.5"), "1,234,567.50"),
        (Decimal(-3), "-3.00"),
        (0, "0.00"),
        (Decimal("0.125"), "0.125"),
        (Decimal("1E+3"), "1,000.00"),
    ],
)
def test_an_amount_is_written_out_in_full(amount: Decimal, text: str):
    assert money(amount) == text


@pytest.mark.parametrize(
    ("edit", "lines"),
    [(("11800.00", "11801.00"), [4, 5]), (("村集体,现金,福利慰问", "村集体,银行,福利慰问"), [6])],
)
def test_a_running_balance_breaks_where_it_no_longer_follows(
    spoilt: Spoil, edit: tuple[str, str], lines: list[int]
):
    assert spoilt(FEBRUARY, edit) == [f"{FEBRUARY}:{line}:结余:running-balance" for line in lines]


def test_a_statement_row_by_row_is_its_own_flow(county: Path):
    schema = """\
name: pool
title: 资金池
fields:
  - {name: 账户, type: string, constraints: {required: true}}
  - {name: 期初, type: number, role: opening}
  - {name: 增, type: number, role: income}
  - {name: 减, type: number, role: expense}
  - {name: 期末, type: number, role: closing}
disclosure:
  category: finance
  question: 钱在哪里？
  layout: statement
  cadence: standing
  applies_to: [village]
  laws: {period_balance: {by: [账户]}, continuity: {by: [账户]}}
"""
    written(county, "schemas/pool.yaml", schema)
    written(county, "content/dong/xi/pool/2025.csv", "账户,期初,增,减,期末\n甲,1,2,0,3\n乙,5,0,1,5\n")
    written(county, "content/dong/xi/pool/2026.csv", "账户,期初,增,减,期末\n甲,4,2,0,6\n乙,5,,,5\n")

    verdict = verdict_on(county)

    assert [line for line in verdict.lines if "pool" in line and "publication" not in line] == [
        "content/dong/xi/pool/2025.csv:3:期末:period-balance",
    ]
    changed(county, "content/dong/xi/pool/2025.csv", ("乙,5,0,1,5", "乙,5,0,0,5"))
    assert [line for line in verdict_on(county).lines if "publication" not in line] == [
        "content/dong/xi/pool/2026.csv:2:期初:continuity",
    ]
    pool = verdict_on(county).checked_villages["xi"].package.of_item("pool")[0]
    assert [flow.closing for flow in PeriodBalance(by=("账户",)).flows(pool.table)] == [3, 5]


@pytest.mark.parametrize(
    ("edit", "expected"),
    [
        (("1,村集体,上期结余,合计,5000.00", "1,村集体,上期结余,合计,5000.01"), ["8:金额:period-balance"]),
        (("3,村集体,收入,利息,12.50", "3,村集体,收入,利息,12.05"), ["5:金额:total"]),
        (
            ("4,村集体,收入,合计,4012.50", "4,村集体,收入,合计,4012.50,\n8,村集体,收入,合计,4012.00"),
            ["6:金额:total"],
        ),
        (("4,村集体,收入,合计,4012.50,\n", ""), ["7:金额:total-missing"]),
    ],
)
def test_a_statement_breaks_at_its_line_and_says_it_once(
    spoilt: Spoil, edit: tuple[str, str], expected: list[str]
):
    assert spoilt(SHEET, edit) == [f"{SHEET}:{line}" for line in expected]


@pytest.mark.parametrize(
    ("row", "holds"),
    [
        ("3,月,50.00,150.00", True),
        ("0.33,月,0.05,0.02", True),
        ("0.05,月,0.10,0.01", True),
        ("1.05,月,0.50,0.52", False),
        ("3,月,50.00,150.01", False),
        ("999999999999999.99,月,999999999999999.99,1", False),
    ],
)
def test_an_amount_is_the_exact_product_rounded_half_up(county: Path, row: str, holds: bool):
    file = "content_private/dong/xi/subsidy/2025Q4--elderly.csv"
    changed(county, file, ("3,月,50.00,150.00", row))
    # The seal of a changed list is broken, be its sums right or wrong.
    (county / file.replace("_private", "").replace(".csv", ".sealed.yaml")).unlink()

    expected = f"{file}:::seal-missing" if holds else f"{file}:2:金额:product"
    assert verdict_on(county).lines == [expected]


@given(seed=st.integers(0, 2**32))
@settings(max_examples=scaled(40))
def test_one_planted_error_in_the_sample_holds_back_exactly_one_table(seed: int):
    chance = random.Random(seed)
    config, packages = sample_packages()
    package = chance.choice([package for package in packages if package.of_item("finance")])
    # Nothing says what the very first balance should have been.
    resource = chance.choice(package.of_item("finance")[1:])
    lines = (resource.committed or b"").decode().rstrip("\n").split("\n")
    row, column = chance.randrange(1, len(lines)), chance.choice([7, 8, 9])
    cells = lines[row].split(",")
    cells[column] = str(Decimal(cells[column] or 0) + chance.choice([1, 100, Decimal("0.01")]))
    lines[row] = ",".join(cells)
    table, findings = read_csv("\n".join(lines).encode(), resource.path, TableReader(resource.item.schema))
    assert not findings
    # Beside an opening balance, an amount can be read as the turnover so far, which is not published.
    is_turnover = cells[6] == "上月结转" and column != 9
    assume(not (is_turnover and table.values == resource.table.values))
    planted = replace(resource, table=table)
    resources = tuple(planted if other is resource else other for other in package.resources)

    judged = check_village(replace(package, resources=resources), config, AS_OF)

    assert len([other for other in judged.package.resources if other.is_held_back]) == 1
