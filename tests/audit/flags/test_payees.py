"""Who got a project's price, money that names a table's matter, and words that excuse too much."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.income.other_payees import PaidToOther
from generator._internal.audit.flags.income.overpaid import ProjectOverpaid
from generator._internal.audit.flags.income.unbooked import IncomeNotBooked
from generator._internal.audit.flags.meetings.undecided import MeetingOnOtherMatter
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from generator._internal.audit.flags.payments.round_sums import RoundSum
from generator._internal.audit.flags.payments.split_spending import SplitSpending
from tests.support.flags.entries import booked, said
from tests.support.flags.money_tables import compensation, contracts, meeting, project

ROAD = {"projects/2026.csv": project(40_000, 40_000)}


@pytest.mark.parametrize(
    ("words", "payee", "expected"),
    [
        ("付工程款", "马大海", ["flag 40000"]),
        ("付川水建筑队工程款", "山石施工队", ["flag 40000"]),
        ("付山石施工队三组道路硬化工程款", "", ["flag 40000"]),
        ("付马大海三组道路硬化工程款", "", ["flag 40000"]),
        ("付三组道路硬化工程款给山石施工队", "", ["flag 40000"]),
        ("代付民工工资", "马大海", ["note 40000"]),
        ("付三组道路硬化材料款", "宏达建材店", ["note 40000"]),
        ("付工程款", "清溪镇川水建筑有限公司", []),
        ("付川水建筑队三组道路硬化工程款", "", []),
        ("付施工队三组道路硬化工程款", "", []),
        ("付剩余三组道路硬化工程款", "", []),
        ("付高标准三组道路硬化工程款", "", []),
    ],
)
def test_a_price_paid_to_another_than_the_builder_is_asked_or_named(tmp_path, words, payee, expected):
    books = booked(tmp_path, ROAD, f"2026-07-10,{words}（项目 2026-02）,工程建设,,40000,{payee}")
    assert said(PaidToOther(), books) == expected
    assert not any("马大海" in getattr(one, "message", "") for one in PaidToOther().examine(books))


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ("三组道路硬化材料款", ["flag 9500"]),
        ("三组道路硬化青苗赔偿", ["note 9500"]),
        ("二组道路硬化材料款", []),
    ],
)
def test_a_further_payment_with_a_projects_name_is_asked_or_named(tmp_path, words, expected):
    paid = "2026-07-10,付工程款（项目 2026-02）,工程建设,,40000,川水建筑队"
    books = booked(tmp_path, ROAD, paid, f"2026-08-06,{words},公益事业,,9500,宏达建材")
    assert said(ProjectOverpaid(), books) == expected


def test_other_income_from_a_let_pond_is_named(tmp_path):
    books = booked(
        tmp_path,
        {"contracts/2026.csv": contracts("2024-03,二组鱼塘,王家养殖场,8000")},
        "2026-03-02,收承包费（合同 2024-03）,发包收入,8000,,",
        "2026-05-02,二组鱼塘转包管理费,其他收入,3000,,马大海",
    )
    assert said(IncomeNotBooked(), books) == ["note 3000"]


@pytest.mark.parametrize(("amount", "expected"), [(70_000, []), (80_000, ["flag 80000"])])
def test_a_payout_that_the_land_table_states_is_no_baseless_round_sum(tmp_path, amount, expected):
    files = {"land_compensation/2026-04-09.csv": compensation()} | meeting("2026-01-05", "村规", "通过村规。")
    books = booked(tmp_path, files, f"2026-04-20,兑付县道拓宽占地补偿费到户,其他支出,,{amount},")
    assert said(RoundSum(), books) == expected


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        *((words, ["flag 27200"]) for words in ("垃圾清运车", "保洁工具款")),
        *((words, ["flag 27200"]) for words in ("垃圾清运", "垃圾清运费", "清运垃圾")),
        ("保洁服务费", ["note 27200"]),
    ],
)
def test_a_word_for_a_running_cost_excuses_only_if_it_is_what_is_bought(tmp_path, words, expected):
    paid = (f"2026-05-1{at},{words},环境卫生,,{one},绿洁公司" for at, one in enumerate((9100, 8700, 9400)))
    assert said(SplitSpending(), booked(tmp_path, {}, *paid)) == expected


@pytest.mark.parametrize(
    ("other", "expected"),
    [
        ("2026-01-06,收乙山往来款,其他收入,8500,,乙山", ["flag 8500"]),
        ("2026-01-06,收马大海往来款,其他收入,8500,,马大海", []),
        ("2026-04-06,收马大海往来款,其他收入,8500,,马大海", []),
    ],
)
def test_money_paid_on_account_is_an_advance_unless_it_came_in_too(tmp_path, other, expected):
    entries = sorted([other, "2026-03-06,付马大海往来款,其他支出,,8500,马大海"])
    assert said(OpenAdvance(), booked(tmp_path, {}, *entries)) == expected


def test_further_payments_to_the_payee_of_a_capped_purchase_stand_beside_the_reading(tmp_path):
    books = booked(
        tmp_path,
        meeting("2026-02-10", "安装监控", "同意安装监控设备，不超过 15000 元。"),
        "2026-05-06,买监控设备（经 2026-02-10 村民代表会议决定）,其他支出,,14800,安达电子",
        "2026-08-06,摄像头及线材,其他支出,,9300,安达电子",
    )
    [note] = MeetingOnOtherMatter().examine(books)
    assert "请读原话" in note.reason and "共 9,300.00 元，没有算在内" in note.reason


@pytest.mark.parametrize(
    ("parts", "payee", "expected"),
    [
        ([60_000], "川水建筑队", []),
        ([30_000, 30_000], "川水建筑队", []),
        ([60_000], "马大海", ["flag 60000"]),
    ],
)
def test_an_instalment_to_a_projects_builder_is_no_baseless_round_sum(tmp_path, parts, payee, expected):
    files = {"projects/2026.csv": project(87_400, 87_400)} | meeting("2026-01-05", "村规", "通过村规。")
    paid = (f"2026-0{7 + at}-02,付三组修路进度款,工程建设,,{part},{payee}" for at, part in enumerate(parts))
    books = booked(tmp_path, files, *paid, "2026-09-20,付三组道路硬化结算款,工程建设,,27400,川水建筑队")
    assert said(RoundSum(), books) == expected


def test_a_round_sum_says_what_the_program_did_not_match(tmp_path):
    books = booked(tmp_path, meeting("2026-01-05", "村规", "通过村规。"), "2026-07-02,协调费,其他支出,,8000,")
    [flag] = RoundSum().examine(books)
    assert "程序没有" in flag.message and "记录里找不到" not in flag.message
