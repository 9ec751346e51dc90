"""Every record that 3ff21099b published stays online with its figures; see ``counties/make-9.sh``.

The release published most of these records although their reading is in doubt. The tests read the downloads
of the upgraded and published site, because a stricter check may refuse the files themselves.
"""

from __future__ import annotations

import csv
import json
from decimal import Decimal
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.counties import changed
from tests.support.git.released_counties import unpack_county
from tests.support.git.upgraded_counties import built_aspects, released_aspects, text, upgraded_county
from tests.support.row_lines import word

RELEASE = "3ff21099b"
# Each entry is its description and its amount, which is negative for money out.
ENTRIES = {
    # reversal-untold
    ("willow", "2026-01"): ["Envelopes -150", "Pump repair 2100"],
    # repeated
    ("willow", "2026-02"): ["Stall fees 900", "Gravel -640", "Gravel -640"],
    # amount-missing
    ("willow", "2026-03"): ["Orchard rent 5000"],
    # category-side
    ("willow", "2026-04"): ["Barn rent 1300", "Paint -210"],
    # line-unread
    ("willow", "2026-05"): ["Hall hire 420", "Grass cutting -260"],
    # cell-damaged
    ("willow", "2026-06"): ["Water pipes -710", "Cement -480"],
    # cell-damaged
    ("willow", "2026-07"): ["Lamp posts -1150"],
    # cell-damaged
    ("willow", "2026-08"): ["Notice board -390"],
    # cell-damaged
    ("willow", "2026-09"): ["Ditch clearing -820"],
    # cell-characters-lost
    ("willow", "2026-10"): ["??? -275"],
    # sheet-remark-sum
    ("willow", "2026-11"): ["Gate repair -560"],
    # These three files are in GBK, Big5 and Windows-1252.
    ("oak", "2026-01"): ["收鱼塘承包费 2400"],
    ("oak", "2026-02"): ["修理灌溉水溝 -760", "購買辦公用紙 -140"],
    ("oak", "2026-03"): ["Café rent – March 1500"],
    # The file has one list of income and one of expenses.
    ("oak", "2026-04"): ["Light bulbs -280", "Quarry rent 6000", "Culvert pipes -2700", "Hall hire 350"],
    # category-opening
    ("oak", "2026-05"): ["Brooms -85", "Sand -330"],
    # The opening balance is written as 47.000.
    ("elm", "2026-01"): ["Pasture rent 9000.5", "Bridge paint -1200.25"],
    # The last row is a stale total.
    ("elm", "2026-02"): [
        "Street signs -450",
        "Drain repair -2800",
        "Ink cartridges -130",
        "Paid this month -3250",
    ],
    # The well is another village's.
    ("elm", "2026-03"): ["Stall fees 3000", "Well repair -1600", "Tree planting -700"],
    ("ash", "2026-01"): ["Warehouse rent 4000"],
    # The line "Account: Cash" is above the table.
    ("ash", "2026-02"): ["Hall hire 300", "Stamps -60"],
    # The roof repair is in both months.
    ("ash", "2026-03"): ["Pond rent 2500", "Roof repair -1850"],
    ("ash", "2026-04"): ["Roof repair -1850", "Road salt -240"],
}
# The rows that each download must have, as the words of the given columns.
ROWS = {
    # total-unlabelled
    ("willow", "water-2026-01", "group fee"): ["North 1200", "South 3100", "West 450", "Spring round 4750"],
    # total-suspected
    ("willow", "water-2026-02", "group fee"): ["North 1400", "South 2900", "合计 4000"],
    # repeated
    ("willow", "subsidy-2026q1-farmland", "measure value"): ["rows 3", "amount 900.00"],
    # sheet-remarks-unread
    ("willow", "subsidy-2026q2-farmland", "measure value"): ["rows 3", "amount 1000.00"],
    # The file has a column of budgets too.
    ("oak", "finance-summary-2025", "item amount"): ["Rental income 6400.00", "Repairs and upkeep 2300.00"],
    # These are two tallies of one vote.
    ("oak", "election-2026-05-20-committee-3", "name votes"): ["Alma Thornby 345", "Basil Underhay 198"],
    ("oak", "election-2026-05-20-committee-laptop-3", "name votes"): [
        "Alma Thornby 198",
        "Basil Underhay 345",
    ],
    # The amendment was voted down.
    ("oak", "village-rules-2026-10-18-3", "in_favour against"): ["9 41"],
}
# The passages that each page of rules must show.
PASSAGES = {
    # yaml-comment
    ("willow", "2026"): ["Keep the lanes clear.", "Sheep may graze on meadow"],
    ("oak", "2026"): ["Do not wash cars at the well.", "Keep geese out of the school yard."],
    ("elm", "2024"): ["不得在路边堆放柴草。", "丧事不超过5天。", "不得电鱼。"],
    # The text begins at article 2.
    ("elm", "2026"): ["丧事不超过3天。", "不得电鱼和毒鱼。"],
    # A figure and an article are struck out.
    ("ash", "2026"): ["不得占用消防通道。", "礼金不超过", "200元。", "家禽实行圈养。"],
}


