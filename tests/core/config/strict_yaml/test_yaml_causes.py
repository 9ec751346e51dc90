"""Causes: what a clerk typed otherwise than YAML wants is told at its own line, or read as it was meant."""

from __future__ import annotations

import pytest

from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.core.config.strict_yaml.yaml_result import YamlProblem

KEYS = {"标题", "日期", "发布", "正文", "条款", "条", "内容"}


def places(problems: tuple[YamlProblem, ...]) -> list[tuple[int, str]]:
    return [(problem.line, problem.code) for problem in problems]


@pytest.mark.parametrize(
    ("text", "causes"),
    [
        ("标题: 停水\n发布：村委会\n正文: 明天停水\n", [(2, "yaml-colon")]),
        (
            "标题：停水\n发布：村委会\n正文：明天停水",
            [(1, "yaml-colon"), (2, "yaml-colon"), (3, "yaml-colon")],
        ),
        ("标题: 停水\n日期:2026-10-18\n正文: 明天\n", [(2, "yaml-colon")]),
        ("标题: 停水\n日期:\u30002026-10-18\n正文: 明天\n", [(2, "yaml-colon")]),
        ("标题: 停水\r\n日期：2026-10-18\r\n正文: 明天\r\n", [(2, "yaml-colon")]),
        ("标题: 停水\r日期：2026-10-18\r正文: 明天\r", [(2, "yaml-colon")]),
        ("条款:\n  -条: 1\n   标题: 甲\n  -条: 2\n   标题: 乙\n", [(2, "yaml-dash"), (4, "yaml-dash")]),
        ("条款:\n  - 条: 1\n    标题: 甲\n  － 条: 2\n    标题: 乙\n", [(4, "yaml-dash")]),
        ("条款:\n\t- 条: 1\n", [(2, "yaml-indent")]),
        ("条款:\n  - 条: 1\n\u3000\u3000标题: 甲\n    内容: 乙\n", [(3, "yaml-indent")]),
        ("正文: |\n    第一段\n  第二段\n日期: 1\n", [(3, "yaml-indent")]),
        ("正文: |\n  第一段\n时间：明天\n日期: 1\n", [(3, "yaml-indent")]),
        (" 标题: 停水\n日期: 1\n正文: 明天\n", [(1, "yaml-indent")]),
        ("标题: 停水\n正文: 时间: 明天上午\n", [(2, "yaml-quotes")]),
        ("标题: “停水”\n发布：村\n正文: 时间: 明天\n", [(2, "yaml-colon"), (3, "yaml-quotes")]),
        ('标题: "停水"通知\n正文: 明天\n', [(1, "yaml-quotes")]),
        ('标题: "停水通知\n日期: 2026\n正文: 明天\n', [(1, "yaml-quotes")]),
        ("条款:\n  - {条: 1, 标题: 甲\n正文: 明天\n", [(2, "yaml-syntax")]),
        ('finance:\n  - headings: ["Day", "Net"\n    dates: day-first\n', [(2, "yaml-syntax")]),
        ('finance:\n  - headings: ["Day", "Net [CNY]"\n    dates: day-first\n', [(2, "yaml-syntax")]),
        ("标题: [重要] 停水\n正文: 明天\n", [(1, "yaml-quotes")]),
        ("标题: *重要* 停水\n正文: 明天\n", [(1, "yaml-quotes")]),
        ('条款: [{条: "1"，标题: 甲}]\n', [(1, "yaml-comma")]),
        ("标题: 停水\n正文: |\n  一\n---\n  二\n", [(4, "yaml-documents")]),
        ("标题: 停水\n...\n正文: 明天\n", [(2, "yaml-documents")]),
        ("标题: 停水\n正文: 今天\n  检修 #2 水泵\n  请备水\n", [(3, "yaml-quotes")]),
        ("标题: 停水\n\ufeff正文: 明天\n", [(2, "cell-unseen")]),
    ],
)
def test_each_slip_of_the_hand_is_named_at_its_own_line(text: str, causes: list[tuple[int, str]]):
    assert places(read_yaml(text, KEYS).problems) == causes


@pytest.mark.parametrize(
    ("text", "doubts"),
    [
        ("正文: 检修 #2 水泵，请备水\n", [(1, "yaml-comment")]),
        ("正文: 检修 # 2 水泵\n", [(1, "yaml-comment")]),
        ("正文: #2 水泵停用\n", [(1, "yaml-comment")]),
        ('正文: "检修" #2 水泵\n', [(1, "yaml-comment")]),
        ('正文: "检修" # 必填，例如 检修\n', []),
        ("正文: |\n  检修\n#2 水泵\n", [(3, "yaml-comment")]),
        ("正文: 第一段\n  第二段\n", [(1, "yaml-folded")]),
        ("标题: 停水\n正文: >\n  第一段\n  第二段\n\n  第三段\n", [(2, "yaml-folded")]),
        ("正文: '检修 #2 水泵'  # 已核\n", []),
        ("正文: |\n  检修\n  #2 水泵\n", []),
        ("# 通知\n正文: 一#二\n", []),
        ("日期: 2026-10-18 # 已核\n", []),
    ],
)
def test_text_that_would_be_lost_or_run_together_is_reported(text: str, doubts: list[tuple[int, str]]):
    document = read_yaml(text)

    assert places(document.doubts) == doubts
    assert not document.problems


def test_an_invisible_character_is_no_part_of_a_name():
    assert read_yaml("标题\u200b: 停水\n日期\u3000: 1\n").value == {"标题": "停水", "日期": "1"}


def test_a_large_text_that_is_no_yaml_is_refused_quickly():
    problems = read_yaml("甲：乙\n" * 50_000).problems

    assert places(problems) == [(1, "yaml-syntax")]
