"""The sitemaps of a county follow each build, and are published and verified with its pages."""

from __future__ import annotations

import re
from pathlib import Path
from urllib.parse import unquote

import pytest

from tests.support.git.first_records import LEDGER, VILLAGE, NewCounty
from tests.support.languages import speak

pytestmark = pytest.mark.slow

ADDRESS = "https://cunwu.example/open/"


def listed_in(sitemap: Path) -> list[str]:
    urls = re.findall("<loc>(.*?)</loc>", sitemap.read_text("utf-8"))
    assert all(url.startswith(ADDRESS) for url in urls)
    return [unquote(url.removeprefix(ADDRESS)) for url in urls]


def listed_pages(site: Path) -> set[str]:
    return {url for sitemap in listed_in(site / "sitemap.xml") for url in listed_in(site / sitemap)}


def test_a_release_lists_its_pages_in_both_languages_after_an_incremental_build(tmp_path: Path):
    county = NewCounty(tmp_path)
    settings = county.root / "site_config/county.yaml"
    settings.write_text(f"{settings.read_text('utf-8')}site_url: {ADDRESS}\n", "utf-8")
    speak(county.root, "zh-Hans", "en")
    county.commit()
    county.run("build", "--workers", "1")
    before = listed_pages(county.root / "site")
    county.write(f"{VILLAGE}/finance/2026-08.csv", LEDGER)
    county.run("new-village", "qingxi", "shanbei", "山北村", "999901202000")
    county.commit()

    county.run("build", "--workers", "1")
    county.run("publish", tmp_path / "www")

    release = tmp_path / "www/current"
    pages = listed_pages(release)
    assert {"", "en/", "liushu/", "en/liushu/"} <= before
    assert {"liushu/finance/2026-08/", "en/liushu/finance/2026-08/", "en/shanbei/"} <= pages - before
    assert [url for url in pages if not (release / url / "index.html").is_file()] == []
    assert [url for url in pages if url.endswith(("404/", "offline/"))] == []
    county.run("verify", release)
