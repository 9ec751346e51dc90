"""Downloads follow the site's main language, and English pages link to English ones."""

from __future__ import annotations

import hashlib
import json
import re

import pytest

from generator.core.config.county_config import load_config
from generator.core.language.translate import lazy_messages
from generator.core.values.site import Site
from generator.render.renderer import Renderer
from generator.render.village_site import village_sites
from tests.support.cli import chinese_in
from tests.support.english_county import county_with_records
from tests.support.languages import speak
from tests.support.pages.drawing import open_village

pytestmark = pytest.mark.slow

DATA = "qingshi/data/"
Editions = dict[tuple[str, ...], list[Site]]
CHINESE = ("zh-Hans",)
BOTH = ("zh-Hans", "en")
ENGLISH = ("en",)


@pytest.fixture(scope="module")
def editions(tmp_path_factory: pytest.TempPathFactory) -> Editions:
    """Return the same village's sites for three settings of ``languages``."""
    root = county_with_records(tmp_path_factory.mktemp("downloads")).root
    sites = {}
    for languages in (CHINESE, BOTH, ENGLISH):
        speak(root, *languages)
        with lazy_messages():
            village = open_village(load_config(root), "qingshi")
        renderer = Renderer(root / "site_config/theme")
        sites[languages] = [site for _language, site in village_sites(village, renderer)]
    return sites


def downloads(sites: list[Site]) -> dict[str, bytes]:
    return {
        file.path.removeprefix(DATA): file.content for file in sites[0].files if file.path.startswith(DATA)
    }


def linked(site: Site) -> set[str]:
    return {name for page in site.pages for name in re.findall(f'href="[./]*{DATA}([^"]+)"', page.content)}


def test_english_pages_leave_the_chinese_downloads_as_they_are(editions: Editions):
    without_copies = {
        name: content for name, content in downloads(editions[BOTH]).items() if ".en." not in name
    }

    assert without_copies == downloads(editions[CHINESE])
    assert without_copies["finance-2026-10.csv"].decode("utf-8-sig").startswith("序号,日期,凭证号,摘要,")


def test_each_edition_links_to_the_downloads_in_its_language(editions: Editions):
    chinese, english = map(linked, editions[BOTH])

    assert {"datapackage.en.json", "datapackage.en.zip", "election-2026-09-20.en.yaml"} <= english
    assert english <= downloads(editions[BOTH]).keys()
    assert [name for name in english if ".en." not in name and not name.endswith(".sealed.yaml")] == []
    assert chinese == linked(editions[CHINESE][0])


def test_an_english_page_quotes_the_digest_of_the_file_that_it_links_to(editions: Editions):
    files = downloads(editions[BOTH])
    pages = {page.url: page.content for page in editions[BOTH][1].pages}

    assert hashlib.sha256(files["finance-2026-10.en.csv"]).hexdigest() in pages["en/qingshi/finance/2026-10/"]
    assert hashlib.sha256(files["datapackage.en.json"]).hexdigest() in pages["en/qingshi/"]


def test_no_download_of_an_english_site_has_chinese(editions: Editions):
    files = downloads(editions[ENGLISH])
    texts = {
        name: content.decode("utf-8", "ignore") for name, content in files.items() if name[-4:] != ".zip"
    }

    assert {name: chinese_in(text) for name, text in texts.items() if chinese_in(text)} == {}
    assert ",Fish pond rent," in texts["finance-2026-10.csv"]
    assert ",Rental income,8000.00,,60000.00," in texts["finance-2026-10.csv"]


def test_record_digests_are_the_same_in_every_language(editions: Editions):
    def digests(site: Site) -> list[str]:
        (titles,) = [file for file in site.files if file.path.endswith("search/titles.json")]
        return [page[3] for page in json.loads(titles.content)["pages"] if page[3]]

    assert digests(editions[ENGLISH][0]) == digests(editions[BOTH][1]) == digests(editions[CHINESE][0]) != []


def test_every_download_keeps_its_address_when_english_becomes_the_main_language(editions: Editions):
    assert downloads(editions[ENGLISH]).keys() == downloads(editions[BOTH]).keys()
