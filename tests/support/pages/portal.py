"""The townships and villages of a made-up portal."""

from __future__ import annotations

from generator._internal.model.village import Township
from generator._internal.reports.village_summaries import VillageSummary
from tests.support.pages.summaries import packed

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
