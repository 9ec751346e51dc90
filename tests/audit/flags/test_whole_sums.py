"""A flag that states a total has all rows of that party and matter, or says which it left out."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.land.missing_contracts import LetWithoutContract
from generator._internal.audit.flags.meetings.undecided import MeetingOnOtherMatter
from generator._internal.audit.flags.payments.split_spending import SplitSpending
from generator._internal.checks.books.wording import places_of, subject_of
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger
from tests.support.flags.officers import parties
from tests.support.flags.registers import meeting, table

CITED = "2026-03-02 村民代表会议"
BINS = f"04-01,购垃圾桶,11800,洁美环卫,{CITED}"
ONE_SUM = meeting("2026-03-02", "购买垃圾桶", "同意购买垃圾桶，预算 12000 元。")
TWO_SUMS = meeting("2026-03-02", "环境整治", "同意购买垃圾桶，预算 12000 元。同意亮化，预算 9000 元。")


def examined(kind, root, rows, files=None):
    """Return what ``kind`` finds. A row is month-day, summary, amount, payee and perhaps a remark."""
    cells = [(*row.split(","), "")[:5] for row in rows]
    entries = (f"2026-{day},{text},公益事业,,{amount},{remark}" for day, text, amount, _who, remark in cells)
    private = parties(*(f"2026-{day},{text},{amount},{who},," for day, text, amount, who, _r in cells if who))
    books = books_of(root, ledger(*entries, start="2026-03", end="2026-05") | (files or {}), private=private)
    return kind().examine(books)


def totals(found):
    return [one.amount for one in found if isinstance(one, Flag)]


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        (["04-03,广场铺砖,9700,宏发建材", "04-09,广场铺砖,9500,宏达建材"], [19200]),
        (["04-03,广场铺砖,9700,欧阳志明", "04-09,广场铺砖,9500,欧阳志强"], []),
        (["04-03,购监控,9900,天眼科技", "04-03,购硬盘,3800,天眼科技"], [13700]),
        (["04-03,购监控,9900,天眼科技", "04-12,购监控,3800,天眼科技"], [13700]),
        (["04-03,购监控,9900,天眼科技", "04-12,购硬盘,3800,天眼科技"], []),
        (["04-03,购监控,9900,天眼科技", "04-03,购监控,3800,联众电脑"], []),
        (["04-03,购监控,9900,天眼科技", "04-03,购插座,180,天眼科技"], []),
        ([f"04-0{at},购监控,{one},天眼科技" for at, one in enumerate((9900, 3800, 3700, 3600), 1)], [21000]),
        ([f"04-0{at},修机耕道,{one},路通队" for at, one in enumerate((9910, 9820, 3730, 240), 1)], [23700]),
        ([f"04-0{at},修机耕道,{one}," for at, one in enumerate((730, 9910, 9820), 1)], [20460]),
    ],
)
def test_split_spending_counts_the_whole_run(tmp_path, rows, expected):
    assert totals(examined(SplitSpending, tmp_path, rows)) == expected


def test_split_spending_names_the_payees_other_payments(tmp_path):
    rows = ["04-03,修机耕道,9910,路通队", "04-04,修机耕道,9820,路通队", "04-05,修桥,26000,路通队"]
    [flag] = examined(SplitSpending, tmp_path, rows)
    assert flag.amount == 19730
    assert "26,000.00 元，没有算在内" in flag.message


def test_a_later_payment_that_is_left_out_changes_the_flag(tmp_path):
    rows = ["04-03,修机耕道,9910,路通队", "04-04,修机耕道,9820,路通队"]
    [before] = examined(SplitSpending, tmp_path / "before", rows)
    [after] = examined(SplitSpending, tmp_path / "after", [*rows, "05-05,修机耕道,1700,路通队"])
    assert (after.subject, after.amount) == (before.subject, before.amount)
    assert len(after.rows) == len(before.rows) + 1


@pytest.mark.parametrize(
    ("rows", "minutes", "expected"),
    [
        ([BINS, f"05-11,购果皮箱,9700,,{CITED}"], ONE_SUM, [21500]),
        ([BINS, "05-11,购垃圾桶,9700,"], ONE_SUM, [21500]),
        ([BINS, "05-11,垃圾箱尾款,9700,洁美环卫"], ONE_SUM, [21500]),
        ([f"04-0{day},购果皮箱,7000,,{CITED}" for day in (1, 2)], ONE_SUM, [14000]),
        ([BINS, f"05-11,购果皮箱,9700,洁美环卫,{CITED}"], TWO_SUMS, [21500]),
        ([BINS, f"05-11,购路灯,8700,光明灯具,{CITED}"], TWO_SUMS, []),
        ([BINS, "05-11,垃圾清运费,9700,洁美环卫"], ONE_SUM, []),
        ([BINS, "05-11,垃圾桶维修,2700,"], ONE_SUM, []),
        ([BINS, "05-11,购垃圾桶,9700,"], ONE_SUM | meeting("2026-05-02", "垃圾桶", "同意再购垃圾桶。"), []),
    ],
)
def test_a_meetings_sum_is_held_against_all_that_is_paid_under_it(tmp_path, rows, minutes, expected):
    assert totals(examined(MeetingOnOtherMatter, tmp_path, rows, minutes)) == expected


@pytest.mark.parametrize(
    ("row", "minutes"),
    [
        ("05-11,购垃圾桶,870,", ONE_SUM),
        (f"05-11,购路灯,870,,{CITED}", TWO_SUMS),
        ("05-11,购垃圾桶,870,", ONE_SUM | meeting("2026-05-02", "垃圾桶", "同意再购垃圾桶。")),
    ],
)
def test_the_list_to_read_has_every_payment_under_a_meeting(tmp_path, row, minutes):
    said = "".join(note.reason for note in examined(MeetingOnOtherMatter, tmp_path, [BINS, row], minutes))
    assert "（11,800.00 元）" in said
    assert "（870.00 元）" in said


@pytest.mark.parametrize(
    "place", ["第二村民小组", "二组", "2 组", "二社", "第2小组", "二居民小组", "第二村民组"]
)
def test_a_group_is_one_place_however_it_is_written(place):
    assert places_of(f"{place}排污管") == {("组", "2")}
    assert subject_of(f"{place}排污管") == "排污管"


def test_land_that_cites_its_contract_gets_no_other_by_its_size(tmp_path):
    land = table("resources/2026", {"名称": "西沟机动地", "面积": 45, "发包": 45, "备注": "合同 2025-02"})
    leases = (
        {"合同号": key, "标的": name, "数量": area, "计量单位": "亩", "承包方": "某农户"}
        for key, name, area in (("2025-02", "蔬菜基地", 15), ("2025-05", "五组果园", 30))
    )
    [flag] = LetWithoutContract().examine(books_of(tmp_path, land | table("contracts/2026", *leases)))
    assert "合同只有 15.00 亩" in flag.message
