"""A table or document beyond its limit is refused unopened, is never called clean, and closes no village."""

from __future__ import annotations

import tracemalloc
from collections.abc import Callable, Iterable
from pathlib import Path

import pytest

from generator.core.config.config_reader import section_of
from generator.core.values.finding import SetupError
from generator.privacy.leaks import Leak
from generator.privacy.scan.scan_folder import scan_path
from generator.privacy.scan.scan_git import scan_history, scan_range, scan_staged
from generator.read.folders.oversized_files import read_or_published
from generator.read.folders.source_file import SourceFile
from tests.support.cli import cunwu
from tests.support.git.repositories import Repo
from tests.support.privacy.planted import number
from tests.support.publish.shown_county import LEDGER, VILLAGE, ShownCounty

pytestmark = pytest.mark.slow

MEGABYTE = 1 << 20
ROW, CLAUSE = "2026-08-08,收摊位费,300.50,\n", "  - 爱护公物。\n"
RULES = "名称: 村规民约\n通过日期: 2026-08-25\n条款:\n"


def beyond(megabytes: int, head: str, line: str) -> str:
    return head + line * (megabytes * MEGABYTE // len(line.encode()) + 1)


def committed(scan: Callable[[Path], Iterable[Leak]]) -> Callable[[Repo], Iterable[Leak]]:
    def run(repo: Repo) -> Iterable[Leak]:
        repo.git("commit", "--quiet", "--message", "记录")
        return scan(repo.root)

    return run


SCANS = {
    "folder": lambda repo: scan_path(repo.root),
    "commit": lambda repo: scan_staged(repo.root),
    "push": committed(lambda root: scan_range(root, "HEAD~1..HEAD", is_push=True)),
    "history": committed(scan_history),
}


@pytest.mark.parametrize("scan", SCANS)
def test_the_guard_refuses_it_unopened_and_reads_the_next_file(tmp_path: Path, scan: str):
    repo = Repo(tmp_path)
    repo.commit(**{"start.txt": "开始"})
    repo.write("a.csv", beyond(32, "日期,摘要,收入,支出\n", ROW))
    repo.write("b.YML", beyond(2, RULES, CLAUSE))
    repo.write("c.txt", f"身份证号 {number(1)}")
    repo.git("add", "--all")

    tracemalloc.start()
    try:
        leaks = list(SCANS[scan](repo))
        _now, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()

    assert [(leak.file, leak.is_error, "too-large" in (leak.where or "")) for leak in leaks] == [
        ("a.csv", True, True),
        ("b.YML", True, True),
        ("c.txt", True, False),
    ]
    assert peak < 16 * MEGABYTE


def test_settings_beyond_the_limit_are_one_error():
    with pytest.raises(SetupError, match="文件有 3 MB，超过 2 MB"):
        section_of("site_config/people.yaml", beyond(2, "people:\n", "  - somebody\n"))


def test_it_is_held_back_while_the_village_s_other_tables_stay_online(tmp_path: Path):
    county = ShownCounty(tmp_path)
    county.begin()
    county.write(f"{VILLAGE}/finance/2026-09.csv", beyond(32, LEDGER, ROW))
    county.write(f"{VILLAGE}/finance/2026-10.yaml", beyond(2, RULES, CLAUSE))

    checked = cunwu("check", cwd=county.root)
    county.publish()

    assert checked.returncode == 1
    assert "文件有 33 MB，超过 32 MB" in checked.stdout
    assert checked.stdout.count("[private-unreadable]") == 2
    assert "维修水渠" in county.served("finance/2026-08/index.html")
    assert "更正前不公布这张表" in county.served("finance/2026-09/index.html")


def test_a_table_that_becomes_oversized_is_read_as_it_was_last_published(tmp_path: Path):
    county = ShownCounty(tmp_path)
    county.begin()
    path = f"{VILLAGE}/finance/2026-08.csv"
    county.write(path, beyond(32, LEDGER, ROW))
    file = SourceFile(str(county.root / path), path, "finance", "2026-08.csv", is_private=False)

    content, findings = read_or_published(file, county.root)

    assert content == LEDGER.encode()
    assert [finding.code for finding in findings] == ["file-too-large"]
