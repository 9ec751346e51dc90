"""Building in several languages: what stands where, and what a change to a catalogue does to it."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest

from generator.core.values.manifest import read_manifest
from generator.publish.verify.verify_site import verify_site
from tests.support.build.light import build
from tests.support.languages import speak
from tests.support.sample import lean_sample, since_august, tree

pytestmark = pytest.mark.slow


def one_village(folder: Path) -> Path:
    """Return ``folder`` as the sample county with the ledgers and subsidies of one village."""
    return since_august(lean_sample(folder, "finance", "subsidy"))


@pytest.fixture(scope="module")
def files(tmp_path_factory: pytest.TempPathFactory) -> dict[str, bytes]:
    """Return every file of the site of a county that speaks Chinese and English."""
    root = one_village(tmp_path_factory.mktemp("both") / "county")
    speak(root, "zh-Hans", "en")
    build(root)
    return tree(root / "site")


def pages(files: dict[str, bytes], prefix: str = "") -> set[str]:
    return {path.removeprefix(prefix) for path in files if path.startswith(prefix) and path.endswith(".html")}


def test_each_language_has_every_page_and_no_file_twice(files: dict[str, bytes]):
    english = {path: content for path, content in files.items() if path.startswith("en/")}

    assert pages(english, "en/") == {path for path in pages(files) if path[:3] != "en/"} - {"404.html"}
    endings = (".html", ".html.after", "/sitemap.xml")
    assert all(path.endswith(endings) or "/search/" in path for path in english)
    home = files["en/qingshi/index.html"].decode()
    assert '<html lang="en"' in home
    assert "As of 30 September 2026: the balance was ¥669,029.07." in home
    for page in ("qingshi/index.html", "en/qingshi/index.html"):
        assert b'hreflang="zh-Hans" href="https://cunwu.example/qingshi/"' in files[page]
        assert b'hreflang="en" href="https://cunwu.example/en/qingshi/"' in files[page]


def test_search_and_returning_readers_get_titles_in_the_language_of_the_page(
    files: dict[str, bytes],
):
    main, english = (
        {entry[0]: entry for entry in json.loads(files[f"{prefix}qingshi/search/titles.json"])["pages"]}
        for prefix in ("", "en/")
    )
    index = {page[0]: page[1:3] for page in json.loads(files["en/qingshi/search/0.json"])["pages"]}

    assert main["finance/2026-09/"][1] == "2026年9月 财务收支"
    _url, title, posted, digest = english["finance/2026-09/"]
    assert not re.search("[一-鿿]", title + "".join(index["finance/2026-09/"]))
    assert [posted, digest] == main["finance/2026-09/"][2:]
    assert set(main) == set(english)
    assert b'data-changes="search/titles.json"' in files["en/qingshi/index.html"]


def test_county_search_has_titles_in_both_languages(files: dict[str, bytes]):
    index = json.loads(files["en/search/villages.json"])
    english = {slug: pages for slug, _name, pages, _latin in json.loads(files["en/search/in-qingxi.json"])}
    assert b',"Qingshi"]' in files["en/search/in-qingxi.json"]
    main = {slug: pages for slug, _name, pages in json.loads(files["search/in-qingxi.json"])}

    assert [shard[:2] for shard in index["shards"]] == [["qingxi", "in-qingxi.json"]]
    assert [page[0] for page in english["qingshi"]] == [page[0] for page in main["qingshi"]]
    [page] = [page for page in english["qingshi"] if page[0] == "finance/2026-09/"]
    assert not re.search("[一-鿿]", page[1])
    assert page[2] == "2026年9月 财务收支"


def test_the_manifests_prove_the_pages_of_every_language(files: dict[str, bytes]):

    assert "en/qingshi/index.html" in read_manifest(files["qingshi/manifest.json"]).files
    assert "en/index.html" in read_manifest(files["manifest.json"]).files
    assert list(verify_site(files.get, files)) == []


def test_pages_with_names_are_noindex_in_every_language(files: dict[str, bytes]):
    passing = {path for path, content in files.items() if b'content="noindex, noarchive' in content}

    assert passing
    assert {f"en/{path}" for path in passing if path[:3] != "en/"} == {p for p in passing if p[:3] == "en/"}
