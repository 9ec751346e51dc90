"""`cunwu docs` builds the manual: strictly, with search, and without requests to other sites."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path
from urllib.parse import urlsplit

import pytest

from generator.commands.county.docs import _home_page
from generator.core.config.translations import load_language
from generator.core.language.translate import user_reads
from tests.support.cli import cunwu
from tests.support.manual.pages import CHINESE, MANUAL, ROOT
from tests.support.pages.parsing import Parsed
from tests.support.sample import tree
from tests.support.wheel import without_source

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def pages(manual: Path) -> dict[str, Parsed]:
    return {name: Parsed((manual / f"{name}.html").read_text("utf-8")) for name in MANUAL}


def test_every_page_has_one_title_and_states_its_language(pages: dict[str, Parsed]):
    for name, page in pages.items():
        assert len(page.texts("h1")) == 1, name
        assert page.values("lang")[-1] == ("zh-Hans" if name.startswith(CHINESE) else "en"), name


def test_no_page_loads_a_file_from_another_site(pages: dict[str, Parsed]):
    addresses = {
        attributes.get("src") or attributes.get("href") or ""
        for page in pages.values()
        for tag, attributes in page.tags
        if tag != "a"
    }

    assert any(address.endswith(".css") for address in addresses)
    assert [address for address in addresses if urlsplit(address).netloc] == []


def test_the_search_index_has_every_page(manual: Path):
    index = json.loads((manual / "search/search_index.json").read_bytes())

    assert {entry["location"] for entry in index["docs"]} >= {f"{name}.html" for name in MANUAL}


def test_the_built_in_schemas_are_written_with_the_manual(manual: Path):
    copy = manual / "built-in/schemas/meeting.yaml"

    assert copy.read_bytes() == (ROOT / "schemas/meeting.yaml").read_bytes()


def test_the_first_page_is_in_the_reader_s_language():
    assert _home_page() == "zh/index.html"
    with user_reads(load_language(ROOT, "en")):
        assert _home_page() == "index.html"


def test_an_installed_wheel_writes_the_same_pages_and_names_the_first(
    tmp_path: Path, manual: Path, installed: Path
):
    command = [installed, "docs", "manual", "--lang", "en"]

    printed = subprocess.check_output(command, cwd=tmp_path, env=without_source(), encoding="utf-8")

    assert "manual/index.html" in printed.split()
    assert tree(tmp_path / "manual").keys() == tree(manual).keys()
    assert (tmp_path / "manual/zh/index.html").read_bytes() == (manual / "zh/index.html").read_bytes()


def test_a_folder_that_is_not_empty_is_refused_and_kept(tmp_path: Path):
    (tmp_path / "notes.txt").write_text("mine", "utf-8")

    done = cunwu("docs", tmp_path)

    assert done.returncode != 0
    assert [path.name for path in tmp_path.iterdir()] == ["notes.txt"]
