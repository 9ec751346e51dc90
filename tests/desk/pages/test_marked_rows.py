"""A question about red or hidden rows offers its real answers, and the reviewer sees what they covered."""

from __future__ import annotations

import re

import pytest
from openpyxl.styles import Font

from tests.support.desk.clerks import TITLE, Clerk, Page, hand_in
from tests.support.desk.packets import press
from tests.support.desk.questions import answer, give
from tests.support.importer.making import xlsx

pytestmark = pytest.mark.slow


def marked_ledger(*, red: str = "", struck: str = "", hidden: tuple[int, ...] = ()) -> bytes:
    rows = [
        [TITLE],
        ["日期", "摘要", "主体", "账户", "收入", "支出"],
        ["2026-10-05", "付电费", "村集体", "银行", None, 900],
        ["2026-10-09", "付水泥款", "村集体", "银行", None, 200],
        ["2026-10-12", "退回多付的水费", "村集体", "银行", None, 100],
        ["2026-10-20", "付保洁工资", "村集体", "银行", None, 50],
    ]

    def mark(book):
        for cell in red.split():
            book.active[cell].font = Font(color="FFFF0000")
        for cell in struck.split():
            book.active[cell].font = Font(strike=True)
        for row in hidden:
            book.active.row_dimensions[row].hidden = True

    return xlsx(rows, after=mark)


def answers(page: Page) -> list[tuple[str, str]]:
    """Return the style class and the label of each button of the question."""
    question = page.html.partition('class="card question')[2].partition("</section>")[0]
    return re.findall(r'<button class="(\w+)">([^<]*)', question)


def test_a_red_amount_is_a_reversal_or_an_ordinary_amount(clerk: Clerk):
    page = clerk.put_in("账.xlsx", marked_ledger(red="F4 F6"))
    assert answers(page) == [
        ("btn", "第 4 行是冲销"),
        ("btn", "第 6 行是冲销"),
        ("btn", "这 2 笔都是正常金额"),
    ]
    assert re.findall(r'<td id="(\w+)" class="[^"]*\bred\b', page.html) == ["F4", "F6"]
    assert re.findall(r'<td id="(\w+)" class="open', page.html) == ["F4"]

    page = press(clerk, press(clerk, page, "第 6 行是冲销"), "是正常金额")

    page = give(clerk, page, act="skip", file="账.xlsx")

    assert "1,150.00" in page.text
    assert "第 4 行（F4）：是正常金额" in page.text
    assert "第 6 行（F6）：是冲销" in page.text


def test_the_reviewer_reads_the_choice_made_for_each_red_amount(clerk: Clerk):
    page = clerk.put_in("账.xlsx", marked_ledger(red="F3 F4 F6"))
    page = press(clerk, press(clerk, page, "第 6 行是冲销"), "这 2 笔都是正常金额")

    review = clerk.follow(hand_in(clerk, page))

    assert re.findall(r"选了「(\w+)」：([^<\n]*)", review.html) == [
        ("是正常金额", "第 3 行、第 4 行"),
        ("是冲销", "第 6 行"),
    ]
    assert "看不准是不是冲销" not in review.text


def test_the_reviewer_sees_every_hidden_row_and_the_sheet_s_row_of_a_red_refund(clerk: Clerk):
    page = clerk.put_in("账.xlsx", marked_ledger(red="F5", struck="B3", hidden=(4, 6)))
    assert re.findall(r'<td id="(\w+)" class="[^"]*\bstruck\b', page.html) == ["B3"]
    assert "100 按负数读" in page.text
    page = answer(clerk, page, "rows", answer="3=记录", file="账.xlsx", sheet=page.field("sheet"))
    assert answers(page) == [("btn", "只不收第 4 行"), ("btn", "这 2 行都公开")]

    review = clerk.follow(hand_in(clerk, press(clerk, page, "这 2 行都公开")))

    assert "第 4、6 行是隐藏的，或被筛选掉了，却会公开出去。编制的人确认照收：第 4 行、第 6 行" in review.text
    assert "第 5 行：这个数是红字" in review.text
    original = clerk.get(re.findall('href="([^"]*/original)"', review.html)[0]).text
    assert original.count("原表里是隐藏的") == 2
    assert "100 按负数读" in original
