"""The fast pass over a table never rules out a row that needs a mask."""

from __future__ import annotations

import pytest

from generator.privacy.detectors.row_prefilter import rows_to_mask


@pytest.mark.parametrize(
    ("heading", "rows"), [("微信号", [0]), ("WeChat", [0]), ("wechat_id", [0]), ("凭证号", [])]
)
def test_a_bare_id_is_looked_at_under_a_wechat_heading(heading: str, rows: list[int]):
    assert rows_to_mask({"摘要": ["修路"], heading: ["lucky_wang88"]}) == rows
