"""An English county's references and accounts are written and reported without Chinese."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.english_county import LEDGER, VILLAGE, EnglishCounty

pytestmark = pytest.mark.slow

CONTRACTS = """\
contract_number,entity,what_is_leased,contractor,start_date,expiry_date,yearly_rent,due_this_year,received_so_far,still_owed
2024-03,Village collective,Fish pond,Cy Marsh,2024-01-01,2030-12-31,8000,8000,5000,3000
"""
NOVEMBER = ("--village", "qingshi", "--item", "finance", "--period", "2026-11")
RENT = "date,description,income,expense\n2026-11-08,Fish pond rent,8000,\n"


@pytest.fixture
def county(tmp_path: Path) -> EnglishCounty:
    county = EnglishCounty(tmp_path)
    county.write(f"{VILLAGE}/finance/2026-10.csv", LEDGER)
    county.commit("Publish October")
    return county


def november(county: EnglishCounty) -> str:
    return (county.root / VILLAGE / "finance/2026-11.csv").read_text("utf-8")


def test_a_link_is_written_remembered_and_reported_in_english(county: EnglishCounty):
    county.write(f"{VILLAGE}/contracts/2026.csv", CONTRACTS)
    sheet = county.write("../rent.csv", RENT)

    county.run("import", sheet, *NOVEMBER, "--map", "belongs_to:Fish pond rent=contract 2024-03")

    assert november(county).endswith(",contract 2024-03\n")
    answers = next(county.root.parent.glob("**/answers.yaml")).read_text("utf-8")
    assert '"contract 2024-03"' in answers
    assert answers.isascii()
    report = county.run("check", "--all")
    assert "ledger-differs" in report
    assert "contract 2024-03" in report


def test_an_account_that_cannot_be_set_is_reported(county: EnglishCounty):
    report = county.run("import", county.write("../rent.csv", RENT), *NOVEMBER, "--set", "account=Bank")

    assert "--set account" in report
    assert "continues the previous period's book" in report
