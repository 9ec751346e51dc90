"""A new record that contradicts itself is stopped until a remark says why. A published one stays online."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.pages.drawing import SmallCounty
from tests.support.readers.two_months import TODAY, log_as_published

TALLY = """\
date: 2026-09-20
candidates:
  - {name: Zhou Jia, post: Member, votes: 238, result: elected}
  - {name: Wu Yi, post: Member, votes: 404, result: not elected}
"""
RULES = "adopted: 2026-09-25\narticles:\n  - {article: 1, text: No dumping.}\n"
LEDGER = "date,description,income,expense,remarks\n2026-10-08,Rent,800,,\n2025-10-20,Paint,,30,"
VACANCY = TALLY.replace("238", "510").replace("candidates:", "turnout: 640\nseats: 2 Members\ncandidates:")
STAGES = "stages:\n  - {stage: Drafting, date: 2026-10-01}\n  - {stage: Debate and vote, date: 2026-10-20}\n"
VOUCHERS = "date,voucher,description,expense,remarks\n2026-10-08,V2,Paving,390,\n2026-10-21,V2,Paving,390,"
# For each code, the path, a text that raises the doubt, and what explains it when it is added to that text.
CASES = {
    "elected-not-top": ("election/2026.yaml", TALLY, "note: One seat is reserved for a woman.\n"),
    "sequence-gap": (
        "village_rules/2026.yaml",
        RULES + "  - {article: 3, text: No burning.}\n",
        "remarks: Article 2 was repealed.\n",
    ),
    "repeated": (
        "village_rules/2026.yaml",
        RULES + "  - {article: 2, text: No dumping.}\n",
        "remarks: The adopted text has it twice.\n",
    ),
    "date-order": ("village_rules/2026.yaml", RULES + "effective: 2026-01-01\n", "remarks: Backdated.\n"),
    "date-outside": ("finance/2026-10.csv", LEDGER, "Last year's receipt\n"),
    "required-when": ("election/2026.yaml", VACANCY, "note: The winners are brothers.\n"),
    "date-order of stages": ("village_rules/2026.yaml", RULES + STAGES, "remarks: Revised later.\n"),
    "repeated voucher": ("finance/2026-10.csv", VOUCHERS, "Second half\n"),
}


def errors(county: SmallCounty) -> list[str]:
    [record] = county.book(TODAY).checked_village.package.resources
    return [error.code for error in record.errors]


@pytest.mark.parametrize("code", CASES)
def test_a_contradiction_is_an_error_until_a_remark_explains_it(tmp_path: Path, code: str):
    path, text, remark = CASES[code]
    county = SmallCounty(tmp_path)

    county.put(path, text)
    assert errors(county) == code.split()[:1]
    county.put(path, text + remark)
    assert errors(county) == []


@pytest.mark.parametrize("code", CASES)
def test_a_published_contradiction_stays_online(tmp_path: Path, code: str):
    path, text, _remark = CASES[code]
    county = SmallCounty(tmp_path)

    log_as_published(county, {path: text})

    assert errors(county) == []


def test_an_entry_of_the_month_before_is_not_doubted(tmp_path: Path):
    county = SmallCounty(tmp_path)

    county.put("finance/2026-10.csv", LEDGER.replace("2025-10-20", "2026-09-20"))

    assert errors(county) == []


@pytest.mark.parametrize(
    ("name", "codes"), [("2026-10-21", []), ("2026-10-22", ["date-outside"]), ("2026", [])]
)
def test_an_election_is_dated_within_a_month_of_its_name(tmp_path: Path, name: str, codes: list[str]):
    county = SmallCounty(tmp_path)

    county.put(f"election/{name}.yaml", TALLY.replace("238", "510"))

    assert errors(county) == codes


@pytest.mark.parametrize("votes", [320, 321])
def test_a_loser_needs_a_majority_to_raise_a_doubt(tmp_path: Path, votes: int):
    county = SmallCounty(tmp_path)

    county.put("election/2026.yaml", VACANCY.replace("404", str(votes)))

    assert bool(errors(county)) == (2 * votes > 640)


def test_a_closing_balance_proves_a_repeated_voucher(tmp_path: Path):
    county = SmallCounty(tmp_path)
    header, *rows = VOUCHERS.replace("expense", "income").splitlines()
    lines = [header, "2026-10-01,,Opening balance,1000,", *rows, "2026-10-31,,Closing balance,1780,"]

    county.put("finance/2026-10.csv", "\n".join(lines))

    assert errors(county) == []
