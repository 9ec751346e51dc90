"""An English county's references, notes, parties and erased values are written without Chinese."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.english_county import LEDGER, VILLAGE, EnglishCounty
from tests.support.languages import speak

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


def test_an_account_with_an_opening_balance_is_set_without_a_warning(county: EnglishCounty):
    sheet = county.write("../rent.csv", RENT.replace("\n", "\n2026-11-01,Opening balance,56800,\n", 1))

    assert "--set" not in county.run("import", sheet, *NOVEMBER, "--set", "account=Bank")
    assert ",Fish pond rent,,Bank," in november(county)


def test_a_count_in_the_notes_has_an_english_colon_in_every_file(county: EnglishCounty):
    speak(county.root, "en")
    tally = "Candidate,Votes\nCy Marsh,300\nDi Lowe,200\nInformal,2\nTotal,502\n"
    county.write(f"{VILLAGE}/election/2026-10-05.csv", tally)
    county.commit("Publish the tally")

    county.run("build")
    county.run("export", "exported", "--format", "csv")

    files = [*county.root.glob("site/qingshi/**/*.*"), *county.root.glob("exported/**/*.csv")]
    assert [path.name for path in files if "Informal：".encode() in path.read_bytes()] == []
    with_note = {path.suffix for path in files if b"Informal: 2" in path.read_bytes()}
    assert with_note >= {".csv", ".json", ".yaml", ".html"}


def test_a_purge_leaves_an_english_mark(county: EnglishCounty):
    county.write(f"{VILLAGE}/finance/2026-11.csv", RENT.replace("rent", "rent from Cy Marsh"))
    county.commit("Publish November")
    value = county.write("../value.txt", "Cy Marsh\n")

    record = ("--kind", "name", "--role", "Clerk", "--reason", "A name", "--unsigned")
    county.run("privacy", "purge", "--value-from", value, *record, "--yes")

    assert "Fish pond rent from (erased)," in november(county)
    county.run("check", "--all")
