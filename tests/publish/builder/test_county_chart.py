"""The county's chart follows a correction, and the build reads only the corrected village for it."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

from generator.core.system import file_stats
from tests.support.build.sample_site import build
from tests.support.counties import lean
from tests.support.git.recording import Records
from tests.support.pages.drawing import TOWNSHIP, VILLAGE
from tests.support.sample import copy_sample, tree

pytestmark = pytest.mark.slow

LEDGER = """\
日期,摘要,类别,收入,支出
2026-09-01,上月结转,上月结转,9000,
2026-09-02,修水渠,维修养护,,{amount}
"""
# The spending of each village. Two share the corrected village's township.
SPENT = {"yunxi/liuhe": 1100, "yunxi/shanbei": 2020, "yunxi/tangwan": 3003, "hedong/xinqiao": 400}
# Builds the county, and prints the number of villages that were built and each file that was opened.
TRACED_BUILD = """
import sys
from pathlib import Path
from generator.core.system import file_stats
from tests.support.build.sample_site import build

file_stats.RACY_NS = 0
sys.addaudithook(lambda event, arguments: event == "open" and print(arguments[0], file=sys.stderr))
print(build(Path(sys.argv[1])).built)
"""


def write_county(root: Path) -> Records:
    copy_sample(root, "none")
    records = Records(root)
    records.write("content/yunxi/township.yaml", TOWNSHIP)
    records.write("content/hedong/township.yaml", 'name: 河东镇\ncode: "999802000000"\n')
    for number, (folder, amount) in enumerate(SPENT.items()):
        township, slug = folder.split("/")
        code = f"99980{1 if township == 'yunxi' else 2}20{number}"
        village = (
            VILLAGE.replace("liuhe", slug).replace("柳河", "甲乙丙丁"[number]).replace("999801201", code)
        )
        records.write(f"content/{folder}/village.yaml", village)
        records.write(f"content/{folder}/finance/2026-09.csv", LEDGER.format(amount=amount))
    lean(root)
    records.commit("2026-10-09")
    return records


def chart_in(site: dict[str, bytes]) -> str:
    return site["index.html"].decode().partition('id="spending"')[2].partition("</section>")[0]


def test_a_corrected_row_rebuilds_only_its_village_and_the_chart(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    # A build reads a file that has just been written again, whatever its size and time are.
    monkeypatch.setattr(file_stats, "RACY_NS", 0)
    root = tmp_path / "county"
    records = write_county(root)
    build(root)
    before = tree(root / "site")
    records.write("content/yunxi/liuhe/finance/2026-09.csv", LEDGER.format(amount=1500))
    records.git("commit", "--message", "更正\n\n更正原因: 金额写错了\n", "content", day="2026-10-18")

    command = [sys.executable, "-c", TRACED_BUILD, str(root)]
    done = subprocess.run(command, capture_output=True, text=True, check=True)

    after = tree(root / "site")
    opened = [Path(line) for line in done.stderr.splitlines()]
    read = {
        path.parts[-3] for path in opened if path.is_relative_to(root / "content") and path.suffix == ".csv"
    }
    changed = {name.partition("/")[0] for name in after if after[name] != before.get(name)}
    assert done.stdout == "1\n"
    assert read == {"liuhe"}
    assert changed & {"liuhe", "shanbei", "tangwan", "xinqiao"} == {"liuhe"}
    assert "6,523" in chart_in(before)
    assert "6,923" in chart_in(after)


def test_a_build_says_once_why_there_is_no_chart(tmp_path: Path):
    root = tmp_path / "county"
    records = write_county(root)
    unclassified = LEDGER.replace("维修养护", "").replace("9000", "90000")
    records.write("content/yunxi/liuhe/finance/2026-09.csv", unclassified.format(amount=8000))
    first = build(root)
    records.write("content/yunxi/liuhe/finance/2026-09.csv", unclassified.format(amount=8500))

    second = build(root)

    assert chart_in(tree(root / "site")) == ""
    assert ["没有标准类别" in note for note in first.notes] == [True]
    assert (second.built, second.notes) == (1, [])
