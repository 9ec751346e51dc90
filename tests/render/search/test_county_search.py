"""Search of the county, the part made beforehand: its villages, and the titles of each township."""

from __future__ import annotations

import json
from typing import Any

from generator.core.values.site import File
from generator.render.search.county_search import search_parts
from tests.support.pages.portal import SUMMARIES, TOWNSHIPS


def titles(name: str, *pages: str) -> dict[str, Any]:
    """Return a village's list of titles."""
    return {"name": name, "pages": [[f"{n}/", title, "", ""] for n, title in enumerate(pages)]}


def test_the_county_index_lists_every_village_and_shard():
    known = {"qingshi": titles("青石村", "停水通知"), "county": titles("示范县", "补贴标准")}
    outputs = (file for part in search_parts(TOWNSHIPS, SUMMARIES, known.get) for file in part.make())
    files = {file.path: json.loads(file.content) for file in outputs if isinstance(file, File)}

    assert set(files) == {f"search/{name}.json" for name in ("villages", "in-qingxi", "in-county")}
    assert files["search/in-qingxi.json"] == [["qingshi", "青石村", [["0/", "停水通知"]]]]
    listed = files["search/villages.json"]
    assert ["qingshi", "青石村", "qing/jing shi/dan cun", "清溪镇"] in listed["villages"]
    assert len(listed["villages"]) == len(SUMMARIES)
    assert listed["shards"] == [["", "in-county.json", 1], ["qingxi", "in-qingxi.json", 1]]
