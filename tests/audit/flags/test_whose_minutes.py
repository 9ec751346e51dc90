"""Minutes let off only the debt that they name, and allow no more than their sum."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.meetings.undecided import MeetingOnOtherMatter
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.registers import meeting, table

OWING = {"标的": "北岭林地", "承包方": "吕青山", "本年应收": 16000, "已收": 12000, "欠收": 4000}
PAID_UP = {"标的": "西沟菜地", "承包方": "尤小菊", "本年应收": 12000, "已收": 12000, "欠收": 0}


@pytest.mark.parametrize(
    ("words", "owed"),
    [
        ("西沟菜地受灾，同意减免今年承包费 4000 元。", 4000),
        ("同意减免尤小菊的林地承包费 4000 元。", 4000),
        ("南岭林地受灾，同意减免今年承包费 4000 元。", 4000),
        ("同意何大有的承包费缓交 4000 元。", 4000),
        ("同意何大有的林地承包费缓交。", 4000),
        ("同意减免承包费 4000 元。", 4000),
        ("同意减免北岭林地承包费 500 元。同意减免何大有承包费 4000 元。", 3500),
        ("同意减免北岭林地承包费 4000 元。", 0),
        ("同意减免林地承包费 4000 元。", 0),
        ("同意吕青山的承包费缓交。", 0),
        ("同意各承包户的承包费缓交。", 0),
    ],
)
def test_minutes_let_off_only_the_debt_that_they_name_and_are_quoted(tmp_path, words, owed):
    files = table("contracts/2026", OWING, PAID_UP, 约定付款日="2026-05-31")
    books = books_of(tmp_path, files | meeting("2026-07-28", "减免受灾承包费", words))

    flags = [one for one in UnpaidRent().examine(books) if isinstance(one, Flag)]

    assert [(one.amount, words in one.message) for one in flags] == ([(owed, True)] if owed else [])


@pytest.mark.parametrize(("place", "expected"), [("北岭林地", []), ("南岭林地", [4000])])
def test_minutes_on_the_other_side_of_a_place_do_not_lower_its_rent(tmp_path, place, expected):
    lowered = OWING | {"年租金": 16000, "本年应收": 12000, "欠收": 0}
    files = table(
        "contracts/2026", lowered, 开始日="2025-01-01", 到期日="2029-12-31", 约定付款日="2026-05-31"
    )
    minutes = meeting("2026-07-28", "减免受灾承包费", f"{place}受灾，同意减免今年承包费 4000 元。")

    found = UnpaidRent().examine(books_of(tmp_path, files | minutes))

    assert [one.amount for one in found if isinstance(one, Flag)] == expected


@pytest.mark.parametrize(
    ("parts", "expected"), [("一二三", []), ("一二三四", ["36000.00"]), ("一二三三", ["36000.00"])]
)
def test_small_instalments_beyond_a_meeting_s_sum_are_asked_about(tmp_path, parts, expected):
    rows = (
        f"2026-0{month}-10,付太阳能路灯款第{part}期,公益事业,,9000" for month, part in enumerate(parts, 3)
    )
    minutes = meeting("2026-02-20", "购买太阳能路灯", "同意购买太阳能路灯30盏，总价 27000 元，分三期付款。")

    found = raised(MeetingOnOtherMatter(), books_of(tmp_path, ledger(*rows) | minutes))

    assert [one.split()[1] for one in found] == expected
