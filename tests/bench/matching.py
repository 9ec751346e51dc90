"""How many planted errors a bank reconciliation finds: ``python -m tests.bench.matching``."""

from __future__ import annotations

import tempfile
from collections import Counter
from pathlib import Path

from tests.support.bank import made_up
from tests.support.flags.bank_village import Village

# The entries of a ledger, the months that it covers, and the number of such ledgers.
SIZES = ((300, 12, 10), (1_200, 3, 3), (5_000, 12, 1), (5_000, 1, 6))


def matching_counts(entries: int, months: int, seed: int) -> Counter[str]:
    """Return the counts of one made-up ledger and its bank statement."""
    truth = made_up(entries, seed, months=months)
    with tempfile.TemporaryDirectory() as folder:
        village = Village(Path(folder), *truth.entries, end=f"2026-{months:02}")
        unmatched = Counter(village.left(truth.moves))
    planted = Counter(truth.missing + truth.invented)
    return Counter(
        planted=planted.total(),
        found=(planted & unmatched).total(),
        correct=len(truth.entries) + len(truth.moves) - planted.total(),
        needless=(unmatched - planted).total(),
    )


def main() -> None:
    """Print one line for each size."""
    for entries, months, ledgers in SIZES:
        total: Counter[str] = Counter()
        for seed in range(ledgers):
            total += matching_counts(entries, months, seed)
        share = total["needless"] / total["correct"]
        print(
            f"{ledgers:2} × {entries:5} entries in {months:2} months: "
            f"{total['found']} of {total['planted']} errors found, {share:.1%} of correct lines unmatched"
        )


if __name__ == "__main__":
    main()
