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
    assert "已导出 11 个村（含乡镇、县）" in done.stdout
    assert "补贴、救助等名单不在其中" in done.stdout
    with sqlite3.connect(tmp_path / "out" / "county.sqlite") as database:
        assert database.execute("SELECT count(*) FROM villages").fetchone() == (11,)


@pytest.mark.soak
def test_a_clone_without_the_lists_of_persons_is_read_and_says_so_once(tmp_path: Path):
    root = lean(county_at(tmp_path / "county"))
    shutil.copy(ROOT / "mkdocs.yml", root)
    shutil.rmtree(root / "content_private", ignore_errors=True)
    notice = "这里没有名单的仓库，不查名单"

    for verb in (("check",), ("export", tmp_path / "out"), ("build",)):
        done = cunwu(*verb, "--root", root)
        assert (done.returncode, done.stderr.count(notice)) == (0, 1), done.stderr
        assert "Traceback" not in done.stderr
    assert cunwu("verify", root / "site", "--root", root).stdout.count(notice) == 1
    # Who puts out a site must have them.
    assert cunwu("publish", tmp_path / "public", "--root", root).returncode == 3
