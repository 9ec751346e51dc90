"""The manual's pages: no dead link, one heading each, and nothing to push sideways on a phone."""

from __future__ import annotations

import re
import subprocess
import sys
from pathlib import Path
from posixpath import dirname, join, normpath
from urllib.parse import unquote, urlsplit

import pytest

from generator.commands.county.docs import in_both_languages, red_flag_pages
from generator.core.language.languages import SOURCE
from generator.render.mkdocs.manual import CHAPTERS, FOLDER, reading_pages, source_of, url_of
from tests.catalogue import draw_reading
from tests.support.browser.browsing import DESK, PHONE
from tests.support.manual.blocks import ROOT
from tests.support.pages.parsing import Parsed
from tests.support.sample import tree
from tests.support.web import served

_LINK = re.compile(r"(?<!`)\]\(([^)\s]+)\)")
OUTSIDE = ("https://specs.frictionlessdata.io/table-schema/", "https://framework.frictionlessdata.io/")
MODELS = "https://www.modelscope.cn/models/RapidAI/RapidOCR/resolve/"


@pytest.fixture(scope="module")
def pages(manual: Path) -> dict[str, Parsed]:
    return {
        path: Parsed(content.decode()) for path, content in tree(manual).items() if path.endswith(".html")
    }


def test_every_file_of_the_manual_is_a_chapter_or_a_picture_of_one():
    translations = {f"villagers.{code}" for code in reading_pages() if code != SOURCE}
    names = (*CHAPTERS, *translations, *in_both_languages(red_flag_pages))

    assert set(FOLDER.rglob("*.md")) == set(map(source_of, names))
    text = "".join(path.read_text(encoding="utf-8") for path in map(source_of, CHAPTERS))
    assert all(f"/{path.name})" in text for path in FOLDER.glob("*.svg"))


def test_the_two_indexes_lead_to_every_chapter():
    text = source_of("index").read_text("utf-8") + source_of("index.en").read_text("utf-8")

    assert {FOLDER / link for link in _LINK.findall(text)} == set(map(source_of, CHAPTERS))


def test_no_paragraph_of_a_guide_is_long():
    long = []
    for path in (*FOLDER.glob("guides/*.md"), *FOLDER.glob("start/*.md"), *FOLDER.glob("subjects/*.md")):
        prose = re.sub(r"(?ms)^```.*?^```$|\]\([^)]*\)", "", path.read_text("utf-8"))
        for line in prose.splitlines():
            if len(re.findall(r"[\u3000-\u9fff\uff00-\uffef]", line)) > 200 or len(line.split()) > 100:
                long.append((path.name, line[:20]))

    assert long == []


def test_every_path_on_the_page_of_architecture_exists():
    text = source_of("architecture").read_text("utf-8")
    paths = set(re.findall(r"`([\w/]+(?:/|\.py|\.txt))`", text))
    found = {path for path in paths for top in (ROOT, ROOT / "generator") if (top / path).exists()}

    assert paths == found
    assert found


@pytest.mark.slow
def test_the_generated_parts_in_the_repository_are_current():
    # In a new process, as `make docs` is: verbs that ran in this one have changed their click commands.
    code = "from tests.whole.manual.generated import outdated_pages; print(list(outdated_pages()))"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True, cwd=ROOT)

    assert done.stdout == "[]\n", "run: make docs"


@pytest.mark.soak
def test_the_manual_is_read_from_disk(manual: Path, pages: dict[str, Parsed], browser):
    links = {link for page in pages.values() for link in page.values("href") if not urlsplit(link).scheme}
    assert [link for link in links if urlsplit(link).path.endswith("/")] == []
    with browser.new_context(viewport=DESK) as context:
        page = context.new_page()
        page.goto((manual / "index.html").as_uri())
        page.click("article a[href^='desk']")
        page.wait_for_load_state()

        assert page.inner_text("h1") == "填报台怎样用"
        assert (
            page.locator("article img").evaluate_all("all => all.map(one => one.naturalWidth > 0)")
            == [True] * 6
        )


def test_villagers_read_the_same_in_every_language():
    texts = {code: Parsed(page.content) for code, page in reading_pages().items()}
    counts = {code: [len(text.texts(tag)) for tag in ("h2", "li", "tr", "p")] for code, text in texts.items()}

    assert set(counts) == {SOURCE, "zh-Hant", "en"}
    assert all(count == counts[SOURCE] for count in counts.values()), counts
    assert source_of("villagers.zh-Hant").read_bytes() == draw_reading(), "run: make catalogue"


def test_every_link_leads_to_a_page_and_to_a_mark_of_it(manual: Path, pages: dict[str, Parsed]):
    files, broken = tree(manual), []
    for path, page in pages.items():
        for link in {*page.values("href"), *page.values("src")} - set(OUTSIDE):
            if link.startswith(MODELS):
                continue
            parts = urlsplit(link)
            goal = normpath(join(dirname(path), unquote(parts.path))) if parts.path else path
            goal = normpath(join(goal, "index.html")) if parts.path.endswith("/") else goal
            mark = unquote(parts.fragment)
            if goal not in files or (mark and mark not in pages[goal].values("id")):
                broken.append((path, link))

    assert broken == []


def test_every_link_between_the_files_leads_to_one():
    """Markdown is read where it lies, too: in the repository's web view."""
    broken = []
    for path in (*ROOT.glob("*.md"), *FOLDER.rglob("*.md")):
        for link in _LINK.findall(path.read_text(encoding="utf-8")):
            if not urlsplit(link).scheme and not (path.parent / link.partition("#")[0]).exists():
                broken.append((path.relative_to(ROOT).as_posix(), link))

    assert broken == []


def test_every_page_has_one_heading_and_its_language(pages: dict[str, Parsed]):
    assert set(pages) == {
        f"{url_of(name)}index.html" for name in (*CHAPTERS, *in_both_languages(red_flag_pages))
    }
    for path, page in pages.items():
        assert len(page.texts("h1")) == 1, path
        assert page.unbalanced == [], path
        assert len(set(page.values("id"))) == len(page.values("id")), path
    english = {path for path, page in pages.items() if ("html", "en") in languages(page)}
    names = (
        "architecture",
        "branch-protection",
        "developers",
        "glossary",
        "installation",
        "overview",
        "performance",
        "private-repository",
        "python",
        "threat-model",
        "upgrading",
    )
    translations = {path for path in pages if path.endswith(".en/index.html")}
    assert english == translations | {f"{name}/index.html" for name in names}


def languages(page: Parsed) -> set[tuple[str, str]]:
    return {(tag, attributes["lang"]) for tag, attributes in page.tags if "lang" in attributes}


@pytest.mark.soak
@pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])
def test_no_page_is_pushed_sideways_and_axe_finds_nothing(manual: Path, browser, size):
    from axe_playwright_python.sync_playwright import Axe

    with served(manual) as address:
        context = browser.new_context(viewport=size)
        page = context.new_page()
        for name in CHAPTERS:
            page.goto(address + url_of(name))
            assert page.evaluate("document.documentElement.scrollWidth <= innerWidth"), name
        for name in ("clerks",) if size == PHONE else ("clerks", "developers"):
            page.goto(address + url_of(name))
            found = Axe().run(page)
            assert found.violations_count == 0, found.generate_report()
        context.close()
