"""A city of 360 villages: a portal and boards that a phone can open, and that leave nobody out."""

from __future__ import annotations

from dataclasses import dataclass
from itertools import islice, permutations
from posixpath import join, normpath
from typing import Any

import pytest

from generator.core.values.site import Site
from generator.core.values.village import Township
from generator.render.portal.portal_site import portal_site
from generator.render.renderer import Renderer
from generator.render.village_summaries import VillageSummary
from tests.support.pages.drawing import draw_audit, page_at
from tests.support.pages.parsing import Parsed
from tests.support.pages.summaries import made_up_summary, packed
from tests.support.sample import AS_OF, ROOT

pytestmark = pytest.mark.slow

VILLAGES, PER_TOWNSHIP, PAGES = 360, 17, 40
# What villages are called, to make hundreds of names of.
MARKS = (
    "青石清溪双河东升大坪白云竹园林口龙泉凤凰红旗新华高峰长岭松柏梨树桃花杨柳板桥沙田金银马鞍"
    "牛角虎头鹤岩湾坝塘沟垭寨冲坡坳铺店场井单重乐安宁和平福禄寿喜"
)
RENDERER = Renderer(ROOT / "site_config" / "theme")


@dataclass(frozen=True)
class City:
    """A made-up city: its townships, what the build knows of each village, and both sites."""

    townships: tuple[Township, ...]
    summaries: list[VillageSummary]
    portal: Site
    board: Site

    @property
    def villages(self) -> list[VillageSummary]:
        return [summary for summary in self.summaries if summary.kind == "village"]


def office(slug: str, name: str, kind: str, township: str) -> VillageSummary:
    return packed(slug=slug, name=name, kind=kind, township=township)


def titles_of(summary: VillageSummary) -> dict[str, Any]:
    pages = [[f"finance/2026-{n:02}/", f"2026年{n}月 财务收支", "2026-10-09", ""] for n in range(PAGES)]
    return {"name": summary.name, "pages": pages}


def make_city(config: Any, villages: int, per_township: int = PER_TOWNSHIP) -> City:
    marks = dict.fromkeys(MARKS)
    names = [f"{first}{other}村" for first, other in islice(permutations(marks, 2), villages)]
    count = -(-villages // per_township)
    townships = tuple(
        Township(f"t{n:03}", f"{names[n][:2]}镇" if n else "城关镇", f"9999{n // 25:02}{100 + n % 25}000")
        for n in range(count - 1)
    )
    townships += (Township(f"t{count - 1:03}", "城关镇", "999999100000"),)
    summaries = [office("county", "示范市", "county", "")]
    for place, township in enumerate(townships):
        summaries.append(office(township.folder, township.name, "township", township.folder))
        numbers = range(place * per_township, min(villages, (place + 1) * per_township))
        summaries += [made_up_summary(number, names[number], township.folder) for number in numbers]
    titles = {summary.slug: titles_of(summary) for summary in summaries}
    portal = portal_site(config, townships, summaries, RENDERER, titles)
    board = draw_audit(townships, summaries, AS_OF, RENDERER, {"finance": "财务收支"})
    return City(townships, summaries, portal, board)


@pytest.fixture(scope="module")
def city(config: Any) -> City:
    return make_city(config, VILLAGES)


def targets(site: Site, url: str) -> set[str]:
    """Return where the links of a page lead, as addresses below the output folder."""
    links = Parsed(page_at(site, url).content).values("href")
    ways = (join(url, href.partition("#")[0]) for href in links if not href.startswith(("tel:", "#")))
    return {"" if normpath(way) == "." else f"{normpath(way)}/" for way in ways}


def test_the_home_page_lists_every_township_distinctly(city: City):
    page = Parsed(page_at(city.portal, "").content)

    assert {f"{township.folder}/" for township in city.townships} <= set(page.values("href"))
    assert page.texts("h3") == sorted(page.texts("h3"))
    namesakes = [text for text in page.texts("a") if text.startswith("城关镇")]
    # Every tenth village is behind with its books, and none of those is in the last township.
    assert namesakes == ["城关镇（999900） 共 17 个村和社区 逾期", "城关镇（999999） 共 3 个村和社区"]
    assert "chengguanzhen" in " ".join(page.values("data-name"))
    assert [entry.url for entry in city.portal.nav] == ["", "county/", "dictionary/", "search/"]


def test_the_boards_of_a_township_lead_to_one_another_and_to_their_parts(config: Any):
    city = make_city(config, 240, per_township=120)
    urls = [page.url for page in city.board.pages if page.url.startswith("townships/t000/")]

    assert len(urls) > 1
    assert {*urls, "items/t000/", "corrections/t000/"} == targets(city.board, urls[0])
    assert {"items/t000/", "corrections/t000/"} <= {page.url for page in city.board.pages}
