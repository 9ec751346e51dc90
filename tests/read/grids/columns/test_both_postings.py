"""An export with both postings of each transaction counts each amount once, or is refused."""

from __future__ import annotations

import pytest

from generator.core.config.county_config import CountyConfig, load_config
from tests.support.desk.clerks import git_county
from tests.support.readers.stored_ledgers import errors, ledgers, totals

DEBITS_AND_CREDITS = """Date,Description,Account,Debit,Credit
2026-10-02,Pond rent,Bank,5000,
2026-10-02,Pond rent,Rental income,,5000
2026-10-14,Account fee,Bank charges,300,
2026-10-14,Account fee,Bank,,300
"""
SIGNED = """Date,Description,Account,Amount
2026-10-02,Pond rent,Income:Rent,-5000
,,Assets:Current Assets:Checking Account,5000
2026-10-14,Supplies,Expenses:Paint,120
,,Expenses:Brooms,180
,,Assets:Current Assets:Checking Account,-300
"""


@pytest.fixture(scope="module")
def config(tmp_path_factory: pytest.TempPathFactory) -> CountyConfig:
    return load_config(git_county(tmp_path_factory.mktemp("postings") / "county"))


@pytest.mark.parametrize("text", [DEBITS_AND_CREDITS, SIGNED], ids=["debits and credits", "signed"])
def test_only_the_postings_on_money_accounts_are_entries(config: CountyConfig, text: str):
    (ledger,) = ledgers(config, text)

    assert totals(ledger) == (5000, 300)


def test_an_export_without_a_known_money_account_is_refused(config: CountyConfig):
    (ledger,) = ledgers(config, DEBITS_AND_CREDITS.replace("Bank,", "Harbour Mutual,"))

    assert "sheet-vouchers" in errors(ledger)


def test_transfers_with_their_category_keep_both_rows(config: CountyConfig):
    rows = [
        "2026-10-02,Set aside,Bank,Internal transfer,-500",
        "2026-10-02,Set aside,Roof fund,Internal transfer,+500",
        "2026-10-09,Set aside,Bank,Internal transfer,-70",
        "2026-10-09,Set aside,Youth fund,Internal transfer,+70",
    ]
    (ledger,) = ledgers(config, "\n".join(["Date,Description,Account,Category,Amount", *rows]))

    assert totals(ledger) == (570, 570)
