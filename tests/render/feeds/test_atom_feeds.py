"""Feeds: held to RFC 4287, the same on every day, and silent about persons."""

from __future__ import annotations

import re
from datetime import date
from urllib.parse import urljoin, urlsplit
from xml.etree import ElementTree

import pytest

from generator.core.config.county_config import CountyConfig
from generator.core.values.site import File, Site
from generator.render.data.village_data import VillageData
from generator.render.feeds.atom_feeds import NEWEST, NEWEST_OF_COUNTY, county_feed, newest_posted
from tests.support.pages.drawing import SmallCounty, file_at, ledger
from tests.support.pages.feeds import ATOM, BASE, HOST, held_to_the_rules
from tests.support.pages.posted_list import LIST, NAMES, POSTED

POSTED_TWICE = (
    "finance,2026-09,1,公开,报账员,监委会,2026-10-09,2026-10-10,2026-10-20,公开栏,",
    "finance,2026-09,2,更正,报账员,监委会,2026-10-14,2026-10-15,2026-10-25,公开栏,少写一个零 <&>",
)
NOTICE = '标题: "停水 <b>&\\"通知\\""\n日期: "2026-09-05"\n发布: 村委会\n正文: 停水一天。\n'


def feeds_of(site: Site) -> list[File]:
    return [file for file in site.files if file.path.endswith("feed.xml")]


@pytest.mark.parametrize("name", ["county", "baiyun", "hexin", "shiqiao", "qingxi", "qingshi", "zhuyuan"])
def test_every_feed_of_the_sample_keeps_the_rules_and_leads_to_pages(sites: dict[str, Site], name: str):
    site = sites[name]
    pages = {page.url for page in site.pages}
    for file in feeds_of(site):
        root = ElementTree.fromstring(file.content)
        base = urljoin(HOST + file.path, root.attrib[BASE])
        for entry in held_to_the_rules(file):
            link = entry.find(f"{ATOM}link")
            assert link is not None
            assert urljoin(base, link.attrib["href"]).removeprefix(HOST) in pages
            assert entry.findtext(f"{ATOM}title")
        assert len(root.findall(f"{ATOM}entry")) <= NEWEST


def test_each_public_item_and_the_corrections_have_a_feed(books: dict[str, VillageData], sites):
    village_data, site = books["qingshi"], sites["qingshi"]
    disclosed = {name for name in village_data.items if not village_data.latest_item(name).is_private}

    assert {file.path for file in feeds_of(site)} == {
        "qingshi/feed.xml",
        "qingshi/corrections/feed.xml",
        *(f"qingshi/{name}/feed.xml" for name in disclosed),
    }


def test_a_correction_comes_up_again_with_its_reason_and_the_day_it_was_posted(county: SmallCounty):
    county.put("finance/2026-09.csv", ledger("3,期初结余,村委会,银行,期初,,,3000.00"))
    county.register(*POSTED_TWICE)
    for path in ("feed.xml", "finance/feed.xml"):
        (entry,) = held_to_the_rules(File(f"liuhe/{path}", file_at(county.site(), path)))
        assert entry.findtext(f"{ATOM}published") == "2026-10-10T00:00:00+08:00"
        assert entry.findtext(f"{ATOM}updated") == "2026-10-15T00:00:00+08:00"
        assert entry.findtext(f"{ATOM}summary") == "更正：少写一个零 <&>"


def test_marks_of_html_and_what_xml_cannot_say_do_no_harm(county: SmallCounty):
    county.put("notice/2026-09-05.yaml", NOTICE)
    (entry,) = held_to_the_rules(File("liuhe/feed.xml", file_at(county.site(), "feed.xml")))

    assert entry.findtext(f"{ATOM}title") == '停水 <b>&"通知"'


@pytest.mark.parametrize("day", ["2026-10-14", "2026-10-30"])
def test_lists_of_persons_are_in_no_feed_on_any_day(county: SmallCounty, day: str):
    county.put_private("subsidy/2026Q3--elderly.csv", LIST)
    county.register(POSTED)
    site = county.site(date.fromisoformat(day))

    assert [file.path for file in feeds_of(site)] == ["liuhe/feed.xml"]
    assert b"subsidy" not in feeds_of(site)[0].content
    assert [name for name in NAMES if name.encode() in feeds_of(site)[0].content] == []


def test_the_county_s_feed_tells_the_newest_of_all_villages(config: CountyConfig):
    pages = [[f"finance/2026-{n:02}/", f"2026年{n}月 财务收支", f"2026-{n:02}-10", ""] for n in range(1, 13)]
    village = {"name": "青石村", "pages": [["finance/", "财务收支", "", ""], *pages]}
    file = county_feed(config, newest_posted((f"v{n}", village) for n in range(6)))
    entries = held_to_the_rules(file)

    assert file.path == "feed.xml"
    assert len(entries) == NEWEST_OF_COUNTY
    assert entries[0].findtext(f"{ATOM}title") == "青石村 2026年12月 财务收支"
    link = entries[0].find(f"{ATOM}link")
    assert link is not None
    assert re.fullmatch(r"v\d/finance/2026-12/", link.attrib["href"])


def test_ids_of_the_county_s_feed_are_those_of_the_villages(
    books: dict[str, VillageData], sites, config: CountyConfig
):
    import json

    titles = json.loads(file_at(sites["shiqiao"], "search/titles.json"))
    entry_ids = {
        e.findtext(f"{ATOM}id") for file in feeds_of(sites["shiqiao"]) for e in held_to_the_rules(file)
    }
    feed = county_feed(config, newest_posted([("shiqiao", titles)]))
    county = {entry.findtext(f"{ATOM}id") for entry in held_to_the_rules(feed)}

    assert county
    assert county <= entry_ids


def test_a_feed_names_no_server_but_the_county_s_own(sites: dict[str, Site]):
    feeds = feeds_of(sites["qingshi"])
    assert feeds
    for file in feeds:
        named = {urlsplit(url).netloc for url in re.findall(r"https?://[^\"]+", file.content.decode())}
        assert named <= {"www.w3.org", urlsplit(HOST).netloc}, file.path
