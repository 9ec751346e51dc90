"""cunwu diff --corrections: the report of a quarter, which an auditor signs and files."""

from __future__ import annotations

import csv
import io
import json
from datetime import UTC, datetime
from pathlib import Path
from subprocess import CompletedProcess

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import START
from generator.publish.releases.record_hashes import record_hashes
from tests.support.cli import cunwu
from tests.support.counties import changed, county_at
from tests.support.git.recording import Records
from tests.support.publish.log_entries import next_entry

LEDGER = "content/dong/xi/finance/2026-02.csv"
NOTICE = "content/dong/xi/notice/2026-02-20.yaml"


@pytest.fixture
def records(tmp_path: Path) -> Records:
    """Return a county whose February was corrected in March, the day after a notice was."""
    repository = Records(county_at(tmp_path / "county"))
    repository.commit("2026-02-01")
    notice = (repository.root / NOTICE).read_text(encoding="utf-8")
    repository.write(NOTICE, notice.replace("标题: ", "标题: 改过的"))
    repository.commit("2026-03-08", "=更正")
    text = (repository.root / LEDGER).read_text(encoding="utf-8")
    rows = list(csv.reader(io.StringIO(text)))
    spent = next(row for row in rows[1:] if row[8])
    changed(repository.root, LEDGER, (f",{spent[8]},", f",{float(spent[8]) + 90000:.2f},"))
    repository.commit("2026-03-09", "更正\n\n更正原因: 抄错\n审核: 监委会\n", author="=SUM(1)")
    return repository


def report(records: Records, *words: str) -> CompletedProcess[str]:
    done = cunwu("diff", "--corrections", *words, "--root", records.root)
    assert done.returncode == 0, done.stderr
    return done


def test_each_correction_has_its_amount_author_and_reason(records: Records):
    output = report(records, "2026Q1").stdout

    assert "更正 2 处，牵动 90,000.00 元" in output
    assert output.index("1. 90,000.00 元") < output.index("2. 不涉及金额") < output.rindex("新公布 ")
    assert "监委会审核 · 提交 " in output
    assert "原因：抄错" in output
    assert "原因：未说明原因" in output
    assert output.count("公布，同一段时间里又改") == 2


@pytest.mark.parametrize(
    ("words", "count"),
    [
        (["2026-03"], 2),
        (["2026-03-08", "2026-03-09"], 1),
        (["2026-03-09", "2026-06-30"], 0),
        (["2026Q1", LEDGER], 1),
        (["2026Q1", "content/dong/xi/notice"], 1),
    ],
)
def test_a_period_two_days_and_paths_narrow_the_report(records: Records, words: list[str], count: int):
    assert len(json.loads(report(records, *words, "--format", "json").stdout)["corrections"]) == count


def test_the_csv_opens_in_a_spreadsheet_and_runs_nothing(records: Records):
    text = report(records, "2026Q1", "--format", "csv").stdout
    rows = list(csv.DictReader(io.StringIO(text.removeprefix("\ufeff"))))

    assert text.startswith("\ufeff类别,")
    assert [(row["类别"], row["金额（元）"], row["角色"]) for row in rows[:2]] == [
        ("更正", "90000.00", "'=SUM(1)"),
        ("更正", "0.00", "报账员"),
    ]
    assert {row["类别"] for row in rows[2:]} == {"新公布"}


def test_the_page_for_paper_has_room_for_signatures_and_loads_nothing(records: Records):
    page = report(records, "2026Q1", "--format", "html").stdout

    assert "90,000.00" in page
    assert all(word in page for word in ("编制：", "审核：", "日期："))
    assert "src=" not in page
    assert "href=" not in page


@pytest.mark.parametrize("words", [["2026-13-01"], ["2026-03-31", "2026-01-01"], ["nowhere"]])
def test_an_argument_that_is_neither_a_day_nor_a_period_nor_a_path_is_refused(
    records: Records, words: list[str]
):
    done = cunwu("diff", "--corrections", *words, "--root", records.root)

    assert (done.returncode, done.stdout) == (2, "")


def test_the_published_records_of_a_removed_village_are_reported(records: Records):
    def publish(day: int) -> None:
        moment, log = datetime(2026, 3, day, tzinfo=UTC), records.root / LOG
        shown = record_hashes(load_config(records.root))
        before = log.read_bytes() if log.exists() else b""
        entry = next_entry(before, shown, moment=moment, as_of=moment.date(), engine="1", site=START)
        log.write_bytes(before + entry.line() + b"\n")

    publish(9)
    records.git("rm", "-r", "--quiet", "content/dong/xi")
    gone = records.commit("2026-03-10", author="文书")
    publish(10)

    output = report(records, "2026-03").stdout
    assert "dong/xi 2026年2月 财务收支（整份撤下）" in output
    assert f"2026-03-10 · 提交里自称：文书 · 提交 {gone[:7]}" in output
