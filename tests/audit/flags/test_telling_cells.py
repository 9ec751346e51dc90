"""What a payee, a bidder's name or a remark shows is asked about or listed."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.income.unbooked import CompensationNotBooked
from generator._internal.audit.flags.land.cheap_leases import LongCheapLease, LowRent
from generator._internal.audit.flags.payments.perks import FestivalPayouts
from generator._internal.audit.flags.payments.repeats import PaidAgain
from generator._internal.audit.flags.works.tenders import SoleValidOffer
from tests.support.flags.books import books_of
from tests.support.flags.entries import booked, said
from tests.support.flags.money_tables import compensation
from tests.support.flags.officers import roster
from tests.support.flags.registers import table, tender


@pytest.mark.parametrize(
    ("payee", "expected"),
    [
        ("顺达咨询有限公司", ["flag 20000"]),
        ("河湾镇政府", ["note 20000"]),
        ("甲青松", ["note 20000"]),
        ("丁大河等5户", []),
        ("丁国会", []),
    ],
)
def test_compensation_for_households_is_held_against_its_payee(tmp_path, payee, expected):
    books = booked(
        tmp_path,
        roster() | {"land_compensation/2026-05-09.csv": compensation()},
        "2026-05-12,收县道拓宽土地补偿费,其他收入,100000,,",
        "2026-05-20,兑付县道拓宽土地补偿费,其他支出,,50000,被征地农户",
        f"2026-05-21,兑付县道拓宽土地补偿费,其他支出,,20000,{payee}",
    )
    found = zip(said(CompensationNotBooked(), books), CompensationNotBooked().examine(books), strict=True)
    assert [one for one, full in found if "收款方" in repr(full)] == expected


@pytest.mark.parametrize(
    ("summary", "payee", "expected"),
    [
        ("中秋节补贴", "甲青松、乙山", ["flag 2400"]),
        ("发中秋节补贴", "", ["flag 2400"]),
        ("中秋值班补贴", "甲青松", ["flag 2400"]),
        ("中秋值班补贴", "丁大河等4人", ["flag 2400"]),
        ("中秋值班补贴", "", ["note 2400"]),
        ("中秋节补贴", "困难户", []),
        ("中秋节慰问金", "甲青松", []),
    ],
)
def test_a_festival_allowance_in_one_row_is_asked_about_or_listed(tmp_path, summary, payee, expected):
    books = booked(tmp_path, roster(), f"2026-09-21,{summary},福利慰问,,2400,{payee}")
    assert said(FestivalPayouts(), books) == expected


def test_a_festival_allowance_to_an_officer_is_one_flag(tmp_path):
    books = booked(tmp_path, roster(), "2026-09-21,中秋节补贴,其他支出,,2400,甲青松、乙山")
    [flag] = village_flags(books).flags
    assert (flag.name, flag.joined) == ("festival-payouts", ("officer-builder",))


@pytest.mark.parametrize(
    ("winner", "other", "expected"),
    [
        ("华美建筑有限公司", "华美建筑有限公司一队", ["flag 126000"]),
        ("江河水利队", "江河水利队二分队", ["flag 126000"]),
        ("江河水利队", "江河水利队第2队", ["flag 126000"]),
        ("江河水利队", "江河水利队河湾项目部", ["flag 126000"]),
        ("江河水利队", "江河水利队河湾作业点", ["note 126000"]),
        ("江河水利队", "川水水利队二分队", []),
    ],
)
def test_the_winners_own_team_is_no_rival(tmp_path, winner, other, expected):
    books = books_of(tmp_path, tender(f"{winner},126000,合格", f"{other},129000,合格"))
    assert said(SoleValidOffer(), books) == expected


@pytest.mark.parametrize(
    ("words", "payee", "is_told"),
    [
        ("网络使用费（2026.1-2026.12）", "电信公司", True),
        ("网络使用费", "电信公司", True),
        ("2027年度网络使用费", "电信公司", False),
        ("网络使用费", "广电公司", False),
    ],
)
def test_one_sum_to_one_payee_twice_for_a_year_is_told(tmp_path, words, payee, is_told):
    first = "2026-04-21,2026年度宽带费,办公费,,1680,电信公司"
    books = booked(tmp_path, {}, first, f"2026-10-21,{words},办公费,,1680,{payee}")
    assert [one.split()[1] for one in said(PaidAgain(), books)] == ["1680"] * is_told


LET = {"标的": "河滩地", "承包方": "远山公司", "开始日": "2025-01-01", "数量": 100, "计量单位": "亩"}


@pytest.mark.parametrize(("kind", "end"), [(LongCheapLease, "2064-12-31"), (LowRent, "2034-12-31")])
@pytest.mark.parametrize(
    ("remark", "is_quoted"),
    [
        ("9000元为全期总价", True),
        ("一次付清", True),
        ("实际每年交225元", True),
        ("10年共9000元", True),
        ("十年租金合计9000元", True),
        ("十年共九千", True),
        ("9000/10年", True),
        ("十年9000元", True),
        ("租金为十年合计", True),
        ("押金连同十年租金9000元", True),
        ("每亩9000元", True),
        ("每亩每年90元", False),
        ("每年9000元", False),
        ("押金2000元", False),
    ],
)
def test_words_that_may_give_another_rent_are_quoted(tmp_path, kind, end, remark, is_quoted):
    files = table("contracts/2026", LET | {"到期日": end, "年租金": 9000, "备注": remark})
    assert any(remark in one.reason for one in kind().examine(books_of(tmp_path, files))) is is_quoted


def test_a_flag_without_an_amount_says_the_sum_that_ranks_it(tmp_path):
    files = table("contracts/2026", LET | {"到期日": "2064-12-31"})
    [flag] = LongCheapLease().examine(books_of(tmp_path, files))
    assert "30,000.00 元" in flag.message
