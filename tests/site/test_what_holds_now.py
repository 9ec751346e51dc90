"""What holds now is not a coming record; a new number is no new thing; a document goes by its name."""

from __future__ import annotations

import json
import re
from datetime import date, timedelta

import pytest
import yaml

from generator._internal.builder.summarise_village import summary_details
from generator._internal.config.county_config import load_config
from generator._internal.model.village import Township
from generator._internal.site.answers.village_answers import item_answers, resource_answers, village_answers
from generator._internal.site.entitlement.calculator import calculator_of, current_standards
from generator._internal.site.portal.township_page import township_pages
from generator._internal.site.renderer import Renderer
from generator._internal.site.search.answer_index import answers_file
from generator._internal.site.village.category_rows import category_rows
from generator._internal.site.village.home_page import week_lines
from generator._internal.site.village.thing_links import item_things
from generator._internal.site.village_data import VillageData
from tests.support.pages.answers import PLAN, PROJECTS, answers, put, text_of
from tests.support.pages.drawing import LEDGER, SmallCounty, open_village, page_at
from tests.support.pages.parsing import Parsed
from tests.support.pages.summaries import packed
from tests.support.sample import ROOT

NOT_YET = "现在还没有到"
project = "{},村集体,{},600,,,,某队,600,,100,,,,施工中,\n".format


def standards(county: SmallCounty, rates: dict[int, int], as_of: date) -> VillageData:
    for year, rate in rates.items():
        table = f"编号,项目,对象,标准,单位,文件,咨询\nB01,地力补贴,农户,{rate},亩,,\n"
        county.write(f"content/_county/subsidy_standard/{year}.csv", table)
    return open_village(load_config(county.root), "county", as_of)


@pytest.mark.parametrize(("as_of", "rate"), [(date(2026, 12, 31), 95), (date(2027, 1, 1), 110)])
def test_next_year_s_standard_holds_from_its_first_day(county: SmallCounty, as_of: date, rate: int):
    book = standards(county, {2026: 95, 2027: 110}, as_of)

    offered = [one for one in village_answers(book) if one.item == "subsidy_standard"]
    [row] = category_rows(book, book.latest_item("subsidy_standard"))
    of_2027 = resource_answers(book, book.items["subsidy_standard"][-1])

    assert [one.value for one in offered if one.value] == [rate]
    assert NOT_YET not in repr(offered)
    assert row.url.endswith(f"/{as_of.year}/") and str(as_of.year) in row.note
    assert {one.in_short.count(NOT_YET) for one in of_2027} == {int(as_of.year == 2026)}


def test_of_coming_records_alone_the_first_answers_and_says_so(county: SmallCounty):
    book = standards(county, {2027: 110, 2028: 120}, date(2026, 12, 26))

    answers = item_answers(book, "subsidy_standard")

    assert [one.value for one in answers if one.value] == [110]
    assert {one.in_short.count(NOT_YET) for one in answers} == {1}


def test_next_year_s_projects_do_not_replace_this_year_s(county: SmallCounty):
    county.put("projects/2026.csv", PROJECTS + project("2026-01", "水塔"))
    county.put("projects/2027.csv", PROJECTS + project("2027-01", "路灯"))

    [line] = item_things(county.book(), "projects")

    assert line.title == "水塔" and "没有" not in line.note


def test_a_renumbered_project_is_not_called_missing(county: SmallCounty):
    county.put("projects/2025.csv", PROJECTS + project("01", "水塔") + project("02", "文化广场"))
    county.put("projects/2026.csv", PROJECTS + project("01", "路灯") + project("03", "文化广场"))
    county.put("finance/2026-01.csv", LEDGER + "001,2026-01-01,,期初,村集体,银行,期初,,,900,\n")
    book = county.book()

    year = page_at(county.site(), "year/2026/").content

    assert "这张表里没有的：水塔（2025年：施工中）。" in item_answers(book, "projects")[0].in_short
    assert [one.title for one in item_things(book, "projects") if "没有" in one.note] == ["水塔"]
    assert "「水塔」在" in year and "「文化广场」在" not in year


