"""A count or a sum in a flag says what it leaves out."""

from __future__ import annotations

from decimal import Decimal

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.lists.short_rates import RateBelowStandard, Standard
from generator._internal.audit.flags.payments.receipts import NoReceipt
from tests.support.flags.books import books_of, ledger
from tests.support.flags.entries import booked
from tests.support.flags.officers import roster
from tests.support.flags.registers import subsidies


def test_a_flag_on_missing_receipts_counts_the_payments_that_it_excused(tmp_path):
    backed = (f"2026-03-0{at},购水泥,维修养护,,900,,发票 sha256:{str(at) * 64}" for at in range(1, 4))
    bare = (
        f"2026-03-12,{one}"
        for one in ("零星材料,维修养护,,980", "农户拉土,维修养护,,1900", "购笔,办公费,,20")
    )

    [flag] = NoReceipt().find(books_of(tmp_path, ledger(*backed, *bare)))

    assert flag.amount == 980 and "另有 2 笔（共 1,920.00 元）" in flag.message


def test_a_joined_flag_keeps_each_persons_sum(tmp_path):
    names = ("甲青松", "乙山", "丙平川")
    paid = (f"2026-09-2{at},中秋节补贴,其他支出,,5000,{name}" for at, name in enumerate(names))

    [flag] = [
        one
        for one in village_flags(booked(tmp_path, roster(), *paid)).flags
        if "officer-builder" in one.joined
    ]

    assert flag.message.count("共 5,000.00 元。") == 3


def test_rows_in_another_unit_than_the_countys_standard_are_named(tmp_path):
    books = books_of(
        tmp_path, {}, private=subsidies("2026Q1--farmland", "一组,田甲,1", rate="517.5", unit="户")
    )
    facts = [Standard("耕地地力保护补贴", 2026, "亩", Decimal(110)), *RateBelowStandard().facts(books)]

    [note] = RateBelowStandard().compare(facts, books.config)

    assert note.amount == Decimal("517.5") and "第 2 行" in note.reason
