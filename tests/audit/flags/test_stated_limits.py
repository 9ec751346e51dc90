"""Large rows that a rule leaves out by one of its limits are listed, and ordinary ones are not."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.lists.areas import LargeArea
from generator._internal.audit.flags.officers.own_interest import OfficerBuilder
from generator._internal.audit.flags.payments.cash import CashAboveLimit
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from generator._internal.audit.flags.payments.repeats import PaidAgain
from generator._internal.audit.flags.payments.split_spending import SplitSpending
from tests.support.flags.books import books_of, ledger
from tests.support.flags.entries import booked, said
from tests.support.flags.officers import roster
from tests.support.flags.registers import subsidies


def to_shop(summary, amount, *days):
    return [f"2026-{day},{summary},维修养护,,{amount + at},永固建材店" for at, day in enumerate(days)]


def lent(*spans):
    return [
        entry
        for out, back in spans
        for entry in (
            f"2026-{out},丁某暂借款,其他支出,,9300,丁某",
            f"2026-{back},丁某还借款,其他收入,9300,,丁某",
        )
    ]


LAMPS = "2026-03-05,维修村道路灯,维修养护,,4600,光明电器店"
CASES = {
    "one sum to one payee in other words": (
        PaidAgain,
        [LAMPS, "2026-05-22,公共照明设施检查,公益事业,,4600,光明电器店"],
        ["note 4600"],
    ),
    "one sum to two payees": (PaidAgain, [LAMPS, "2026-05-22,购会议桌,办公费,,4600,家具店"], []),
    "parts called a service": (
        SplitSpending,
        to_shop("河道保洁", 9400, "03-03", "03-04", "03-05"),
        ["note 28203"],
    ),
    "many small parts": (
        SplitSpending,
        to_shop("购护栏", 1900, *(f"03-0{day}" for day in range(1, 7))),
        ["note 11415"],
    ),
    "a service every month": (SplitSpending, to_shop("垃圾清运", 9400, "03-03", "04-03", "05-03"), []),
    "lent again and again": (
        OpenAdvance,
        lent(("03-05", "04-20"), ("05-05", "06-28"), ("07-08", "09-01")),
        ["note 9300"],
    ),
    "three short advances": (
        OpenAdvance,
        lent(("03-05", "03-10"), ("05-05", "05-12"), ("07-08", "07-15")),
        [],
    ),
    "a large gift to an officer": (
        OfficerBuilder,
        ["2026-03-05,困难慰问金,福利慰问,,4600,乙山"],
        ["note 4600"],
    ),
    "a small gift to an officer": (OfficerBuilder, ["2026-03-05,住院慰问,福利慰问,,300,乙山"], []),
}


@pytest.mark.parametrize(("red_flag", "entries", "expected"), CASES.values(), ids=CASES)
def test_payments_beyond_a_rule_s_limit_are_listed(tmp_path, red_flag, entries, expected):
    assert said(red_flag(), booked(tmp_path, roster(), *entries)) == expected


@pytest.mark.parametrize(("way_out", "expected"), [("内部转账", ["note 30000"]), ("福利慰问", [])])
def test_cash_that_is_drawn_and_put_back_again_and_again_is_listed(tmp_path, way_out, expected):
    moves = ["2026-03-01,清零,其他支出,,5000000"]
    for day in (9, 16, 23):
        moves += [f"2026-03-{day:02},提现,内部转账,30000,", f"2026-03-{day + 1},付出,{way_out},,30000"]
    files = {name: text.replace("银行", "现金") for name, text in ledger(*moves, start="2026-03").items()}
    assert said(CashAboveLimit(), books_of(tmp_path, files)) == expected


@pytest.mark.parametrize(("area", "expected"), [(40, ["note 17600"]), (14, [])])
def test_large_areas_that_hide_one_another_are_listed(tmp_path, area, expected):
    rows = [f"一组,向某{name},{area if at < 4 else 4}" for at, name in enumerate("子丑寅卯辰巳午未申酉戌亥")]
    books = books_of(tmp_path, {}, private=subsidies("2026Q2--farmland", *rows))
    assert said(LargeArea(), books) == expected
