"""The red flags about lists of subsidies, and about votes."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.lists.areas import CollectiveFieldArea, GrowingArea, LargeArea
from generator._internal.audit.flags.lists.listed_twice import ListedTwice
from generator._internal.audit.flags.lists.short_rates import RateBelowStandard, Standard
from generator._internal.audit.flags.lists.votes import VotesOutOfSight
from generator._internal.model.flag import NotCompared
from tests.support.counties import ROOT
from tests.support.flags.books import books_of, raised
from tests.support.flags.registers import subsidies, table

OTHERS = tuple(f"二组,田某{name},{3 + at / 2:.1f}1" for at, name in enumerate("甲乙丙丁戊己庚辛"))
FIELD = table("resources/2026", {"名称": "机动地", "种类": "耕地", "面积": "36.40"})
RENTED = table("contracts/2026", {"标的": "机动地", "承包方": "向某子", "数量": "36.40", "计量单位": "亩"})
STANDARDS = [
    Standard("耕地地力保护补贴", 2026, "亩", 110),
    *(Standard("高龄津贴", 2026, "月", n) for n in (50, 100)),
]


def farmland(*rows, stem="2026Q1--farmland", **cells):
    return subsidies(stem, *rows, *OTHERS, **cells)


def years(*areas):
    lists = (
        farmland(f"一组,向某子,{a}", stem=f"{2026 - at}Q1--farmland") for at, a in enumerate(areas[::-1])
    )
    return {name: text for files in lists for name, text in files.items()}


@pytest.mark.parametrize(
    ("lists", "public", "expected"),
    [
        (farmland("一组,向某子,60"), {}, "large-area"),
        (farmland("一组,向某子,17,,含代耕 12 亩"), {}, "large-area"),
        (farmland("一组,向某子,40"), RENTED, ""),
        (farmland("一组,向某子,40", "一组,向某丑,1,,其余转给向某子"), {}, ""),
        (farmland("一组,丰收合作社,60"), {}, ""),
        (farmland("一组,向某子,36.40"), FIELD, "collective-field-area"),
        (farmland("一组,向某子,36.39"), FIELD, "collective-field-area"),
        (farmland("一组,向某子,36.40"), FIELD | RENTED, ""),
        (years(4, 5, 6), {}, "growing-area"),
        (years(4, 40), {}, "large-area growing-area"),
        (years(4, 5), {}, ""),
        (years(6, 4, 5), {}, ""),
        (years(4, 40), RENTED, ""),
        (years(40) | farmland("一组,向某子,4", "一组,向某丑,36", stem="2025Q1--farmland"), {}, ""),
    ],
)
def test_an_area_that_the_records_do_not_explain_is_asked_about_without_a_name(
    tmp_path, lists, public, expected
):
    books = books_of(tmp_path, public, private=lists)
    names = {kind.name for kind in (LargeArea, GrowingArea, CollectiveFieldArea)}
    flags = [one for one in village_flags(books).flags if one.name in names]
    assert [(flag.name, flag.rows[0].stem, flag.rows[0].line) for flag in flags] == [
        (name, "2026Q1--farmland", 2) for name in expected.split()
    ]
    assert "向某" not in repr(flags)


@pytest.mark.parametrize(
    ("lists", "expected"),
    [
        (farmland("一组,向某子,2", "一组,向某子,2"), ["2026Q1--farmland:3 220.00"]),
        (farmland("一组,向某子,2", "1 组,向 某子,3"), ["2026Q1--farmland:3 330.00"]),
        (farmland("一组,向某子,2", "一组,向某子,2,,同名"), ["2026Q1--farmland:3 220.00"]),
        (farmland("一组,向某子,2.10", "三组,向某子,2.10"), ["2026Q1--farmland:3 231.00"]),
        (farmland() | subsidies("2026Q1--farmland-2", "二组,田某甲,2"), ["2026Q1--farmland-2:2 220.00"]),
        (farmland() | subsidies("2026Q3--farmland", OTHERS[0]), ["2026Q3--farmland:2 331.10"]),
        (
            subsidies("2026Q1--elderly", *["一组,向某子,3"] * 2, unit="月", rate="50")
            | subsidies("2026Q2--elderly", *["一组,向某子,3"] * 2, unit="月", rate="50"),
            ["2026Q2--elderly:3 300.00"],
        ),
        (farmland("一组,向某子,2", "三组,向某子,3"), []),
        (farmland("一组,向某子,2", "一组,向某子,3,,另一地块"), []),
        (farmland(rate="55") | farmland(stem="2026Q3--farmland", rate="55"), []),
        (farmland() | subsidies("2026Q1--elderly", "二组,田某甲,3", unit="月"), []),
    ],
)
def test_a_household_stands_once_on_the_lists_of_a_scheme_and_period(tmp_path, lists, expected):
    books = books_of(tmp_path, {}, private=lists)
    assert raised(ListedTwice(), books) == [f"subsidy/{place}" for place in expected]
    assert "某" not in repr(list(ListedTwice().find(books)))


MOVED = years(40) | farmland("一组,向某子,4", "一组,向某丑,36", stem="2025Q1--farmland")
ALL_GROWN = subsidies("2025Q1--farmland", *(f"一组,向某{name},2" for name in "子丑寅卯辰"))
ALL_GROWN |= subsidies("2026Q1--farmland", *(f"一组,向某{name},4" for name in "子丑寅卯辰"))
PLOT = table("resources/2026", {"名称": "机动地", "种类": "耕地", "面积": "6.30"})


@pytest.mark.parametrize(
    ("kind", "lists", "public", "said"),
    [
        (LargeArea, MOVED, {}, "别的户"),
        (GrowingArea, MOVED, {}, "别的户"),
        (LargeArea, years(4, 40), RENTED, "合同"),
        (GrowingArea, years(4, 40), RENTED, "合同"),
        (CollectiveFieldArea, farmland("一组,向某子,36.40"), FIELD | RENTED, "合同"),
        (CollectiveFieldArea, farmland("一组,向某子,6.30", "一组,向某丑,6.30"), PLOT, "碰巧"),
        (GrowingArea, ALL_GROWN, {}, "普遍"),
        (LargeArea, subsidies("2026Q1--farmland", "一组,向某子,60", *OTHERS[:3]), {}, "不满五户"),
        (ListedTwice, farmland() | subsidies("2026Q1--farmland-2", OTHERS[0], rate="30"), {}, "补发"),
    ],
)
def test_a_row_that_an_exemption_lets_pass_is_listed(tmp_path, kind, lists, public, said):
    [note] = kind().examine(books_of(tmp_path, public, private=lists))
    assert said in note.reason and "第 2" in note.reason and "向某" not in note.reason and note.amount


def test_a_flag_on_a_household_keeps_its_id_when_the_next_list_comes(tmp_path):
    [before] = LargeArea().find(
        books_of(tmp_path, {}, private=farmland("一组,向某子,60", stem="2025Q1--farmland"))
    )
    [after] = LargeArea().find(books_of(tmp_path, {}, private=years(60, 60)))
    assert (before.id, after.rows[0].stem) == (after.id, "2026Q1--farmland")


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


@pytest.mark.parametrize(
    ("usual", "planted", "said"),
    [
        (
            '中心会场: "408", 投票站: "262", 流动票箱: "32"',
            '中心会场: "140", 投票站: "262", 流动票箱: "300"',
            "占 43%",
        ),
        ('委托投票: "35", 本人投票: "667", ', '委托投票: "202", 本人投票: "500", ', "占 29%"),
        ("", "", ""),
    ],
)
def test_many_votes_out_of_sight_are_called_a_weak_hint(tmp_path, usual, planted, said):
    name = "election/2026-04-18.yaml"
    text = (ROOT / "content/qingxi/qingshi" / name).read_text("utf-8").replace('受托人数: "19", ', "")
    flags = VotesOutOfSight().find(books_of(tmp_path, {name: text.replace(usual, planted)}))
    assert [said in flag.message and "很弱的线索" in flag.message for flag in flags] == [True] * bool(said)


@pytest.mark.parametrize(("centre", "count"), [(140, 1), (408, 0)])
def test_an_empty_cell_for_the_carried_box_is_listed_if_many_votes_are_left_over(tmp_path, centre, count):
    name = "election/2026-04-18.yaml"
    text = (ROOT / "content/qingxi/qingshi" / name).read_text("utf-8")
    text = text.replace('"408", 投票站: "262", 流动票箱: "32"', f'"{centre}", 投票站: "262"')
    found = VotesOutOfSight().find(books_of(tmp_path, {name: text}))
    assert [type(one) for one in found] == [NotCompared] * count


def test_two_rows_of_one_list_are_named_under_one_title(tmp_path):
    books = books_of(tmp_path, {}, private=farmland("一组,向某子,4.15", "一组,向某子,4.15"))
    [flag] = (one for one in ListedTwice().find(books) if not isinstance(one, NotCompared))
    assert "」第 2、3 行的户主同名" in flag.message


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
    found = short_paid(tmp_path, welfare("特困供养", *rows), [Standard("特困供养", 2026, "月", 1001)])

    assert [flag.amount for flag in found] == missing


def test_a_means_tested_allowance_below_the_standard_is_only_noted(tmp_path):
    [note] = short_paid(tmp_path, welfare("低保", (1, 420)), [Standard("农村低保", 2026, "月", 600)])

    assert (
        isinstance(note, NotCompared)
        and "低保特困救助公示」第 2 行" in note.reason
        and "600.00" in note.reason
    )


def test_welfare_without_a_standard_or_without_months_is_noted(tmp_path):
    bare = table("welfare_list/2026-08-06", {"组": "一组", "户主": "田某丁", "类别": "特困供养", "金额": 900})
    reasons = "".join(note.reason for note in short_paid(tmp_path, welfare("特困供养", (1, 800)) | bare))

    assert "「特困供养」" in reasons and "没有写数量" in reasons


@pytest.mark.parametrize(
    ("rule", "lists"),
    [(LargeArea(), years(40)), (GrowingArea(), years(4, 40)), (CollectiveFieldArea(), years(36.4))],
)
def test_a_flag_on_an_area_names_the_list_of_its_row(tmp_path, rule, lists):
    [flag] = (
        x for x in rule.find(books_of(tmp_path, FIELD, private=lists)) if not isinstance(x, NotCompared)
    )

    assert "「2026年第一季度 耕地地力保护补贴」第 2 行" in flag.message


def test_a_flag_on_a_rate_names_the_list_of_its_row(tmp_path):
    [flag] = short_paid(tmp_path, farmland(rate="95"))

    assert "「2026年第一季度 耕地地力保护补贴」第 2 行" in flag.message


def test_a_household_that_stands_three_times_is_named_with_all_its_rows(tmp_path):
    [flag] = ListedTwice().find(books_of(tmp_path, {}, private=farmland(*["一组,向某子,4.15"] * 3)))

    assert "第 2、3、4 行" in flag.message


@pytest.mark.parametrize(
    ("now", "is_flag"),
    [
        (["一组,向某寅,5.22"], True),
        (["三组,向某丑,5.22"], True),
        (["三组,向某寅,5.22"], True),
        (["三组,向某丑,5.20"], True),
        (["一组,向某寅,5.20"], True),
        (["一组,向某寅,0.72"], False),
        ([], False),
    ],
)
def test_a_household_that_only_changed_its_head_or_group_has_given_up_no_land(tmp_path, now, is_flag):
    lists = farmland("一组,向某子,3", "一组,向某丑,5.22", stem="2025Q1--farmland")
    books = books_of(tmp_path, {}, private=lists | farmland("一组,向某子,7.5", *now))

    [one] = GrowingArea().find(books)

    assert isinstance(one, NotCompared) != is_flag


@pytest.mark.parametrize("second", ["二组,罗某虎,3,105", "二组,向某丑,3,104"])
def test_a_short_rate_keeps_its_id_and_opens_again_when_any_counted_row_changes(tmp_path, second):
    [before] = short_paid(tmp_path, farmland("一组,向某子,2,105", "二组,向某丑,3,105"))
    [after] = short_paid(tmp_path, farmland("一组,向某子,2,105", second))

    assert before.id == after.id and before.digest != after.digest
    assert "第 2、3 行" in before.message
