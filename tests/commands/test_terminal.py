"""What a person sees on a real terminal."""

from __future__ import annotations

import os
import pty
import subprocess
from contextlib import suppress
from pathlib import Path

import click
import pytest

from generator.commands.terminal import say
from tests.support.cli import cunwu
from tests.support.manual.blocks import Reader

LEDGER = "content/qingxi/qingshi/finance/2026-10.csv"
ROWS = "日期,摘要,类别,收入,支出\n2026-10-01,上月结转,,52000,\n2026-10-20,修水渠,维修养护,,{}\n"
COMMIT = "git -c user.name=a -c user.email=a@example.invalid commit --quiet --message 账"


@pytest.fixture
def root(empty_county: Path) -> Path:
    (empty_county / LEDGER).parent.mkdir()
    (empty_county / LEDGER).write_text(ROWS.format(3200), "utf-8")
    assert cunwu("privacy", "install-hook", cwd=empty_county).returncode == 0
    return empty_county


def on_terminal(root: Path, script: str) -> str:
    leader, follower = pty.openpty()
    variables = Reader(root.parent).environment | {"TERM": "xterm", "CI": "", "NO_COLOR": ""}
    output = b""
    with subprocess.Popen(["sh", "-ec", script], cwd=root, env=variables, stdout=follower, stderr=follower):
        os.close(follower)
        with suppress(OSError):  # Linux ends a terminal with an error
            while part := os.read(leader, 4096):
                output += part
    os.close(leader)
    return output.decode()


def screen(output: str) -> list[str]:
    """Return the lines that stay."""
    return list(filter(None, (click.unstyle(line.rpartition("\r")[2]) for line in output.split("\r\n"))))


@pytest.mark.soak
def test_publishing_a_sound_file_prints_at_most_six_lines_and_ends_with_its_page(root: Path):
    assert len(screen(on_terminal(root, f"git add --all; {COMMIT}"))) == 1  # the record's reading
    output = on_terminal(root, "sh ci/publish.sh ../www")

    lines, page = screen(output), "../www/current/qingshi/finance/2026-10/index.html"
    assert len(lines) <= 6
    assert lines[-1].endswith(page)
    assert (root / page).is_file()
    assert "] 1/2" in output
    assert [words for words in ("校验值", "cunwu-status", "查了") if words in output] == []
    assert "校验值" in cunwu("verify", "--verbose", cwd=root).stdout


@pytest.mark.soak
def test_a_hook_quotes_the_staged_line_once(root: Path):
    (root / LEDGER).write_text(ROWS.format("三千"), "utf-8")

    lines = screen(on_terminal(root, f"git add --all; echo later >{LEDGER}; {COMMIT}"))

    assert len(lines) == 5
    assert lines[2] == "     3 | 2026-10-20,修水渠,维修养护,,三千"


@pytest.mark.soak
def test_an_error_is_red_unless_no_color_is_set(root: Path):
    (root / LEDGER).write_text(ROWS.format("三千"), "utf-8")

    coloured, plain = (on_terminal(root, f"NO_COLOR={value} cunwu check {LEDGER}") for value in ("", "1"))

    assert "\x1b[31m" in coloured
    assert "\x1b[0m" not in plain
    assert screen(coloured) == screen(plain)


def test_control_characters_are_spelt_out(capsys: pytest.CaptureFixture[str]):
    say("a\x1b]0;b\x07\rc")

    assert capsys.readouterr().out == "a\\u001b]0;b\\u0007\\u000dc\n"
