"""After a missing month a ledger keeps its rows, income and spending, and has no balance."""

from __future__ import annotations

import shutil

import pytest

from generator.check.arithmetic.balances import flows_of
from tests.support.counties import county_at, lean, verdict_on, written

FOLDER = "content/dong/xi/finance"
OPENING, PAPER, WATER = "上月结转,银行,900,", "买纸,银行,,50", "付水费,银行,,7"
CASES = {
    "a gap is told once": (
        {1: [OPENING], 3: [PAPER], 4: [WATER]},
        {1: [900], 3: [None], 4: [None]},
        [(3, "balance-gap")],
    ),
    "an unreadable month": (
        {1: [OPENING], 2: ["买笔,银行,,5O"], 3: [PAPER]},
        {1: [900], 3: [None]},
        [(2, "cell-type"), (3, "balance-gap")],
    ),
    "a written opening brings one account back": (
        {1: [OPENING, "上月结转,现金,80,"], 3: [PAPER], 4: ["上月结转,银行,600,", "买笔,现金,,5"]},
        {1: [900, 80], 3: [None], 4: [600, None]},
        [(3, "balance-gap"), (3, "balance-missing")],
    ),
    "months without movements": (
        {1: [OPENING], 2: [], 3: [OPENING], 4: [PAPER]},
        {1: [900], 2: [900], 3: [900], 4: [850]},
        [],
    ),
    "a heading carries nothing over a gap": (
        {1: [OPENING], 3: []},
        {1: [900], 3: [None]},
        [(3, "balance-gap")],
    ),
    "no balance was ever stated": ({1: [PAPER], 3: [WATER]}, {1: [None], 3: [None]}, []),
    "the first opening comes later": ({1: [PAPER], 2: [OPENING, WATER]}, {1: [None], 2: [893]}, []),
    "a first receipt that says what it is for": ({1: ["Township grant,银行,700,", PAPER]}, {1: [None]}, []),
    "a first receipt in unknown words": ({1: ["Kitty,银行,700,", PAPER]}, {}, [(1, "row-doubt")]),
    "unknown words in a later ledger": ({1: [PAPER], 2: ["Kitty,银行,700,"]}, {1: [None], 2: [None]}, []),
    "an opening in the plural": ({1: ["Opening Balances,银行,700,", PAPER]}, {1: [650]}, []),
    "a first row that may be the opening": ({1: ["账上原有,银行,700,", PAPER]}, {}, [(1, "row-doubt")]),
    "an opening in unknown words": (
        {1: [OPENING], 3: ["账上原有,银行,700,", PAPER]},
        {1: [900]},
        [(3, "row-doubt")],
    ),
    "a closing is no idle month": ({1: [OPENING], 2: ["本月结余,,300,"]}, {1: [900]}, [(2, "rows-missing")]),
    "a new account": ({1: [OPENING], 2: [PAPER, "买笔,现金,,5"]}, {1: [900]}, [(2, "opening-missing")]),
}


@pytest.mark.parametrize(("months", "closings", "findings"), CASES.values(), ids=CASES)
def test_a_balance_is_given_only_where_it_follows(tmp_path, months, closings, findings):
    root = lean(county_at(tmp_path))
    shutil.rmtree(root / FOLDER)
    for month, rows in months.items():
        lines = ["日期,摘要,账户,收入,支出", *(f"2025-0{month}-01,{row}" for row in rows), ""]
        written(root, f"{FOLDER}/2025-0{month}.csv", "\n".join(lines))

    package = verdict_on(root).checked_villages["xi"].package

    ledgers = {resource.period.start.month: resource for resource in package.of_item("finance")}
    shown = {month: flows_of(ledger) for month, ledger in ledgers.items() if not ledger.is_held_back}
    assert [
        (month, finding.code) for month, ledger in ledgers.items() for finding in ledger.findings
    ] == findings
    assert {month: [flow.closing for flow in flows] for month, flows in shown.items()} == closings


@pytest.mark.parametrize(
    ("first", "codes"), [("账上原有,52000", ["row-doubt"]), ("鱼塘承包费,52000", []), ("废铁,60", [])]
)
def test_a_book_that_begins_late_with_its_largest_receipt_may_begin_with_its_opening(tmp_path, first, codes):
    root = lean(county_at(tmp_path))
    shutil.rmtree(root / FOLDER)
    rows = f"2025-01-03,{first},\n2025-01-08,收租金,800,\n"
    written(root, f"{FOLDER}/2025-01.csv", f"日期,摘要,收入,支出\n{rows}")

    (ledger,) = verdict_on(root).checked_villages["xi"].package.of_item("finance")

    assert [finding.code for finding in ledger.findings] == codes
