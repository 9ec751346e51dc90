"""After a document's date is corrected, every page has the new date, and the address stays."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.compare.corrections.correction_phrases import authors_text
from generator.compare.corrections.published_corrections import read_histories
from generator.compare.versions.logged_lines import logged_lines
from generator.core.config.county_config import load_config
from tests.support.english_county import ELECTION, VILLAGE, EnglishCounty
from tests.support.languages import speak

MEETING = """\
topic: A footbridge
category: Planning and construction
notice_date: 2026-07-01
meeting_date: 2026-07-10
published: 2026-07-13
resolution: Build the footbridge.
vote:
  - meeting: Villagers' representatives' meeting
    date: 2026-07-10
    expected_to_attend: 32
    present: 30
    in_favour: 27
    against: 2
    abstained: 1
"""
# The text of each record, with the date that is corrected and the new one.
RECORDS = {
    "notice": (
        "title: Water cut\ndate: 2026-08-20\nissued_by: Committee\ntext: No water.\n",
        "08-20",
        "08-19",
    ),
    "meeting": (MEETING, "07-10", "07-11"),
    "election": (f"date: 2026-09-17\n{ELECTION}", "09-17", "09-18"),
}
OLD_DATES = ("20 August", "10 July", "17 September", "8月20日", "7月10日", "9月17日")


def publish(county: EnglishCounty) -> None:
    county.commit()
    county.run("build", "--workers", "1")
    county.run("publish", "../www")


@pytest.mark.slow
def test_a_corrected_date_replaces_the_old_one_everywhere(tmp_path: Path):
    county = EnglishCounty(tmp_path)
    speak(county.root, "zh-Hans", "en")
    for item, (text, old, _new) in RECORDS.items():
        county.write(f"{VILLAGE}/{item}/2026-{old}.yaml", text)
    publish(county)
    for item, (text, old, new) in RECORDS.items():
        county.write(f"{VILLAGE}/{item}/2026-{old}.yaml", text.replace(old, new))

    publish(county)

    site = county.root / "site"
    assert "19 August 2026" in (site / "en/qingshi/notice/2026-08-20/index.html").read_text("utf-8")
    # Only a sentence about the correction, which has an arrow, may quote the old date.
    stale = [
        (file.relative_to(site).as_posix(), line)
        for file in site.rglob("*.*")
        if file.suffix in (".html", ".xml", ".json", ".js", ".csv", ".ics", ".txt")
        for line in file.read_text("utf-8").replace("<", "\n").splitlines()
        if "→" not in line and any(old in line for old in OLD_DATES)
    ]
    assert stale == []
    county.run("verify", "../www/current")


@pytest.mark.slow
def test_the_sample_dates_no_change_after_its_own_date(tmp_path: Path):
    county = EnglishCounty(tmp_path)
    county.write(f"{VILLAGE}/notice/2026-08-20.yaml", RECORDS["notice"][0])
    publish(county)
    with (county.root / "site_config/county.yaml").open("a", encoding="utf-8") as settings:
        settings.write('demo: "true"\nas_of: "2020-10-20"\n')
    (county.root / "site_config/demo_receipts").mkdir()

    _commits, timeline = read_histories(load_config(county.root), ["qingxi/qingshi"])["qingxi/qingshi"]

    assert {line.day for line in logged_lines(timeline.logged)} == {date(2020, 10, 20)}
    assert {version.since for chain in timeline.by_path.values() for version in chain} == {date(2020, 10, 20)}


def test_the_desk_is_not_called_an_account():
    assert authors_text("account:desk,account:li") == "经填报台提交、账号 li 推送"
