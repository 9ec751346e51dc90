"""Lets plain ``mkdocs build`` and ``mkdocs serve`` show what ``cunwu build`` writes.

The "portal" is the county's own pages, outside any village's folder. A village is "withheld" if it is not
built because its records leak personal data.
"""

from __future__ import annotations

import logging
import math
import os
import shutil
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import TYPE_CHECKING

import jinja2
from mkdocs.config.base import LegacyConfig
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import Abort, PluginError
from mkdocs.livereload import LiveReloadServer
from mkdocs.plugins import BasePlugin, PluginCollection, event_priority
from mkdocs.structure.files import Files
from mkdocs.structure.pages import Page
from mkdocs.utils import clean_directory

from generator.core.config.own_site.mkdocs_file import FILE
from generator.core.config.own_site.own_files import WELL_KNOWN
from generator.core.config.user_language import choice_in_county
from generator.core.language import _, for_user
from generator.core.values.finding import HaltError, SetupError
from generator.core.values.manifest import NAME as MANIFEST
from generator.render.feeds.sitemaps import PORTAL_SITEMAP, SITEMAP, sitemap_index
from generator.render.mkdocs.built_county import BuiltCounty

if TYPE_CHECKING:
    from generator.render.mkdocs.mkdocs_hook import OneVillage

_LOG = logging.getLogger("mkdocs.plugins.cunwu")


class CountyHook(BasePlugin[LegacyConfig]):  # type: ignore[no-untyped-call]
    """MkDocs' events for the whole county, or for the village that CUNWU_VILLAGE names.

    ``build`` takes the county's root and MkDocs' output folder. It runs in both cases, because it decides
    what may be shown.
    """

    _county: BuiltCounty

    def __init__(self, build: Callable[[Path, Path], BuiltCounty]) -> None:
        self._build = build
        self._is_serving = False
        self._village: OneVillage | None = None

    def on_startup(self, command: str, **_others: object) -> None:
        """Refuse ``gh-deploy``, which would bypass the log and keep lists of persons in a branch for ever."""
        if command == "gh-deploy":
            with _reporting(Path.cwd()):
                advice = _(
                    "Publish with cunwu publish --branch gh-pages, "
                    "which updates the publication log and removes expired lists"
                )
                raise Abort(for_user(advice))
        self._is_serving = command == "serve"

    @event_priority(math.inf)  # before any other plugin can fail on a site that it does not know
    def on_config(self, config: MkDocsConfig) -> None:
        """Prepare MkDocs to render one village, or nothing."""
        self._remove_other_plugins(config.plugins)
        with _reporting(Path(config.config_file_path).parent):
            self._prepare(config)

    def _remove_other_plugins(self, plugins: PluginCollection) -> None:
        """Disable other plugins and hooks, whose output would bypass the privacy scan."""
        for handlers in plugins.events.values():
            # In place, because MkDocs is looping over the handlers of the current event.
            handlers[:] = filter(self._is_own_handler, handlers)
        for name, plugin in list(plugins.items()):
            if not self._is_own_handler(getattr(plugin, "on_config", None)):
                del plugins[name]

    def _is_own_handler(self, handler: object) -> bool:
        return getattr(handler, "__self__", None) is self

    def _prepare(self, config: MkDocsConfig) -> None:
        self._village = _chosen_village()
        config.nav = None
        if (name := Path(config.config_file_path).name) != FILE:
            _LOG.warning(
                for_user(
                    _(
                        "The site is built from mkdocs.yml only; the theme and pages in {file} are ignored"
                    ).format(file=name)
                )
            )
        if self._village is None:
            config.theme.static_templates.clear()
            return
        self._run_build(config)
        self._village.on_config(config)
        # MkDocs' own sitemap would name the pages that list people.
        config.theme.static_templates.discard(SITEMAP)
        if self._county.is_blocked or self._slug in self._county.unbuilt:
            raise PluginError(for_user(_("This village was not built; see the reason above")))

    def on_env(self, env: jinja2.Environment, **_others: object) -> None:
        """Pass the event to the village."""
        if self._village is not None:
            self._village.on_env(env)

    def on_files(self, files: Files, config: MkDocsConfig) -> Files:
        """Return the village's files; for the county none, since its build writes them all."""
        if self._village is None:
            return Files([])
        self._village.on_files(files, config)
        front = (self._county.site / "index.html").read_text("utf-8")
        self._village.add_placeholders(sorted(self._county.slugs - {self._slug}), front, files, config)
        return files

    def on_page_content(self, html: str, page: Page, **_others: object) -> str:
        """Pass the event to the village."""
        return html if self._village is None else self._village.on_page_content(html, page)

    def on_post_build(self, config: MkDocsConfig) -> None:
        """Copy the county's site, or the portal around one village, into MkDocs' output; report errors."""
        with _reporting(Path(config.config_file_path).parent):
            self._finish(config)

    def _finish(self, config: MkDocsConfig) -> None:
        if self._village is None:
            self._run_build(config)
            _copy_site(self._county.site, Path(config.site_dir))
        else:
            _copy_portal(self._county, self._slug, Path(config.site_dir))
            _index_one_village(self._slug, config)
        for warning in self._county.warnings:
            _LOG.warning(for_user(warning))
        if not self._county.has_errors:
            return
        message = for_user(
            _(
                "See the errors above. Tables with errors are not shown, "
                "and villages that could not be built keep their previous pages"
            )
        )
        if not self._is_serving:
            raise PluginError(message)
        _LOG.warning(message)

    def on_serve(self, server: LiveReloadServer, **_others: object) -> LiveReloadServer:
        """Return ``server``, watching records, schemas and settings."""
        for folder in self._county.sources:
            server.watch(str(folder))
        return server

    @property
    def _slug(self) -> str:
        return self._village.site.url.strip("/") if self._village else ""

    def _run_build(self, config: MkDocsConfig) -> None:
        self._county = self._build(Path(config.config_file_path).parent, Path(config.site_dir))


