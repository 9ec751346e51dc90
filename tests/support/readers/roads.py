"""What becomes of an invented sheet on either road, imported or committed."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from random import Random

from generator.core.values.resource import Resource
from tests.support.importer.habits import LEDGER_HABITS, LIST_HABITS, Sheet, ledger, subsidy_list
from tests.support.importer.making import xlsx
from tests.support.importer.outcomes import put
from tests.support.readers.committing import LEDGER, LIST, as_csv, committed, flows_of

KINDS = {"ledger": (ledger, LEDGER_HABITS), "list": (subsidy_list, LIST_HABITS)}
RIGHT, STOPPED, WRONG = "right", "stopped", "wrong"


def sheets(
    kind: str, words: dict[str, tuple[str, ...]], most: int, count: int, *always: str
) -> Iterator[tuple[int, Sheet]]:
    """Yield sheets with one to ``most`` habits, each with the seed that makes it again."""
    make, habits = KINDS[kind]
    for seed in range(count):
        chance = Random(seed)
        yield seed, make(chance, words, {*chance.sample(habits, chance.randint(1, most)), *always})


def imported(sheet: Sheet, *, is_csv: bool = False) -> str:
    """Return whether a sheet goes in as the truth, is stopped, or goes in as something else."""
    report = put(("表.csv", as_csv(sheet.rows).encode()) if is_csv else ("表.xlsx", xlsx(sheet.rows)))
    written = [table for table in report.placed if table.is_sound]
    if not written:
        return STOPPED if report.has_errors else WRONG
    rows = [row for table in written for row in table.rows()]
    if sheet.closing is None:
        is_true = [Decimal(row["金额"]) for row in rows] == sheet.amounts
    else:
        flows = [Decimal(row["收入"] or 0) - Decimal(row["支出"] or 0) for row in rows]
        is_true = sorted(filter(None, flows)) == sorted(sheet.amounts)
        is_true = is_true and Decimal(rows[-1]["结余"]) == sheet.closing
    return RIGHT if is_true and not report.has_errors else WRONG


def record_of(sheet: Sheet, content: bytes | None = None) -> Resource:
    """Return the record of a sheet that is committed as a CSV file, or as ``content``."""
    return committed(content or as_csv(sheet.rows), LIST if sheet.closing is None else LEDGER)


def verdict(sheet: Sheet, record: Resource) -> str:
    """Return whether a sheet's committed ``record`` is the truth, is stopped, or is something else."""
    if record.is_held_back:
        return STOPPED
    if sheet.closing is None:
        return RIGHT if list(record.table.column("金额")) == sheet.amounts else WRONG
    is_true = sorted(flows_of(record)) == sorted(sheet.amounts)
    return RIGHT if is_true and record.table.column("结余")[-1] == sheet.closing else WRONG
