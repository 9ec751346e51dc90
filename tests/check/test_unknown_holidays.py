"""A year that the table of holidays lacks is told, by the check and by the doctor."""

from __future__ import annotations

from datetime import date

import pytest

from generator.admin.health.outcome_health import holidays_reading
from tests.support.cli import cunwu
from tests.support.counties import county_at, sample_config, written

LIST = (
    "编号,组,户主,类别,保障人数,数量,单位,标准,金额,起始年月\n001,一组,田某甲,低保,1,3,月,400.00,1200.00,\n"
)


@pytest.mark.parametrize(
    ("day", "lacking"), [("2027-01-05", ""), ("2027-12-28", "2028"), ("2040-01-05", "2040")]
)
def test_a_list_whose_working_days_cannot_be_counted_is_reported_with_the_year(tmp_path, day, lacking):
    root = county_at(tmp_path)
    written(root, f"content_private/dong/xi/welfare_list/{day}.csv", LIST)
    with (root / "content/dong/xi/publications.csv").open("a", encoding="utf-8") as register:
        register.write(f"低保特困救助公示,{day},1,公开,民政专干,监委会,{day},{day},{day},公开栏,\n")

    output = cunwu("check", "--as-of", day, cwd=root).stdout

    warnings = [line for line in output.splitlines() if "holidays-unknown" in line]
    assert [f"没有 {lacking} 年" in line for line in warnings] == [True] * bool(lacking)


def test_the_doctor_asks_for_next_year_s_holidays_in_december():
    config = sample_config()
    last = max(config.workdays.years)
    days = (date(last, 11, 30), date(last, 12, 1), date(last, 12, 18), date(last + 1, 6, 1))

    assert [holidays_reading(config, day).state for day in days] == ["good", "doubtful", "bad", "bad"]
