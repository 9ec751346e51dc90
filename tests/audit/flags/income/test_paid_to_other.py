"""A project's price that went to another than its builder."""

from __future__ import annotations

import pytest

from generator.audit.flags.income.other_payees import PaidToOther
from tests.support.flags.entries import booked
from tests.support.flags.money_tables import project


@pytest.mark.parametrize(
    ("payee", "expected"),
    [("宏远商贸有限公司", [50000]), ("孙大海", [50000]), ("川水建筑队", []), ("镇财政所", [])],
)
def test_another_payee_is_asked_about_and_never_named(payee, expected, tmp_path):
    entry = f"2026-07-16,付款（项目 2026-02）,工程建设,,50000,{payee}"

    flags = list(PaidToOther().find(booked(tmp_path, {"projects/2026.csv": project(50_000, 60_000)}, entry)))

    assert [flag.amount for flag in flags] == expected
    assert payee not in repr(flags)
    assert all(PaidToOther.example.endswith(flag.message) for flag in flags)
