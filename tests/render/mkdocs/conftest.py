"""A village, its portal and the county's settings, made by hand."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.core.config.settings import Settings
from generator.core.values.site import NavEntry, Page, Site
from generator.render.mkdocs.page_renderer import PageRenderer
from tests.support.pages.handmade import village_named

ROOT = Path(__file__).parents[3]


@pytest.fixture(scope="session")
def root() -> Path:
    return ROOT


@pytest.fixture(scope="session")
def settings() -> Settings:
    return Settings(
        county_name="云溪县",
        county_code="510000",
        title="云溪县村务公开",
        profile="",
        content=ROOT / "content",
        private_content=None,
        is_demo=True,
        as_of=None,
        disclosure_start=date(2026, 1, 1),
        suggested_days=15,
        categories={},
    )


@pytest.fixture(scope="session")
def shell(root: Path, settings: Settings) -> PageRenderer:
    return PageRenderer(root, settings)


@pytest.fixture
def village() -> Site:
    return village_named("青石村", "qingshi/")


@pytest.fixture
def portal() -> Site:
    pages = (
        Page("", "云溪县村务公开", "各村的村务", '<h1>各村</h1><p><a href="qingshi/">青石村</a></p>', ""),
        Page("data/", "数据字典", "", "<h1>数据字典</h1>", "data/"),
        Page("404.html", "没有这一页", "", "<h1>没有这一页</h1>"),
    )
    return Site("云溪县村务公开", "", (NavEntry("首页", ""), NavEntry("数据字典", "data/")), pages)
