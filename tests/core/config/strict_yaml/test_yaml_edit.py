"""A changed value leaves a file's comments and all its other lines."""

from __future__ import annotations

import pytest

from generator.core.config.strict_yaml.yaml_edit import differs_only_in, with_values
from generator.core.values.finding import SetupError


@pytest.mark.parametrize(
    ("before", "values", "after"),
    [
        ("a: 旧  # 注\n", {"a": "#1: 新"}, 'a: "#1: 新"  # 注\n'),
        ("a: {b: 𠮷, c: '1'}\n", {"a.b": "新"}, "a: {b: \"新\", c: '1'}\n"),
        ("a: # 注\n", {"a": ["甲"]}, 'a: ["甲"] # 注\n'),
        ("a: |\n  旧\n", {"a": "新"}, 'a: "新"\n'),
        ("a:\n   # 注\n   b: 1 # 又\n", {"a.b": None, "a.c": "2"}, 'a:\n   # 注\n   # 又\n   c: "2"\n'),
        ("a:\n  b: '#1' # 注\n", {"a.b": None}, "# 注\n"),
        ("a: [甲, # 注\n  乙]\n", {"a": ["乙"]}, '# 注\na: ["乙"]\n'),
        ("a:\n- 甲 # 注\n- 乙\n", {"a": ["丙", "甲", "丁"]}, 'a:\n- "丙"\n- 甲 # 注\n- "丁"\n'),
        ("a:\n  - {b: 1}\n", {"a": [{"b": "1"}, {"b": "2"}]}, 'a:\n  - {b: 1}\n  - b: "2"\n'),
    ],
)
def test_only_the_value_changes(before, values, after):
    for end, encoding in (("\n", "utf-8"), ("\r\n", "utf-8-sig")):
        old, new = (
            f"# 头\n{text}\n# 尾\nz:  1\n".replace("\n", end).encode(encoding) for text in (before, after)
        )

        assert with_values(old, values) == new


def test_a_new_key_follows_the_last():
    assert with_values(b"a:\n  b: 1", {"a.c": "2", "d.e": "3"}) == b'a:\n  b: 1\n  c: "2"\nd:\n  e: "3"\n'


@pytest.mark.parametrize("content", [b"a: [", b"{b: 1}"])
def test_a_file_that_would_not_read_back_is_refused(content):
    with pytest.raises(SetupError, match="不能自动改"):
        with_values(content, {"a": "1"})


def test_neither_another_value_nor_a_comment_passes_with_the_permitted_keys():
    others = (b"a: {b: 2, c: 1}", b"a: {b: 1, c: 2}", b"a: {b: 2, c: 1} # x", b"a: [", None)

    assert [differs_only_in(b"a: {b: 1, c: 1}", other, ["a.b"]) for other in others] == [True, *[False] * 4]
