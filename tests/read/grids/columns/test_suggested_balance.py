"""A column such as Net is the running balance only if the amounts explain it."""

from __future__ import annotations

import pytest

from generator.core.config.county_config import CountyConfig, load_config
from tests.support.desk.clerks import git_county
from tests.support.readers.stored_ledgers import errors, ledgers, totals

TWO_ENTRIES = (
    "Date,Description,Income,Expense,{}\n2026-10-03,Pond rent,500,,{}\n2026-10-04,Electricity,,30,{}\n"
)


@pytest.fixture(scope="module")
def config(tmp_path_factory: pytest.TempPathFactory) -> CountyConfig:
    return load_config(git_county(tmp_path_factory.mktemp("balances") / "county"))


def test_figures_that_the_amounts_explain_are_balances(config: CountyConfig):
    (ledger,) = ledgers(config, TWO_ENTRIES.format("Net", 600, 570))

    assert list(ledger.table.amounts("结余")) == [600, 570]


def test_the_net_of_each_row_is_left_out_without_a_question(config: CountyConfig):
    (ledger,) = ledgers(config, TWO_ENTRIES.format("Net", 500, -30))

    assert totals(ledger) == (500, 30)
    assert not ledger.table.balances.states_closing


def test_other_figures_are_asked_about(config: CountyConfig):
    (ledger,) = ledgers(config, TWO_ENTRIES.format("Net", 420, 25))

    assert errors(ledger) == ["header-unknown"]
