"""Wraps finished content in Material's layout; one page frame is rendered once for many pages.

The side menu differs much more between villages than the rest of a frame, so the built-in theme renders each
of its top-level entries separately. With custom templates, pages share a frame only if their whole menu is
the same.

A "frame" is a page's HTML with placeholders ("gaps") for its content, its title and its addresses. A page's
"section" is the address of the menu entry that it belongs to. ``FrameKey`` lists what makes frames differ.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from functools import cached_property, partial
from pathlib import Path
from typing import TYPE_CHECKING

from generator.core.config.own_site.mkdocs_file import THEME, MkDocsFile
from generator.core.config.settings import Settings
from generator.core.language import translate_term
from generator.core.language.languages import SOURCE
from generator.core.values.period import month_name
from generator.core.values.site import File, Page, Site, SiteEdition
from generator.render.mkdocs.mkdocs_config import NOTHING, short_name, site_address, with_names
from generator.render.mkdocs.page_frames import FrameFiles, FrameStore, PageFrame
from generator.render.mkdocs.site_menu import (
    ELSEWHERE,
    FEED,
    NOT_FOUND_PAGE,
    FrameKey,
    Menu,
    MenuItem,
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

_SIDE_MENU = "menu"
# The built-in theme as this process last loaded it, by the location of its frames and the configuration's
# digest. The portal, the audit site and forked workers would otherwise each load it again.
_last_loaded: dict[FrameFiles, ThemeTemplate] = {}


@dataclass(slots=True)
class _SiteState:
    """The values that all pages of the current site share."""

    site: Site
    name: str
    menu: Menu
    addresses: frozenset[str]
    # The side menu's entries, each with its frame for the pages of the other entries. The list is empty if
    # the side menu is not rendered separately.
    items: list[tuple[MenuItem, PageFrame]]
    feeds: frozenset[str]
    frames: dict[FrameKey, PageFrame] = field(default_factory=dict)


class PageRenderer:
    """Puts pages into Material's templates; one per process.

    With a ``cache`` folder and ``setup_digest``, a hash of the configuration, page frames are cached, and
    MkDocs is loaded only for a frame that is not in the cache.
    """

    def __init__(
        self, root: Path, settings: Settings, cache: Path | None = None, setup_digest: str = ""
    ) -> None:
        self._root = root
        self._settings = settings
        self._site_url = site_address(settings)
        files = FrameFiles(cache, "frames", setup_digest) if cache is not None and setup_digest else None
        self._files = files
        self._frames = FrameStore(files)
        self._menu_items = FrameStore(files._replace(kind="menus") if files is not None else None)
        self._loaded_template = self._load_template() if files is None else None
        self._translation_files: dict[str, str] = {}
        self._site_state: _SiteState | None = None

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
        return ThemeTemplate.of(self._root, self._settings, self.own_site)

    def _shared_template(self) -> ThemeTemplate:
        # A custom theme is never shared, because it remembers which of its templates have failed.
        if self._files is None or not self._has_stock_theme:
            return self._load_template()
        template = _last_loaded.get(self._files)
        if template is None:
            template = self._load_template()
            _last_loaded.clear()
            _last_loaded[self._files] = template
        return template

    def preload(self) -> None:
        """Load MkDocs and the theme, for the renderers of processes that are forked later."""
        self._loaded_template = self._shared_template()

    @property
    def _template(self) -> ThemeTemplate:
        if self._loaded_template is None:
            self._loaded_template = self._shared_template()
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
        if key not in state.frames:
            state.frames[key] = self._frame(state, key)
        return state.frames[key].fill(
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
        self._frames.keep()
        self._menu_items.keep()

    def _state_of(self, site: Site) -> _SiteState:
        if self._site_state is None or self._site_state.site is not site:
            menu = Menu.of(site)
            items = []
            # A custom template, like the audit site, may show the whole menu on every page.
            if menu.is_public and self._has_stock_theme:
                items = [(item, self._item_frame(item.closed, ELSEWHERE)) for item in menu.items()]
            self._site_state = _SiteState(
                site, short_name(site), menu, menu.addresses(), items, feed_addresses(site)
            )
        return self._site_state

    def _frame(self, state: _SiteState, key: FrameKey) -> PageFrame:
        if not state.items:
            return self._frames.frame(state.menu, key, self._render_frame)
        item_frames = []
        for item, closed in state.items:
            is_open = item.has_page(key)
            item_frames.append(self._item_frame(item.whole, key.of_side_menu()) if is_open else closed)
        render = partial(self._render_frame, side_menu=placeholder(_SIDE_MENU))
        outer = self._frames.frame(state.menu.tabs(key.section), key, render)
        return outer.around(item_frames, _SIDE_MENU)

    def _item_frame(self, menu: Menu, key: FrameKey) -> PageFrame:
        return self._menu_items.frame(menu, key, self._render_menu_item)

    def _render_frame(self, menu: Menu, key: FrameKey, side_menu: str = "") -> str:
        """Return the HTML of a frame, in which ``side_menu``, if given, replaces the menu's entries."""
        html = self._template.render(self._variables(menu, key, side_menu))
        # Templates written for MkDocs put a slash after base_url, but our base_url already ends in one.
        base = placeholder("base")
        return html.replace(f"{base}/", base)

    def _render_menu_item(self, menu: Menu, key: FrameKey) -> str:
        (entry,) = menu.entries
        return self._template.render_menu_item(entry, key.section, self._variables(menu, key))

    def _variables(self, menu: Menu, key: FrameKey, side_menu: str = "") -> dict[str, object]:
        """Return the template variables of a frame, with placeholders for all that differs between pages."""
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
        return context_of(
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
                    "side_menu": side_menu,
                    **languages,
                },
            ),
        )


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
