"""Wraps finished content in Material's layout; one page frame is rendered once for many pages.

Pages share a frame if they show the same part of the menu, so the built-in theme must list only the items of
a page's own category. With custom templates, pages share a frame only if their whole menu is the same.

A "frame" is a page's HTML with placeholders ("gaps") for its content, its title and its addresses. A page's
"section" is the address of the menu entry that it belongs to. ``FrameKey`` lists what makes frames differ.
"""

from __future__ import annotations

import hashlib
import json
import os
from collections import OrderedDict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING

from generator.core.config.own_site.mkdocs_file import THEME, MkDocsFile
from generator.core.config.settings import Settings
from generator.core.language import translate_term
from generator.core.language.languages import SOURCE
from generator.core.system.cache_file import read_cache, write_cache
from generator.core.values.period import month_name
from generator.core.values.site import File, Page, Site, SiteEdition
from generator.render.mkdocs.mkdocs_config import NOTHING, short_name, site_address, with_names
from generator.render.mkdocs.site_menu import (
    FEED,
    NOT_FOUND_PAGE,
    PLACEHOLDER,
    FrameKey,
    Menu,
    frame_key,
    placeholder,
)
from generator.render.mkdocs.theme_folder import words_file
from generator.render.mkdocs.theme_template import ThemeTemplate, base_of, context_of, home_of
from generator.render.parts.place_names import latin_name
from generator.render.templating.county_theme import CountyTheme
from generator.render.templating.escaping import escape_html

if TYPE_CHECKING:
    from mkdocs.config.defaults import MkDocsConfig


@dataclass(frozen=True, slots=True)
class PageFrame:
    """A rendered layout: static ``parts`` (UTF-8), with one named placeholder (``gaps``) between each two."""

    parts: tuple[bytes, ...]
    gaps: tuple[str, ...]

    @classmethod
    def of(cls, rendered: str) -> PageFrame:
        """Return the frame of a page that was rendered with placeholders."""
        segments = PLACEHOLDER.split(rendered)
        return cls.of_texts(segments[::2], segments[1::2])

    @classmethod
    def of_texts(cls, texts: Iterable[str], gaps: Iterable[str]) -> PageFrame:
        """Return the frame in which ``gaps`` stand between ``texts``."""
        return cls(tuple(text.encode() for text in texts), tuple(gaps))

    def fill(self, values: Mapping[str, str]) -> bytes:
        """Return the page (UTF-8); ``values`` are finished HTML and are inserted unchanged."""
        encoded = {gap: value.encode() for gap, value in values.items()}
        segments = [b""] * (2 * len(self.parts) - 1)
        segments[::2] = self.parts
        segments[1::2] = [encoded[gap] for gap in self.gaps]
        return b"".join(segments)


class PageFrameCache:
    """Stores page frames in ``folder``, one file per menu; ``setup_digest`` hashes the configuration."""

    def __init__(self, folder: Path, setup_digest: str) -> None:
        self._folder = folder
        self._setup = setup_digest

    def of(self, menu: Menu) -> dict[FrameKey, PageFrame]:
        """Return the cached frames of ``menu``."""
        cached = json.loads(read_cache(self._path(menu)) or b"{}")
        if cached.get("setup") != self._setup or cached["menu"] != repr(menu):
            return {}
        return {
            FrameKey(**(key | {"feeds": tuple(key["feeds"])})): PageFrame.of_texts(texts, gaps)
            for key, texts, gaps in cached["frames"]
        }

    def keep(self, menu: Menu, frames: Mapping[FrameKey, PageFrame]) -> None:
        """Store the frames of ``menu``, merged with those that other processes of this build stored."""
        entries = [
            (
                key._asdict(),
                [part.decode() for part in page_frame.parts],
                page_frame.gaps,
            )
            for key, page_frame in (self.of(menu) | dict(frames)).items()
        ]
        cached = {"setup": self._setup, "menu": repr(menu), "frames": entries}
        write_cache(
            self._path(menu), json.dumps(cached, ensure_ascii=False).encode(), writer=str(os.getpid())
        )

    def _path(self, menu: Menu) -> Path:
        return self._folder / f"frames-{hashlib.blake2b(repr(menu).encode(), digest_size=8).hexdigest()}"


