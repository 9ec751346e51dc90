"""Payments that raised no flag and that no table accounts for are named, so that silence is no clearance."""

from __future__ import annotations

from generator.audit.flags.corrections.changed_records import LateCorrection
from generator.audit.flags.find_flags import village_flags
from generator.audit.flags.flag_report import FlagReport
from generator.audit.flags.read_flags import read_flags
from generator.audit.flags.spot_check import spot_check
from generator.core.config.county_config import load_config
from generator.read.folders.find_files import walk_county
from tests.support.flags.entries import booked
from tests.support.flags.money_tables import pay, project
from tests.support.flags.officers import roster
from tests.support.flags.paid_twice import small_county
from tests.support.sample import AS_OF

WAGES = "2026-06-15,发6月村干部误工补贴,干部报酬,,450,"


def test_a_spot_check_lists_unexamined_payments_largest_first(tmp_path):
    books = booked(
        tmp_path,
        {"projects/2026.csv": project(7_310, 7_310)},
        "2026-03-05,购打印纸,办公费,,215,",
        "2026-04-05,付丁某用款,其他支出,,4830,丁某",
        "2026-05-05,招待餐费,其他支出,,1260,",
        "2026-07-05,付三组道路硬化工程款（项目 2026-02）,公益事业,,7310,川水建筑队",
    )

    spot_check = village_flags(books).spot_check

    assert "2 笔支出（共 5,045.00 元" in spot_check.sentence
    assert spot_check.largest == (
        "「2026年4月 财务收支」第 002 号（4,830.00 元） 付丁某用款",
        "「2026年3月 财务收支」第 002 号（215.00 元） 购打印纸",
    )


def test_pay_is_left_to_a_spot_check_only_where_there_is_no_table_of_pay(tmp_path):
    with_table = booked(tmp_path / "a", {"cadre_pay/2026Q2.csv": pay(20)}, WAGES)

    assert village_flags(with_table).spot_check.largest == ()
    assert "1 笔支出（共 450.00 元" in village_flags(booked(tmp_path / "b", {}, WAGES)).spot_check.sentence


def test_a_spot_check_counts_every_payment_and_names_twenty(tmp_path):
    entries = [f"2026-03-{day:02},购第{day}种用品,办公费,,{day * 7}," for day in range(1, 26)]

    spot_check = village_flags(booked(tmp_path, {}, *entries)).spot_check

    assert "25 笔支出（共 2,275.00 元" in spot_check.sentence
    assert len(spot_check.largest) == 20
    assert spot_check.largest[-1].endswith("（42.00 元） 购第6种用品")


def test_one_village_s_report_has_its_spot_check_and_the_county_s_has_none(tmp_path):
    config = load_config(small_county(tmp_path))

    alone, both = (
        "".join(FlagReport(read_flags(config, walk_county(config), AS_OF, slugs=slugs)).notes())
        for slugs in (["qingshi"], None)
    )

    assert "金额最大的" in alone
    assert "只写一个村名可以看到要抽查" not in alone
    assert "金额最大的" not in both


def test_a_spot_check_prints_no_officers_name(tmp_path):
    [line] = village_flags(
        booked(tmp_path, roster(), "2026-03-05,甲青松报销车费,办公费,,35,")
    ).spot_check.largest

    assert line.endswith("某某报销车费")


def test_a_monthly_payment_takes_one_place_in_a_spot_check(tmp_path):
    wages = [f"2026-{month:02}-25,{month}月保洁费,其他支出,,1200," for month in range(1, 13)]

    spot_check = village_flags(booked(tmp_path, {}, *wages, "2026-03-05,购打印纸,办公费,,215,")).spot_check

    assert "13 笔支出" in spot_check.sentence
    assert len(spot_check.largest) == 2
    assert "共 12 笔" in spot_check.largest[0]


def test_a_payment_stays_in_the_spot_check_when_only_its_correction_is_asked_about(tmp_path):
    books = booked(tmp_path, {}, "2026-03-05,修机耕道,维修养护,,2300,")

    assert (
        len(spot_check(books, [LateCorrection().flag([books.ledger.payments[0].row], None, "")]).largest) == 1
    )
