"""What holds now is not a coming record; a new number is no new thing; a document goes by its name."""

from __future__ import annotations

from datetime import date

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.village import Township
from generator.render.answers.village_answers import item_answers, resource_answers, village_answers
from generator.render.data.village_data import VillageData
from generator.render.portal.township_page import township_pages
from generator.render.renderer import Renderer
from generator.render.village.category_rows import category_rows
from generator.render.village.thing_links import item_things
from tests.support.pages.answers import PROJECTS, answers, put
from tests.support.pages.drawing import LEDGER, SmallCounty, open_village, page_at
from tests.support.pages.parsing import Parsed
from tests.support.pages.summaries import packed
from tests.support.sample import ROOT

NOT_YET = "尚未开始"
project = "{},村集体,{},600,,,,某队,600,,100,,,,施工中,\n".format


def standards(county: SmallCounty, rates: dict[int, int], as_of: date) -> VillageData:
    for year, rate in rates.items():
        table = f"编号,项目,对象,标准,单位,文件,咨询\nB01,地力补贴,农户,{rate},亩,,\n"
        county.write(f"content/_county/subsidy_standard/{year}.csv", table)
    return open_village(load_config(county.root), "county", as_of)


@pytest.mark.parametrize(("as_of", "rate"), [(date(2026, 12, 31), 95), (date(2027, 1, 1), 110)])
def test_next_year_s_standard_holds_from_its_first_day(county: SmallCounty, as_of: date, rate: int):
    book = standards(county, {2026: 95, 2027: 110}, as_of)

    offered = [answer for answer in village_answers(book) if answer.item == "subsidy_standard"]
    [row] = category_rows(book, book.latest_item("subsidy_standard"))
    of_2027 = resource_answers(book, book.items["subsidy_standard"][-1])

    assert [answer.value for answer in offered if answer.value] == [rate]
    assert NOT_YET not in repr(offered)
    assert row.url.endswith(f"/{as_of.year}/")
    assert str(as_of.year) in row.note
    assert {answer.in_short.count(NOT_YET) for answer in of_2027} == {int(as_of.year == 2026)}


def test_next_year_s_projects_do_not_replace_this_year_s(county: SmallCounty):
    county.put("projects/2026.csv", PROJECTS + project("2026-01", "水塔"))
    county.put("projects/2027.csv", PROJECTS + project("2027-01", "路灯"))

    [line] = item_things(county.book(), "projects")

    assert line.title == "水塔"
    assert "没有" not in line.note


def test_a_renumbered_project_is_not_called_missing(county: SmallCounty):
    county.put("projects/2025.csv", PROJECTS + project("01", "水塔") + project("02", "文化广场"))
    county.put("projects/2026.csv", PROJECTS + project("01", "路灯") + project("03", "文化广场"))
    county.put("finance/2026-01.csv", LEDGER + "001,2026-01-01,,期初,村集体,银行,期初,,,900,\n")
    book = county.book()

    year = page_at(county.site(), "year/2026/").content

    assert [thing.title for thing in item_things(book, "projects") if "没有" in thing.note] == ["水塔"]
    assert "「水塔」在" in year
    assert "「文化广场」在" not in year


def lease(key: str, name: str, days: str, money: str = "900,900,0", state: str = "执行中") -> str:
    return f"{key},村集体,{name},某户,无,,,{days},,,,900,,{money},,{state},,"


def test_a_list_says_which_of_its_leases_do_not_hold_today(county: SmallCounty):
    put(
        county,
        "contracts/2026",
        lease("1", "仓库", "2027-01-01,2031-12-31"),
        lease("2", "果园", "2027-01-01,2031-12-31", state="已终止"),
        lease("3", "门面", "2020-01-01,2026-03-31", state=""),
        lease("4", "鱼塘", "2026-01-01,2028-12-31"),
    )
    labels = ["仓库（2027年1月1日才开始）", "果园（已终止）", "门面（到期日已过）", "鱼塘"]

    by_name = answers(county, "contracts")
    notes = {thing.title: thing.note for thing in item_things(county.book(), "contracts")}

    assert [line.label for line in by_name["all"].lines] == labels
    assert by_name["contract/1"].heading == "年租金（2027年1月1日才开始）"
    assert next(name for name in by_name if "/" in name) == "contract/4"
    assert notes["仓库"].startswith("2027年1月1日才开始")
    assert "到期日已过" in notes["门面"]


