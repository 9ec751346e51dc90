"""Sums and feet: which totals are right, and which foot speaks for a table."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest

from generator._compat.former_totals import RunningTotals
from generator._internal.formats.cells.grid import Grid, text_cell
from generator._internal.model.item import Field
from generator._internal.tables.heading.footers import Footer
from generator._internal.workbooks.open_file import unscrambled

FIELDS = {
    "收入": Field("收入", "number", {}, role="income"),
    "结余": Field("结余", "number", {}, role="balance"),
    "单价": Field("单价", "number", {}),
}


def sums() -> RunningTotals:
    """Return the sums of 10 and 20, a subtotal, and 5."""
    found = RunningTotals(FIELDS)
    for amount, balance in ((10, 10), (20, 30)):
        found.add({"收入": Decimal(amount), "结余": Decimal(balance)}, ())
    found.compare("小计", {})
    found.add({"收入": Decimal(5), "结余": Decimal(35)}, ())
    return found


@pytest.mark.parametrize(
    ("word", "column", "stated", "counted"),
    [
        ("小计", "收入", 5, None),
        ("合计", "收入", 35, None),
        ("合计", "收入", 36, 5),
        ("合计", "结余", 35, None),
        ("合计", "结余", 30, 35),
        ("合计", "单价", 99, None),  # prices are not added up
    ],
)
def test_a_total_is_right_for_its_section_or_for_the_table(
    word: str, column: str, stated: int, counted: int | None
):
    found, is_checked = sums().compare(word, {column: Decimal(stated)})

    assert is_checked
    assert [(wrong.column, wrong.counted) for wrong in found] == (
        [] if counted is None else [(column, counted)]
    )


def test_a_total_of_earlier_pages_is_carried_on():
    page = RunningTotals(FIELDS)

    assert page.compare("承前页", {"收入": Decimal(100)}) == ([], False)
    page.add({"收入": Decimal(10)}, ())
    assert page.compare("合计", {"收入": Decimal(110)}) == ([], True)


def test_a_foot_speaks_before_another_and_leaves_it_what_it_does_not_say():
    own = Footer("会计", "", None, date(2026, 4, 1), None, "村口")
    other = Footer("出纳", "监委会主任", date(2026, 4, 2), date(2026, 5, 1), date(2026, 5, 9), "祠堂")

    assert own.over(other) == Footer(
        "会计", "监委会主任", date(2026, 4, 2), date(2026, 4, 1), date(2026, 5, 9), "村口"
    )


def test_a_sheet_is_put_right_only_where_most_of_it_is_scrambled():
    def sheet(*texts: str) -> tuple[Grid, ...]:
        return (Grid("Sheet1", [[text_cell(text) for text in texts]]),)

    wrong = "水费支出".encode("gb18030").decode("latin-1")
    found = unscrambled(sheet(wrong, "abc", "12"))

    assert found is not None
    assert [cell.text for cell in found[0].rows[0]] == ["水费支出", "abc", "12"]
    assert unscrambled(sheet(wrong, "电费", "abc")) is None
    assert unscrambled(sheet("abc", "12")) is None
