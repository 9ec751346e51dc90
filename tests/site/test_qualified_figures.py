"""What qualifies a figure goes wherever the figure goes, in a villager's words."""

from __future__ import annotations

from tests.support.pages.answers import PROJECTS, answers, put
from tests.support.pages.drawing import SmallCounty


def test_a_line_of_pay_has_its_months_in_the_label_that_is_shared(county: SmallCounty):
    put(
        county,
        "cadre_pay/2026Q3",
        "B01,村委会,妇女主任,1,1200,月,9,10800,,",
        "B02,村委会,会计,1,1000,月,6,6000,,",
        "B03,村集体,会计,1,500,月,3,1500,,",
    )
    said = answers(county, "cadre_pay")

    for name in ("pay", "salaries"):
        first, second = (line.label for line in said[name].lines)
        assert first == "妇女主任（1 人，每人 9 个月）"
        assert "按月的每条 3 个月至 6 个月" in second
    assert [line.label for line in said["post_in_rows/会计"].lines] == [
        "会计（村委会，1 人，每人 6 个月）",
        "会计（村集体，1 人，每人 3 个月）",
    ]


def test_a_note_that_pay_is_still_owed_is_quoted_among_many(county: SmallCounty):
    notes = {"书记": "8月起调标", "委员": "没有发票", "会计": "7月", "主任": "应发数，尚未发放"}
    put(county, "cadre_pay/2026Q3", *(f"{post},村委会,{post},1,9,月,3,27,,{notes[post]}" for post in notes))

    said = answers(county, "cadre_pay")["pay"].in_short

    assert "「主任」备注：应发数，尚未发放。" in said and "有 3 行的备注" in said


def test_overlapping_terms_are_told_without_a_line_number(county: SmallCounty):
    put(
        county,
        "contracts/2026",
        "2022-01,村集体,老学校,甲厂,无,,,2022-01-01,2030-12-31,,,,900,,900,900,0,,已终止,,",
        "2026-01,村集体,老学校,乙厂,无,,,2026-07-01,2030-12-31,,,,900,,900,900,0,,执行中,,",
    )

    said = answers(county, "contracts")["all"].in_short

    assert "老学校：表里有两条写的期限有重叠" in said
    assert "行的期限" not in said


def test_a_category_s_total_names_the_money_of_that_name_that_went_the_other_way(county: SmallCounty):
    put(
        county,
        "finance/2026-01",
        "001,2026-01-01,,期初,村集体,银行,期初,,,9000,",
        "002,2026-01-02,,付借款利息,村集体,银行,其他支出,,2400,6600,",
        "003,2026-01-03,,存款利息,村集体,银行,利息,310,,6910,",
    )

    said = answers(county, "finance")["income_of/利息"].in_short

    assert "收了 310 元" in said
    assert "另有 1 笔支出写着「利息」，共 2,400 元，没有相抵。" in said


def test_a_project_says_that_what_was_paid_is_not_written(county: SmallCounty):
    county.put("projects/2026.csv", PROJECTS + "2026-05,村集体,饮水池,5000,村集体,,,,,,,,,,未开工,\n")

    assert "「已付」没有写" in answers(county, "projects")["project/2026-05"].sentence
