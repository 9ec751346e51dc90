"""The English manual is complete, and warns the reader before a link to a Chinese page."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from generator.render.mkdocs.manual import CHAPTERS, FOLDER, source_of
from tests.support.manual.blocks import ROOT
from tests.support.manual.tables import named

_CHINESE = re.compile(r"[\u4e00-\u9fff]")
_UNMARKED_LINK = re.compile(r"(?<!\[中文)\]\(([^):#]+\.md)(#[^)]*)?\)(?! \(in Chinese\))")


def is_chinese(page: Path) -> bool:
    """Return whether a page has more Chinese characters than spaces outside its tables and code."""
    prose = re.sub(r"(?ms)^```.*?^```$|^\|.*?$", "", page.read_text("utf-8"))
    return len(_CHINESE.findall(prose)) > prose.count(" ")


def documented_keys(chapter: str) -> list[str]:
    """Return the keys in the first column of a chapter's tables, without the placeholders of answers."""
    cells = re.findall(r"(?m)^\| (.*?) \|", source_of(chapter).read_text("utf-8"))
    return sorted(key for cell in cells for key in named(cell) if not key.startswith("{"))


def test_only_the_chapters_on_the_server_are_untranslated():
    chinese = {name for name in CHAPTERS if is_chinese(source_of(name))}
    english = {name.removesuffix(".en") for name in CHAPTERS if name not in chinese}

    assert {name.removesuffix(".zh") for name in chinese} - english == {"operators", "backup", "server"}


def test_the_english_index_links_to_every_english_chapter():
    index = source_of("index.en").read_text("utf-8")
    english = {name for name in CHAPTERS if not is_chinese(source_of(name))}

    assert {name for name in english if f"/{name}.md)" not in index} == {"index.en"}


def test_every_link_from_an_english_page_to_a_chinese_one_is_marked():
    english = [page for page in (*ROOT.glob("*.md"), *FOLDER.rglob("*.md")) if not is_chinese(page)]

    unmarked = [
        (page.name, target + fragment)
        for page in english
        for target, fragment in _UNMARKED_LINK.findall(page.read_text("utf-8"))
        if is_chinese(page.parent / target) or _CHINESE.search(fragment)
    ]

    assert ROOT / "README.md" in english
    assert unmarked == []


@pytest.mark.parametrize("chapter", ["settings", "schemas"])
def test_a_translated_reference_documents_the_same_keys(chapter: str):
    assert documented_keys(f"{chapter}.en") == documented_keys(chapter)


def test_every_release_opens_with_a_summary_of_five_lines():
    sections = (ROOT / "CHANGELOG.md").read_text("utf-8").split("\n## ")[1:]
    releases = [section for section in sections if not section.splitlines()[0].endswith("(unreleased)")]

    assert {release.partition("\n### ")[0].count("\n- ") for release in releases} == {5}
