"""Money is not set against a record, a row or a side of a deal that only looks like its own."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.income.overpaid import DebtDiffers, DividendDiffers
from generator._internal.audit.flags.income.pay import PayAboveTable
from generator._internal.audit.flags.income.unbooked import (
    CompensationNotBooked,
    IncomeNotBooked,
    ProjectPaymentNotBooked,
)
from generator._internal.audit.flags.meetings.undecided import MeetingOnOtherMatter
from generator._internal.audit.flags.officers.own_interest import OfficerBuilder
from generator._internal.audit.flags.works.better_offers import BetterOfferLost, LetBelowOffer
from generator._internal.audit.flags.works.overruns import ContractAboveOffer
from generator._internal.audit.flags.works.tenders import SoleValidOffer
from tests.support.flags import money_tables as tables
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.entries import booked, said
from tests.support.flags.officers import roster
from tests.support.flags.registers import meeting, table, tender


def two_records(first, second):
    return {
        name.replace(".yaml", f"--{slug}.yaml"): text
        for slug, (matter, words) in zip("ab", (first, second), strict=True)
        for name, text in meeting("2026-03-20", matter, words.format(matter)).items()
    }


def paid_for(matter, amount):
    return f"2026-07-10,付{matter}款,工程建设,,{amount},2026-03-20 村民代表会议"


LOOKALIKES = [
    ("村东道路硬化", "学校门前道路硬化"),
    ("三组道路硬化", "学校门前道路硬化"),
    ("道路硬化一标段", "道路硬化二标段"),
    ("道路硬化1期", "道路硬化2期"),
]


@pytest.mark.parametrize(("ours", "other"), LOOKALIKES)
@pytest.mark.parametrize(
    ("words", "asked"),
    [("同意{}，预算15000元。", ["40000.00"]), ("不同意{}。", ["40000.00"]), ("同意{}，预算44000元。", [])],
)
def test_a_payment_is_held_against_the_record_of_that_day_which_names_it_best(
    tmp_path, ours, other, words, asked
):
    files = two_records((ours, words), (other, "同意{}，预算70000元。"))
    books = books_of(tmp_path, files | ledger(paid_for(ours, 40000), paid_for(other, 65000), start="2026-07"))
    assert [one.split()[1] for one in raised(MeetingOnOtherMatter(), books)] == asked


PLAN = {"distribution/2025.yaml": tables.dividend(51800)}
DIVIDEND = "2026-04-15,发2025年成员分红,其他支出,,51800"


@pytest.mark.parametrize(
    ("words", "remark"),
    [
        ("退回未领分红款", ""),
        ("分红款代发失败退回", ""),
        ("收回丁大河等户无人领取的股利", ""),
        ("银行退回分红款", ""),
        ("收回未领款", "4月15日分红未领部分"),
    ],
)
def test_a_dividend_that_came_back_is_missing_until_it_is_paid_again(tmp_path, words, remark):
    back, again = (
        f"2026-04-17,{words},其他收入,9000,,{remark}",
        "2026-04-25,补发2025年成员分红,其他支出,,9000",
    )
    assert said(DividendDiffers(), books_of(tmp_path / "a", PLAN | ledger(DIVIDEND, back))) == ["flag 9000"]
    assert said(DividendDiffers(), books_of(tmp_path / "b", PLAN | ledger(DIVIDEND, back, again))) == []


@pytest.mark.parametrize(
    ("words", "expected"),
    [("分红余款退回", ["note 9000"]), ("交回分红款", ["note 9000"]), ("收光伏公司分红", [])],
)
def test_an_income_that_may_be_a_dividend_coming_back_is_named(tmp_path, words, expected):
    books = books_of(tmp_path, PLAN | ledger(DIVIDEND, f"2026-05-17,{words},其他收入,9000,"))
    assert said(DividendDiffers(), books) == expected


def test_pay_that_bounced_and_was_paid_again_counts_once(tmp_path):
    entries = ledger(
        "2026-04-15,发巡山误工补贴,误工补贴,,3000",
        "2026-04-17,误工补贴账号有误退回,其他收入,1000,",
        "2026-04-20,重发巡山误工补贴,误工补贴,,1000",
    )
    assert said(PayAboveTable(), books_of(tmp_path, {"cadre_pay/2026Q2.csv": tables.pay(30)} | entries)) == []


def test_a_payout_that_bounced_is_not_the_grant_that_a_table_received(tmp_path):
    files = {"land_compensation/2026-05-10.csv": tables.compensation()}
    entries = ledger("2026-05-17,县道拓宽占地补偿款代发失败退回,其他收入,30000,", start="2025-10")
    assert "flag 30000" in said(CompensationNotBooked(), books_of(tmp_path, files | entries))


def test_a_grant_that_was_not_drawn_before_is_received_all_the_same(tmp_path):
    files = {"land_compensation/2026-05-10.csv": tables.compensation()}
    entries = ledger("2026-05-17,收县道拓宽占地未兑付补偿款,其他收入,30000,", start="2025-10")
    assert raised(CompensationNotBooked(), books_of(tmp_path, files | entries)) == []


POND = {"contracts/2026.csv": tables.contracts("2024-04,四组鱼塘,杨四海,8800")}
RENT = "2026-03-10,收四组鱼塘承包费（合同 2024-04）,发包收入,5800,"
ROAD = {"projects/2026.csv": tables.project(80000, 80000)}
PRICE = "2026-07-10,付三组道路硬化工程款（项目 2026-02）,工程建设,,77000"


@pytest.mark.parametrize(
    ("red_flag", "files", "entries", "is_named"),
    [
        (IncomeNotBooked(), POND, (RENT, "2026-08-10,卖鱼苗款（合同 2024-04）,经营收入,3000,"), True),
        (IncomeNotBooked(), POND, (RENT, "2026-08-10,收杨四海购树苗款,经营收入,3000,,合同 2024-04"), True),
        (
            IncomeNotBooked(),
            POND,
            (RENT, "2026-08-10,收杨四海鱼塘尾款（合同 2024-04）,其他收入,3000,"),
            False,
        ),
        (ProjectPaymentNotBooked(), ROAD, (PRICE, "2026-08-10,购办公电脑,办公费,,3000,项目 2026-02"), True),
        (IncomeNotBooked(), POND, (RENT, "2026-08-10,卖鱼苗款（合同 2024-04）,发包收入,3000,"), True),
        (IncomeNotBooked(), POND, (RENT, "2026-08-10,收门面租金（合同 2024-04）,租赁收入,3000,"), True),
        (IncomeNotBooked(), POND, (RENT, "2026-08-10,收下半年款（合同 2024-04）,发包收入,3000,"), False),
        (IncomeNotBooked(), POND, (RENT, "2026-08-10,杨四海交来余款（合同 2024-04）,发包收入,3000,"), False),
        (ProjectPaymentNotBooked(), ROAD, (PRICE, "2026-08-10,购办公电脑,工程建设,,3000,项目 2026-02"), True),
        (ProjectPaymentNotBooked(), ROAD, (PRICE, "2026-08-10,购水泥,工程建设,,3000,项目 2026-02"), False),
        (
            ProjectPaymentNotBooked(),
            ROAD,
            (PRICE, "2026-08-10,付川水建筑队,其他支出,,3000,项目 2026-02"),
            False,
        ),
    ],
)
def test_an_entry_that_has_nothing_of_a_row_but_its_key_is_named(
    tmp_path, red_flag, files, entries, is_named
):
    notes = [one.reason for one in red_flag.examine(books_of(tmp_path, files | ledger(*entries)))]
    assert ["「2026年8月 财务收支」第 3 行算作了表里的钱" in one for one in notes] == [True] * is_named


LOW, HIGH = "杨四海,8800,合格", "马大河,13000,合格"


def letting(*offers, name="四组鱼塘公开招租", **cells):
    return tender(*offers, **{"项目": name, "控制价": 8000, "评选办法": "择优确定", **cells})


@pytest.mark.parametrize(
    ("files", "expected", "is_guessed"),
    [
        (letting(LOW, HIGH), ["flag 4200"], False),
        (letting(HIGH, LOW), [], False),
        (letting(HIGH, LOW, name="四组鱼塘", 评选办法="不低于底价，择优确定"), [], False),
        (letting(LOW, HIGH, name="四组鱼塘发包", 控制价=10000), ["flag 4200"], True),
        (letting(LOW, HIGH, name="四组鱼塘"), ["flag 4200"], True),
        (letting(HIGH, LOW, name="四组鱼塘发包"), ["note 4200"], True),
        (letting(LOW, HIGH, name="水渠维修工程发包", 控制价=10000), [], False),
        (letting(LOW, HIGH, name="出租房屋顶翻新", 控制价=14000), [], False),
    ],
)
def test_the_highest_offer_is_best_where_the_village_lets_and_a_guess_at_that_is_told(
    tmp_path, files, expected, is_guessed
):
    books = books_of(tmp_path, files)
    assert said(BetterOfferLost(), books) == expected
    assert any("没有写明价高还是价低" in str(one) for one in BetterOfferLost().find(books)) == is_guessed


@pytest.mark.parametrize(
    ("name", "count"), [("四组鱼塘公开招租", 0), ("四组鱼塘发包", 0), ("水渠工程发包", 2)]
)
def test_a_letting_above_its_floor_exceeds_no_budget(tmp_path, name, count):
    books = books_of(tmp_path, letting(LOW, HIGH, name=name, 合同价=9000))
    assert [one.code for one in books.resources("tenders")[0].findings].count("budget-exceeded") == count
    assert bool(raised(ContractAboveOffer(), books)) == bool(count)


def test_an_offer_above_the_floor_of_a_letting_is_a_rival(tmp_path):
    assert raised(SoleValidOffer(), books_of(tmp_path, letting(LOW, HIGH, 控制价=8800))) == []


def lease(rent):
    row = {"标的": "四组鱼塘", "承包方": "马大河", "签订日": "2026-06-10", "年租金": rent}
    return table("contracts/2026", row | {"开始日": "2026-07-01", "到期日": "2028-06-30"})


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        (letting(HIGH, LOW, 合同价=8000), ["flag 5000"]),
        (letting(HIGH, LOW, 合同价=13000) | lease(8000), ["note 5000"]),
        (letting(HIGH, LOW) | lease(13000), []),
        (letting(HIGH, LOW) | lease(6500), []),
        (tender(合同价=120000), []),
    ],
)
def test_a_lease_signed_below_the_winning_offer_is_asked_about(tmp_path, files, expected):
    assert said(LetBelowOffer(), books_of(tmp_path, files)) == expected


@pytest.mark.parametrize(
    ("repaid", "entries", "expected"),
    [
        (0, ["归还马金库款,其他支出,,9500"], "note 9500"),
        (0, ["归还马金库押金,其他支出,,9500"], None),
        (9000, ["还清溪信用社贷款,其他支出,,6000", "付清溪信用社贷款息,其他支出,,3000"], "flag 3000"),
    ],
)
def test_a_repayment_needs_a_debt_and_interest_is_none(tmp_path, repaid, entries, expected):
    files = {"debts/2026Q3.csv": tables.loan(0, repaid)} | ledger(*(f"2026-08-10,{one}" for one in entries))
    assert said(DebtDiffers(), books_of(tmp_path, files))[:1] == ([expected] if expected else [])


@pytest.mark.parametrize(
    ("words", "expected"), [("甲青松等4人年度考核奖", "note 6400"), ("修路进度奖", "flag 6400")]
)
def test_an_officers_bonus_is_named_and_not_taken_for_works(tmp_path, words, expected):
    books = booked(tmp_path, roster(), f"2026-05-20,{words},其他支出,,6400,甲青松")
    assert said(OfficerBuilder(), books) == [expected]
