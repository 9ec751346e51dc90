"""The county of 1522c920f keeps what it published and customised; ``counties/make-6.sh`` has its files."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.support.git.upgraded_counties import (
    built_aspects,
    corrections,
    log_entries,
    page,
    released_aspects,
    text,
    upgraded_county,
)

RELEASE = "1522c920f"
# The slugs of 油菜种植补贴 and 咖啡种植补贴.
RAPESEED = "xn--z3v51f88ojyj6ufb3h"
COFFEE = "xn--bur6re68bbzp0vqbtg"
# The release numbered the paragraphs of the first, and showed the links of the second as source.
MISREAD_RULES = ["content/dong/bei/village_rules/2026.md", "village_rules/2026.md"]
# The messages of items/water.html.j2, on the Chinese and the English page.
CUSTOM_LINES = {
    "筛选": "Filter",
    "按类别看": "By category",
    "A小计": "Subtotal, A:",
    "B小计": "Subtotal, B:",
    "公开以后改过 1 次": "1 change since publication",
    "公开以后改过 2 次": "2 changes since publication",
    "每一笔": "Line by line",
    "水表每月抄一次": "Meters are read monthly",
    "漏水请找管水员": "Report leaks to the warden",
    "节约用水": "节约用水",
    "Filter": "Filter",
}


@pytest.fixture
def county(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return upgraded_county(RELEASE, tmp_path_factory)


def test_every_record_has_the_totals_and_digests_that_the_release_logged(county: Path):
    logged = released_aspects(county)
    built = built_aspects(county)

    # The chart sets 500 yuan of 内部往来 apart. The logged money in and money out still include them.
    nan = ("content/dong/nan", "finance/2026-09.csv")
    built[nan], count = re.subn(r",apart=500\.00/[a-p]+", "", built[nan])

    for village in ("bei", "xi"):
        rules = (f"content/dong/{village}", "village_rules/2026.md")
        for aspects in (built, logged):
            aspects[rules] = re.sub(",text=[a-p]+", "", aspects[rules])

    assert count == 1
    assert len(logged) == 21
    assert built == logged
    assert log_entries(county)[-1]["changes"] == {}


def test_only_misread_rules_are_corrected_and_nothing_is_withdrawn(county: Path):
    assert "state=held" not in (county / "disclosure-log.jsonl").read_text("utf-8")
    assert [path for path, _kind in corrections(county)] == MISREAD_RULES


@pytest.mark.parametrize("village", ["bei", "xi"])
def test_misread_rules_keep_their_anchors_and_name_the_program(county: Path, village: str):
    assert 'id="a2"' in page(county, "village_rules/2026", village)
    assert "程序" in text(county, village, "village_rules/2026")


def test_the_balances_of_two_books_are_added(county: Path):
    assert "58,290" in text(county, "bei", "")


@pytest.mark.parametrize(
    ("stem", "names", "total"),
    [
        ("2026Q3--farmland", ["田某甲", "冉某乙"], "893.75"),
        ("2026Q3--farmland-2", ["向某丙", "谭某丁"], "660"),
        (f"2026Q3--{RAPESEED}", ["彭某戊", "黎某己"], "750"),
        (f"2026Q3--{COFFEE}", [], "1,400"),
        ("2026Q2--elderly", [], "250"),
        ("2026Q3--elderly", [], "390"),
    ],
)
def test_a_list_has_its_total_and_while_open_its_names(county: Path, stem: str, names: list[str], total: str):
    shown = text(county, "bei", f"subsidy/{stem}")

    assert set(re.findall(".某[甲乙丙丁戊己庚辛壬癸子]", shown)) == set(names)
    assert f"{total} 元" in shown


@pytest.mark.parametrize(
    ("stem", "last_day"),
    [
        ("2026Q3--farmland-2", "2099年12月31日"),
        (f"2026Q3--{RAPESEED}", "2099年12月31日"),
        ("2026Q2--elderly", "2026年10月31日"),
        ("2026Q3--elderly", "2026年11月15日"),
    ],
)
def test_a_list_keeps_its_logged_first_day_and_its_last_day(county: Path, stem: str, last_day: str):
    assert f"2026年10月9日至{last_day}网上公示" in text(county, "bei", f"subsidy/{stem}")


@pytest.mark.parametrize(
    "name", ["覃某庚", "岑某庚", "龚某壬"], ids=["ignored column", "edited schema", "expired list"]
)
def test_a_name_that_the_release_hid_is_in_no_file_of_the_site(county: Path, name: str):
    files = [path for path in (county / "site").rglob("*") if path.is_file()]

    assert files
    assert [path for path in files if name.encode() in path.read_bytes()] == []


def test_a_by_election_for_a_member_leaves_the_chair_in_office(county: Path):
    assert "周某甲" in text(county, "xi", "")


def test_a_custom_template_translates_its_messages_by_their_chinese_keys(county: Path):
    line = re.compile("<li data-custom>([^<\n]*)")

    assert line.findall(page(county, "water/2026Q3")) == list(CUSTOM_LINES)
    assert line.findall(page(county, "water/2026Q3", "en/xi")) == list(CUSTOM_LINES.values())


@pytest.mark.parametrize(
    ("address", "words"),
    [
        ("finance/2026-08", "Line by line"),
        ("finance/2026-08", "August of 2026"),
        ("election/2026-04-18", "412 ticks"),
        ("water/2026Q3", "Village waterworks"),
    ],
    ids=["message of a template", "message of a module", "plural forms", "term of a schema"],
)
def test_a_custom_translation_is_used_on_english_pages(county: Path, address: str, words: str):
    assert words in text(county, "en/xi", address)


def test_a_custom_frame_keeps_its_announcement(county: Path):
    assert "星期一不办公。" in text(county, "xi", "")
