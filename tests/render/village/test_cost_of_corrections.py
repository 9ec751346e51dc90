"""Comparing and rendering a corrected ledger costs in proportion to its length."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.calls import calls_of
from tests.support.pages.drawing import draw, page_at
from tests.support.pages.public_corrections import Public

pytestmark = pytest.mark.slow

REASON = "改\n\n更正原因: 抄错了"


class Rewritten(Public):
    def __init__(self, root: Path, count: int) -> None:
        self.count = count
        super().__init__(root)

    def put(self, *_rows: str) -> None:
        self.write("清运费", 50)

    def write(self, description: str, amount: int) -> None:
        rows = "".join(
            f"2026-09-{1 + 30 * number // self.count:02},{description}{number},,{amount}\n"
            for number in range(self.count)
        )
        self.county.put("finance/2026-09.csv", f"日期,摘要,收入,支出\n2026-09-01,上月结转,900000,\n{rows}")


def test_the_cost_of_editing_every_row_grows_linearly(tmp_path: Path):
    def calls_for(count: int) -> int:
        county = Rewritten(tmp_path / str(count), count)
        for description, amount, message in (("清运费", 51, REASON), ("保洁费", 51, "改")):
            county.write(description, amount)
            county.records.commit("2026-10-11", message)
        county.publish("2026-10-11")
        # This first rendering also loads the templates, which would hide the cost of the short ledger.
        assert page_at(draw(county.book()), "finance/2026-09/").content.count("抄错了") >= count
        return calls_of(lambda: draw(county.book()))

    assert calls_for(100) <= 11 * calls_for(10)
