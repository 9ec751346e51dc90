"""Rows at the foot of an English ledger are recognised by their position and their form."""

from __future__ import annotations

import pytest

from tests.support.importer.habits import SEPTEMBER
from tests.support.importer.outcomes import errors, put
from tests.support.importer.reading import asked_for
from tests.support.readers.committing import committed, errors_of, flows_of

LEDGER = (
    f"Date,Description,Income,Expense\n2026-10-01,Balance brought forward,{SEPTEMBER},\n"
    "2026-10-03,Hall hire,300,\n2026-10-09,Brooms,,142\n"
)


@pytest.mark.parametrize(
    "last",
    [f"2026-10-31,Balance carried forward,{SEPTEMBER + 158},", "Cashier: Ann Lee,,,Date: 2 November 2026"],
)
def test_a_carried_balance_or_a_row_of_signatures_is_not_an_entry(last):
    record = committed(f"{LEDGER}{last}\n")

    assert (errors_of(record), flows_of(record)) == ([], [300, -142])


@pytest.mark.parametrize(("last", "is_refused"), [("Date: 2 November 2026", False), ("Paid: 120", True)])
def test_an_import_takes_a_labelled_date_for_a_signature_but_not_a_labelled_figure(last, is_refused):
    sheet = f"{LEDGER}Cashier: Ann Lee,,,{last}\n".encode()

    report = put(("a.csv", sheet), asked=asked_for(item="finance", village="shiqiao", period="2026-10"))

    assert bool(errors(report)) is is_refused
