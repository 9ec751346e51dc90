"""An import stores the balances that the sheet states, and none that it computed."""

from __future__ import annotations

import csv
from pathlib import Path

from tests.support.cli import cunwu
from tests.support.counties import county_at, written

BOOK = (
    "日期,摘要,收入,支出,余额\n2026-01-01,上月结转,,,52000\n"
    "2026-01-20,修水渠,,3200,{}\n2026-01-28,电费,,410,{}\n"
)


def test_only_the_stated_balances_are_stored(tmp_path: Path):
    stated = ("", "")
    root = written(county_at(tmp_path), "book.csv", BOOK.format(*stated))
    for path in (root / "content/dong/xi").glob("finance*/*"):
        path.unlink()

    done = cunwu(
        "import", "book.csv", "--village", "xi", "--set", "主体=村集体", "--set", "账户=银行", cwd=root
    )

    assert done.returncode == 0, done.stdout + done.stderr
    lines = (root / "content/dong/xi/finance/2026-01.csv").read_text("utf-8").splitlines()
    assert [row["结余"] for row in csv.DictReader(lines)] == ["52000.00", *stated]
