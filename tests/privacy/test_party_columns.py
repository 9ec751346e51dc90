"""A ledger's column of people is found and named, and a column of places is not taken for one."""

from __future__ import annotations

import pytest

from generator._internal.privacy.scan.party_columns import column_of_names


@pytest.mark.parametrize(
    ("heading", "cells", "refused"),
    [
        ("所在", ["马家沟", "高桥", "金山", "李庄"], ""),
        ("地点", ["金山"], ""),
        ("所在", ["马家沟", "杨秀芝"], "所在"),
        ("对象", ["示范建材公司", "示范水泥厂", "杨秀芝"], "对象"),
        ("", ["杨秀芝"], "C"),
    ],
)
def test_a_column_is_judged_by_all_its_cells(heading: str, cells: list[str], refused: str):
    rows = [["摘要", "支出", heading], *(["修路", "300", cell] for cell in cells)]

    assert column_of_names(rows, {"摘要", "支出"}.__contains__) == refused
