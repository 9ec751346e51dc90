"""Quoting: what an imported list of persons has in its first row may be a name."""

from __future__ import annotations

import pytest

from generator.read.formats.cells.quoting import is_heading
from tests.support.readers.fields import field_of, schema_of

LIST = schema_of(field_of("string", {}, name="户主"))


@pytest.mark.parametrize(
    "text", ["田某甲", "- 田某甲", "田  某  甲", "12.田某甲", "阿某某·买某某", "阿某某•买某某"]
)
def test_a_name_is_no_heading_whatever_marks_lengthen_it(text: str):
    assert not is_heading(text, LIST)


@pytest.mark.parametrize("text", ["户主签字", "金额·元", "是否建档立卡"])
def test_a_heading_is_known_by_its_words_or_its_length(text: str):
    assert is_heading(text, LIST)