@pytest.mark.parametrize("is_titled", [True, False])
def test_reminders_and_calculators_name_the_plan_or_its_only_group(county: SmallCounty, is_titled: bool):
    for slug, group in (("a", "三组"), ("b", "五组")):
        plan = yaml.safe_load(PLAN)
        plan["名称"] = f"{group if is_titled else ''}分配方案"
        plan["各组分配"] = [{"组": group, "份额": plan["份额总数"], "金额": plan["成员分配"]}]
        county.put(f"distribution/2025--{slug}.yaml", yaml.safe_dump(plan, allow_unicode=True))
    book, end = county.book(), "分配方案）" if is_titled else "）"

    cards = calculator_of(book, *current_standards(book)).cards
    home = Parsed(county.site().pages[0].content).text

    for card, group in zip(cards, ("三组", "五组"), strict=True):
        assert card.title.endswith(group + end) and f"每份 50 元（{group}{end}" in home


def lease(key: str, name: str, days: str, money: str = "900,900,0", state: str = "执行中") -> str:
    return f"{key},村集体,{name},某户,无,,,{days},,,,900,,{money},,{state},,"


def meeting(county: SmallCounty, when: str, subject: str, decision: str) -> None:
    vote = {
        "会议": "村民代表会议",
        "日期": when,
        "应到": "40",
        "实到": "38",
        "同意": "38",
        "反对": "0",
        "弃权": "0",
    }
    head = {"议题": subject, "类别": "其他", "会议日": when, "公布日": when, "主持": "主任", "决议": decision}
    county.put(f"meeting/{when}.yaml", yaml.safe_dump({**head, "表决": [vote]}, allow_unicode=True))


def test_a_list_says_which_of_its_leases_do_not_hold_today(county: SmallCounty):
    put(
        county,
        "contracts/2026",
        lease("1", "仓库", "2027-01-01,2031-12-31"),
        lease("2", "果园", "2027-01-01,2031-12-31", state="已终止"),
        lease("3", "门面", "2020-01-01,2026-03-31", state=""),
        lease("4", "鱼塘", "2026-01-01,2028-12-31"),
    )
    labels = ["仓库（2027 年 1 月 1 日才开始）", "果园（已终止）", "门面（到期日已过）", "鱼塘"]

    said = answers(county, "contracts")
    notes = {one.title: one.note for one in item_things(county.book(), "contracts")}

    assert [line.label for line in said["all"].lines] == labels
    assert f"{labels[0]}、{labels[1]}也算在里面。" in said["all"].in_short
    assert said["contract/1"].heading == "年租金（2027 年 1 月 1 日才开始）"
    assert next(name for name in said if "/" in name) == "contract/4"
    assert notes["仓库"].startswith("2027 年 1 月 1 日才开始") and "到期日已过" in notes["门面"]


def test_a_lease_holds_from_its_first_day_and_its_pages_await_that_day(county: SmallCounty):
    put(county, "contracts/2026", lease("1", "仓库", "2026-12-01,2031-12-31"))
    before, then = county.book(date(2026, 11, 30)), county.book(date(2026, 12, 1))

    assert NOT_YET in item_answers(before, "contracts")[0].in_short and date(2026, 12, 1) in before.awaited
    assert "才开始" not in repr(item_answers(then, "contracts"))


@pytest.mark.parametrize(
    ("year", "name"), [(2026, "二组鱼塘"), (2025, "二组鱼塘"), (2026, "二组鱼塘（原合同）")]
)
def test_a_lease_s_answer_names_the_arrears_of_the_one_before(county: SmallCounty, year: int, name: str):
    old = lease("2021-01", name, "2021-01-01,2025-12-31", "900,200,", "已到期")
    new = [lease("2026-01", "二组鱼塘", "2026-01-01,2030-12-31"), lease("9", "果园", ",")]
    put(county, "contracts/2026", *new, *[old][: year == 2026])
    put(county, "contracts/2025", old)

    said = answers(county, "contracts")

    owed = f"{year}年的表里，「{name}」（合同 2021-01）还有 700 元没有结清"
    assert owed in said["contract/2026-01"].in_short
    assert "700" in said["arrears"].in_short and "700" not in said["contract/9"].in_short


