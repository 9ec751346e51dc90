"""cunwu export: a county's records as files for analysis, from the command line."""

from __future__ import annotations

import shutil
import sqlite3
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.counties import ROOT, county_at, lean
from tests.support.sample import lean_sample

pytestmark = pytest.mark.slow


def test_a_database_is_written_and_what_is_not_in_it_is_reported(tmp_path: Path):
    root = lean_sample(tmp_path / "county", "notice", villages=())

    done = cunwu("export", tmp_path / "out", cwd=root)

    assert done.returncode == 0, done.stderr
    assert "已导出 9 个村（含乡镇、县）" in done.stdout
    assert "补贴、救助等名单不在其中" in done.stdout
    with sqlite3.connect(tmp_path / "out" / "county.sqlite") as database:
        assert database.execute("SELECT count(*) FROM villages").fetchone() == (9,)


def test_a_clone_without_the_lists_is_exported_and_built_but_not_published(tmp_path: Path):
    root = lean(county_at(tmp_path / "county"))
    shutil.copy(ROOT / "mkdocs.yml", root)
    shutil.rmtree(root / "content_private")

    commands = (("export", tmp_path / "out"), ("build",), ("publish", tmp_path / "public"))

    assert [cunwu(*words, "--root", root).returncode for words in commands] == [0, 0, 3]
