"""Stock MkDocs: the hook and the exported tree give the pages that the shell gives."""

from __future__ import annotations

import re
import sys
from pathlib import Path
from types import ModuleType

import pytest
from mkdocs.commands.build import build
from mkdocs.config import load_config
from mkdocs.plugins import BasePlugin

from generator.core.config.settings import Settings
from generator.core.values.site import Page, Site
from generator.render.mkdocs.mkdocs_hook import OneVillage
from generator.render.mkdocs.page_renderer import PageRenderer
from tests.support.pages.reading import links_in, words_in

pytestmark = pytest.mark.slow


class OneVillagePlugin(OneVillage, BasePlugin):
    """Passes the events of MkDocs to the handlers for one village."""


def test_the_hook_for_one_village_gives_the_pages_of_the_page_frame(
    root: Path, settings: Settings, village: Site, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    source = ModuleType("generator.render.mkdocs.load_site")
    source.load_site = lambda root, village_slug: village
    monkeypatch.setitem(sys.modules, "generator.render.mkdocs.load_site", source)
    monkeypatch.setattr("generator.render.mkdocs.mkdocs_hook.load_settings", lambda root: settings)

    config = load_config(str(root / "mkdocs.yml"), site_dir=str(tmp_path), plugins=[])
    config.plugins["village"] = OneVillagePlugin()

    build(config)

    page_renderer = PageRenderer(root, settings)
    for page in village.pages:
        theirs = (tmp_path / page.path).read_text("utf-8")
        ours = page_renderer.render(village, page)
        assert words_in(theirs, "html") == words_in(ours, "html"), page.url
        assert links_of(theirs, page) == links_of(ours, page), page.url
    assert (tmp_path / village.files[0].path).read_bytes() == village.files[0].content


def links_of(html: str, page: Page) -> list[str]:
    """Return where the links of the body lead, without the hash that only cunwu puts in an asset's name."""
    return [re.sub(r"\.[0-9a-f]{8}\.", ".", link) for link in links_in(html, page.url, "body")]
