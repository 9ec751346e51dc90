"""Builds the manual's Markdown chapters into a site with the usual page frame."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from os.path import relpath
from pathlib import Path

from generator import MANUAL_FOLDER
from generator.core.config.settings import Settings
from generator.core.config.translations import load_language
from generator.core.language import _, use_language
from generator.core.language.languages import SOURCE
from generator.core.values.site import File, NavEntry, Page, Site, SiteEdition
from generator.render.mkdocs.assets import linked_files, theme_files
from generator.render.mkdocs.page_renderer import PageRenderer
from generator.render.mkdocs.theme_folder import published_name, words_file
from generator.render.mkdocs.theme_template import TONGUES
from generator.render.portal.desk_tutorial_page import how_pictures
from generator.render.portal.dictionary_pages import READING

FOLDER = MANUAL_FOLDER
# The chapters by their folder, in the order of the menu and of the index's headings.
# A chapter's address is its name alone, so moving it to another section breaks no link.
SECTIONS = {
    "start": ("tutorial", "tutorial.en", "installation", "installation.zh", "overview"),
    "subjects": (
        "finances",
        "finances.en",
        "subsidies",
        "subsidies.en",
        "elections",
        "elections.en",
        "rules",
        "rules.en",
    ),
    "guides": (
        "villagers",
        "villagers.en",
        "clerks",
        "clerks.en",
        "desk",
        "desk.en",
        "auditors",
        "auditors.en",
        "operators",
        "new-county",
        "new-county.en",
        "new-item",
        "new-item.en",
        "theming",
        "theming.en",
        "hosting",
        "hosting.en",
        "private-repository",
        "branch-protection",
        "bucket",
        "bucket.en",
        "backup",
        "upgrading",
        "troubleshooting",
        "troubleshooting.en",
    ),
    "reference": (
        "files",
        "files.en",
        "commands",
        "commands.en",
        "findings",
        "findings.en",
        "settings",
        "settings.en",
        "schemas",
        "schemas.en",
        "importing",
        "importing.en",
        "invoices",
        "invoices.en",
        "pictures",
        "pictures.en",
        "server",
        "corrections",
        "corrections.en",
        "flags",
        "flags.en",
        "bank",
        "bank.en",
        "python",
        "glossary",
    ),
    "internals": ("architecture", "developers", "threat-model", "performance"),
}
CHAPTERS = ("index", "index.en", *(name for names in SECTIONS.values() for name in names))
_ENGLISH = SiteEdition("en", "English")
_STYLE = "assets/manual.css"
_GENERATED = re.compile(
    r"^<!-- generated: ([a-z.-]+) -->$(?:(?:(?!<!-- generated: ).)*?^<!-- /generated -->$)?",
    re.MULTILINE | re.DOTALL,
)
_FOLDER_LINK = re.compile(rb'(<a [^>]*?href="(?![a-z]+:)[^"#]*/)(?=["#])')
_MARKDOWN_LINK = re.compile(r"\[([^]]*)\]\([^)]*\)")


@dataclass(frozen=True, slots=True)
class Chapter:
    """One page of the manual: its address, its first heading, its first paragraph and its finished HTML."""

    url: str
    title: str
    summary: str
    content: str

    @property
    def is_english(self) -> bool:
        """Return whether the chapter is written in English, judging by its title."""
        return re.search(r"[\u4e00-\u9fff]", self.title) is None


# A description is one line of plain text.
_PLAIN = str.maketrans("\n", " ", "`*")


def manual_files(
    root: Path, settings: Settings, references: Mapping[str, str], red_flags: Mapping[str, str] | None = None
) -> list[File]:
    """Return the manual as a site of its own, with the mkdocs.yml in ``root`` and the given ``settings``.

    ``references`` hold the Markdown for each ``<!-- generated: name -->``; a missing one raises KeyError.
    ``red_flags`` hold that of the pages below the chapter on flags, by name.
    """
    below = red_flags or {}
    chapters = {name: _chapter(name, _text_of(name, references), below) for name in CHAPTERS}
    chapters |= {name: _chapter(name, text, ()) for name, text in below.items()}
    files = [*_render_site(root, settings, _site("index", chapters)), *_pictures()]
    with use_language(load_language(root, _ENGLISH.code)):
        files += _render_site(root, settings, replace(_site("index.en", chapters), edition=_ENGLISH))
    # The two languages share the theme's files.
    return list({file.path: file for file in files}.values())


def _site(index: str, chapters: Mapping[str, Chapter]) -> Site:
    """Return the site of the chapters that are in the same language as the chapter ``index``."""
    home = chapters[index]
    pages = tuple(
        Page(chapter.url, chapter.title, chapter.summary, chapter.content, section=_menu_url(name))
        for name, chapter in chapters.items()
        if chapter.is_english == home.is_english
    )
    return Site(home.title, home.url, tuple(_menu(index, chapters)), pages, is_public=False)


def _render_site(root: Path, settings: Settings, site: Site) -> Iterator[File]:
    """Yield the pages of one language, and the theme's files that they need."""
    manual_settings = replace(
        settings,
        title=site.name,
        county_name=site.name,
        is_demo=False,
        site_url="",
        contacts=(),
        filing_numbers=(),
    )
    page_renderer = PageRenderer(root, manual_settings)
    theme = page_renderer.config.theme
    page_renderer.config.extra_css.append(published_name(theme, _STYLE))
    page_renderer.config.extra["has_portal"] = False
    page_renderer.config.extra["foot"] = _(
        "This manual is included with the program and describes the installed version."
    )
    for page in site.pages:
        # Opened from disk, a link to a folder would show the folder's listing.
        yield File(page.path, _FOLDER_LINK.sub(rb"\1index.html", page_renderer.print(site, page)))
    yield from theme_files(root, manual_settings, page_renderer)
    yield from linked_files(theme, [page_renderer.config.extra["audit_style"]])
    if site.edition is not None:
        yield words_file(theme, site.edition.code)
        yield from linked_files(theme, [published_name(theme, TONGUES)])


