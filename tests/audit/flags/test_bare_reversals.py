"""An entry that takes another back is counted or named, whichever side it stands on."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from tests.support.flags.entries import booked, said

BOUGHT = "2026-05-11,购音响,办公费,,12600,声达电器"


@pytest.mark.parametrize("words", ["冲5月11日购音响错账", "冲购音响重记", "冲5月记-001", "调减购音响支出"])
def test_an_income_that_begins_with_a_bare_verb_takes_the_payment_back(tmp_path, words):
    books = booked(tmp_path, {}, BOUGHT, f"2026-05-12,{words},其他收入,12600,,声达电器")

    assert not books.payments and not books.incomes


def test_an_income_from_a_place_that_begins_with_that_verb_takes_nothing_back(tmp_path):
    books = booked(tmp_path, {}, BOUGHT, "2026-05-12,冲口广场音响出租,其他收入,12600,,")

    assert len(books.payments) == len(books.incomes) == 1


@pytest.mark.parametrize("words", ["冲6月29日罗小兵还借支", "冲6月29日错账", "冲6月记-002"])
def test_a_repayment_that_a_bare_verb_takes_back_leaves_the_loan_open(tmp_path, words):
    books = booked(
        tmp_path,
        {},
        "2026-06-02,罗小兵借支,其他支出,,6300,罗小兵",
        "2026-06-29,罗小兵还借支,其他收入,6300,,罗小兵",
        f"2026-07-02,{words},其他支出,,6300,罗小兵",
    )

    assert said(OpenAdvance(), books) == ["flag 6300"]


@pytest.mark.parametrize("words", ["调账", "上月记错转回", "作废凭证调整"])
def test_an_entry_that_speaks_of_a_mistake_and_fits_no_other_is_named(tmp_path, words):
    books = booked(tmp_path, {}, BOUGHT, f"2026-06-12,{words},其他收入,4100,,")

    notes = [one for one in village_flags(books).not_compared if "冲的是哪一笔" in one.reason]

    assert [one.amount for one in notes] == [4100]
