"""Wrapping: figures, dates and remarks that no line ends in."""

from __future__ import annotations

import re

import pytest
from markupsafe import Markup

from generator.render.templating.escaping import figure_rows, no_break, small_suffix


@pytest.mark.parametrize(
    ("text", "kept"),
    [
        ("收入 12.1 万元，花了 8,589.80 元。", ["12.1 万元", "8,589.80 元"]),
        ("比上期多 2.0 万亿元", ["2.0 万亿元"]),
        ("2026年3月5日至3月20日张贴", ["2026年3月5日", "3月20日"]),
        ("截至2026年3月，第 4 笔，共 41 户（人）", ["2026年3月", "4 笔", "41 户"]),
        ("-1,234.56 元", ["-1,234.56 元"]),
        ("合同 2024-03、记-001、1200", []),
    ],
)
def test_a_figure_stays_with_its_unit_and_a_date_in_one_piece(text: str, kept: list[str]):
    assert re.findall('<span class="whole">(.*?)</span>', no_break(text)) == kept
    assert re.sub("</?span[^>]*>", "", no_break(text)) == text


@pytest.mark.parametrize(
    ("text", "figures"),
    [
        ("应收 9,600 元，已收 0 元。", [" 9,600 元", " 0 元"]),
        ("到期日是2031年10月31日。", ["2031年10月31日"]),
        ("还有 1,800 元没有收到。", []),
        ("备注：先付 300 元。", []),
    ],
)
def test_further_figures_stand_in_rows_and_lose_no_word(text: str, figures: list[str]):
    assert re.findall("<b>(.*?)</b>", figure_rows(text)) == figures
    assert figure_rows(text).striptags() == text


def test_words_of_others_stay_words():
    assert no_break("<b>1 元</b>") == '&lt;b&gt;<span class="whole">1 元</span>&lt;/b&gt;'
    assert small_suffix("<b>（1）") == "&lt;b&gt;<small>（1）</small>"


def test_a_text_is_escaped_though_html_that_reads_the_same_was_wrapped_before():
    text = "<i>2 元</i>"

    assert no_break(Markup(text)) == '<i><span class="whole">2 元</span></i>'
    assert no_break(text) == '&lt;i&gt;<span class="whole">2 元</span>&lt;/i&gt;'


def test_only_the_remark_at_the_end_is_set_aside():
    assert small_suffix("（甲）本期结余（9月30日）") == "（甲）本期结余<small>（9月30日）</small>"
    assert small_suffix("＋ 本期收入") == "＋ 本期收入"


def test_figures_that_share_a_time_stay_in_one_sentence():
    assert "<b>" not in figure_rows("2026年1至9月，到账 139,000 元，用了 130,055.91 元。")
