"""The desk can answer what is asked about the rows and columns of a list."""

from __future__ import annotations

import pytest

from tests.support.desk.clerks import Clerk, hand_in, waiting, work_of
from tests.support.desk.questions import answer
from tests.support.importer.making import xlsx

pytestmark = pytest.mark.slow

TITLE = "青石村2026年第四季度耕地地力保护补贴发放表"


def test_a_namesake_is_confirmed_with_one_click(clerk: Clerk):
    page = clerk.put_in("名单.csv", f"{TITLE}\n组,户主,金额\n一组,田某甲,550\n一组,田某甲,330".encode())
    assert 'value="B4=记录"' in page.html

    page = answer(clerk, page, "rows", answer="B4=记录")

    assert "同一个姓名" not in page.text


def test_a_missing_number_of_months_is_asked_for_without_options(clerk: Clerk):
    page = clerk.put_in("名单.csv", f"{TITLE}\n姓名,标准（元/月）\n田某甲,100\n李某乙,200".encode())

    assert "对上列名" in page.text
    assert "「金额」" in page.text
    assert "--" not in page.text


def test_the_whole_list_can_be_submitted_without_its_copies(clerk: Clerk):
    copy = [[TITLE], ["姓名", "金额"], ["李某乙", 120]]
    whole = [*copy, ["田某甲", 100], ["合计", 220]]
    page = clerk.put_in("名单.xlsx", xlsx(copy, sheet="干部", more={"清册": whole}))
    assert "点「先看能提交的」" in page.text
    assert f'href="{work_of(page)}/submit"' in page.html

    hand_in(clerk, page)

    assert "220" in clerk.get(waiting(clerk)).text
