"""Saved again: a kept table that a spreadsheet wrote in its way is one finding, and its import mends it."""

from __future__ import annotations

import re
from pathlib import Path

from tests.support.cli import cunwu
from tests.support.counties import changed, county_at, verdict_on

TABLE = "content/dong/xi/finance/2026-02.csv"


def saved(path: Path, encoding: str) -> bytes:
    """Save a table as a spreadsheet in Chinese does, and return what it was."""
    before = path.read_bytes()
    text = re.sub(r"(\d{4})-0?(\d+)-0?(\d+)", r"\1/\2/\3", before.decode("utf-8"))
    path.write_text(re.sub(r"(\.\d)0(?=,)|\.00(?=,)", r"\1", text), encoding=encoding, newline="\r\n")
    return before


def test_the_command_that_the_finding_names_puts_the_table_right(tmp_path: Path):
    root = county_at(tmp_path)
    before = saved(root / TABLE, "gb18030")

    (finding,) = verdict_on(root).findings
    assert finding.code == "file-saved-again"
    command = re.search(r"cunwu (import [^，]+)，", finding.hint)
    assert command is not None
    done = cunwu(*command[1].split(), "--as-of", "2026-03-10", cwd=root)

    assert done.returncode == 0, done.stdout
    assert (root / TABLE).read_bytes() == before


def test_a_cell_that_somebody_typed_otherwise_is_reported_by_itself(tmp_path: Path):
    root = changed(county_at(tmp_path), TABLE, ("2026-02-12", "2026/2/12"))

    assert {finding.code for finding in verdict_on(root).findings} == {"cell-type"}