def test_a_lease_holds_from_its_first_day_and_its_pages_await_that_day(county: SmallCounty):
    put(county, "contracts/2026", lease("1", "仓库", "2026-12-01,2031-12-31"))
    before, then = county.book(date(2026, 11, 30)), county.book(date(2026, 12, 1))

    assert NOT_YET in item_answers(before, "contracts")[0].in_short
    assert date(2026, 12, 1) in before.awaited
    assert "才开始" not in repr(item_answers(then, "contracts"))


def test_a_term_of_office_that_has_run_out_is_said_to_have(county: SmallCounty):
    path = min((ROOT / "content/qingxi/qingshi/roster").glob("*.yaml"))
    county.put(f"roster/{path.name}", path.read_text("utf-8"))

    roster_answers = item_answers(county.book(date(2040, 1, 1)), "roster")

    assert all(
        "届满日已经过了" in answer.in_short
        for answer in roster_answers
        if answer.name in ("all", "post/主任")
    )
    assert roster_answers[0].name == "all"


@pytest.mark.parametrize(
    ("fields", "unbuilt", "doubt"),
    [
        ({"counts": {"on-time": 3}}, {"b": "乙村"}, "这次没有更新"),
        (None, {"b": "乙村"}, "这次没有更新"),
        ({"counts": {"due": 3}}, {}, "还没有登记过张贴"),
        ({"counts": {"on-time": 3}, "undated": 2}, {}, "有 2 份没有登记张贴的日子"),
    ],
)
def test_a_township_vouches_for_no_village_of_which_it_does_not_know(fields, unbuilt, doubt: str):
    villages = [packed(slug="a", name="甲村", counts={"on-time": 3})]
    villages += [packed(slug="b", name="乙村", **fields)] if fields else []
    renderer = Renderer(ROOT / "site_config" / "theme")

    [(_url, make)] = township_pages(Township("yunxi", "云溪镇", ""), villages, renderer, unbuilt)
    text = Parsed(make().content).text.partition("没有按时公开的")[2]

    assert "乙村" in text
    assert doubt in text
    assert "其余的村没有逾期或迟公开的。" in text


def test_a_township_names_a_village_whose_ledger_lacks_and_has_no_deadline():
    lacking = [{"item": "财务收支", "first": "2026-03", "last": "2026-11"}]
    villages = [
        packed(slug="a", name="甲村", counts={"on-time": 3}),
        packed(slug="b", name="乙村", counts={"posted": 2, "suggested": 9}, unpublished=lacking),
    ]
    renderer, township = Renderer(ROOT / "site_config" / "theme"), Township("yunxi", "云溪镇", "")

    [(_url, make)] = township_pages(township, villages, renderer, {})
    [(_url, make_alone)] = township_pages(township, villages[1:], renderer, {})
    text = Parsed(make().content).text.partition("没有按时公开的")[2]

    assert "乙村" in text
    assert "2026年3月" in text
    assert "其余的村没有逾期" in text
    assert "9" not in text
    assert "没有逾期" not in make_alone().content


def test_a_township_page_omits_postings_where_they_are_optional():
    villages = [packed(slug="a", name="甲村", counts={"posted": 3}, undated=2)]
    township = Township("yunxi", "云溪镇", "")
    renderer = Renderer(ROOT / "site_config" / "theme")

    [(_url, make)] = township_pages(township, villages, renderer, {}, requires_register=False)
    text = Parsed(make().content).text

    assert "没有逾期的。" in text
    assert "没有登记" not in text
