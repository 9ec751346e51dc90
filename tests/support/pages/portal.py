"""The townships and villages of a made-up portal."""

from __future__ import annotations

from generator.core.values.village import Township
from generator.render.portal.downloads_page import NO_DOWNLOADS
from generator.render.portal.portal_site import portal_plan
from generator.render.renderer import Renderer
from generator.render.village_summaries import VillageSummary
from tests.support.pages.summaries import packed
from tests.support.sample import ROOT

TOWNSHIPS = (Township("baiyun", "白云镇", "1"), Township("qingxi", "清溪镇", "2"))


def summary(slug: str, name: str, kind: str, township: str, *, closed: bool = False) -> VillageSummary:
    return packed(slug=slug, name=name, kind=kind, township=township, closed=closed)


SUMMARIES = [
    summary("county", "示范县", "county", ""),
    summary("baiyun", "白云镇", "township", "baiyun"),
    summary("hexin", "河心社区", "community", "baiyun"),
    summary("qingxi", "清溪镇", "township", "qingxi"),
    summary("qingshi", "青石村", "village", "qingxi"),
    summary("laojie", "老街村", "village", "qingxi", closed=True),
]


RENDERER = Renderer(ROOT / "site_config" / "theme")


def drawn(config, summaries, titles, group="front", unbuilt=()) -> str:
    """Return the content of the first page in one of the portal's page groups."""
    townships = [
        Township(name, "云溪镇", name) for name in sorted({summary.township for summary in summaries} - {""})
    ]
    _site, groups = portal_plan(
        config, townships, summaries, RENDERER, titles, NO_DOWNLOADS, {}, unbuilt=unbuilt
    )
    (_url, make), *_files = next(flag_group for flag_group in groups if flag_group.name == group).make()
    return make().content