@pytest.mark.parametrize(
    ("subject", "decision"),
    [
        ("调整水价", "每吨 3 元。"),
        ("年中事项", "自来水不收钱了。"),
        ("管网维护", "水费按表另算，每吨加五角。"),
        ("年中事项", "撤销 3 月 2 日会议的决定。"),
        ("年中事项", "项目 2026-07 的预算定为 9000 元。"),
    ],
)
def test_a_decision_counts_all_later_meetings_and_names_the_most_alike_first(
    county: SmallCounty, subject: str, decision: str
):
    meeting(county, "2026-03-02", "自来水收费", "同意按每吨 2 元收（项目 2026-07）。")
    meeting(county, "2026-04-09", "保洁员工资", "同意每月 900 元。")
    meeting(county, "2026-06-09", subject, decision)
    meeting(county, "2026-09-09", "安装路灯", "同意装 30 盏。")
    book = county.book()

    first, *_others, last = (resource_answers(book, one)[0].in_short for one in book.items["meeting"])
    [card] = (one for one in json.loads(answers_file(book).content) if one["url"] == "meeting/2026-03-02/")

    assert f"要看后来的 3 份会议记录。可能有关的：2026 年 6 月 9 日「{subject}」" in first
    assert "后来" not in last
    assert card["later"][0][3] == "meeting/2026-06-09/"


def test_a_later_meeting_on_another_matter_is_counted_and_linked_but_not_named(county: SmallCounty):
    meeting(county, "2026-03-02", "自来水收费", "同意按每吨 2 元收。")
    meeting(county, "2026-09-09", "安装路灯", "同意装 30 盏。")
    book, site = county.book(), county.site()

    assert resource_answers(book, book.items["meeting"][0])[0].in_short.endswith("要看后来的 1 份会议记录。")
    assert "安装路灯" in text_of(site, "meeting/2026-03-02/").partition("后来开的会")[2]
    assert "可能变了" not in text_of(site, "meeting/")


def test_a_notice_without_deadline_names_the_later_one_that_changed_it(county: SmallCounty):
    notice = "标题: {}\n日期: '2026-{}'\n发布: 村委会\n正文: {}\n".format
    county.put("notice/2026-06-01.yaml", notice("垃圾清运安排", "06-01", "垃圾车每周一、周四早上来收。"))
    county.put("notice/2026-10-12.yaml", notice("告知", "10-12", "垃圾车改为每周三来收。"))
    book = county.book()

    assert (
        "可能有关的：2026 年 10 月 12 日「告知」"
        in resource_answers(book, book.items["notice"][0])[0].in_short
    )


def test_a_list_marks_the_decision_that_a_notice_may_have_changed(county: SmallCounty):
    meeting(county, "2026-03-02", "自来水收费", "同意按每吨 2 元收。")
    county.put(
        "notice/2026-06-01.yaml", "标题: 告知\n日期: '2026-06-01'\n发布: 村委会\n正文: 自来水每吨 3 元。\n"
    )

    assert "后来另有通知，可能有改动" in text_of(county.site(), "meeting/")


def test_the_village_s_rules_count_a_meeting_and_a_notice_of_their_own_year(county: SmallCounty):
    county.put(
        "village_rules/2026.yaml", (ROOT / "content/qingxi/qingshi/village_rules/2026.yaml").read_bytes()
    )
    meeting(county, "2026-01-02", "安装路灯", "同意装 30 盏。")
    meeting(county, "2026-10-09", "办酒席", "不限桌数。")
    county.put("notice/2026-10-12.yaml", "标题: 告知\n日期: '2026-10-12'\n发布: 村委会\n正文: 请知悉。\n")

    assert "后来的 1 份会议记录、1 份通知" in answers(county, "village_rules")["summary"].in_short


@pytest.mark.parametrize(
    ("posted", "text", "is_shown"),
    [
        ("10-12", "请节约用水。", True),
        ("10-12", "后天停水。", False),
        ("09-01", "10月22日体检。", True),
        ("09-01", "9月5日体检。", False),
    ],
)
def test_a_notice_without_deadline_is_on_the_home_page_while_it_is_new_or_its_day_is_near(
    county: SmallCounty, posted: str, text: str, is_shown: bool
):
    county.put(
        f"notice/2026-{posted}.yaml", f"标题: 告知\n日期: '2026-{posted}'\n发布: 村委会\n正文: {text}\n"
    )

    assert any("告知" in line.title for line in week_lines(county.book(date(2026, 10, 15)))) == is_shown


def test_a_notice_on_the_home_page_quotes_the_sentence_with_its_day_and_has_no_calendar_leaf(
    county: SmallCounty,
):
    county.put(
        "notice/2026-10-12.yaml", "标题: 停水\n日期: '2026-10-12'\n发布: 村委会\n正文: 10月22日停水。\n"
    )

    line = next(text for text in Parsed(page_at(county.site(), "").content).texts("li") if "停水" in text)

    assert line.replace(" ", "") == "停水：「10月22日停水」10月12日的通知"


