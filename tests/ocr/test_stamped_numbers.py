"""A number of which a stamp hides or spoils a part is left to a person, never passed without a word."""

from __future__ import annotations

import pytest

from generator.ocr.text_lines import Box, TextLine
from generator.privacy.extractors.picture_text import holds_doubtful_number


def line(text: str, sure: float = 0.99, *, is_red: bool = False) -> TextLine:
    marks = tuple(20.0 * place for place in range(len(text)))
    return TextLine(text, Box(0, 0, 600, 40), marks, (sure,) * len(text), is_red=is_red)


@pytest.mark.parametrize("text", ["联系电话：13912678", "身份证号 5001011980123", "卡号：622202123456"])
def test_a_labelled_number_that_lacks_digits_is_doubtful(text: str):
    assert holds_doubtful_number(line(text))


@pytest.mark.parametrize("text", ["联系电话：58412604", "电话 1391234****", "发票号码 13912678"])
def test_a_landline_a_masked_number_and_a_serial_are_not(text: str):
    assert not holds_doubtful_number(line(text))


def test_red_digits_are_doubtful_only_where_they_are_read_badly():
    assert holds_doubtful_number(line("9q1921334", 0.7, is_red=True))
    assert not holds_doubtful_number(line("5001011234567", is_red=True))
