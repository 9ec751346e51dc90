"""Outside a demonstration the real day ends a list, in pages, downloads and posters."""

from __future__ import annotations

import shutil
from datetime import date, timedelta
from pathlib import Path

import pytest

from generator.commands.common_options import effective_date
from generator.publish.builder.posters.expired_posters import clear_posters
from tests.support.cli import cunwu
from tests.support.counties import ROOT, changed, county_at, lean

pytestmark = pytest.mark.slow

NAME = "田某"
PAGE, DATA = "site/xi/subsidy/2025Q4--elderly/index.html", "site/xi/data/subsidy-2025q4-elderly.csv"
SETTINGS, REGISTER = "site_config/county.yaml", "content/dong/xi/publications.csv"
DISPLAY = "民政专干,村务监督委员会,2026-01-08,2026-01-10,2026-01-25"


@pytest.fixture
def root(tmp_path: Path) -> Path:
    """Return a county that is no demonstration, whose list was on display in January 2026."""
    county = lean(county_at(tmp_path / "county"))
    shutil.copy(ROOT / "mkdocs.yml", county)
    line = next(line for line in (county / REGISTER).read_text("utf-8").split("\n") if "elderly" in line)
    changed(county, REGISTER, (line, f"补贴发放,2025Q4--elderly,1,公开,{DISPLAY},公开栏,"))
    return changed(county, SETTINGS, ('demo: "true"\n', ""), ('as_of: "2026-03-10"\n', ""))


def display_until(root: Path, last: date) -> None:
    changed(root, REGISTER, (DISPLAY, f"{DISPLAY[:-10]}{last}"))


def built(root: Path, *options: str) -> str:
    done = cunwu("build", "--root", root, "--workers", "1", *options)
    assert done.returncode == 0, done.stderr
    return (root / PAGE).read_text("utf-8")


def test_neither_the_setting_nor_the_option_as_of_prolongs_a_list(root: Path, tmp_path: Path):
    by_option = built(root, "--as-of", "2026-01-20")
    changed(root, SETTINGS, ("profile:", 'as_of: "2026-01-15"\nprofile:'))
    by_setting = built(root)
    cunwu("export-docs", "xi", tmp_path / "docs", "--root", root)
    exported = "".join(path.read_text("utf-8") for path in (tmp_path / "docs").rglob("*elderly*/*.md"))
    exported += "".join(path.read_text("utf-8") for path in (tmp_path / "docs").rglob("*elderly.md"))

    for page in (by_option, by_setting, exported):
        assert NAME not in page
        assert "公示已结束" in page
    assert cunwu("publish", tmp_path / "www", "--root", root).returncode == 0


@pytest.mark.parametrize("day", ["2026-01-05", "2099-01-01"])
def test_neither_the_setting_nor_the_option_as_of_ends_a_list_early(root: Path, tmp_path: Path, day: str):
    display_until(root, effective_date(None, None) + timedelta(days=3))
    changed(root, SETTINGS, ("profile:", f'as_of: "{day}"\nprofile:'))
    assert cunwu("privacy", "seal", "--root", root).returncode == 0

    built(root, "--as-of", day)
    refused = cunwu("publish", tmp_path / "www", "--root", root)
    assert cunwu("privacy", "expire", "--root", root, "--as-of", day).returncode == 0

    assert refused.returncode != 0
    assert "今天正在公示的名单" in refused.stderr
    assert NAME in built(root)
    assert cunwu("publish", tmp_path / "www", "--root", root).returncode == 0


def test_a_list_on_display_is_downloaded_as_totals_and_called_missing_where_it_is(root: Path):
    display_until(root, effective_date(None, None) + timedelta(days=3))
    totals = "\ufeff内容,范围,数值\n条数,全部,3\n金额,全部,550.00\n"
    assert NAME in built(root)
    assert (root / DATA).read_text("utf-8") == totals

    shutil.rmtree(root / "content_private/dong")
    page = built(root)

    assert "缺少它" in page
    assert "公示已结束" not in page
    assert (root / DATA).read_text("utf-8") == totals
    assert "[list-missing]" in cunwu("check", "--root", root).stdout


def test_posters_with_names_are_cleared_away_and_not_printed_again(root: Path, tmp_path: Path):
    today = effective_date(None, None)
    display_until(root, today + timedelta(days=3))
    words = ("poster", "xi", "2025Q4", "--item", "subsidy", "--root", root)
    assert cunwu(*words, "--out", tmp_path / "out").returncode == 0
    (named,) = (tmp_path / "out").glob("*.pdf")
    unnoted = Path(shutil.copy(named, root / "build/posters"))
    assert cunwu("privacy", "expire", "--root", root).returncode == 0
    assert named.exists()
    assert unnoted.exists()
    changed(root, REGISTER, (str(today + timedelta(days=3)), str(today - timedelta(days=1))))

    again = cunwu(*words, "--as-of", "2026-01-20")

    assert not named.exists()
    assert again.stderr.count("删去了印有名单的张贴页") == 2
    assert "只印户数和合计" in again.stdout
    assert cunwu("privacy", "expire", "--root", root).returncode == 0
    assert unnoted.exists()


def test_a_poster_with_names_is_kept_through_the_last_day_of_the_display(root: Path):
    poster = root.resolve() / "build/posters/xi-subsidy-2025Q4--elderly-a4.pdf"
    poster.parent.mkdir(parents=True)
    poster.touch()

    assert list(clear_posters(root, date(2026, 1, 25))) == []
    assert list(clear_posters(root, date(2026, 1, 26))) == [poster]
