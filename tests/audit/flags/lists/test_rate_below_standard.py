"""What rate-below-standard asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.lists.rate_flag import Standard
from generator.audit.flags.lists.short_rates import RateBelowStandard
from generator.core.values.flag import NotCompared
from tests.support.flags.books import books_of
from tests.support.flags.registers import subsidies, table
from tests.support.flags.small_cases import farmland

STANDARDS = [
    Standard("耕地地力保护补贴", 2026, "亩", 110),
    *(Standard("高龄津贴", 2026, "月", n) for n in (50, 100)),
]


def short_paid(tmp_path, lists, standards=STANDARDS):
    books, red_flag = books_of(tmp_path, {}, private=lists), RateBelowStandard()
    return list(red_flag.compare([*standards, *red_flag.facts(books)], books.config))


@pytest.mark.parametrize(
    ("lists", "expected"),
    [
        (subsidies("2026Q1--farmland", "一组,向某子,2", "一组,向某丑,3", rate="95"), [(2, 75)]),
        (farmland("一组,向某子,2", "一组,向某丑,3,109,余款以后补发"), [(3, 3)]),
        (table("subsidy/2026Q1--farmland", {"户主": "向某子", "数量": 2, "金额": 200}), [(2, 20)]),
        (subsidies("2026Q1--elderly", "一组,向某子,3,50", "一组,向某丑,3,80", unit="月"), [(3, 60)]),
        (subsidies("2026Q1--elderly", "一组,向某子,3,50", "一组,向某丑,3,100", unit="月"), []),
        (farmland("一组,向某子,2,90", "一组,向某丑,3,100"), [(2, 70)]),
        (farmland(rate="80") | farmland(stem="2026Q3--farmland", rate="30"), []),
    ],
)
def test_a_rate_below_the_countys_is_asked_about_unless_the_rest_was_paid(tmp_path, lists, expected):
    assert [(flag.rows[0].line, flag.amount) for flag in short_paid(tmp_path, lists)] == expected


def test_a_list_is_not_held_against_a_later_years_standard(tmp_path):
    [note] = short_paid(tmp_path, farmland(rate="95"), [STANDARDS[0]._replace(year=2027)])
    assert isinstance(note, NotCompared)


def welfare(kind: str, *rows: tuple[int, int]) -> dict[str, str]:
    """Return a list that pays for three months; a row is its persons and its money a month."""
    cells = (
        {"户主": f"田某{name}", "保障人数": persons, "标准": rate, "金额": 3 * rate}
        for name, (persons, rate) in zip("甲乙丙", rows, strict=False)
    )
    return table("welfare_list/2026-07-06", *cells, 组="一组", 类别=kind, 数量=3, 单位="月")


@pytest.mark.parametrize(
    ("rows", "missing"), [([(1, 800), (1, 800)], [1206]), ([(2, 1600)], [1206]), ([(1, 1001), (2, 2002)], [])]
)
def test_support_of_the_destitute_is_held_against_the_standard_for_each_person(tmp_path, rows, missing):
    entry = short_paid(tmp_path, welfare("特困供养", *rows), [Standard("特困供养", 2026, "月", 1001)])

    assert [flag.amount for flag in entry] == missing


@pytest.mark.parametrize("second", ["二组,罗某虎,3,105", "二组,向某丑,3,104"])
def test_a_short_rate_keeps_its_id_and_opens_again_when_any_counted_row_changes(tmp_path, second):
    [before] = short_paid(tmp_path, farmland("一组,向某子,2,105", "二组,向某丑,3,105"))
    [after] = short_paid(tmp_path, farmland("一组,向某子,2,105", second))

    assert before.id == after.id
    assert before.digest != after.digest


def test_a_means_tested_allowance_may_be_below_the_standard(tmp_path):
    assert not short_paid(tmp_path, welfare("低保", (1, 420)), [Standard("农村低保", 2026, "月", 600)])


def test_the_pages_example_holds(tmp_path):
    [flag] = short_paid(tmp_path, subsidies("2026Q1--farmland", "一组,向某子,2", "一组,向某丑,3", rate="95"))

    assert RateBelowStandard.example.endswith(flag.message)
