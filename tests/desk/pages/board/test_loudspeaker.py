"""The month as a text for the loudspeaker, and the group's picture, on the page of an approved ledger."""

from __future__ import annotations

import html
import json
import re

import pytest

from generator.desk.pages.board.loudspeaker import spoken_figures
from tests.support.desk.accounts import PASSWORD, Desk
from tests.support.desk.clerks import EXPENSE, INCOME, OPENING, hand_in, ledger, waiting

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("written", "expected"),
    [
        ("2026年9月，12,000 元", "二零二六年9月，一万两千元"),
        ("100,010 元、-20,000 元、0 元", "十万零一十元、负两万元、零元"),
        ("66.9 万元，55.05 元，2 元，41 份", "六十六万九千元，五十五点零五元，两元，41份"),
    ],
)
def test_figures_are_written_as_they_are_said(written: str, expected: str):
    assert spoken_figures(written) == expected


def test_the_loudspeaker_and_the_picture_get_the_month_without_the_payee_s_name(desk: Desk):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    hand_in(
        clerk,
        clerk.put_in("账.csv", ledger(OPENING, INCOME, EXPENSE.replace("修水渠", "付王建国修水渠工钱"))),
    )
    page = clerk.follow(supervisor.post(waiting(supervisor), {"act": "pass", "passphrase": PASSWORD}))

    (text,) = re.findall(r'id="loudspeaker-1">([^<]*)</span><button[^>]*data-copy="loudspeaker-1"', page.html)
    (points,) = (
        json.loads(html.unescape(match)) for match in re.findall(r'data-points="([^"]*)"', page.html)
    )

    assert 180 <= len(text) <= 240
    assert all(words in text for words in ("青石村", "支出一千二百元", "约六十七万零八百二十九元"))
    assert (points["figure"], points["lines"][0]["figure"]) == ("67.1 万元", "1,200 元")
    assert "这一期没有村委会、村民小组的账，结余按2026年9月公开的 56,125.89 元计入" in points["remarks"][0]
    assert "王建国" not in text + json.dumps(points, ensure_ascii=False)
