"""The findings on an English file use its own words, and contain the fix."""

from __future__ import annotations

import json

import pytest

from tests.support.cli import chinese_in
from tests.support.english_county import ELECTION, LEDGER, PAYEES, RULES, VILLAGE, EnglishCounty

pytestmark = pytest.mark.slow

MISTAKES = {
    "finance/2026-10.csv": (LEDGER.replace("\n3,", "\n2,"), "the same “id” as row 3"),
    "finance/2026-09.csv": (
        LEDGER.replace("-10-", "-09-") + ",,Total,8000,3300\n",
        "The file has 3,300, and the rows give 3,200",
    ),
    "finance/2026-08.csv": (LEDGER.replace("-10-", "-08-").replace("Canal repair", ""), "Fill it in ["),
    "village_rules/2025.yaml": (RULES.replace("2026-09-25", "2025-09-35"), "is not a date"),
    "finance/2026-06.csv": ("", "income,expense"),
    "election/2026-09-20.yaml": (
        ELECTION.replace("702", "902"),
        "turnout (902) is greater than registered_voters",
    ),
    "election/2026-09-22.csv": (
        "Registered voters: 812\nTurnout,903\nName,Post,Votes,Result\nZhou Jia,Chair,500,elected\n",
        "Turnout (903) is greater than Registered voters",
    ),
    "election/2026-09-21.yaml": (ELECTION.replace("not elected", "maybe"), "allowed: elected, Not elected"),
    "village_rules/2026.yaml": (RULES.replace("articles", "artcles"), "Rename it to “articles”"),
    "subsidy/2026Q2.csv": ("scheme,households,amount\nGrain,ten,500\n", "row 2 “households”"),
    "subsidys/2026Q3.csv": ("", "Did you mean subsidy/?"),
    "vilage_rules/2026.yaml": (RULES, "Did you mean village_rules/?"),
}


@pytest.fixture(scope="module")
def county(tmp_path_factory: pytest.TempPathFactory) -> EnglishCounty:
    county = EnglishCounty(tmp_path_factory.mktemp("mistakes"))
    for name, (text, _advice) in MISTAKES.items():
        county.write(f"{VILLAGE}/{name}", text)
    return county


@pytest.fixture(scope="module")
def report(county: EnglishCounty) -> str:
    return county.run("check", "--workers", "1", code=1)


@pytest.mark.parametrize("name", MISTAKES)
def test_a_mistake_is_explained_in_the_words_of_its_file(report: str, name: str):
    assert MISTAKES[name][1] in report


def test_the_report_has_no_chinese(report: str):
    assert chinese_in(report) == []


def test_json_names_a_column_in_the_countys_language(county: EnglishCounty):
    findings = json.loads(county.run("check", "--workers", "1", "--format", "json", code=1))

    assert [finding["column"] for finding in findings if finding["code"] == "key-duplicate"] == ["number"]


def test_an_import_names_a_lists_column_by_its_heading(county: EnglishCounty):
    text = PAYEES.replace("Li Yi", "")

    assert "A3 “name” Error" in county.import_list(text, code=1)


def test_an_import_offers_english_names_for_an_unknown_column(county: EnglishCounty):
    report = county.import_list(PAYEES.replace("name", "nme"), code=1)

    assert "head_of_household" in report
    assert chinese_in(report) == []


def test_an_unknown_verb_is_matched_by_the_descriptions(county: EnglishCounty):
    assert "Did you mean 'check'?" in county.run("validate", code=2)
