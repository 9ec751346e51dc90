"""Lost characters: a name with a hole is known from a question that somebody asks."""

from __future__ import annotations

import re

import pytest

from generator.read.formats.cells.damaged_text import TRACE, has_lost_characters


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
    ],
)
def test_a_question_and_a_rare_character_are_no_loss(text: str):
    assert not has_lost_characters(text)
