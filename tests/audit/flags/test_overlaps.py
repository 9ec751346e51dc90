"""Flags on the same rows: a small question never stands in the way of a larger one."""

from __future__ import annotations

from decimal import Decimal
from random import Random

import pytest

from generator.audit.flags.find_flags import village_flags
from generator.audit.flags.income.unbooked import IncomeNotBooked
from tests.support.flags.books import books_of, ledger
from tests.support.flags.money_tables import project
from tests.support.flags.officers import roster
from tests.support.flags.registers import meeting, subsidies, table, tender

DECIDED = meeting("2026-05-10", "三组道路硬化", "同意三组道路硬化，预算 80000 元。")
OTHERS = tuple(f"二组,田某{name},4" for name in "甲乙丙丁戊己")


def paid(*entries):
    return ledger(*(f"2026-07-{entry}" for entry in entries), start="2026-06", end="2026-07")


def works(*amounts):
    what = "付三组道路硬化工程款（项目 2026-02）,工程建设"
    return paid(*(f"1{at},{what},,{amount},2026-05-10 村民代表会议" for at, amount in enumerate(amounts)))


def above_the_meeting(large, slip):
    total = 39_000 + large + 41_000
    return DECIDED | works(39_000, large, 41_000) | {"projects/2026.csv": project(total - slip, total)}


def above_a_changed_sum(large, slip):
    change = meeting("2026-06-25", "三组道路硬化", f"同意三组道路硬化追加 {slip} 元。")
    return above_the_meeting(large, 0) | (change if slip else {})


def above_the_price(large, slip):
    total = 50_000 + large
    return works(50_000, large) | {"projects/2026.csv": project(total - slip, 50_000)}


def above_the_offer(large, slip):
    road = {"projects/2026.csv": project(0, 126_000 + slip, 开标日="2026-06-03")}
    return road | tender(合同价=126_000 + large)


def split(large, slip):
    amounts = [4_500, 7_000 + large // 20, *([2_000 + slip] if slip else [])]
    return paid(*(f"1{at},购文化广场健身器材,其他支出,,{amount}" for at, amount in enumerate(amounts)))


def split_after_an_earlier_one(large, slip):
    rows = [("05-02", 4_000 + slip)] * bool(slip) + [("06-14", 8_000 + large // 20), ("06-18", 9_760)]
    return ledger(
        *(f"2026-{day},购路面修补材料,维修养护,,{amount}" for day, amount in rows),
        start="2026-05",
        end="2026-07",
    )


def split_and_alike(large, slip):
    instalment = 6_001 + large // 20
    return paid(
        f"10,购文化广场健身器材,其他支出,,{instalment}",
        f"12,购文化广场健身器材,其他支出,,{instalment + 2 * (not slip)}",
    )


def large_area(large, slip):
    area = large // 1000
    before = subsidies("2025Q1--farmland", f"一组,向某子,{area * 6 // 10 if slip else area}", *OTHERS)
    return before | subsidies("2026Q1--farmland", f"一组,向某子,{area}", *OTHERS)


def low_rent(large, slip):
    cheap = {"标的": "五组鱼塘", "年租金": 800, "到期日": "2056-05-31" if slip else "2031-05-31"}
    usual = ({"标的": f"{group}组鱼塘", "年租金": large} for group in "一二")
    cells = {"承包方": "某农户", "计量单位": "亩", "数量": 20, "开始日": "2026-06-01"}
    return DECIDED | table("contracts/2026", cheap, *usual, **cells)


def flags_of(root, files):
    lists = {name: text for name, text in files.items() if name.startswith("subsidy")}
    public = {name: text for name, text in files.items() if name not in lists}
    flag_report = village_flags(books_of(root, public, private=lists))
    assert not flag_report.failures
    return flag_report.flags


@pytest.mark.parametrize(
    ("name", "planted"),
    [
        ("meeting-on-other-matter", above_the_meeting),
        ("meeting-on-other-matter", above_a_changed_sum),
        ("project-overpaid", above_the_price),
        ("contract-above-offer", above_the_offer),
        ("split-spending", split),
        ("split-spending", split_after_an_earlier_one),
        ("split-spending", split_and_alike),
        ("large-area", large_area),
        ("low-rent", low_rent),
    ],
)
def test_a_small_slip_never_lowers_the_largest_amount_that_is_asked(tmp_path, name, planted):
    random = Random(planted.__name__)
    large, slip = random.randrange(20_000, 39_000), random.randrange(100, 900)
    alone, beside = (
        max(
            (f.amount for f in flags_of(tmp_path / str(offset), planted(large, offset)) if f.name == name),
            default=Decimal(0),
        )
        for offset in (0, slip)
    )
    # Two payments are made alike by 2 元.
    assert beside + 2 * (planted is split_and_alike) >= alone > slip, (large, slip)


def test_all_payments_under_a_meeting_are_counted_beside_a_flag_on_one_of_them(tmp_path):
    first, second = flags_of(tmp_path, above_the_meeting(36_660, 660))[:2]
    assert "付了 116,660.00 元" in first.message
    assert (second.name, second.amount) == ("project-overpaid", 660)


def test_a_question_that_joins_a_flag_is_put_and_opens_it_again(tmp_path):
    field = table("resources/2026", {"名称": "机动地", "种类": "耕地", "面积": 36})
    [flag] = flags_of(tmp_path, large_area(36_000, 0) | field | roster())[-1:]
    assert flag.name == "collective-field-area"
    assert flag.joined == ("large-area",)
    assert flag.digest != flag._replace(joined=()).digest


@pytest.mark.parametrize(
    ("day", "words", "name"), [("10", "屋顶维修费", "paid-twice"), ("28", "房顶检修款", "paid-again")]
)
def test_a_shared_receipt_leaves_the_question_of_a_double_payment(tmp_path, day, words, name):
    rest = f"维修养护,,4360,,收据 sha256:{'a' * 64}"
    flags = flags_of(tmp_path, paid(f"10,付村部屋顶维修费,{rest}", f"{day},付村部{words},{rest}"))
    [flag] = (flag for flag in flags if flag.name != "split-spending")
    assert (flag.name, flag.joined) == ("receipt-twice", (name,))
    assert "4,360.00" in flag.details[0]


def test_a_large_round_sum_is_asked_about_with_its_missing_meeting(tmp_path):
    [flag] = flags_of(
        tmp_path,
        DECIDED | paid("10,购办公家具,其他支出,,90000", f"11,购纸,办公费,,90,,发票 sha256:{'a' * 64}"),
    )
    assert flag.joined == ("round-sum",)
    assert "整整 90,000.00 元" in flag.details[0]


def test_a_due_day_does_not_date_rent_that_was_not_booked(tmp_path):
    row = {"标的": "五组鱼塘", "年租金": 12000, "已收": 12000, "约定付款日": "2026-06-30"}
    row |= {"承包方": "某农户"}
    [flag] = IncomeNotBooked().find(books_of(tmp_path, ledger() | table("contracts/2026", row)))
    assert not flag.is_dated
    assert flag.day.month > 6