@pytest.fixture
def county(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return upgraded_county(RELEASE, tmp_path_factory)


def download(county: Path, village: str, name: str) -> list[dict[str, str]]:
    path = county / f"../www/current/{village}/data/{name}.en.csv"
    return list(csv.DictReader(path.read_text("utf-8-sig").splitlines()))


def flow(row: dict[str, str]) -> Decimal:
    return Decimal(row["income"] or 0) - Decimal(row["expense"] or 0)


def test_every_logged_record_is_still_online(county: Path):
    logged = released_aspects(county)

    online = {record for record, aspects in built_aspects(county).items() if "state=" not in aspects}

    assert len(logged) == 36
    assert online == set(logged)


@pytest.mark.parametrize(("village", "period"), ENTRIES)
def test_a_month_keeps_its_entries(county: Path, village: str, period: str):
    rows = download(county, village, f"finance-{period}")

    entries = [f"{row['description']} {word(flow(row))}" for row in rows if flow(row)]

    assert sorted(entries) == sorted(ENTRIES[village, period])


def test_the_entries_of_a_ledger_in_two_lists_keep_their_numbers(county: Path):
    rows = download(county, "oak", "finance-2026-04")

    numbers = {row["number"]: row["description"] for row in rows}

    assert numbers == {"001": "Quarry rent", "002": "Hall hire", "003": "Light bulbs", "004": "Culvert pipes"}


@pytest.mark.parametrize(("village", "name", "columns"), ROWS)
def test_another_table_keeps_its_figures(county: Path, village: str, name: str, columns: str):
    rows = [" ".join(row[column] for column in columns.split()) for row in download(county, village, name)]

    assert [row for row in ROWS[village, name, columns] if row not in rows] == []


@pytest.mark.parametrize(("village", "period"), PASSAGES)
def test_rules_keep_their_text(county: Path, village: str, period: str):
    shown = text(county, f"en/{village}", f"village_rules/{period}")

    assert [passage for passage in PASSAGES[village, period] if passage not in shown] == []


@pytest.mark.parametrize("period", ["2026-01", "2026-03", "2026-10"])
def test_a_published_doubt_is_shown_on_its_page(county: Path, period: str):
    assert "may not have been read as it was meant" in text(county, "en/willow", f"finance/{period}")


def test_a_published_remark_with_another_sum_is_noted_and_keeps_its_digests(county: Path):
    logged = released_aspects(county)
    [record] = [key for key in logged if "willow" in key[0] and "finance/2026-11" in key[1]]

    assert "remark seems to contradict" in text(county, "en/willow", "finance/2026-11")
    assert built_aspects(county)[record] == logged[record]


def test_an_account_that_was_ignored_is_noted_on_its_page(county: Path):
    assert "counted here as part of another" in text(county, "en/ash", "finance/2026-02")


@pytest.mark.parametrize(
    ("record", "old", "new", "codes"),
    [
        ("willow/finance/2026-01.csv", "Envelopes", "Stamps", []),
        ("willow/finance/2026-01.csv", "-2100", "-2200", ["reversal-untold"]),
        ("willow/finance/2026-02.csv", "Stall fees", "Market fees", []),
        (
            "willow/finance/2026-02.csv",
            "2026-02-04,Stall fees,900,",
            "2026-02-11,Gravel,,640",
            ["repeated"] * 2,
        ),
        ("willow/finance/2026-04.csv", "Paint", "Varnish", []),
        ("willow/village_rules/2026.yaml", "the lanes", "the roads", []),
        ("elm/finance/2026-01.csv", "Bridge paint", "Bridge varnish", []),
        ("elm/finance/2026-01.csv", "47.000", "48.000", ["sheet-figure-unread"]),
        ("elm/finance/2026-02.csv", "Street signs", "Road signs", []),
        ("elm/finance/2026-02.csv", "Paid this month", "Paid so far", ["row-doubt"]),
    ],
)
def test_an_edit_keeps_a_published_doubt_but_adds_no_new_one(tmp_path: Path, record, old, new, codes):
    root = unpack_county(RELEASE, tmp_path).root
    [path] = root.glob(f"content/*/{record}")
    changed(root, str(path.relative_to(root)), (old, new))

    report = json.loads(cunwu("check", path, "--format", "json", cwd=root).stdout)

    assert [finding["code"] for finding in report if finding["severity"] == "error"] == codes


def test_a_published_ledger_in_big5_may_be_edited_but_a_new_one_is_refused(tmp_path: Path):
    root = unpack_county(RELEASE, tmp_path).root
    [published] = root.glob("content/*/oak/finance/2026-02.csv")
    content = published.read_bytes().replace("水溝".encode("cp950"), "水渠".encode("cp950"))
    published.write_bytes(content)
    published.with_stem("2026-12").write_bytes(content.replace(b"2026-02", b"2026-12"))

    report = json.loads(cunwu("check", published.parent, "--format", "json", cwd=root).stdout)

    refused = [Path(finding["file"]).stem for finding in report if finding["code"] == "file-encoding"]
    assert refused == ["2026-12"]
