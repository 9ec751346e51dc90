"""Disk problems: what cannot be written is told in one sentence, and what was there stays."""

from __future__ import annotations

import os
import resource
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.counties import county_at

VERBS = {
    "a report": ("owners", "--output", "CODEOWNERS"),
    "a village": ("new-village", "dong", "bei", "北村", "999901209000"),
}


@pytest.mark.slow
@pytest.mark.parametrize("words", VERBS.values(), ids=VERBS)
def test_a_full_disk_is_one_message_and_leaves_what_was_there(tmp_path: Path, words: tuple[str, ...]):
    root = county_at(tmp_path)
    (root / "CODEOWNERS").write_text("* @admin\n", encoding="utf-8")
    before = sorted(root.rglob("*"))

    done = subprocess.run(
        [sys.executable, "-m", "generator.cli", *words],
        cwd=root,
        env=os.environ | {"PYTHONPATH": str(Path(__file__).parents[2])},
        capture_output=True,
        text=True,
        check=False,
        # No file may grow beyond a few bytes: what is written fails as on a disk without room.
        preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (5, 5)),
    )

    assert done.returncode == 3, done.stderr
    assert done.stderr.startswith("磁盘满了")
    assert [path for path in root.rglob("*") if path not in before and path.is_file()] == []
    assert (root / "CODEOWNERS").read_text(encoding="utf-8") == "* @admin\n"