def test_a_document_among_very_many_still_counts_all_that_follow_it(county: SmallCounty):
    days = [date(2026, 3, 1) + timedelta(count) for count in range(70)]
    for one in days:
        meeting(county, str(one), "自来水收费" if one in (days[0], days[-1]) else "安装路灯", "同意。")
    book = county.book()

    said = resource_answers(book, book.items["meeting"][0])[0].in_short

    assert "69 份会议记录。可能有关的：2026 年 5 月 9 日「自来水收费」" in said


def test_a_term_of_office_that_has_run_out_is_said_to_have(county: SmallCounty):
    path = min((ROOT / "content/qingxi/qingshi/roster").glob("*.yaml"))
    county.put(f"roster/{path.name}", path.read_text("utf-8"))

    said = item_answers(county.book(date(2040, 1, 1)), "roster")

    assert all("届满日已经过了" in one.in_short for one in said if one.name in ("all", "post/主任"))
    assert said[0].name == "all"


def test_a_notice_s_own_date_is_no_day_to_remember(county: SmallCounty):
    notice = "标题: {}\n日期: '{}'\n发布: 村委会\n正文: 请知悉。\n"
    county.put("notice/2026-10-01.yaml", notice.format("医保缴费", "2026-10-01") + "截止日: '2026-10-20'\n")
    county.put("notice/2026-10-12.yaml", notice.format("森林防火", "2026-10-12"))

    home = county.site(date(2026, 10, 15)).pages[0].content

    assert re.findall('data-when="(.*?)"', home) == ["10 月 20 日截止", "10 月 12 日的通知"]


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

    [(_url, make), searched] = township_pages(Township("yunxi", "云溪镇", ""), villages, renderer, unbuilt)
    text = Parsed(make().content).text.partition("没有按时公开的")[2]

    assert "乙村" in text and doubt in text and "其余的村没有逾期或迟公开的。" in text
    assert doubt in searched.content.decode() and "没有逾期" not in searched.content.decode()


def test_a_township_names_a_village_whose_ledger_lacks_and_has_no_deadline():
    lacking = [{"item": "财务收支", "first": "2026-03", "last": "2026-11"}]
    villages = [
        packed(slug="a", name="甲村", counts={"on-time": 3}),
        packed(slug="b", name="乙村", counts={"posted": 2, "suggested": 9}, unpublished=lacking),
    ]
    renderer, township = Renderer(ROOT / "site_config" / "theme"), Township("yunxi", "云溪镇", "")

    [(_url, make), searched] = township_pages(township, villages, renderer, {})
    [(_url, make_alone), _searched] = township_pages(township, villages[1:], renderer, {})
    text, answer = Parsed(make().content).text.partition("没有按时公开的")[2], json.loads(searched.content)[0]

    assert "乙村" in text and "2026年3月" in text and "其余的村没有逾期" in text and "9" not in text
    assert answer["sentence"] == "云溪镇各村里，有该公开、还没公开的是乙村。"
    assert answer["lines"][0][3] == "../b/calendar/"
    assert "没有逾期" not in make_alone().content


def test_a_summary_has_the_newest_run_of_missing_months_where_no_deadline_binds(county: SmallCounty):
    settings = county.root / "site_config" / "county.yaml"
    settings.write_text(settings.read_text("utf-8").replace("chongqing", '""'), "utf-8")
    county.put("finance/2026-02.csv", LEDGER + "001,2026-02-01,,期初,村集体,银行,期初,,,100.00,\n")
    today = date(2026, 6, 30)

    ledger = summary_details(county.book(today), county.site(today)).unpublished[0]

    assert ledger == ("财务收支", "2026-03", "2026-05", True)


def test_a_coming_lease_s_page_and_a_revoked_decision_s_line_say_so(county: SmallCounty):
    put(county, "contracts/2026", lease("1", "仓库", "2027-01-01,2031-12-31"))
    meeting(county, "2026-03-02", "三组安装路灯", "同意装 30 盏。")
    meeting(county, "2026-06-09", "路灯不装了", "撤销原决定。")

    site = county.site()

    assert text_of(site, "contracts/no-1/").startswith("仓库2027年1月1日才开始")
    assert "三组安装路灯后来又开过会，决定可能变了" in text_of(site, "meeting/")
