"""What ``cunwu check`` costs once a spreadsheet has saved every table, list and register again."""

from __future__ import annotations

import re
import shutil
from pathlib import Path

from tests.bench.ours import run_check

RUNS = 2


def resaved_figures(county: Path, folder: Path) -> dict[str, float]:
    """Return time and memory of the check of a resaved copy, each divided by that of ``county``."""
    copy = resaved_copy(county, folder / "county")
    turns = [(run_check(county, folder), run_check(copy, folder)) for _turn in range(RUNS)]
    clean, resaved = (min(runs, key=lambda run: run.seconds) for runs in zip(*turns, strict=True))
    return {"resaved_vs_check": resaved.seconds / clean.seconds, "resaved_rss": resaved.rss_mb / clean.rss_mb}


def resaved_copy(county: Path, copy: Path) -> Path:
    """Copy a county as Chinese Excel saves it: GB18030, CRLF, 2026/3/5, and no leading or closing zeros."""
    shutil.copytree(county, copy, ignore=shutil.ignore_patterns("site", "site-audit", "build"))
    for path in copy.glob("content*/**/*.csv"):
        text = re.sub(r"(?<=,)(\d{4})-0?(\d+)-0?(\d+)(?=,)", r"\1/\2/\3", path.read_text("utf-8"))
        text = re.sub(r"(?m)(\.[1-9])0(?=,)|\.00(?=,)|^0+", r"\1", text)
        path.write_text(text, encoding="gb18030", newline="\r\n")
    return copy