def _chosen_village() -> OneVillage | None:
    """Return the hook of the village that CUNWU_VILLAGE names, or None for the whole county."""
    if not os.environ.get("CUNWU_VILLAGE"):
        return None
    # This module loads all the readers and pages, which an unchanged county does not need.
    from generator.render.mkdocs.mkdocs_hook import OneVillage

    return OneVillage()


@contextmanager
def _reporting(root: Path) -> Iterator[None]:
    """Within the block, print in the user's or county's language, and turn our errors into MkDocs' errors."""
    with ExitStack() as stack:
        try:
            stack.enter_context(choice_in_county(root).applied(root))
            yield
        except HaltError as error:
            raise PluginError(for_user(str(error))) from None
        except SetupError as error:
            raise PluginError(for_user(_("Error in the settings: {problem}").format(problem=error))) from None


def _copy_site(site: Path, target: Path) -> None:
    if not site.is_dir() or target.resolve() == site.resolve():
        return
    # With --dirty MkDocs leaves the earlier pages, which may hold an expired list.
    clean_directory(str(target))
    shutil.copytree(site, target, ignore=_not_pages, dirs_exist_ok=True)


def _copy_portal(county: BuiltCounty, slug: str, target: Path) -> None:
    """Copy the pages that the village ``slug`` links to: the portal, and its own other languages."""

    def ignore(folder: str, names: list[str]) -> set[str]:
        ignored = _not_pages(folder, names)
        if Path(folder) == county.site:
            # The manifest lists the whole county.
            return ignored | {*county.slugs, MANIFEST}
        is_language_folder = Path(folder).parent == county.site and slug in names
        return ignored | (county.slugs - {slug}) if is_language_folder else ignored

    if county.site.is_dir() and target.resolve() != county.site.resolve():
        shutil.copytree(county.site, target, ignore=ignore, dirs_exist_ok=True)


def _index_one_village(slug: str, config: MkDocsConfig) -> None:
    """Replace the county's index of sitemaps with one that names only the village that was built."""
    target = Path(config.site_dir)
    if not (config.site_url and (target / PORTAL_SITEMAP).is_file()):
        return
    files = (*target.glob(f"{slug}/{SITEMAP}"), *target.glob(f"*/{slug}/{SITEMAP}"))
    index = sitemap_index(config.site_url, [file.relative_to(target).as_posix() for file in files])
    (target / index.path).write_bytes(index.content)


def _not_pages(folder: str, names: list[str]) -> set[str]:
    """Return hidden names, which hold a web server's data, and links, which may lead out of the site."""
    hidden = {name for name in names if name.startswith(".")} - {WELL_KNOWN}
    return hidden | {name for name in names if Path(folder, name).is_symlink()}
