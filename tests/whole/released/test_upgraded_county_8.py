"""The counties of 29364e62a keep what they published and customised; see ``counties/make-8*.sh``."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.git.released_counties import COUNTIES, unpack_county
from tests.support.git.upgraded_counties import (
    built_aspects,
    corrections,
    log_entries,
    publish,
    released_aspects,
    site_changes,
    text,
    upgrade_report,
    upgraded_county,
)
from tests.support.new_counties import QINGXI, init_county

CHINESE = "29364e62a"
ENGLISH = "29364e62a-english"
DEMO_COUNTY = ("--english", "--code", "999900", "--name", "Demo County", "--township", "East=999901000000")
PIPELINES = (
    ".github/workflows/cunwu.yml",
    ".github/workflows/cunwu-nightly.yml",
    ".gitlab-ci.yml",
    ".gitea/workflows/cunwu.yml",
)
ENGLISH_LEDGERS = {
    "ash": ["2026-09", "2026-10"],
    "elm": ["2026-08", "2026-09", "2026-10", "2026-10--2"],
    "oak": ["2026-08", "2026-09", "2026-10"],
    "willow": ["2026-08", "2026-09", "2026-10"],
}
CORRECTIONS = {
    CHINESE: [("content/dong/bei/finance/2026-08.csv", "改动")],
    ENGLISH: [],
}
# The release showed the names on these lists, which were saved by hand under unconfirmed schemes.
UNCONFIRMED = {
    CHINESE: ("content/dong/bei", "subsidy/2026Q3--longzhou.sealed.yaml"),
    ENGLISH: ("content/east/willow", "subsidy/2026Q3--hiv-support.sealed.yaml"),
}
# The release showed each of these amendments as an edition of one article.
AMENDMENTS = {
    CHINESE: ("content/dong/xi", "village_rules/2026-09-25.yaml"),
    ENGLISH: ("content/east/willow", "village_rules/2026-10-18.yaml"),
}


@pytest.fixture
def county(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return upgraded_county(CHINESE, tmp_path_factory)


@pytest.fixture
def english_county(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return upgraded_county(ENGLISH, tmp_path_factory)


def expected_aspects(county: Path, release: str) -> dict[tuple[str, str], str]:
    """Return what the release logged, but with an unconfirmed list closed and an amendment marked as one."""
    logged = released_aspects(county)
    logged[UNCONFIRMED[release]] = f"state=closed,{logged[UNCONFIRMED[release]]}"
    logged[AMENDMENTS[release]] = logged[AMENDMENTS[release]].replace("signed=", "amendment=yes,signed=")
    return logged


def missing(words: list[str], shown: str) -> list[str]:
    return [word for word in words if word not in shown]


@pytest.mark.parametrize(("release", "count"), [(CHINESE, 10), (ENGLISH, 16)])
def test_every_record_has_the_totals_and_digests_that_the_release_logged(
    tmp_path_factory: pytest.TempPathFactory, release: str, count: int
):
    county = upgraded_county(release, tmp_path_factory)

    logged = expected_aspects(county, release)

    assert len(logged) == count
    assert built_aspects(county) == logged
    assert log_entries(county)[-1]["changes"] == {}


@pytest.mark.parametrize("release", CORRECTIONS)
def test_the_logged_corrections_stay_and_the_upgrade_adds_none(
    tmp_path_factory: pytest.TempPathFactory, release: str
):
    county = upgraded_county(release, tmp_path_factory)

    assert corrections(county) == CORRECTIONS[release]


def test_the_logged_title_threshold_and_template_are_changes_of_the_site(english_county: Path):
    _upgrade, *changes = site_changes(english_county)

    named = {setting["key"]: setting for change in changes for setting in change["settings"]}
    assert sorted(named) == ["theme", "thresholds.large_expense", "title"]
    assert named["thresholds.large_expense"] == {
        "key": "thresholds.large_expense",
        "old": "5000",
        "new": "4000",
    }
    assert {file for change in changes for file in change["files"]} == {
        f"content/east/{village}/finance/{stem}.csv"
        for village, stems in ENGLISH_LEDGERS.items()
        for stem in stems
    }


@pytest.mark.slow
def test_nothing_changes_when_the_server_publishes_before_the_upgrade(tmp_path: Path):
    repo = unpack_county(CHINESE, tmp_path)

    publish(repo)

    assert built_aspects(repo.root) == expected_aspects(repo.root, CHINESE)
    assert corrections(repo.root) == CORRECTIONS[CHINESE]


@pytest.mark.parametrize(
    ("village", "address", "words"),
    [
        pytest.param(
            "willow", "finance/2026-08", ["Café rent", "Children’s playground", "¥60,000"], id="GBK"
        ),
        pytest.param("willow", "finance/2026-09", ["Day labour", "¥300", "¥59,500"], id="unshown names"),
        pytest.param("willow", "finance/2026-10", ["¥2,000", "¥450", "¥57,950"], id="home address"),
        pytest.param("willow", "subsidy/2026Q3--hiv-support", ["¥850"], id="hand-placed list"),
        pytest.param("willow", "village_rules/2026-08-20", ["Do not burn straw"], id="rules"),
        pytest.param("willow", "village_rules/2026-10-18", ["sort glass separately"], id="amendment"),
        pytest.param("oak", "finance/2026-08", ["Culvert pipes", "¥36,600"], id="imported ledger"),
        pytest.param("oak", "subsidy/2026Q3--farmland", ["Tilda Fenwright", "¥650"], id="imported list"),
        pytest.param("oak", "finance/2026-09", ["Street lamps", "¥1,200"], id="budget"),
        pytest.param("oak", "finance/2026-10", ["Chess sets", "¥90"], id="club"),
        pytest.param("elm", "finance/2026-09", ["Roof repair (VOID)", "¥52,000"], id="void payment"),
        pytest.param("elm", "finance/2026-10", ["Canal repair", "¥108,950"], id="first unnamed book"),
        pytest.param("elm", "finance/2026-10--2", ["Stall fees"], id="second unnamed book"),
        pytest.param("ash", "finance/2026-10", ["Stamps", "¥61,900"], id="numbered accounts"),
    ],
)
def test_an_english_record_stays_at_its_address(
    english_county: Path, village: str, address: str, words: list[str]
):
    assert missing(words, text(english_county, f"en/{village}", address)) == []


@pytest.mark.parametrize(
    ("village", "address", "words"),
    [
        pytest.param("bei", "finance/2026-08", ["借款", "29,210"], id="name cut from a cell"),
        pytest.param("bei", "finance/2026-09", ["大病慰问", "28,710"], id="name in a comment"),
        pytest.param("bei", "finance/2026-10", ["100.00", "28,610"], id="date of birth"),
        pytest.param("bei", "subsidy/2026Q3--farmland", ["田某甲", "893.75 元"], id="imported list"),
        pytest.param("bei", "subsidy/2026Q3--longzhou", ["390 元"], id="hand-placed list"),
        pytest.param("xi", "village_rules/2026-08-08", ["不在田里烧秸秆"], id="rules"),
        pytest.param("xi", "village_rules/2026-09-25", ["婚宴不超过20桌"], id="amendment"),
    ],
)
def test_a_chinese_record_stays_at_its_address(county: Path, village: str, address: str, words: list[str]):
    assert missing(words, text(county, village, address)) == []


@pytest.mark.parametrize(
    ("release", "village", "address", "words"),
    [
        (CHINESE, "xi", "2026-08-08", ["婚宴不超过20桌", "不在田里烧秸秆", "这一条的修改经过"]),
        (ENGLISH, "en/willow", "2026-08-20", ["sort glass", "Do not burn straw", "History of this article"]),
    ],
)
def test_a_reread_amendment_is_logged_as_a_change_of_the_program(
    tmp_path_factory: pytest.TempPathFactory, release: str, village: str, address: str, words: list[str]
):
    county = upgraded_county(release, tmp_path_factory)

    changes = [change for change in site_changes(county) if "/".join(AMENDMENTS[release]) in change["files"]]

    assert missing(words, text(county, village, f"village_rules/{address}")) == []
    assert [change["settings"][-1]["key"] for change in changes] == ["program"]
    assert corrections(county) == CORRECTIONS[release]


def test_an_unconfirmed_list_shows_totals_and_upgrade_says_how_to_confirm_it(
    english_county: Path,
):
    shown = text(english_county, "en/willow", "subsidy/2026Q3--hiv-support")

    report = upgrade_report(english_county)

    assert "Only totals are published for this scheme." in shown
    assert "“Hiv support”" in report
    assert "add it to subsidies in county.yaml" in report


def test_a_correction_keeps_its_figures_and_its_reason(county: Path):
    assert missing(["230", "320", "260", "170", "两笔金额抄错了"], text(county, "bei", "corrections")) == []


@pytest.mark.parametrize(
    ("release", "private"),
    [(ENGLISH, "Nora Quill"), (ENGLISH, "Bank 5678"), (CHINESE, "何秀英"), (CHINESE, "吴春梅")],
    ids=["unshown column", "account number", "cut from a cell", "comment"],
)
def test_what_the_release_did_not_show_is_in_no_file_of_the_site(
    tmp_path_factory: pytest.TempPathFactory, release: str, private: str
):
    county = upgraded_county(release, tmp_path_factory)

    files = [path for path in (county / "site").rglob("*") if path.is_file()]

    assert files
    assert [path for path in files if private.encode() in path.read_bytes()] == []


def test_answered_flags_keep_their_identifiers_states_and_answers(county: Path):
    released = json.loads((COUNTIES[CHINESE] / "flags.json").read_bytes())

    flags = json.loads(cunwu("flags", "--format", "json", cwd=county).stdout)

    assert {flag["id"]: flag["state"] for flag in flags} == {flag["id"]: flag["state"] for flag in released}
    assert ["村民代表会议通过，记录在村里" in str(flag) for flag in flags] == [True, True]


def test_an_edited_template_is_still_used(english_county: Path):
    assert "Ask the clerk to see the vouchers." in text(english_county, "en/oak", "finance/2026-08")


@pytest.mark.slow
def test_a_build_with_the_release_s_cache_reports_the_cached_error_again(tmp_path: Path):
    root = unpack_county(ENGLISH, tmp_path).root
    shutil.copytree(COUNTIES[ENGLISH] / "failed-build", root, dirs_exist_ok=True)

    done = cunwu("build", "--workers", "1", cwd=root)

    assert done.returncode == 1
    assert "8OOO" in done.stderr


@pytest.mark.parametrize(("release", "options"), [(CHINESE, QINGXI), (ENGLISH, DEMO_COUNTY)])
def test_unedited_pipelines_become_those_of_a_new_county(
    tmp_path_factory: pytest.TempPathFactory, tmp_path: Path, release: str, options: tuple[str, ...]
):
    upgraded = upgraded_county(release, tmp_path_factory)

    new = init_county(tmp_path / "county", *options)

    for pipeline in PIPELINES:
        assert (upgraded / pipeline).read_text("utf-8") == (new / pipeline).read_text("utf-8")


def test_the_upgrade_leaves_the_chinese_headings_of_an_english_county(english_county: Path, tmp_path: Path):
    def records(root: Path) -> dict[Path, bytes]:
        paths = (*root.glob("content/**/*.*"), *root.parent.glob("county-private/**/*.csv"))
        return {path.relative_to(root.parent): path.read_bytes() for path in paths}

    released = records(unpack_county(ENGLISH, tmp_path).root)

    assert any("户主".encode() in content for content in released.values())
    assert records(english_county) == released


def test_the_upgrade_deletes_only_the_unedited_copies_of_templates(english_county: Path):
    theme = english_county / "site_config/theme"

    assert list(theme.rglob("*.j2")) == [theme / "layouts/ledger.html.j2"]
