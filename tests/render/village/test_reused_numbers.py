"""Rows of two years with one number, which may or may not be one project or contract."""

from __future__ import annotations

import pytest

from generator.check.phrases.wording import are_apart
from generator.core.values.period import Period
from generator.render.village.thing_links import item_things
from tests.support.pages.answers import PROJECTS, answers, put
from tests.support.pages.drawing import SmallCounty


def lease(name="鱼塘", tenant="甲某", start="2024-01-01", rent="500", key="01", end="2028-12-31") -> str:
    return f"{key},村集体,{name},{tenant},无,,,{start},{end},,,,{rent},,{rent},0,{rent},,执行中,,"


def project(name: str, builder="", start="", state="停工") -> str:
    return f"{PROJECTS}1,村集体,{name},900,,,,{builder},,,,{start},,,{state},\n"


@pytest.mark.parametrize(
    ("before", "after", "count"),
    [
        (lease("二组鱼塘"), lease("十二组鱼塘"), 2),
        (lease("1号门面"), lease("11号门面"), 2),
        (lease("十二组鱼塘"), lease("12组鱼塘"), 1),
        (lease(), lease(tenant="乙某"), 2),
        (lease(), lease(start="2026-01-01"), 2),
        (lease(), lease(rent="550"), 1),
        (lease(start=""), lease(start="", rent="550"), 2),
        (lease("东山林地"), lease("西山林地", rent="550"), 2),
        (lease(), lease("村东鱼塘"), 1),
        (lease(key="2024-01"), lease(key="2024-01", tenant="乙某"), 1),
        (lease(key="2024-01"), lease("门面", key="2024-01", tenant="乙某"), 2),
    ],
)
def test_a_contract_goes_on_only_where_nothing_contradicts(county: SmallCounty, before, after, count: int):
    put(county, "contracts/2025", before)
    put(county, "contracts/2026", after)

    assert len(county.book().things.by_id) == count


@pytest.mark.parametrize(
    ("before", "after", "is_missed"),
    [
        (project("道路硬化", "甲公司"), project("道路硬化", "乙公司"), True),
        (project("道路硬化"), project("道路硬化工程"), False),
        (project("水塔", "待定", "2025-11-01", "未开工"), project("水塔", "乙公司", "2026-03-01"), False),
    ],
)
def test_a_project_whose_number_another_has_taken_is_named(county: SmallCounty, before, after, is_missed):
    county.put("projects/2025.csv", before)
    county.put("projects/2026.csv", after)

    assert any("没有" in thing.note for thing in item_things(county.book(), "projects")) == is_missed


@pytest.mark.parametrize(
    ("end", "let_next", "is_missed"),
    [("2025-12-31", "鱼塘", False), ("2028-12-31", "鱼塘", True), ("2025-12-31", "门面", True)],
    ids=["ran out and let again", "still running", "not let again"],
)
def test_a_lease_is_missed_unless_it_ran_out_and_was_let_again(county: SmallCounty, end, let_next, is_missed):
    put(county, "contracts/2025", lease(end=end))
    put(county, "contracts/2026", lease(let_next, start="2026-01-01"))
    things = county.book().things

    missed = [things.left_open(thing, Period.parse("2026")) for thing in things.by_id.values()]

    assert [entry.text("lead") for entry in missed if entry] == (["鱼塘"] if is_missed else [])


def test_a_group_s_number_is_the_same_in_words_and_in_figures():
    assert not are_apart("十二组水渠", "12组水渠")
    assert are_apart("二组水渠", "十二组水渠")


def test_a_sentence_tells_which_of_several_namesakes_it_means(county: SmallCounty):
    paid = lease("机动地", "乙某", key="07").replace(",0,500,", ",500,0,")
    put(county, "contracts/2026", lease("机动地", key="06"), paid, lease(key="08"))

    by_name = answers(county, "contracts")

    assert "机动地（合同 06）、鱼塘还有 1,000 元没有收到" in by_name["all"].with_details
