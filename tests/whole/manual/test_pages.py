"""The manual's Markdown: its languages, links, paragraphs and generated parts."""

from __future__ import annotations

import re
import subprocess
import sys
from urllib.parse import urlsplit

import pytest

from generator import PACKAGE_FOLDER
from tests.support.manual.pages import CHINESE, MANUAL, ROOT, text_of

_LINK = re.compile(r"\]\(([^)\s]+)\)")
_HAN = re.compile(r"[\u3000-\u9fff\uff00-\uffef]")
# How a message or a county's file cites a page or section, in Chinese and in English.
_CITATIONS = {CHINESE: r"手册的?「(.+?)」", "": r"manual page “(.+?)”"}


def prose_of(page: str) -> str:
    """Return a page without its code, its tables and the addresses of its links."""
    return re.sub(r"(?ms)^```.*?^```$|^\|.*?$|\]\([^)]*\)", "", text_of(page))


def test_a_page_is_in_chinese_if_and_only_if_it_is_in_the_chinese_folder():
    for page in MANUAL:
        prose = prose_of(page)
        is_chinese = len(_HAN.findall(prose)) > prose.count(" ")
        assert is_chinese == page.startswith(CHINESE), page


def test_no_page_exists_only_in_chinese():
    assert [page for page in MANUAL if page.removeprefix(CHINESE) not in MANUAL] == []


def test_an_english_page_links_to_no_chinese_page_but_its_translation():
    links = [
        (page, link)
        for page in MANUAL
        for link in _LINK.findall(text_of(page))
        if CHINESE in link and not link.endswith(f"{CHINESE}{page}.md")
    ]

    assert links == []


def test_no_paragraph_of_a_guide_is_long():
    guides = [page for page in MANUAL if re.search("guides/|start/|subjects/", page)]

    long_paragraphs = [
        (page, line[:20])
        for page in guides
        for line in prose_of(page).splitlines()
        if len(_HAN.findall(line)) > 200 or len(line.split()) > 100
    ]

    assert long_paragraphs == []


def test_every_path_on_the_page_of_architecture_exists():
    paths = set(re.findall(r"`([\w/]+(?:/|\.py|\.txt))`", text_of("internals/architecture")))

    assert paths
    assert [
        path for path in paths if not (ROOT / path).exists() and not (PACKAGE_FOLDER / path).exists()
    ] == []


@pytest.mark.slow
def test_the_generated_parts_in_the_repository_are_current():
    # In a new process, as `make docs` is: verbs that ran in this one have changed their click commands.
    code = "from tests.whole.manual.generated import outdated_files; print(list(outdated_files()))"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True, cwd=ROOT)

    assert done.stdout == "[]\n", "run: make docs"


def test_every_link_from_outside_the_manual_leads_to_a_file():
    """The strict build checks the links of the manual itself."""
    broken = []
    for path in (*ROOT.glob("*.md"), *ROOT.glob(".github/*.md"), *ROOT.glob("site_config/**/*.md")):
        for link in _LINK.findall(path.read_text("utf-8")):
            if not urlsplit(link).scheme and not (path.parent / link.partition("#")[0]).exists():
                broken.append((path.relative_to(ROOT).as_posix(), link))

    assert broken == []


@pytest.mark.parametrize("folder", _CITATIONS, ids=["zh", "en"])
def test_every_title_that_a_message_cites_is_a_heading_of_the_manual(folder: str):
    sources = ("locale/zh_Hans/cunwu.po", "admin/county/files/en/phrases.tsv")
    messages = "".join((PACKAGE_FOLDER / name).read_text("utf-8") for name in sources)
    cited = set(re.findall(_CITATIONS[folder], messages))
    manual = "".join(text_of(page) for page in MANUAL if page.startswith(folder))

    assert cited
    assert cited - set(re.findall(r"(?m)^#+ (.+)$", manual)) == set()


def test_every_release_opens_with_a_summary_of_five_lines():
    sections = (ROOT / "CHANGELOG.md").read_text("utf-8").split("\n## ")[1:]
    releases = [section for section in sections if not section.splitlines()[0].endswith("(unreleased)")]

    assert {release.partition("\n### ")[0].count("\n- ") for release in releases} == {5}
