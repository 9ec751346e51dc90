"""A subsidy that is paid once a year, from the clerk's sheet to its file."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from generator.core.values.schemes import spelt_name
from tests.support.desk.clerks import Clerk, enrolled, hand_in, reviewed, waiting, work_of
from tests.support.importer.making import identity

pytestmark = pytest.mark.slow

_ROWS = "\n序号,姓名,金额\n1,张大山,300\n2,李秀英,200\n合计,,500\n"


def test_a_blank_cell_in_a_personal_column_shows_as_blank(clerk: Clerk):
    rows = f"序号,姓名,身份证号,金额\n1,张大山,{identity()},300\n2,李秀英,,200\n合计,,,500\n"

    page = clerk.put_in("名单.csv", f"青石村2026年第四季度高龄津贴发放名单\n{rows}".encode())

    cells = dict(re.findall(r'<td id="(C\d)"(.*?)</td>', page.html, re.DOTALL))
    assert ["内容不显示" in cells[name] for name in ("C3", "C4", "C5")] == [True, False, False]


def test_a_subsidy_that_the_clerk_names_is_approved_under_that_name(clerk: Clerk, county: Path):
    enrolled(clerk)
    page = clerk.put_in("名单.csv", f"青石村2025年补贴发放名单{_ROWS}".encode())
    form = {"version": page.field("version"), "file": "名单.csv", "sheet": "名单", "period": "2025年"}

    page = clerk.follow(clerk.post(f"{work_of(page)}/place", form | {"slug": "油菜种植补贴"}))

    assert "青石村 2025年 油菜种植补贴" in page.text
    assert hand_in(clerk, page, posted_from="2026-11-20", posted_to="2026-11-30").status == 302
    approved = clerk.follow(reviewed(clerk, waiting(clerk)))
    [message] = re.findall(r'id="message-1">([^<]*)', approved.html)
    assert message.endswith("点「油菜种植补贴」：https://cunwu.example/qingshi/subsidy/")
    assert "张大山" not in approved.html
    [stored] = (county / "content_private/qingxi/qingshi/subsidy").glob("2025--xn--*.csv")
    assert spelt_name(stored.stem) == "油菜种植补贴"


def test_a_withheld_scheme_takes_its_year_and_says_once_that_no_name_shows(clerk: Clerk):
    enrolled(clerk)
    page = clerk.put_in("名单.csv", f"青石村2025年透析补助发放名单{_ROWS}".encode())
    form = clerk.get(f"{work_of(page)}/submit").text
    hand_in(clerk, page)

    assert ("只公开合计" in form, "才显示姓名" in form) == (True, False)
    assert clerk.get(waiting(clerk)).text.count("只公开合计") == 1
