"""A balance that comes from no earlier table, or goes into no later one, is asked about."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.model.flag import Flag
from tests.support.flags.entries import booked
from tests.support.flags.money_tables import fund, meeting, table


def debt(key, kind, party, opening, less=0):
    row = {"编号": key, "种类": kind, "对方": party, "事由": "修路借款", "期初余额": opening}
    return {**row, "本期增加": 0, "本期减少": less, "期末余额": opening - less}


def debts(*quarters):
    """Return a table for each quarter, with a loan that stands in all."""
    standing = debt("Z09", "借款", "清溪信用社", 100_000)
    return {f"debts/2026Q{at}.csv": table("debts", standing, *rows) for at, rows in enumerate(quarters, 1)}


def found(root, files, *entries):
    result = village_flags(booked(root, files, *entries))
    assert not result.failures
    own = (one for one in (*result.flags, *result.not_compared) if one.name == "balance-not-carried")
    return [f"{'flag' if isinstance(one, Flag) else 'note'} {one.amount:.0f}" for one in own if one.amount]


LENT = debt("Z01", "应收款", "施大年", 23_000)


@pytest.mark.parametrize(
    ("second", "third", "expected"),
    [(46_500, 0, "flag 46500"), (0, 6_500, "flag 6500"), (0, 0, "note 46500")],
)
def test_a_debt_that_no_earlier_table_has_is_a_flag_once_it_is_repaid(tmp_path, second, third, expected):
    rows = (
        debt("Z03", "借款", "何富贵", 46_500, second),
        debt("Z03", "借款", "何富贵", 46_500 - second, third),
    )

    assert found(tmp_path, debts([], rows[:1], rows[1:])) == [expected]


def test_a_debt_of_the_first_table_is_not_asked_about(tmp_path):
    assert found(tmp_path, debts([debt("Z03", "借款", "何富贵", 46_500, 46_500)], [])) == []


@pytest.mark.parametrize("kind", ["应收款", "借款"])
def test_a_balance_that_vanishes_without_money_is_a_flag(tmp_path, kind):
    assert found(tmp_path, debts([debt("Z01", kind, "施大年", 23_000)], [], [])) == ["flag 23000"]


@pytest.mark.parametrize(("back", "expected"), [(23_000, "note 23000"), (3_000, "flag 20000")])
def test_the_ledgers_money_is_taken_off_a_vanished_balance(tmp_path, back, expected):
    entry = f"2026-05-09,施大年还来欠款,其他收入,{back},,施大年"

    assert found(tmp_path, debts([LENT], []), entry) == [expected]


def test_a_balance_that_is_left_out_once_is_only_a_note(tmp_path):
    assert found(tmp_path, debts([LENT], [], [LENT])) == ["note 23000"]


def test_a_vanished_balance_that_a_meeting_wrote_off_is_only_a_note(tmp_path):
    minutes = meeting("2026-04-10", "施大年借款", "同意核销施大年借款23000元。")

    assert found(tmp_path, debts([LENT], []) | minutes) == ["note 23000"]


def test_a_balance_that_goes_on_under_another_party_is_a_note(tmp_path):
    assert found(tmp_path, debts([LENT], [debt("Z01", "应收款", "何富贵", 23_000)])) == ["note 23000"]


def test_two_debts_alike_in_party_matter_and_sum_are_one_note(tmp_path):
    twins = [debt(key, "借款", "孔令财", 30_000) for key in ("Z01", "Z02")]

    assert found(tmp_path, debts(twins, twins)) == ["note 30000"]


def test_a_fund_that_vanishes_with_money_left_is_a_flag(tmp_path):
    other = fund(500, 500).replace("X01", "X02").replace("水毁修复", "公厕管护")
    files = {"special_funds/2026Q1.csv": fund(30_000, 10_000), "special_funds/2026Q2.csv": other}

    assert found(tmp_path, files) == ["flag 20000"]


def test_a_receivable_that_the_next_years_table_lacks_is_a_flag(tmp_path):
    def owed(party, matter):
        row = {"编号": "Y01", "对方": party, "事由": matter, "应收": 9_000, "已收": 0, "尚欠": 9_000}
        return table("receivables", row)

    files = {
        "receivables/2025.csv": owed("施大年", "树木款"),
        "receivables/2026.csv": owed("何富贵", "砂石款"),
    }

    assert found(tmp_path, files) == ["flag 9000"]


def test_projects_that_vanish_unpaid_or_appear_long_after_their_start_are_notes(tmp_path):
    def works(key, name, price, paid):
        row = {
            "项目号": key,
            "项目": name,
            "预算": price,
            "合同价": price,
            "已付": paid,
            "开工日": "2025-03-01",
        }
        return table("projects", row)

    files = {
        "projects/2025.csv": works("2025-01", "道路硬化", 50_000, 30_000),
        "projects/2026.csv": works("2025-02", "水渠改造", 40_000, 40_000),
    }

    assert sorted(found(tmp_path, files)) == ["note 20000", "note 40000"]