def _menu(index: str, chapters: Mapping[str, Chapter]) -> Iterator[NavEntry]:
    """Yield a menu of the chapters that the chapter ``index`` links to, under its headings."""
    from markdown.extensions.toc import slugify_unicode

    text = _text_of(index, {})
    headings = re.findall(r"^## (.+)$", text, re.MULTILINE)
    yield NavEntry(_("Home"), url_of(index))
    for heading, names in zip(headings, SECTIONS.values(), strict=True):
        linked = [chapters[name] for name in names if f"/{name}.md)" in text]
        entries = tuple(NavEntry(chapter.title, chapter.url) for chapter in linked)
        yield NavEntry(heading, f"{url_of(index)}index.html#{slugify_unicode(heading, '-')}", entries)


def _menu_url(name: str) -> str:
    """Return the address of the menu entry that is highlighted on the page ``name``."""
    if name.startswith("red-flags/"):
        return url_of(f"flags{Path(name).suffix}")
    return url_of(name)


def reading_pages() -> Mapping[str, Page]:
    """Return the villagers' chapter as a page of a portal, by the language in which it is written."""
    names = {SOURCE: "villagers"}
    names |= {path.suffixes[0][1:]: path.stem for path in sorted(FOLDER.glob("guides/villagers.*.md"))}
    return _ReadingPages(names)


class _ReadingPages(Mapping[str, Page]):
    """Converts a language's chapter when it is looked up; ``names`` are the chapters by language."""

    def __init__(self, names: Mapping[str, str]) -> None:
        self._names = names

    def __getitem__(self, code: str) -> Page:
        chapter = read_chapter(self._names[code], {})
        # The page states its language: a portal without a translation shows the source's chapter.
        content = f'<div lang="{code}">\n{chapter.content}\n</div>'
        return Page(READING, chapter.title, chapter.summary, content)

    def __iter__(self) -> Iterator[str]:
        return iter(self._names)

    def __len__(self) -> int:
        return len(self._names)


def read_chapter(name: str, references: Mapping[str, str]) -> Chapter:
    """Return the chapter ``name`` with its references filled in."""
    return _chapter(name, _text_of(name, references), ())


def _text_of(name: str, references: Mapping[str, str]) -> str:
    text = source_of(name).read_text(encoding="utf-8")
    return _GENERATED.sub(lambda marker: references[marker[1]], text)


def _chapter(name: str, text: str, further: Iterable[str]) -> Chapter:
    # Loading Markdown is slow, and most builds convert no chapter.
    from generator.render.mkdocs.markdown_html import chapter_html

    url = url_of(name)
    folder = source_of(name).parent
    links = {
        Path(relpath(source_of(page), folder)).as_posix().removesuffix(".md"): url_of(page)
        for page in (*CHAPTERS, *further)
    }
    content = chapter_html(text, url, links)
    title = text.partition("\n")[0].removeprefix("# ").strip()
    summary = _MARKDOWN_LINK.sub(r"\1", text.split("\n\n")[1]).translate(_PLAIN)
    return Chapter(url, title, summary, content)


def with_references(text: str, references: Mapping[str, str]) -> str:
    """Return a chapter's Markdown with its generated parts regenerated, as the repository keeps it."""
    return _GENERATED.sub(
        lambda marker: (
            f"<!-- generated: {marker[1]} -->\n\n{references[marker[1]].strip()}\n\n<!-- /generated -->"
        ),
        text,
    )


def source_of(name: str) -> Path:
    """Return the Markdown file of a chapter, of its translation, or of a red flag's page."""
    chapter = "flags" if name.startswith("red-flags/") else name.partition(".")[0]
    section = next((folder for folder, names in SECTIONS.items() if chapter in names), "")
    return FOLDER / section / f"{name}.md"


def url_of(name: str) -> str:
    """Return the address of a chapter below the manual's folder."""
    return "" if name == "index" else f"{name}/"


def _pictures() -> Iterator[File]:
    for path in sorted(FOLDER.glob("*.svg")):
        yield File(path.name, path.read_bytes())
    for picture in how_pictures():
        yield File(picture.path.rpartition("/")[2], picture.content)
