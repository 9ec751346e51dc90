"""The names that a file had between two publications do not change which record it is."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.pages.public_corrections import VILLAGE, Public

pytestmark = pytest.mark.slow

DAY = "2026-10-11"
HEADINGS = ("日期", "摘要", "收入", "支出", "结余", "主体")
COLLECTIVE = (
    ("2026-09-01", "上月结转", "", "", "52000", "村集体"),
    ("2026-09-03", "买扫帚", "", "140", "", "村集体"),
)
GROUP = (
    ("2026-09-01", "上月结转", "", "", "800", "一组"),
    ("2026-09-04", "卖竹子", "70", "", "", "一组"),
)


def table(name: str, rows) -> str:
    if name.endswith(".csv"):
        return "".join(",".join(row) + "\n" for row in (HEADINGS, *rows))
    cells = ([f"{key}: {cell}" for key, cell in zip(HEADINGS, row, strict=True) if cell] for row in rows)
    return "".join(f"- {{{', '.join(row)}}}\n" for row in cells)


class TwoBooks(Public):
    """September was published in two files, one of which is named after its book."""

    def put(self, *_rows: str) -> None:
        self.write({"2026-09.csv": COLLECTIVE, "2026-09 一组.csv": GROUP})

    def write(self, files) -> None:
        for path in (self.county.root / VILLAGE).glob("finance/2026-09*"):
            path.unlink()
        for name, rows in files.items():
            self.county.put(f"finance/{name}", table(name, rows))

    def commit(self, files) -> None:
        self.write(files)
        self.records.commit(DAY, "整理")


@pytest.mark.parametrize(
    ("main", "interim"),
    [("2026-09.yaml", "2026-09 一组.yaml"), ("2026-09.csv", "2026-09 三组.csv")],
    ids=["converted", "renamed"],
)
def test_joining_a_book_from_an_unpublished_name_is_not_a_correction(tmp_path: Path, main: str, interim: str):
    county = TwoBooks(tmp_path / "county")
    county.commit({main: COLLECTIVE, interim: GROUP})
    county.commit({main: (*COLLECTIVE, *GROUP)})

    upcoming = county.correction_summaries()
    county.publish(DAY)

    assert (upcoming, county.correction_summaries()) == ([], [])
