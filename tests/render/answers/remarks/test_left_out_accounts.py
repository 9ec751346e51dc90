"""A balance says which accounts it does not count, however long ago they were left out."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.render.portal.township_page import newest_books
from generator.render.village.calendar_page import calendar_view
from tests.support.pages.corrections import LINE, words
from tests.support.pages.drawing import SmallCounty, draw, ledger, page_at

BANK, CASH = "1,上月结转,村集体,银行,上月结转,,,35000.00", "2,上月结转,村集体,现金,上月结转,,,2000.00"
PAID_IN = "2,存现,村集体,银行,内部转账,2000.00,,37000.00"


@pytest.mark.parametrize(
    ("later", "left_out"),
    [([PAID_IN], "2000.00"), ([CASH.replace("村集体", "村委会")], "")],
    ids=["gone", "renamed"],
)
def test_cash_that_was_last_seen_two_months_ago_is_named_beside_every_balance(
    tmp_path: Path, later: list[str], left_out: str
):
    county = SmallCounty(tmp_path)
    for month, rows in (("07", [CASH]), ("08", later)):
        county.put(f"finance/2026-{month}.csv", ledger(BANK, *rows).replace("-09-", f"-{month}-"))
    county.put(
        "finance/2026-09.csv", ledger("5,付电费,村集体,银行,水电费,,10.00,", *([] if left_out else later))
    )
    book = county.book()
    site = draw(book)

    for url in ("", "finance/2026-09/", "year/"):
        assert ("2026年7月还有" in words(page_at(site, url).content).replace(" ", "")) == bool(left_out), url
    assert newest_books(book)[0].left_out == left_out


def test_a_running_month_that_is_declared_nil_is_not_due_as_well(tmp_path: Path):
    county = SmallCounty(tmp_path)
    county.put("finance/2026-09.csv", ledger(BANK))
    county.register(LINE, LINE.replace("2026-09,1,公开", "2026-10,1,本期无"))

    coming = [line.title for line in calendar_view(county.book(date(2026, 10, 28))).coming]

    assert ["2026年10月 财务收支" in coming, "2026年11月 财务收支" in coming] == [False, True]
