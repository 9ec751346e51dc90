"""What a reviewer is asked to look at twice."""

from __future__ import annotations

from datetime import date

from generator.core.config.county_config import load_config
from generator.desk.pages.reviewer.unusual_rows import unusual_in
from generator.desk.pages.views.table_rows import row_cards
from tests.support.pages.drawing import open_village
from tests.support.sample import ROOT


def test_only_an_entry_dated_after_today_is_pointed_out():
    """Willow's last entries are of 24 and 29 September, and its closing balance is of the 30th."""
    village = open_village(load_config(ROOT), "willow")
    ledger = next(record for record in village.items["finance"] if record.stem == "2026-09")
    summary = village.summaries[ledger.path]

    found = unusual_in(
        ledger, summary, row_cards(ledger.table), (), keeps_receipts=False, today=date(2026, 9, 24)
    )

    remarks = [remark for unusual in found for remark in unusual.remarks]
    dates = [ledger.table.column("日期")[remark.index] for remark in remarks if "还没有到" in remark.text]
    assert dates == [date(2026, 9, 29)]
