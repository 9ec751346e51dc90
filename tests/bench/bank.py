"""Times `cunwu bank import` on 5,000 lines against 5,000."""

from __future__ import annotations

import shutil
from pathlib import Path

from tests.bench import ours
from tests.bench.measure import run_measured
from tests.support.bank import export, export_rows, made_up
from tests.support.flags.books import ledger
from tests.support.sample import lean_sample

LINES, RUNS = 5_000, 2


def bank_figures(folder: Path, lines: int = LINES) -> dict[str, float]:
    """Return the best seconds with usual amounts and with mostly equal ones, and the most memory."""
    county, figures = lean_sample(folder / "county", "finance"), {"bank_rss_mb": 0.0}
    for name, equal in (("bank_s", 0.1), ("bank_equal_s", 0.9)):
        truth, village = made_up(lines, 1, equal=equal), county / "content/qingxi/qingshi"
        shutil.rmtree(village / "finance")
        (village / "finance").mkdir()
        for file, text in ledger(*truth.entries).items():
            (village / file).write_text(text, encoding="utf-8")
        statement = folder / "statement.csv"
        statement.write_bytes(export(export_rows(5_000_000, truth.moves), holder="青石村"))
        words = (
            "bank",
            "import",
            statement,
            "--root",
            county,
            "--village",
            "qingshi",
            "--as-of",
            "2027-01-05",
        )
        for _run in range(RUNS):
            shutil.rmtree(county / "content_private/qingxi/qingshi/_bank", ignore_errors=True)
            run = run_measured((ours.PROGRAM, *words, "--whole"), folder / "bank.log")
            figures[name] = min(run.seconds, figures.get(name, run.seconds))
            figures["bank_rss_mb"] = max(figures["bank_rss_mb"], run.rss_mb)
    return figures
