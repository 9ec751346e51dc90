"""A book that is divided anew goes on, for the check and the pages alike."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest

from generator.core.values.period import Period
from generator.render.answers.remarks.caveats import is_complete, remarks_on
from generator.render.answers.year_comparison import no_year_before
from generator.render.data.village_data import VillageData
from generator.render.portal.township_page import newest_books
from generator.render.village.year.bill_parts import entity_parts
from generator.subjects.finance.continued_books import continued_books
from tests.support.pages.drawing import SmallCounty

ACCOUNTS = "账户,余额;银行,5000;现金,800"
ENTITIES = "主体,账户,余额;村集体,银行,4000;村委会,银行,1000;村集体,现金,800"


def village(county: SmallCounty, *months: str) -> VillageData:
    for number, month in enumerate(months, 1):
        text = "日期,摘要," + month.replace(";", "\n,上月结转,") + "\n"
        county.put(f"finance/2026-0{number}.csv", text)
    return county.book()


@pytest.mark.parametrize(
    ("before", "after", "lack"),
    [
        ("余额;5800", ACCOUNTS, ""),
        (ACCOUNTS, ENTITIES, ""),
        ("余额;6700", ACCOUNTS, "多 900.00"),
        ("余额;4900", ENTITIES, "少 900.00"),
    ],
)
def test_only_the_difference_is_told_also_a_month_later(county, before: str, after: str, lack: str):
    data = village(county, before, after, after)

    _first, second, third = data.items["finance"]
    for ledger in (second, third):
        assert [finding.code for finding in ledger.findings] == ["balance-regrouped"] * bool(lack)
        assert remarks_on(data, [ledger]) == [f"和前面的账接不上，照前面的算，结余应{lack} 元。"] * bool(lack)
        assert is_complete(data, [ledger])
        assert not ledger.is_held_back
    assert newest_books(data)[0].left_out == ""


def test_a_new_book_beside_a_divided_one_is_not_a_difference(county):
    data = village(county, "余额;4800", ENTITIES)

    assert [(finding.place.line, finding.code) for finding in data.items["finance"][1].findings] == [
        (3, "balance-unknown")
    ]
    parts = entity_parts(list(data.summaries.values()))
    assert [dict(figures).get("期末") for _name, figures in parts] == [None, "4,800.00", "1,000.00"]


def test_accounts_may_be_merged_but_another_ledger_with_other_money_continues_none():
    closed = {("", ("银行",)): Decimal(50), ("", ("现金",)): Decimal(8)}
    main_book, other = ("", ("未分",)), ("mill", ("未分",))

    assert list(continued_books(closed, {main_book: Decimal(58)}, ["未分"])) == [([*closed], [main_book])]
    assert not list(continued_books(closed, {other: Decimal(7)}, ["未分"]))


def test_no_first_day_is_named_beside_earlier_figures(county):
    data = county.book()
    assert data.first_day("finance") > date(2024, 1, 31)

    assert no_year_before(data, "finance", Period.parse("2024-01")) == "2023年同期没有完整的账，不能比。"
