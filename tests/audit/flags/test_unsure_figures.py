"""A sum read from words, and what a ledger with gaps lacks, are never stated as facts."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.flag_log import FlagLog, FlagState, Step, StepKind
from generator._internal.audit.flags.meetings.undecided import MeetingOnOtherMatter
from generator._internal.checks.books.phrases.written_sums import sums_in
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger
from tests.support.flags.money_tables import project
from tests.support.flags.registers import meeting, table

SUMS = {
    **dict.fromkeys(("3万5千元", "3万5000元", "3万5", "三万五", "3.5万", "35，000元", "35 000元"), (35000,)),
    **dict.fromkeys(("叁万伍仟圆整", "３５０００元", "35000元（大写：叁万伍仟元整）", "￥35,000"), (35000,)),
    **dict.fromkeys(("3万多元", "两三万元", "3万余元，运费2000元", "35，00元", "分别为2.8和3万元"), ()),
    **dict.fromkeys(("3万株", "3万块砖", "3点5万元", "十几万元", "千万不要超支"), ()),
    "1万8千元": (18000,),
    "3万零500元": (30500,),
    "两千五百块钱": (2500,),
    "两千五元": (2500,),
    "统一5000元": (5000,),
    "项目 2026-02 350元": (350,),
    "分别为28000元和3万元": (28000, 30000),
}


def test_a_sum_in_words_is_read_whole_or_not_at_all():
    assert {words: tuple(sums_in(f"预算{words}。")) for words in SUMS} == SUMS


@pytest.mark.parametrize(
    ("budget", "wall", "limit"),
    [
        ("分别为28000元和30000元", 27400, None),
        ("各3万元", 27400, None),
        ("共5万多元", 47400, None),
        ("分别为28，000元和5万元", 47400, "28,000.00"),
    ],
)
def test_a_flag_quotes_the_words_from_which_it_read_a_sum(tmp_path, budget, wall, limit):
    works = (("村道挡墙", wall), ("水塔", 28900))
    paid = (f"2026-04-15,付{name}工程款,工程建设,,{cost},2026-04-06 村民代表会议" for name, cost in works)
    words = f"同意修村道挡墙和水塔，预算{budget}。"
    files = ledger(*paid, start="2026-04", end="2026-04") | meeting("2026-04-06", "村道挡墙和水塔", words)

    flags = [
        one for one in MeetingOnOtherMatter().examine(books_of(tmp_path, files)) if isinstance(one, Flag)
    ]

    assert [flag.amount for flag in flags] == ([wall] if limit else [])
    for flag in flags:
        assert flag.is_likely and words in flag.message and f"程序从中读到的钱数：{limit} 元" in flag.message


LENT = ledger(
    "2026-06-02,暂借款,其他支出,,8600", "2026-09-10,收回暂借款,其他收入,3000,", start="2026-04", end="2026-10"
)


def advance(root, files, **more):
    found = village_flags(books_of(root, files, **more))
    [flag] = (one for one in found.flags if one.name == "open-advance")
    return flag, found


@pytest.mark.parametrize(("month", "is_held"), [("09", False), ("09", True), ("10", True), ("05", False)])
def test_a_flag_names_the_months_after_its_first_day_that_the_ledger_lacks(tmp_path, month, is_held):
    file, files = f"finance/2026-{month}.csv", dict(LENT)
    text = files.pop(file)
    files |= {file: text.replace("村集体,银行", "村集体,银行,")} if is_held else {}
    closed = Step.on(advance(tmp_path / "a", LENT)[0], StepKind.CLOSE, date(2026, 11, 1), "审计", "看过")

    flag, found = advance(tmp_path / "b", files, held_back=(file,) if is_held else ())

    assert (f"2026-{month} 的账" in flag.message) == flag.is_likely == (month != "05")
    assert f"2026-{month}" in "".join(found.left_out)
    status = FlagLog({closed.id: (closed,)}).status(flag)
    assert "可能只是因为" in status.note if month == "09" else status.state is FlagState.CLOSED


def test_a_file_of_parties_that_cannot_be_read_is_named_for_every_rule_on_the_ledger(tmp_path):
    flag, found = advance(tmp_path, LENT, private={"finance/2026-06.parties.csv": "日子,对方\n1,甲\n"})
    named = {note.name for note in found.not_compared if "2026-06.parties.csv" in note.reason}
    assert named >= {"officer-debtor", "officer-builder", "open-advance", "paid-twice", "handler-approves"}
    assert flag.is_likely and "收款人" in flag.message and found.left_out


def test_an_open_advance_may_be_anothers_where_no_payee_is_seen(tmp_path):
    lent = ("2026-03-02,暂借款,其他支出,,8000", "2026-03-09,暂借款,其他支出,,3000")
    flag, _found = advance(tmp_path, ledger(*lent, "2026-04-10,收回暂借款,其他收入,3000,", end="2026-06"))
    assert flag.amount == Decimal(8000) and flag.is_likely and "看不到收款人" in flag.message


def test_unpaid_rent_keeps_its_id_when_the_agreed_day_is_changed(tmp_path):
    row = {"标的": "砖厂场地", "承包方": "某农户", "本年应收": 9000, "已收": 0, "欠收": 9000}
    tables = {day: table("contracts/2026", row | {"约定付款日": day}) for day in ("2026-03-31", "2026-01-31")}
    found = (village_flags(books_of(tmp_path / day, files)).flags for day, files in tables.items())
    first, second = ([one.id for one in flags if one.name == "unpaid-rent"] for flags in found)
    assert first and first == second


def test_a_flag_quotes_the_remark_in_which_it_read_an_earlier_payment(tmp_path):
    remark = "2026年6月已付35，000元"
    paid = "2026-08-10,付三组道路硬化工程款（项目 2026-02）,工程建设,,50000"
    files = ledger(paid, start="2026-08") | {"projects/2026.csv": project(50000, 50000, 备注=remark)}
    [flag] = (one for one in village_flags(books_of(tmp_path, files)).flags if one.name == "project-overpaid")
    assert flag.amount == 35000 and flag.is_likely and f"「{remark}」程序从中读到" in flag.message