# A village uses a menu for each category and language, and each menu has about 40 kB of frames.
_MAX_MENUS = 128
_Frames = dict[FrameKey, PageFrame]


@dataclass(slots=True)
class _SiteState:
    """The values that all pages of the current site share. ``menus`` and ``frames`` are keyed by section."""

    site: Site
    name: str
    addresses: frozenset[str]
    menus: Mapping[str | None, Menu]
    feeds: frozenset[str]
    frames: dict[str | None, _Frames] = field(default_factory=dict)


class PageRenderer:
    """Puts pages into Material's templates; one per process.

    ``cache`` is a folder for compiled templates: compiling them takes longer than rendering a village. With
    ``setup_digest``, a hash of the configuration, page frames are cached there too, and MkDocs is loaded only
    for a frame that is not in the cache.
    """

    def __init__(
        self, root: Path, settings: Settings, cache: Path | None = None, setup_digest: str = ""
    ) -> None:
        self._root = root
        self._settings = settings
        self._cache = cache
        self._site_url = site_address(settings)
        self._frames: OrderedDict[Menu, _Frames] = OrderedDict()
        self._frame_cache = (
            PageFrameCache(cache, setup_digest) if cache is not None and setup_digest else None
        )
        self._loaded_template = self._load_template() if self._frame_cache is None else None
        self._translation_files: dict[str, str] = {}
        self._site_state: _SiteState | None = None
        self._unsaved: dict[Menu, _Frames] = {}

    @cached_property
    def own_site(self) -> MkDocsFile:
        """Return the county's mkdocs.yml; raises SetupError."""
        return MkDocsFile(self._root)

    @cached_property
    def _has_stock_theme(self) -> bool:
        """Return whether the county is known to have no templates, without loading MkDocs."""
        folder = self.own_site.values["theme"].get("custom_dir", THEME)
        return folder == THEME and not CountyTheme(self._root / THEME).used

    def _load_template(self) -> ThemeTemplate:
        return ThemeTemplate.of(self._root, self._settings, self._cache, self.own_site)

    @property
    def _template(self) -> ThemeTemplate:
        if self._loaded_template is None:
            self._loaded_template = self._load_template()
        return self._loaded_template

    @property
    def config(self) -> MkDocsConfig:
        """Return the configuration of every site; raises SetupError when mkdocs.yml is missing or broken."""
        return self._template.config

    @property
    def styles(self) -> tuple[File, ...]:
        """Return Material's style sheets, trimmed to the rules that our pages use."""
        return self._template.styles

    def render(self, site: Site, page: Page) -> str:
        """Return the whole page as text, as ``print`` does."""
        return self.print(site, page).decode()

    def print(self, site: Site, page: Page) -> bytes:
        """Return the whole page (UTF-8); everything but its content is escaped."""
        state = self._state_of(site)
        key = frame_key(page, site, addresses=state.addresses, heading=site.name, feeds=state.feeds)
        return self._frame(state, key).fill(
            {
                # "plain" is the page's address in the main language, and "elsewhere" is the address of a page
                # that is neither a home page nor in the menu. "kind" is the part of the site's name after the
                # dot.
                "base": base_of(page.url, self._site_url),
                "homepage": home_of(page, site, self._site_url),
                "name": escape_html(state.name),
                "heading": escape_html(site.name),
                "kind": escape_html(site.name.partition(" · ")[2]),
                "title": escape_html(page.title),
                "plain": main_language_url(page, site.edition),
                "description": escape_html(page.description or page.title),
                "address": escape_html(self._site_url + page.url),
                "elsewhere": escape_html(page.url),
                "content": page.content,
            }
        )

    def _language_variables(
        self, edition: SiteEdition | None, editions: Sequence[SiteEdition], plain: str
    ) -> Mapping[str, object]:
        """Return the template variables of a page that exists in several languages.

        ``plain`` is the page's URL in the main language.
        """
        if edition is None:
            return NOTHING
        if edition.code not in self._translation_files:
            is_source = edition.code == SOURCE
            self._translation_files[edition.code] = (
                "" if is_source else words_file(self.config.theme, edition.code).path
            )
        demo_day = self.config.extra["demo_day"]
        return {
            "demo_month": demo_day and month_name(date.fromisoformat(demo_day).month),
            "top": edition.prefix,
            "edition": edition,
            "editions": editions,
            "plain": plain,
            # "words" is the script with the translated messages, and "tongues" the language switch's styles.
            "words": self._translation_files[edition.code],
            "tongues": self._template.tongues,
            "county": latin_name(str(self.config.extra["county"])),
            "portal": translate_term(str(self.config.extra["portal"])),
        }

    def keep(self) -> None:
        """Write the new page frames to the cache."""
        while self._unsaved:
            menu, frames = self._unsaved.popitem()
            if self._frame_cache is not None:
                self._frame_cache.keep(menu, frames)

    def _state_of(self, site: Site) -> _SiteState:
        if self._site_state is None or self._site_state.site is not site:
            menu = Menu.of(site)
            addresses = menu.addresses()
            # A custom template, like the audit site, may show the whole menu on every page.
            if menu.is_public and self._has_stock_theme:
                menus = menu.by_section()
            else:
                menus = dict.fromkeys((None, *addresses), menu)
            self._site_state = _SiteState(site, short_name(site), addresses, menus, feed_addresses(site))
        return self._site_state

    def _frame(self, state: _SiteState, key: FrameKey) -> PageFrame:
        menu = state.menus[key.section]
        frames = state.frames.get(key.section)
        if frames is None:
            frames = state.frames[key.section] = self._frames_of(menu)
        page_frame = frames.get(key)
        if page_frame is None:
            page_frame = frames[key] = self._render_frame(menu, key)
            self._unsaved[menu] = frames
        return page_frame

    def _frames_of(self, menu: Menu) -> _Frames:
        """Return the frames that were rendered for a menu, and forget those of the least recent menu."""
        frames = self._frames.pop(menu, None)
        if frames is None:
            frames = self._frame_cache.of(menu) if self._frame_cache is not None else {}
        self._frames[menu] = frames
        if len(self._frames) > _MAX_MENUS:
            self.keep()
            self._frames.popitem(last=False)
        return frames

    def _render_frame(self, menu: Menu, key: FrameKey) -> PageFrame:
        heading = placeholder("heading")
        page = Page(
            url=_frame_url(menu, key),
            title=heading if key.repeats_heading else placeholder("title"),
            description=placeholder("description"),
            content=placeholder("content"),
            is_passing=key.is_passing,
        )
        languages = self._language_variables(
            menu.edition, menu.editions, "" if key.is_lost else placeholder("plain")
        )
        context = context_of(
            page,
            section=key.section,
            nav=menu.entries,
            base=placeholder("base"),
            home_url=placeholder("homepage"),
            address=placeholder("address") if self._site_url and menu.is_public else None,
            feeds=key.feeds,
            config=with_names(
                self.config,
                heading,
                name=placeholder("name"),
                home=menu.home,
                more={
                    "kind": placeholder("kind"),
                    "is_public": menu.is_public,
                    "has_bill": key.has_bill,
                    "has_filter": key.has_filter,
                    **languages,
                },
            ),
        )
        # Templates written for MkDocs put a slash after base_url, but our base_url already ends in one.
        base = placeholder("base")
        return PageFrame.of(self._template.render(context).replace(f"{base}/", base))


def feed_addresses(site: Site) -> frozenset[str]:
    """Return the addresses of all feeds among the files of ``site``."""
    return frozenset(file.path for file in site.files if file.path.endswith(f"/{FEED}") or file.path == FEED)


def main_language_url(page: Page, edition: SiteEdition | None) -> str:
    """Return the address of ``page`` in the main language, below the folder of each other language too."""
    if page.url == NOT_FOUND_PAGE:
        return ""
    return page.url.removeprefix(edition.prefix) if edition is not None else page.url


def _frame_url(menu: Menu, key: FrameKey) -> str:
    if key.is_lost:
        return NOT_FOUND_PAGE
    if key.is_home:
        return menu.home
    return key.section if key.is_section and key.section is not None else placeholder("elsewhere")
