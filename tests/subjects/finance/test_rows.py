"""The empty arrears and annual rent of a contract are computed from its other cells."""

from __future__ import annotations

from decimal import Decimal

import pytest

from generator.subjects.finance.rows import Row
from tests.support.checks.small import resource_of, table_of


def number_in(column: str, cells: dict[str, int]) -> Decimal | None:
    head = " ".join(f"{name}:number" for name in cells)
    table = table_of(head, [list(map(Decimal, cells.values()))])
    return Row(resource_of(table), table, 0).number(column)


@pytest.mark.parametrize(
    ("cells", "arrears"),
    [
        ({"本年应收": 900, "已收": 200}, 700),
        ({"本年应收": 900, "已收": 0}, 900),
        ({"本年应收": 900}, None),
        ({"本年应收": 900, "已收": 200, "欠收": 0}, 0),
    ],
)
def test_arrears_are_the_rent_due_less_the_rent_received(cells: dict[str, int], arrears: int | None):
    assert number_in("欠收", cells) == arrears


@pytest.mark.parametrize(("total", "rent"), [({}, 600), ({"合同总额": 600}, None)])
def test_annual_rent_is_quantity_times_price_unless_a_total_is_stated(
    total: dict[str, int], rent: int | None
):
    assert number_in("年租金", {"数量": 3, "单价": 200, **total}) == rent
