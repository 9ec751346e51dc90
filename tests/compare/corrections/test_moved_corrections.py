"""Joining, splitting or renaming files changes nothing about a correction or a link."""

from __future__ import annotations

import re
from datetime import date
from pathlib import Path

import pytest

from generator.compare.corrections.county_corrections import read_county_corrections
from tests.support.pages.corrections import words
from tests.support.pages.drawing import draw
from tests.support.pages.public_corrections import VILLAGE, Public

pytestmark = pytest.mark.slow

HEAD = "日期,摘要,收入,支出\n"
ROWS = {
    "结转": "2026-09-01,上月结转,52000,\n",
    "扫帚": "2026-09-03,买扫帚,,140\n",
    "涵管": "2026-09-18,买涵管,,2750\n",
    "沙袋": "2026-09-20,买沙袋,,260\n",
    "油漆": "2026-09-26,买油漆,,930\n",
}
WHOLE = "结转 扫帚 涵管 沙袋 油漆"
DAY = "2026-10-11"


class Month(Public):
    """September was published in two files. Sandbags were then added to the second."""

    def __init__(self, root: Path) -> None:
        super().__init__(root)
        self.file({"2026-09": "结转 扫帚", "2026-09--2": "涵管 沙袋 油漆"}, "漏记了")

    def put(self, *_rows: str) -> None:
        self._write({"2026-09": "结转 扫帚", "2026-09--2": "涵管 油漆"}, ROWS)

    def file(self, files: dict[str, str], reason: str = "", rows: dict[str, str] = ROWS) -> None:
        self._write(files, rows)
        self.records.commit(DAY, f"改\n\n更正原因: {reason}" if reason else "整理")
        self.publish(DAY)

    def _write(self, files: dict[str, str], rows: dict[str, str]) -> None:
        for path in (self.county.root / VILLAGE).glob("finance/2026-09*.csv"):
            path.unlink()
        for stem, names in files.items():
            self.county.put(f"finance/{stem}.csv", HEAD + "".join(rows[name] for name in names.split()))

    def marked_rows(self, stem: str) -> list[str]:
        rows = re.findall(r"<tr id=.*?</tr>", self.content(f"finance/{stem}/"), re.DOTALL)
        return [words(row) for row in rows if "漏记了" in row]


@pytest.fixture
def month(tmp_path: Path) -> Month:
    return Month(tmp_path / "county")


def test_a_correction_and_its_mark_stay_with_an_entry_that_is_joined_and_split(month: Month):
    stem = "2026-09--4"
    month.file({"2026-09": WHOLE})
    month.file({"2026-09": "结转 扫帚 涵管", stem: "沙袋 油漆"})

    [row] = month.marked_rows(stem)
    assert "买沙袋" in row
    assert [correction.path for correction in month.entries()] == [f"{VILLAGE}/finance/{stem}.csv"]
    assert "买沙袋" in month.list()


def test_an_entry_that_is_edited_as_it_moves_has_one_history(month: Month):
    month.file({"2026-09": WHOLE}, "看错了", ROWS | {"沙袋": ROWS["沙袋"].replace("260", "620")})

    [row] = month.marked_rows("2026-09")
    assert "看错了" in row


def test_a_link_to_a_joined_file_leads_to_its_entry_and_to_no_other(month: Month):
    month.file({"2026-09": WHOLE})

    page = month.content("finance/2026-09--2/")

    links = re.findall(r'id="n(\w+)".*?finance/2026-09/#n(\w+)" data-forward', page)
    rows = dict(re.findall(r'<tr id="n(\w+)".*?买(..)', month.content(), re.DOTALL)[1:])
    assert {old: rows[new] for old, new in links} == {"001": "涵管", "002": "油漆", "002b": "沙袋"}
    assert "<tr id=" not in page


@pytest.mark.parametrize(("suffix", "has_page"), [("project", True), ("tel13812345678", False)])
def test_a_former_suffix_keeps_its_page_unless_it_is_personal(month: Month, suffix: str, has_page: bool):
    month.file({"2026-09": "结转 扫帚", f"2026-09--{suffix}": "涵管 沙袋 油漆"})
    month.file({"2026-09": WHOLE})

    urls = [page.url for page in draw(month.book()).pages]

    assert (f"liuhe/finance/2026-09--{suffix}/" in urls) is has_page


def test_regrouped_files_are_not_newly_published(month: Month):
    month.file({"2026-09": "结转 扫帚", "2026-09--3": "涵管", "2026-09--4": "沙袋 油漆"})

    report = read_county_corrections(month.config, (date.min, date.max), date(2026, 10, 12))

    assert [record.day for record in report.new if "/finance/2026-09" in record.path] == [
        date(2026, 10, 9)
    ] * 2
