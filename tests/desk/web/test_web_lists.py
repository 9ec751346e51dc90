"""The desk can answer what is asked about the rows and columns of a list."""

from __future__ import annotations

import pytest

from tests.support.desk.clerks import Clerk
from tests.support.desk.questions import answer

pytestmark = pytest.mark.slow

TITLE = "青石村2026年第四季度耕地地力保护补贴发放表"


def test_a_namesake_is_confirmed_with_one_click(clerk: Clerk):
    page = clerk.put_in("名单.csv", f"{TITLE}\n组,户主,金额\n一组,田某甲,550\n一组,田某甲,330".encode())
    assert 'value="B4=记录"' in page.html

    page = answer(clerk, page, "rows", answer="B4=记录")

    assert "同一个姓名" not in page.text


def test_a_column_that_was_left_out_is_offered_when_another_is_missing(clerk: Clerk):
    sheet = f"{TITLE}\n组,地块数,面积,金额\n一组,17,5,550\n二组,25,3,330"
    page = clerk.put_in("名单.csv", sheet.encode())

    assert "缺少「户主」" in page.text
    assert 'value="地块数"' in page.html
