"""The village, item and month that the clerk chose, on a line of the board or in answer to a question."""

from __future__ import annotations

import re

import pytest

from tests.support.desk.clerks import (
    EXPENSE,
    INCOME,
    OPENING,
    TARGET,
    TITLE,
    Clerk,
    Page,
    ledger,
    work_of,
)

pytestmark = pytest.mark.slow

OCTOBER = {"line.village": "qingshi", "line.item": "finance", "line.period": "2026-10"}
OLD_TITLE = TITLE.replace("10月", "9月")


def dated(month: str, title: str) -> bytes:
    """Return October's ledger with ``month`` in place of each date's year and month."""
    return ledger(
        *(re.sub(r"2026-10-0(.)", rf"{month}\g<1>日", row) for row in (OPENING, INCOME, EXPENSE)), title=title
    )


def sound_tables(clerk: Clerk, page: Page) -> list[str]:
    upload = clerk.context.uploads.load(work_of(page).rpartition("/")[2])
    return [table.target.display_path for table in clerk.context.read(upload).tables]


def test_a_sheet_that_names_its_item_and_month_keeps_them(clerk):
    line = OCTOBER | {"line.item": "subsidy", "line.period": "2026Q3"}

    assert sound_tables(clerk, clerk.put_in("账.csv", ledger(), **line)) == [TARGET]


def test_entries_of_another_month_are_not_filed_under_the_line(clerk):
    page = clerk.put_in("账.csv", dated("11月", "11月份账"), **OCTOBER)

    assert sound_tables(clerk, page) == []


@pytest.mark.parametrize("month", ["", "2026年9月"], ids=["days alone", "the title's month"])
def test_the_answer_overrules_no_title_unless_the_dates_agree_with_it(clerk, month):
    page = clerk.put_in("账.csv", dated(month, OLD_TITLE), period="2026年10月")

    assert sound_tables(clerk, page) == []
