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
    by_name = answers(county, "cadre_pay")

    for name in ("pay", "salaries"):
        first, second = (line.label for line in by_name[name].lines)
        assert first == "妇女主任（1 人，每人 9 个月）"
        assert "按月的每条 3 个月至 6 个月" in second
    assert [line.label for line in by_name["post_in_rows/会计"].lines] == [
        "会计（村委会，1 人，每人 6 个月）",
        "会计（村集体，1 人，每人 3 个月）",
    ]


def test_a_project_says_that_what_was_paid_is_not_written(county: SmallCounty):
    county.put("projects/2026.csv", PROJECTS + "2026-05,村集体,饮水池,5000,村集体,,,,,,,,,,未开工,\n")

    assert "「已付」没有写" in answers(county, "projects")["project/2026-05"].with_details
