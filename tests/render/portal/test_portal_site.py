"""The portal: the way to every village, and what every column means."""

from __future__ import annotations

import json

import pytest

from generator.render.portal.portal_site import portal_site
from generator.render.renderer import Renderer
from tests.support.pages.drawing import page_at
from tests.support.pages.parsing import Parsed
from tests.support.pages.portal import SUMMARIES, TOWNSHIPS
from tests.support.sample import ROOT

pytestmark = pytest.mark.slow

RENDERER = Renderer(ROOT / "site_config" / "theme")


@pytest.fixture(scope="module")
def portal(config):
    return portal_site(config, TOWNSHIPS, SUMMARIES, RENDERER)


def test_villages_are_listed_with_their_townships_and_offices_are_not(portal):
    page = Parsed(page_at(portal, "").content)

    assert page.texts("b") == ["河心社区", "青石村", "老街村"]
    assert [text for text in page.texts("td") if text.endswith("镇")] == ["白云镇", "清溪镇", "清溪镇"]
    assert page.texts("td")[-1] == "已撤销"
    assert {"hexin/", "qingshi/", "laojie/", "baiyun/", "qingxi/", "county/"} <= set(page.values("href"))


def test_every_village_can_be_found_by_its_name(portal):
    page = Parsed(page_at(portal, "").content)

    assert [" ".join(name.split()) for name in page.values("data-name")] == [
        "河心社区 hexinshequ hxsq",
        "青石村 qingshicun qsc",
        "老街村 laojiecun ljc",
    ]
    assert ("label", {"class": "sr", "for": "village-search"}) in page.tags


def test_a_column_says_what_to_write_what_is_allowed_and_what_else_is_understood(portal):
    rows = {row[0]: row[1:] for row in Parsed(page_at(portal, "dictionary/finance/").content).rows()}

    assert rows["账户"][:3] == ["文字", "必填；可以用本村的叫法，常用的有：现金、银行", "银行"]
    assert rows["收入"][:3] == ["数字，单位元", "最小单位 0.01", "18000.00"]
    assert rows["结余"][3].startswith("余额、期末余额")
    assert rows["序号"][1] == "必填；不能重复"


def test_the_schema_is_offered_as_a_file(portal):
    offered = [
        file for file in portal.files if file.path.startswith("dictionary/") and file.path.endswith(".json")
    ]
    files = {file.path: json.loads(file.content) for file in offered}

    assert [field["name"] for field in files["dictionary/finance.json"]["fields"]][:2] == ["序号", "日期"]
    assert "条款" in files["dictionary/village_rules.json"]["parts"]


def test_the_portal_has_a_page_for_lost_addresses_that_leads_home(portal):
    page = Parsed(page_at(portal, "404.html").content)

    assert (page.texts("h1"), page.values("href")) == (["没有这一页"], ["/"])


def test_the_page_of_codes_maps_disclosures_and_former_accounts(config, portal):
    page = page_at(portal, "dictionary/finance-codes/")
    parsed = Parsed(page.content)
    rows = {row[0]: row[1:] for row in parsed.rows()}

    assert page.title == "财务公开 44 项和会计科目"
    assert rows["发包及上交收入"] == ["2", "财务收支、财务收支报表、承包租赁合同", "发包收入"]
    assert rows["经营收入"] == ["501", "发包及上交收入"]
    assert rows["林木资产"][0] == "消耗性生物资产、生产性生物资产、公益性生物资产"
    assert {f"../../dictionary/{item}/" for entry in config.codes.disclosures for item in entry.items} <= set(
        parsed.values("href")
    )
    assert parsed.unbalanced == []


def test_the_dictionary_links_to_the_page_of_codes(portal):
    assert "finance-codes/" in Parsed(page_at(portal, "dictionary/").content).values("href")[0]


def test_an_item_s_dictionary_page_names_what_it_discloses(portal):
    assert "收益总额、" in "".join(Parsed(page_at(portal, "dictionary/distribution/").content).texts("dd"))
