"""Proposals show how they differ, and the likeliest one comes first."""

from __future__ import annotations

from decimal import Decimal

import pytest

from generator.core.config.county_config import CountyConfig, load_config
from generator.core.values.column_mapping import ColumnMapping
from generator.read.grids.proposals.proposal import Proposal
from generator.read.grids.proposals.propose_mappings import propose_mappings
from generator.read.registers.mapping_file import mappings_text
from generator.read.tables.committed_grid import grid_by_shape
from generator.read.tables.mapping_questions import proposals_for
from tests.support.desk.clerks import git_county
from tests.support.readers.stored_ledgers import ledgers, totals

WITH_TAX = """Date,Description,Net,VAT,Gross
2026-10-06,Hall cleaning,510.00,,510.00
2026-10-14,Grass cutting,150.00,30.00,180.00
"""
QUICKBOOKS = """,Date,Transaction Type,Num,Memo/Description,Amount,Balance
Checking,,,,,,
Beginning Balance,,,,,,"5,000.00"
,10/02/2026,Deposit,,Pond rent,"1,200.00","6,200.00"
,10/14/2026,Check,101,Pump electricity,-300.00,"5,900.00"
,10/23/2026,Expense,,Road patching,-410.00,"5,490.00"
Total for Checking,,,,,490.00,
"""
HLEDGER = """txnidx,date,description,account,amount,total
1,2026-10-02,Pond rent,assets:bank,5000.00,5000.00
1,2026-10-02,Pond rent,income:rent,-5000.00,0
2,2026-10-14,Electricity,expenses:utilities,300.00,300.00
2,2026-10-14,Electricity,assets:bank,-300.00,0
"""


@pytest.fixture(scope="module")
def config(tmp_path_factory: pytest.TempPathFactory) -> CountyConfig:
    return load_config(git_county(tmp_path_factory.mktemp("proposals") / "county"))


def proposals(config: CountyConfig, text: str) -> list[Proposal]:
    return proposals_for(ledgers(config, text)[0], {})


@pytest.mark.parametrize(
    ("text", "expected"),
    [(QUICKBOOKS, (1200, 710)), (HLEDGER, (5000, 300))],
    ids=["quickbooks", "hledger"],
)
def test_the_first_proposal_has_the_true_totals_and_can_be_accepted(config: CountyConfig, text, expected):
    first = proposals(config, text)[0]
    saved = mappings_text({"finance": [first.mapping]}, config.catalogue.versions)

    (ledger,) = ledgers(config, text, saved=saved)

    assert first.totals == expected
    assert totals(ledger)[1] == Decimal(expected[1])


def test_each_order_of_day_and_month_shows_its_date(config: CountyConfig):
    schema = ledgers(config, WITH_TAX)[0].item.schema
    listed = propose_mappings(
        grid_by_shape("Date,Description,Income,Expense\n03/11/2026,Pond rent,500,\n"),
        schema,
        None,
        ColumnMapping(),
        may_set_currency=False,
    )

    assert "第 2 行的 03/11/2026 是2026年11月3日" in listed[0].text
    assert "第 2 行的 03/11/2026 是2026年3月11日" in listed[1].text


def test_donors_are_never_proposed_as_the_description(config: CountyConfig):
    heading = "捐赠者"
    listed = proposals(config, f"date,{heading},amount\n2026-10-02,Blue Co,500\n2026-10-03,Red Co,200\n")

    assert {proposal.mapping.columns[heading] for proposal in listed} == {""}
