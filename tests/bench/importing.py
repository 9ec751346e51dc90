"""Time and memory of `cunwu import` on long ledgers: ``python -m tests.bench.importing``."""

from __future__ import annotations

import tempfile
from pathlib import Path
from random import Random

from tests.bench import ours
from tests.bench.measure import run_measured
from tests.support.chinese_sample import chinese_sample
from tests.support.importer.habits import PAYMENTS, RECEIPTS, SEPTEMBER
from tests.support.importer.making import xlsx

SIZES, RUNS = (3_000, 30_000), 3


def long_ledger(count: int) -> bytes:
    """Return a month of ``count`` entries with an opening, balances and a total, and no categories."""
    chance, balance, sums = Random(count), SEPTEMBER, [0, 0]
    rows = [[None, None, "上月结余", None, None, float(balance)]]
    for number in range(count):
        side, amount = number % 2, chance.randint(10, 900)
        sums[side] += amount
        balance += -amount if side else amount
        summary = f"{chance.choice(PAYMENTS if side else RECEIPTS)}{number}"
        flows = [None, amount] if side else [amount, None]
        rows.append(
            [f"2026-10-{1 + 31 * number // count:02d}", f"记-{number + 1}", summary, *flows, float(balance)]
        )
    heading = ["日期", "凭证号", "摘要", "收入", "支出", "余额"]
    return xlsx([["石桥村村集体2026年10月银行存款日记账"], heading, *rows, [None, None, "合计", *sums]])


def main() -> None:
    """Print the best of three dry runs for each size, in the sample county."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        for count in SIZES:
            (folder / "账.xlsx").write_bytes(long_ledger(count))
            words = (
                "import",
                "--root",
                chinese_sample(),
                "--dry-run",
                "--as-of",
                "2026-12-18",
                folder / "账.xlsx",
            )
            runs = [run_measured((ours.PROGRAM, *words), folder / "import.log") for _run in range(RUNS)]
            seconds, memory = min(run.seconds for run in runs), min(run.rss_mb for run in runs)
            print(f"{count:6} rows  {seconds:5.2f} s  {memory:4.0f} MB")


if __name__ == "__main__":
    main()
