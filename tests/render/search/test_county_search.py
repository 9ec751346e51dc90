"""Search of the county, the part made beforehand: its villages, and the titles of each township."""

from __future__ import annotations

import json
from typing import Any

from generator.core.config.county_config import CountyConfig
from generator.core.values.site import File, Site
from generator.render.portal.portal_site import portal_site
from generator.render.renderer import Renderer
from generator.render.search.county_search import search_parts
from tests.support.pages.drawing import file_at, page_at
from tests.support.pages.parsing import Parsed
from tests.support.pages.portal import SUMMARIES, TOWNSHIPS
from tests.support.sample import ROOT


def titles(name: str, *pages: str) -> dict[str, Any]:
    """Return a village's list of titles."""
    return {"name": name, "pages": [[f"{n}/", title, "", ""] for n, title in enumerate(pages)]}


def test_the_county_index_lists_every_village_and_shard():
    known = {"qingshi": titles("青石村", "停水通知"), "county": titles("示范县", "补贴标准")}
    outputs = (file for part in search_parts(TOWNSHIPS, SUMMARIES, known.get) for file in part.make())
    files = {file.path: json.loads(file.content) for file in outputs if isinstance(file, File)}

    assert set(files) == {
        f"search/{name}.json" for name in ("villages", "neighbours", "in-qingxi", "in-county")
    }
    assert files["search/in-qingxi.json"] == [["qingshi", "青石村", [["0/", "停水通知"]]]]
    listed = files["search/villages.json"]
    assert ["qingshi", "青石村", "qing/jing shi/dan cun", "清溪镇"] in listed["villages"]
    assert len(listed["villages"]) == len(SUMMARIES)
    assert listed["shards"] == [["", "in-county.json", 1], ["qingxi", "in-qingxi.json", 1]]


def test_the_portal_s_search_page_lists_all_villages_from_a_to_z(config: CountyConfig):
    portal: Site = portal_site(config, TOWNSHIPS, SUMMARIES, Renderer(ROOT / "site_config" / "theme"))
    page = Parsed(page_at(portal, "search/").content)

    assert page.texts("h3") == ["B", "H", "L", "Q", "S"]
    assert {f"../{summary.slug}/" for summary in SUMMARIES} <= set(page.values("href"))
    assert page.texts("option") == ["全县各乡镇", "白云镇", "清溪镇"]
    assert json.loads(file_at(portal, "search/villages.json"))["shards"] == []
