"""The editions of village rules are ordered by their dates, whatever their files are called."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from random import Random

import pytest

from generator.render.answers.village_answers import item_lead
from generator.render.village.period.statute_view import statute_view
from generator.render.village.shown_aspects import text_digest
from generator.subjects.rules.edition import title_of
from generator.subjects.rules.succession import rules_in_force
from tests.support.pages.answers import text_of
from tests.support.pages.drawing import SmallCounty, draw
from tests.support.pages.statements import rules_fact

TODAY = date(2026, 11, 20)
MARCH = "通过日期: 2026-03-08"
OCTOBER = "通过日期: 2026-10-25"


def put(county: SmallCounty, stem: str, head: str, articles: str = "[扫路。]") -> None:
    county.put(f"village_rules/{stem}.yaml", f"{head}\n条款: {articles}\n")


def stems_in_force(county: SmallCounty) -> list[str]:
    book = county.book(TODAY)
    return [edition.stem for edition in rules_in_force(book.checked_village.package.resources, book.has_come)]


@pytest.mark.parametrize(
    ("heads", "expected"),
    [
        ({"2026": MARCH, "2026--b": OCTOBER}, ["2026--b"]),
        ({"2026": OCTOBER, "2026--b": MARCH}, ["2026"]),
        ({"2026": OCTOBER, "2026-03": ""}, ["2026"]),
        ({"2026": MARCH, "2026--b": f"{MARCH}\n修订日期: 2026-09-01"}, ["2026--b"]),
        ({"2026": MARCH, "2026--b": "名称: 村规民约（2026年9月修订）"}, ["2026--b"]),
        (
            {"2026": "adopted: 2026-03-08", "2026--b": "title: Village Rules (amended)\nadopted: 2026-04-01"},
            ["2026--b"],
        ),
        ({"2022": "通过日期: 2022-05-01", "2026": "通过日期: 2018-05-01"}, ["2022"]),
        ({"2021--b": "通过日期: 2021-05-01", "2026": "通过日期: 2021-05-01"}, ["2026"]),
        ({"2025--z": "", "2026--a": ""}, ["2026--a"]),
        ({"2026": MARCH, "2026--b": f"{OCTOBER}\n施行日期: 2027-01-01"}, ["2026"]),
        ({"2026": MARCH, "2026-10--b": "名称: 村规民约（修订草案）"}, ["2026"]),
        ({"2026": MARCH, "2026--b": f"名称: 股份经济合作社章程\n{OCTOBER}"}, ["2026"]),
        ({"2026": MARCH, "2026--b": MARCH}, ["2026", "2026--b"]),
        ({"2026": MARCH, "2026--b": ""}, ["2026", "2026--b"]),
        ({"2026": "施行日期: 2026-10-01", "2026--b": "施行日期: 2026-03-01"}, ["2026"]),
        (
            {"2026": f"{MARCH}\n施行日期: 2026-04-01", "2026--b": f"{MARCH}\n施行日期: 2026-05-01"},
            ["2026", "2026--b"],
        ),
    ],
)
def test_dates_decide_which_edition_is_in_force_and_then_periods(county: SmallCounty, heads, expected):
    for stem, head in heads.items():
        put(county, stem, head)

    assert stems_in_force(county) == expected


@pytest.mark.parametrize(
    ("head", "count"),
    [(MARCH, 1), ("", 1), (OCTOBER, 0), ("名称: 村规民约（草案）", 0), ("名称: 合作社章程", 0)],
)
def test_the_clerk_is_warned_of_editions_without_an_order(county: SmallCounty, head: str, count: int):
    put(county, "2026", MARCH)
    put(county, "2026--b", head)

    editions = county.book(TODAY).items["village_rules"]

    assert [finding.code for edition in editions for finding in edition.findings].count(
        "editions-unordered"
    ) == count


def test_a_start_that_the_published_text_has_always_stated_changes_no_digest(county: SmallCounty):
    text = "公约\n为建设家园，经全体村民讨论通过，订立本约。\n1、扫路。\n2、本约自2026年10月1日起施行。\n"
    county.put("village_rules/2026.txt", text)
    (resource,) = county.book(TODAY).items["village_rules"]
    undated = replace(
        resource.table,
        texts={**resource.table.texts, "施行日期": [""]},
        former=resource.table.former._replace(newly_read=()),
    )

    assert list(resource.table.texts["施行日期"]) == ["2026-10-01"]
    assert text_digest(resource) == text_digest(replace(resource, table=undated))


def test_the_latest_edition_depends_neither_on_slugs_nor_on_the_order_of_records(county: SmallCounty):
    random = Random(3)
    days = [date(2025, 6, 1), date(2026, 3, 8), date(2026, 3, 8), date(2026, 10, 25), date(2026, 12, 1)]
    day_by_title = {f"村规民约（第{number}版）": day for number, day in enumerate(days, 1)}
    for number, (title, day) in enumerate(day_by_title.items()):
        put(county, f"{day.year}--{number}", f"名称: {title}\n通过日期: {day}")
    book = county.book(TODAY)

    for _attempt in range(60):
        chosen = random.sample(book.items["village_rules"], random.randint(1, len(days)))
        slugs = random.sample(["", "a", "old", "xiuding", "z"], len(chosen))
        records = [replace(edition, slug=slug) for edition, slug in zip(chosen, slugs, strict=True)]
        begun = [title for title in map(title_of, chosen) if day_by_title[title] <= TODAY]
        last_day = max(map(day_by_title.__getitem__, begun), default=None)

        in_force = rules_in_force(records, book.has_come)

        assert set(map(title_of, in_force)) == {title for title in begun if day_by_title[title] == last_day}


@pytest.mark.parametrize(("first", "second"), [("2026", "2026--xiuding"), ("2026--z", "2026")])
def test_rules_revised_in_the_same_year_replace_the_earlier_ones(county: SmallCounty, first, second):
    put(county, first, f"名称: 村规民约\n{MARCH}", "[扫路。, 婚宴不超过30桌。]")
    put(county, second, f"名称: 村规民约\n{OCTOBER}", "[扫路。, 婚宴不超过20桌。, 不办升学宴。]")
    book = county.book(TODAY)
    views = {edition.stem: statute_view(book, edition) for edition in book.items["village_rules"]}
    site = draw(book)

    assert rules_fact(book)[::2] == ("2026年10月版，共3条", f"liuhe/village_rules/{second}/")
    assert views[first].newer_url == f"liuhe/village_rules/{second}/"
    assert views[second].former == "2026年3月版"
    assert [article.mark for article in views[second].articles] == ["", "有修改", "新增"]
    for url in ("topics/rules/", "village_rules/"):
        text = text_of(site, url).replace(" ", "")
        assert "共3条" in text
        assert "共2条" not in text


def test_no_page_calls_either_of_two_editions_of_one_date_the_latest(county: SmallCounty):
    stages = "步骤: [{步骤: 征集民意, 日期: 2026-01-05}]"
    put(county, "2026", f"名称: 村规民约\n{MARCH}\n{stages}")
    put(county, "2026--b", f"名称: 村规民约\n{MARCH}", "[扫路。, 拴狗。]")
    book = county.book(TODAY)
    site = draw(book)

    assert rules_fact(book)[2] == "liuhe/village_rules/"
    for url in ("", "topics/rules/", "village_rules/", "village_rules/2026/", "village_rules/2026--b/"):
        text = text_of(site, url)
        assert "记录未显示哪一版在后" in text
        assert not [word for word in ("最新村规", "现行", "新版", "已停用") if word in text]


def test_editions_that_are_filed_out_of_order_are_named_after_their_dates(county: SmallCounty):
    put(county, "2022", "通过日期: 2022-05-01")
    put(county, "2026", "通过日期: 2018-05-01")
    book = county.book(TODAY)

    lead = item_lead(book, "village_rules")

    assert (lead.url, lead.remarks) == ("liuhe/village_rules/2022/", ())
    assert statute_view(book, book.items["village_rules"][0]).former == "2018年版"


@pytest.mark.parametrize(
    ("head", "is_latest"),
    [
        ("名称: 红白理事会章程", True),
        ("名称: 红白理事会章程\n施行日期: 2026-02-30", True),
        ("名称: 村规民约实施细则", False),
        ("名称: 村规民约\n施行日期: 2026-02-30", False),
    ],
)
def test_rules_are_called_the_latest_unless_a_later_file_may_be_their_revision(
    county: SmallCounty, head: str, is_latest: bool
):
    put(county, "2026", MARCH)
    put(county, "2026--b", f"{head}\n{OCTOBER}")

    lead = item_lead(county.book(TODAY), "village_rules")

    assert lead.url == "liuhe/village_rules/2026/"
    assert ("最新" in lead.sentence) == is_latest
