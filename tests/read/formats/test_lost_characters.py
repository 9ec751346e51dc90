"""Lost characters: a name with a hole is known from a question that somebody asks."""

from __future__ import annotations

import re

import pytest

from generator.read.formats.cells.damaged_text import TRACE, has_lost_characters, is_garbled


@pytest.mark.parametrize(
    "text",
    [
        "田?",
        "罗?",
        "?国强",
        "张?明",
        "??",
        "付李?春水管款",
        "田?（户主）",
        "付水管款给田?",
        "锟斤拷",
        "青石\ufffd",
        "\ue5e5",
        "青石村".encode().decode("gbk", "replace"),
        *(
            "序号".encode().decode("gbk"),
            "序号".encode().decode("latin-1"),
            "序号".encode("gbk").decode("latin-1"),
        ),
    ],
)
def test_a_lost_character_is_known(text: str):
    assert has_lost_characters(text)
    assert re.search(TRACE, text, re.MULTILINE)


@pytest.mark.parametrize(
    "text",
    [
        "",
        "水费什么时候交?",
        "交了吗?答：交了",
        "这笔钱对不对?",
        "这条路修好了?",
        "路修好没有?",
        "http://a.cn/?b=1",
        "A?",
        "王鑫",
        "李喆",
        "鐘鼓樓",
        "彝族：ꆈꌠ",
        "ئۇيغۇر",
        "café",
        "3½ m²",
        "学校",
        "CAFÉ’s",
        "“A” grade",
    ],
)
def test_a_question_and_a_rare_character_are_no_loss(text: str):
    assert not has_lost_characters(text)
    assert not is_garbled(text)


@pytest.mark.parametrize(
    ("text", "actual", "taken_for"),
    [
        ("Children’s day", "utf-8", "gb18030"),
        ("水A", "utf-8", "gb18030"),
        ("Café", "utf-8", "cp1252"),
        ("垃圾清運", "cp950", "cp1252"),
    ],
)
def test_a_text_in_the_wrong_encoding_is_garbled(text: str, actual: str, taken_for: str):
    garbled = text.encode(actual).decode(taken_for)

    assert is_garbled(garbled)
    assert re.search(TRACE, garbled, re.MULTILINE)
