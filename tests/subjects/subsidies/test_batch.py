"""A list of recipients, or a scheme's rows in a table of totals, is one batch."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal

import pytest

from generator.core.values.batch_name import BatchKind
from generator.core.values.list_commitment import commitment_of
from generator.core.values.period import Period
from generator.core.values.resource import PrivateList, Resource
from generator.core.values.table import Table
from generator.subjects.subsidies.batch import Batch, batches_of, list_batch, scheme_key
from tests.support.subjects.records import held_back, read_records
from tests.support.subjects.subsidies import ELDERLY, FARMLAND, known_schemes, paid_list, totals_table


def batches_in(files: dict[str, str]) -> list[Batch]:
    return [batch for record in read_records(files) for batch in batches_of(record, known_schemes())]


def list_with_rates(*rates: int) -> Resource:
    """Return a list that pays each household for three months."""
    rows = (f"{number:03},田某{number},3,月,{rate},{3 * rate}\n" for number, rate in enumerate(rates, 1))
    [record] = read_records(
        {"subsidy/2026Q1--elderly.csv": "编号,户主,数量,单位,标准,金额\n" + "".join(rows)}
    )
    return record


def expired(record: Resource) -> Resource:
    private_list = PrivateList(commitment_of(record.table, "00" * 32), is_forgotten=True)
    return replace(record, table=Table.empty(record.item.schema), private_list=private_list)


@pytest.mark.parametrize(
    ("slug", "kind", "label"),
    [
        ("elderly", BatchKind.REGULAR, ""),
        ("elderly-2", BatchKind.REGULAR, "2"),
        ("supplementary--elderly", BatchKind.SUPPLEMENTARY, ""),
        ("recovered--elderly", BatchKind.RECOVERED, ""),
    ],
)
def test_a_list_is_a_batch_of_the_kind_that_its_name_states(slug: str, kind: BatchKind, label: str):
    [batch] = batches_in(paid_list(f"2026Q1--{slug}", "150.10", "0", "49.95"))

    assert (batch.scheme, batch.kind, batch.label) == ("elderly", kind, label)
    assert (batch.amount, batch.rows) == (Decimal("200.05"), 3)


@pytest.mark.parametrize(
    ("rates", "common", "usual"),
    [
        ([50, 50], {"月": 50}, {}),
        ([50, 50, 50, 50, 300], {}, {}),
        ([50, 50, 50, 50, 50, 300], {}, {"月": (50,)}),
    ],
)
def test_a_rate_is_given_if_all_households_or_five_share_it_also_after_expiry(rates, common, usual):
    record = list_with_rates(*rates)

    for batch in (list_batch(record), list_batch(expired(record))):
        assert (batch.rates, batch.usual_rates) == (common, usual)
        assert (batch.amount, batch.rows) == (3 * sum(rates), len(rates))


@pytest.mark.parametrize("spoil", [held_back, Resource.left_out_of_totals])
def test_an_unreliable_list_has_neither_a_sum_nor_a_rate(spoil):
    batch = list_batch(spoil(list_with_rates(50, 50)))

    assert (batch.amount, batch.rates, batch.usual_rates) == (None, {}, {})


def test_a_table_has_a_batch_for_each_scheme_without_its_of_which_rows():
    rows = [f"{ELDERLY},100,一组", f"{FARMLAND},7000,一组", "其中：水田,3000,一组", f"{ELDERLY},20,二组"]

    batches = batches_in(totals_table("2026", *rows, columns="组"))

    assert [(batch.scheme, batch.amount, batch.rows) for batch in batches] == [
        ("elderly", 120, 2),
        ("farmland", 7000, 1),
    ]


def test_a_held_back_table_has_no_batches():
    [table] = read_records(totals_table("2026", f"{ELDERLY},100"))

    assert batches_of(held_back(table), known_schemes()) == []


@pytest.mark.parametrize(
    ("labels", "rounds"),
    [
        (["第一批", "Round 2", "第2批"], {1: 100, 2: 200}),
        (["第十二批"], {12: 100}),
        (["第一批", "Spring"], {}),
        (["第一批", "Rounds 2 and 3"], {}),
    ],
)
def test_rounds_are_known_only_if_every_row_has_one_number(labels: list[str], rounds: dict[int, int]):
    [batch] = batches_in(
        totals_table("2026", *(f"{ELDERLY},100,{label}" for label in labels), columns="批次")
    )

    assert batch.rounds == rounds


@pytest.mark.parametrize(
    ("name", "key"),
    [(ELDERLY, "elderly"), ("Old-age allowance", "elderly"), ("Tea  Grant (2026)", "tea-grant-2026")],
)
def test_a_scheme_has_one_key_however_its_name_is_written(name: str, key: str):
    assert scheme_key(name, known_schemes()) == key


@pytest.mark.parametrize(
    ("stem", "is_within"),
    [
        ("2026-03-31", False),
        ("2026-04-01", True),
        ("2026-06-30", True),
        ("2026-07-01", False),
        ("2026", False),
    ],
)
def test_a_batch_is_within_a_quarter_from_its_first_to_its_last_day(stem: str, is_within: bool):
    [batch] = batches_in(totals_table(stem, f"{ELDERLY},100"))

    assert batch.is_within(Period.parse("2026Q2")) is is_within


def table(stem: str, *cells: str, column: str = "批次") -> dict[str, str]:
    return totals_table(stem, *(f"{ELDERLY},100,{cell}" for cell in cells or [""]), columns=column)


@pytest.mark.parametrize(
    ("files", "may_repeat"),
    [
        pytest.param(table("2026Q1") | table("2026Q2"), False, id="two quarters"),
        pytest.param(table("2026Q1") | table("2026-03"), True, id="a quarter and its last month"),
        pytest.param(table("2026Q1") | table("2026-09-05"), True, id="filed under a date"),
        pytest.param(
            table("2026Q1", "March", column="发放时间") | table("2026Q2", "March", column="发放时间"),
            True,
            id="one stated time",
        ),
        pytest.param(table("2026", "1") | table("2026Q2", "2"), False, id="different rounds"),
        pytest.param(table("2026Q1", "1") | table("2026Q2", "1", "2"), True, id="a round listed again"),
        pytest.param(table("2026Q1", "1") | table("2026Q2", "1"), False, id="each quarter's first round"),
        pytest.param(
            paid_list("2026Q1--elderly", 100) | paid_list("2026Q1--elderly-2", 100), False, id="second batch"
        ),
        pytest.param(
            paid_list("2026Q1--elderly", 100) | paid_list("2026Q1--supplementary--elderly", 100),
            False,
            id="back payment",
        ),
    ],
)
def test_two_batches_may_hold_the_same_money(files: dict[str, str], may_repeat: bool):
    first, second = batches_in(files)

    assert first.may_repeat(second) is may_repeat
    assert second.may_repeat(first) is may_repeat
