"""A flag that two villages raise together follows their rows as one village's flag does."""

from __future__ import annotations

import pytest

from generator.audit.flags.find_flags import county_flags, village_flags
from generator.audit.flags.flag_log import FlagLog, Step, StepKind
from tests.support.flags.books import books_of, ledger
from tests.support.flags.officers import parties


def village(root, slug, summary="修路灯", payee="邓某", *, is_broken=False):
    files = ledger(
        f"2026-10-08,{summary},维修养护,,2210,,发票 sha256:{'a' * 64}", start="2026-10", end="2026-10"
    )
    files = {name: text.replace(",2210,", ",2120,") for name, text in files.items()} if is_broken else files
    private = parties(f"2026-10-08,{summary},2210,{payee},,")
    return books_of(root, files, private=private, slug=slug, held_back=tuple(files) if is_broken else ())


def together(*books):
    return county_flags(map(village_flags, books), books[0].config)


@pytest.mark.parametrize(
    ("change", "is_same"), [({}, True), ({"payee": "孙某"}, False), ({"summary": "修泵"}, False)]
)
def test_a_shared_receipts_flag_opens_again_when_a_row_or_its_payee_changes(tmp_path, change, is_same):
    other = village(tmp_path, "nan")

    before, after = (together(village(tmp_path, "xi", **edit), other).flags[-1] for edit in ({}, change))

    assert before.id == after.id
    assert (before.digest == after.digest) == is_same
    assert [dict(row.cells) for row in after.rows] == [{"日期": "2026-10-08", "支出": "2210.00"}] * 2


@pytest.mark.parametrize("is_broken", [True, False])
def test_a_village_is_told_that_another_villages_ledger_could_not_be_compared(tmp_path, is_broken):
    flag_report = together(village(tmp_path, "xi"), village(tmp_path, "nan", is_broken=is_broken))

    notes = [
        (omission.village, omission.name)
        for omission in flag_report.not_compared
        if "别的村" in omission.reason
    ]
    assert notes == [("xi", "receipt-twice")] * is_broken


def test_a_flag_that_is_gone_names_the_unasked_ones_of_its_rule(tmp_path):
    flag = together(village(tmp_path, "xi"), village(tmp_path, "nan")).flags[0]
    log = FlagLog({flag.id: (Step.on(flag, StepKind.CLOSE, flag.day, "审计", "看过"),)})
    changed, other = flag._replace(subject="b"), flag._replace(name="paid-twice")

    [gone] = log.gone([changed, other])

    assert changed.id in gone.sentence
    assert other.id not in gone.sentence
