"""Money that counts as matched to a table is still named if it went to others, or beyond its share."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.income.other_payees import PaidToOther
from generator._internal.audit.flags.income.overpaid import DebtDiffers, DividendDiffers
from generator._internal.audit.flags.income.pay import PayAboveTable
from generator._internal.audit.flags.income.unbooked import (
    CompensationNotBooked,
    IncomeNotBooked,
    ProjectPaymentNotBooked,
)
from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.works.overruns import SettlementAboveContract
from tests.support.flags.entries import booked, said
from tests.support.flags.money_tables import (
    compensation,
    contracts,
    dividend,
    loan,
    meeting,
    pay,
    project,
    table,
)

LOAN = {"debts/2026Q2.csv": loan(0, 20_000).replace("清溪信用社", "孔令财")}
ROAD = {"projects/2026.csv": project(20_000, 20_000)}
PAY = {"cadre_pay/2026Q2.csv": pay(200)}
PLAN = {"distribution/2025.yaml": dividend(20_000)}


@pytest.mark.parametrize("payee", ["", "孔令财"])
@pytest.mark.parametrize(
    ("words", "expected"),
    [("（由钱永贵代领）", ["flag 20000"]), ("（由其子代领）", ["note 20000"]), ("", [])],
)
def test_another_collector_of_a_repayment_is_asked_about(tmp_path, payee, words, expected):
    books = booked(tmp_path, LOAN, f"2026-05-09,归还孔令财借款{words},其他支出,,20000,{payee}")

    assert said(DebtDiffers(), books) == expected


def test_another_collector_of_a_projects_price_is_a_flag(tmp_path):
    books = booked(tmp_path, ROAD, "2026-07-09,付三组道路硬化工程款（钱永贵代领）,工程建设,,20000,")

    assert said(PaidToOther(), books) == ["flag 20000"]


@pytest.mark.parametrize(
    ("red_flag", "files", "entry"),
    [
        (DividendDiffers, PLAN, "未领分红暂存周小会个人账户,其他支出,,20000,周小会"),
        (PayAboveTable, PAY, "发村干部报酬,干部报酬,,20000,鸿发汽车销售有限公司"),
        (PayAboveTable, PAY, "发村干部报酬（周小会代领）,干部报酬,,20000,"),
        (DebtDiffers, LOAN, "归还何富贵借款,其他支出,,20000,孔令财"),
        (ProjectPaymentNotBooked, ROAD, "付三组道路硬化工程款转个人账户,工程建设,,20000,"),
        (
            IncomeNotBooked,
            {"contracts/2026.csv": contracts("2025-01,东湾鱼塘,郑有才,20000")},
            "收东湾鱼塘承包费暂存出纳处,发包收入,20000,,",
        ),
    ],
)
def test_matched_money_in_other_hands_is_a_note(tmp_path, red_flag, files, entry):
    assert said(red_flag(), booked(tmp_path, files, f"2026-06-25,{entry}")) == ["note 20000"]


def test_the_households_compensation_in_anothers_keeping_is_a_note(tmp_path):
    books = booked(
        tmp_path,
        {"land_compensation/2026-05-10.csv": compensation()},
        "2026-05-03,收县道拓宽占地补偿款,其他收入,100000,,",
        "2026-05-20,兑付县道拓宽占地补偿款到户,其他支出,,50000,",
        "2026-05-21,兑付县道拓宽占地补偿款到户（周小会代领）,其他支出,,20000,",
    )

    assert said(CompensationNotBooked(), books) == ["note 20000"]


@pytest.mark.parametrize(("first", "expected"), [(41_300, ["flag 11300"]), (30_000, [])])
def test_a_groups_dividend_is_held_against_its_own_share(tmp_path, first, expected):
    plan = dividend(60_000).partition("各组分配")[0].replace('份额总数: "1"', '份额总数: "2"')
    plan = plan.replace('每份分配: "60000"', '每份分配: "30000"') + "各组分配:\n"
    plan += "".join(f'  - {{组: {group}, 份额: "1", 金额: "30000"}}\n' for group in ("一组", "二组"))
    books = booked(
        tmp_path,
        {"distribution/2025.yaml": plan},
        f"2026-04-10,发放一组2025年度分红,其他支出,,{first},",
        f"2026-04-12,发放2组2025年度分红,其他支出,,{60_000 - first},",
    )

    assert said(DividendDiffers(), books) == expected


@pytest.mark.parametrize(("price", "count"), [(85_000, 1), (33_000, 0)])
def test_an_unpaid_price_above_its_meetings_sum_is_a_note_with_the_minutes(tmp_path, price, count):
    files = {"projects/2026.csv": project(0, price, 决议="2026-01-12 村民代表会议")}
    files |= meeting("2026-01-12", "三组道路硬化", "同意实施三组道路硬化，预算3万元。")
    notes = SettlementAboveContract().examine(booked(tmp_path, files))

    assert ["预算3万元" in one.reason and "85,000.00" in one.reason for one in notes] == [True] * count


def test_salaries_of_the_missing_amount_are_not_offered_as_a_debts_money(tmp_path):
    books = booked(
        tmp_path,
        LOAN,
        "2026-05-09,归还孔令财借款,其他支出,,12000,孔令财",
        "2026-05-25,发5月村干部报酬,干部报酬,,8000,",
    )

    assert ["账上另有" in flag.message for flag in DebtDiffers().examine(books)] == [False]


def test_a_flag_on_rent_quotes_the_meeting_on_its_own_pond_and_no_others(tmp_path):
    ponds = {"北湾": "减免20%", "上湾": "按八折收取", "中湾": "的滞纳金免收", "前湾": "由16000元减至12000元"}
    owed = {"本年应收": 16_000, "已收": 0, "欠收": 16_000, "约定付款日": "2026-03-31"}
    rows = (
        {"合同号": f"2025-0{at}", "标的": f"{pond}鱼塘", "承包方": party, **owed}
        for at, (pond, party) in enumerate(
            zip(ponds, ("郑有才", "褚建军", "何富贵", "施大年"), strict=True), 1
        )
    )
    files = {"contracts/2026.csv": table("contracts", *rows)}
    for day, (pond, words) in enumerate(ponds.items(), 11):
        files |= meeting(f"2026-04-{day}", f"{pond}鱼塘承包费", f"同意{pond}鱼塘承包费{words}。")
    flags = UnpaidRent().examine(booked(tmp_path, files))[:2]

    assert [[pond for pond in ponds if f"同意{pond}" in one.message] for one in flags] == [["北湾"], ["上湾"]]
