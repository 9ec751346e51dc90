"""The help lists verbs by who uses them, and click's own words are Chinese."""

from __future__ import annotations

import ast
import re
from pathlib import Path

import click
import pytest
from rich.cells import cell_len

from generator.cli import VERBS
from generator.commands.click_messages import MESSAGES
from tests.support.cli import cunwu, started, use_locale

_ENGLISH = re.compile(
    r"\b(Usage|Options|Commands|Error|Try|Show|Missing|Invalid|No such|default|not|is|mean)\b"
)


def test_the_help_lists_every_verb_once_under_its_users():
    sections = dict(section.split(":\n") for section in cunwu("--help").stdout.split("\n\n")[3:-1])
    verbs = {users: re.findall(r"(?m)^  (\S+)", lines) for users, lines in sections.items()}

    assert "import" in verbs["报账员、审核人"]
    assert "verify" in verbs["审计、纪检、研究者"]
    assert [verb for group in verbs.values() for verb in group] == list(VERBS)


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ("chek", "没有 'chek' 这个命令。 是不是 'check'？"),
        ("zzz", "没有 'zzz' 这个命令。\n"),
        ("build --hole", "是不是"),
        ("publish", "缺少参数"),
        ("comment README.md", "缺少选项"),
        ("build --workers", "后面要写一个值"),
        ("build --workers 两个", "不是这里能用的数"),
        ("serve --port 70000", "不在范围"),
        ("check --format pdf", "之中"),
        ("build --root 没有的", "不存在"),
        ("build 多余", "多写了一个参数"),
    ],
)
def test_a_wrong_command_is_answered_in_chinese(words: str, expected: str):
    done = cunwu(*words.split())

    assert done.returncode == 2
    assert expected in done.stderr
    assert _ENGLISH.findall(done.stderr) == []


@pytest.mark.parametrize("language", ["en", "zh-Hans"])
@pytest.mark.parametrize("columns", [60, 100])
@pytest.mark.parametrize("words", ["", "import", "privacy", "privacy purge"])
def test_the_help_fits_the_terminal(monkeypatch, language: str, columns: int, words: str):
    monkeypatch.setenv("COLUMNS", str(columns))

    lines = cunwu("--lang", language, *words.split(), "--help").stdout.splitlines()

    assert columns - 20 < max(map(cell_len, lines)) < columns


@pytest.mark.parametrize("language", ["en", "zh-Hans"])
def test_wrapping_loses_no_character(monkeypatch, language: str):
    texts = set()
    for columns in ("40", "200"):
        monkeypatch.setenv("COLUMNS", columns)
        texts.add("".join(cunwu("--lang", language, "bank", "--help").stdout.split()))

    [text] = texts
    assert text.count("...") == 1, "only the usage line has an ellipsis"


def test_the_quick_english_help_is_that_of_the_whole_catalogue(tmp_path: Path, monkeypatch):
    use_locale(monkeypatch, "C")

    assert started("--help", cwd=tmp_path).stdout == cunwu("--lang", "en", "--help").stdout


def test_click_still_has_every_message_that_is_translated():
    trees = [ast.parse(path.read_bytes()) for path in Path(click.__file__).parent.glob("*.py")]
    texts = {node.value for tree in trees for node in ast.walk(tree) if isinstance(node, ast.Constant)}

    assert set(MESSAGES) - texts == set()
