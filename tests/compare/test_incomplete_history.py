"""A report on a history with gaps is true, and says what it could not compare."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.edits import reports
from tests.support.edits.county import EditedCounty, make_edited_county
from tests.support.edits.facts import first_village
from tests.support.edits.files import FOLDER
from tests.support.once import as_first_made

pytestmark = pytest.mark.slow

OCTOBER = f"{FOLDER}/finance/2025-10.csv"
NAME = "Marlow Pruitt"
REPORT = ("diff", "--corrections", "2025-01-01", "2099-12-31")


@pytest.fixture
def county(tmp_path_factory: pytest.TempPathFactory) -> EditedCounty:
    return EditedCounty(as_first_made(tmp_path_factory, make_edited_county))


def split_october(county: EditedCounty) -> None:
    village = first_village()
    village.filings["2025-10"].split = "account"
    county.stage(first_village(), village)
    county.commit("")


def test_a_split_in_a_shallow_clone_is_not_compared_and_has_no_amount(county: EditedCounty, tmp_path: Path):
    split_october(county)
    county.publish()
    clone = tmp_path / "clone"
    county.public.git("clone", "--depth", "1", county.public.root.as_uri(), clone)

    report = json.loads(cunwu(*REPORT, "--format", "json", cwd=clone).stdout)

    (correction,) = report["corrections"]
    assert report["money"] == "0.00"
    assert not correction["is_money_known"]
    assert "Not compared" in cunwu(*REPORT, cwd=clone).stdout


def test_a_split_of_an_unreadable_version_is_not_compared_and_has_no_amount(county: EditedCounty):
    text = (county.public.root / OCTOBER).read_text("utf-8")
    county.public.write(OCTOBER, text.replace("Tea urn", '"Tea urn'))
    county.commit("")
    split_october(county)

    output = county.run("diff", "HEAD~1", "HEAD", "--format", "json", codes=(0, 1, 2))

    summary = json.loads(output)["summary"]
    assert (summary["refused"], summary["removed"], summary["amount"]) == (1, 0, "0.00")


def test_a_purged_name_returns_in_no_report_of_a_split(county: EditedCounty, tmp_path: Path):
    village = first_village()
    village.filings["2025-10"].split = "account"
    entry = village.entries[f"Gate hung by {NAME}"]
    entry.description = "Gate hung"
    entry.amount += 70
    county.stage(first_village(), village)
    county.commit("Checked against the vouchers")
    county.publish()
    (tmp_path / "name").write_text(NAME, "utf-8")
    why = ("--kind", "name", "--role", "Administrator", "--reason", "A name was published", "--unsigned")
    county.run("privacy", "purge", "--value-from", tmp_path / "name", *why, "--yes")
    county.publish()

    report = reports.corrections_json(county)
    diff = reports.diff_json(county)

    assert report.values["money"] == diff.values["summary"]["amount"] == "70.00"
    assert not [output.name for output in (report, diff, reports.row_log(county)) if output.states(NAME)]
    assert not reports.public_files_with(county, (NAME,))
