"""Git's errors are read by patterns, so git must speak English to us on any desktop."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.system.run_program import run_program


def test_git_answers_in_english_on_a_chinese_desktop(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setenv("LANGUAGE", "zh_CN:zh")

    done = run_program(("git", "--git-dir", str(tmp_path), "status"))

    assert b"not a git repository" in done.stderr
