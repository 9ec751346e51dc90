"""A correction at the desk leaves the file that its clerk would have saved for the new facts."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal
from pathlib import Path
from random import Random

import pytest

from tests.support.clerks_ledgers import random_habits, random_ledger
from tests.support.desk.clerks import Clerk, enrolled, git, hand_in, reviewed, waiting

pytestmark = pytest.mark.slow

TITLE = "青石村 2026年1月 财务收支"


def test_a_corrected_cell_changes_only_itself_and_what_follows(county: Path, tmp_path: Path):
    random = Random(1)
    ledger = random_ledger(random, random_habits(random, "zh", "flow"), 1, Decimal(52000))
    folder = county / "content/qingxi/qingshi/finance"
    for path in folder.iterdir():
        path.unlink()
    (folder / ledger.name).write_bytes(ledger.content())
    git(county, "add", "--all")
    git(county, "commit", "-m", "账")
    clerk = Clerk(county, tmp_path / "home")
    enrolled(clerk)
    first, *others = ledger.entries
    corrected = replace(
        ledger, entries=(replace(first, amount=Decimal(4321).copy_sign(first.amount)), *others)
    )
    cells = {"H3" if first.amount > 0 else "I3": "4321"}
    if ledger.habits.has_balances:
        cells[f"J{len(ledger.entries) + 2}"] = str(corrected.closing)
    which = {"village": "qingshi", "item": "finance", "stem": "2026-01"}

    page = clerk.follow(clerk.post("/works/correction", which))
    hand_in(clerk, clerk.mend(page, cells, f"{TITLE}.csv", TITLE), reason="金额抄错")
    reviewed(clerk, waiting(clerk))

    assert (folder / ledger.name).read_bytes() == corrected.content()
