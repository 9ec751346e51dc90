"""A record that exceeds a size limit goes unscanned only where it is refused."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.privacy.allowlist import Allowlist, AllowlistEntry
from generator.privacy.scan.scan_git import scan_range, scan_staged
from generator.read.formats.cells.text_file import ROW_LIMIT
from generator.read.formats.exceeded_limits import exceeds_limits
from tests.support.cli import cunwu
from tests.support.git.repositories import Repo
from tests.support.privacy.planted import number
from tests.support.publish.shown_county import VILLAGE, ShownCounty

pytestmark = pytest.mark.slow

LEDGER = f"{VILLAGE}/finance/2026-09.csv"
TABLE = "日期,摘要,收入,支出\n" + "\n" * ROW_LIMIT + f"2026-09-08,身份证号 {number(1)},300,\n"
LAST_LINE = ROW_LIMIT + 2


def staged(folder: Path, file: str) -> Repo:
    repo = Repo(folder)
    repo.write("site_config/county.yaml", "content: content\n")
    repo.write("schemas/finance.yaml", "fields: []\n")
    repo.commit()
    repo.write(file, TABLE)
    repo.git("add", "--all")
    return repo


@pytest.mark.parametrize(
    ("row", "end", "is_long"),
    [("a,b\n", "", False), ("a,b\r", "a,b", True), ("a;b\n", ";\n\n", False), ('"a\nb",c\n', "", False)],
)
def test_only_a_filled_row_beyond_the_limit_is_too_many(row: str, end: str, is_long: bool) -> None:
    assert exceeds_limits("a.CSV", (row * ROW_LIMIT + end).encode("utf-16")) == is_long


def test_a_commit_is_refused_even_if_unreadable_files_are_allowed(tmp_path: Path) -> None:
    allowlist = Allowlist((AllowlistEntry("content/**", "unreadable", "扫描件", "管理员"),))

    leaks = allowlist.keep(scan_staged(staged(tmp_path, LEDGER).root), date(2026, 10, 1))

    assert [(leak.file, leak.is_error, leak.where) for leak in leaks] == [(LEDGER, True, "over-limit")]


def test_a_staged_table_that_is_not_a_record_is_scanned_to_its_end(tmp_path: Path) -> None:
    leaks = scan_staged(staged(tmp_path, "docs/survey.csv").root)

    assert [leak.line for leak in leaks if leak.kind != "unread-file"] == [LAST_LINE]


def test_a_table_that_is_already_committed_is_scanned_to_its_end(tmp_path: Path) -> None:
    repo = staged(tmp_path, LEDGER)
    repo.git("commit", "--quiet", "--message", "记录")

    assert [leak.line for leak in scan_range(repo.root, "HEAD~1..HEAD", is_push=True)] == [LAST_LINE]


def test_a_stored_table_may_be_moved_and_is_scanned_to_its_end(tmp_path: Path) -> None:
    repo = staged(tmp_path, LEDGER)
    repo.git("commit", "--quiet", "--message", "记录")
    repo.git("mv", LEDGER, LEDGER.replace("2026-09", "2026-10"))

    assert [leak.line for leak in scan_staged(repo.root)] == [LAST_LINE]


def test_a_long_note_is_scanned_to_its_end(tmp_path: Path) -> None:
    leaks = scan_staged(staged(tmp_path, f"{VILLAGE}/notes.md").root)

    assert [leak.line for leak in leaks] == [LAST_LINE]


def test_check_fails_and_reports_that_the_table_was_not_scanned(tmp_path: Path) -> None:
    county = ShownCounty(tmp_path)
    county.begin()
    county.write(LEDGER, TABLE)

    checked = cunwu("check", cwd=county.root)

    assert checked.returncode == 1
    assert "[rows-too-many]" in checked.stdout
    assert "[private-unreadable]" in checked.stdout
