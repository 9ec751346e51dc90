"""Feeds of corrections: what was changed reaches who subscribed, village by village and all together."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.compare.corrections.published_corrections import read_corrections
from generator.compare.versions.history_index import read_timeline
from generator.core.values.site import Site
from generator.render.portal.village_news import latest_news
from generator.render.village.correction_feeds import (
    correction_feed,
    correction_news,
)
from tests.support.pages.corrections import RIGHT, Corrections
from tests.support.pages.feeds import ATOM, held_to_the_rules
from tests.support.pages.summaries import packed

pytestmark = pytest.mark.slow

PATH = "liuhe/corrections/feed.xml"


@pytest.fixture
def corrections(tmp_path: Path) -> Corrections:
    return Corrections(tmp_path / "county")


def corrected(corrections: Corrections) -> str:
    corrections.put(*RIGHT)
    return corrections.records.commit("2026-10-12", "更正\n\n更正原因: 票据 <录入> 错误\n编制: 会计\n")


def test_a_correction_is_reported_with_its_day_its_reason_and_the_way_to_its_page(corrections: Corrections):
    commit = corrected(corrections)
    [feed] = correction_feed(corrections.book())
    [entry] = held_to_the_rules(feed)

    assert feed.path == PATH
    assert entry.findtext(f"{ATOM}title") == "2026年9月 财务收支 更正"
    assert entry.findtext(f"{ATOM}updated", "").startswith("2026-10-12")
    summary_text = entry.findtext(f"{ATOM}summary", "")
    assert "原因：票据 <录入> 错误" in summary_text
    assert "改动 1 行" in summary_text
    assert entry.findtext(f"{ATOM}id", "").endswith(f"liuhe/finance/2026-09/{commit[:7]}")


def test_corrections_that_the_register_alone_tells_of_have_a_feed_too(sites: dict[str, Site]):
    [feed] = [file for file in sites["qingshi"].files if file.path == "qingshi/corrections/feed.xml"]

    assert len(held_to_the_rules(feed)) == 1


def test_no_list_of_persons_is_in_a_feed_of_corrections(corrections: Corrections):
    seal = "content/yunxi/liuhe/subsidy/2026Q3--elderly.sealed.yaml"
    for rows in ("3", "2"):
        text = f'rows: "{rows}"\ntotals: {{}}\nroot: {"a" * 64}\n'
        corrections.county.write(seal, text)
        corrections.records.commit("2026-10-12")
    village_data = corrections.book()
    timeline = read_timeline(corrections.county.root / "content", "content")
    history = read_corrections(village_data.checked_village, timeline, village_data.config)

    assert (
        all(correction.subject.name != "subsidy" for correction in history.entries)
        or correction_news(village_data) == []
    )
    assert held_to_the_rules(next(correction_feed(village_data))) == []


def test_the_county_s_page_does_not_quote_removed_text(corrections: Corrections):
    corrections.put(*(row.replace("办公用品", "用品") for row in RIGHT))
    corrections.records.commit("2026-10-12")

    [news] = correction_news(corrections.book())

    assert "改动 1 行" in news.briefs[""]
    assert "办公用品" not in news.briefs[""]


def test_the_county_s_page_lists_a_withdrawn_record(corrections: Corrections):
    next(corrections.county.root.glob("content/*/liuhe/finance/2026-09.csv")).unlink()
    corrections.records.commit("2026-10-12")
    news = [news_item._asdict() for news_item in correction_news(corrections.book())]

    _posted, [line] = latest_news(lambda _slug: None, [packed(slug="liuhe", name="六合村", news=news)])

    assert (line.url, line.title) == ("liuhe/corrections/", "2026年9月 财务收支")
    assert line.note.endswith("整份撤下")
