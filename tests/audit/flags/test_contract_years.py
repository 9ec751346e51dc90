"""Rent that the ledger names by the year of its contract, or without a key, is not taken on trust."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.income.unbooked import IncomeNotBooked
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.entries import booked, said
from tests.support.flags.registers import table

LET = {
    "承包方": "某农户",
    "开始日": "2026-01-01",
    "到期日": "2028-12-31",
    "年租金": 3100,
    "本年应收": 3100,
    "已收": 3100,
}


@pytest.mark.parametrize(
    ("words", "count"),
    [
        ("第二年", 1),
        ("第3年度", 1),
        ("最后一年", 1),
        ("三年", 1),
        ("第一年", 0),
        ("首年", 0),
        ("一年", 0),
        ("2026年", 0),
    ],
)
def test_rent_for_another_year_of_the_contract_is_noted(tmp_path, words, count):
    entry = f"2026-11-05,收晒场{words}租金（合同 2020-01）,发包收入,3100,,"

    found = said(IncomeNotBooked(), booked(tmp_path, table("contracts/2026", {"标的": "晒场"}, **LET), entry))

    assert found == ["note 3100"] * count


@pytest.mark.parametrize(("key", "is_likely"), [("", True), ("（合同 2020-02）", False)])
def test_missing_rent_is_certain_only_where_all_rent_cites_its_contract(tmp_path, key, is_likely):
    files = table("contracts/2026", *({"标的": one} for one in ("晒场", "蚕房", "苗圃")), **LET)
    entries = (
        "2026-03-05,收晒场租金（合同 2020-01）,发包收入,3100,,",
        f"2026-03-06,收蚕房租金{key},发包收入,3100,,",
    )

    [flag] = (
        one for one in IncomeNotBooked().examine(booked(tmp_path, files, *entries)) if isinstance(one, Flag)
    )

    assert flag.is_likely == is_likely


def test_several_years_rent_of_which_one_is_booked_is_no_rent_in_instalments(tmp_path):
    files = table("contracts/2026", LET | {"标的": "晒场", "本年应收": 9300, "已收": 9300})
    files |= ledger("2026-02-05,收晒场租金,发包收入,3100,", start="2025-10", end="2026-11")

    assert raised(IncomeNotBooked(), books_of(tmp_path, files)) == ["contracts/2026:2 6200.00"]
