"""The text that was recognised in a picture comes back unchanged from the cache."""

from __future__ import annotations

import json

import pytest

from generator.ocr.text_lines import Box, Code, PictureText, TextLine, picture_text_facts, picture_text_from

STAMP = TextLine("收讫", Box(0, 0, 40, 20), (10.0, 30.0), (0.9, 0.8), is_red=True)
MARGIN = TextLine("存根", Box(50, 0, 70, 40), (10.0, 30.0), (0.7, 0.6), stands=True)
BARCODE = Code("A17", ((0, 50), (60, 50), (60, 70), (0, 70)), is_linear=True)


@pytest.mark.parametrize("codes", [(BARCODE,), (), None])
def test_a_reading_is_the_same_after_it_was_stored_as_json(codes: tuple[Code, ...] | None):
    text = PictureText(
        (STAMP,),
        width=100,
        height=80,
        quarters=1,
        slant=0.02,
        straight=(82, 102),
        spaced=(MARGIN,),
        turned=(PictureText((MARGIN,), width=100, height=80, quarters=2),),
        codes=codes,
    )

    stored = json.dumps(picture_text_facts(text))

    assert picture_text_from(json.loads(stored)) == text
