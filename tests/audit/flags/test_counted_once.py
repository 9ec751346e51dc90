"""Each entry on a compensation, a grant or a dividend is counted once or named, and so is each column."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.income.overpaid import DividendDiffers
from generator._internal.audit.flags.income.unbooked import CompensationNotBooked, FundNotBooked
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger
from tests.support.flags.entries import said
from tests.support.flags.money_tables import dividend, fund, meeting, table


def land(kept, shares, left, note="", day="04-01"):
    row = {"编号": "D01", "项目": "高速连接线征地", "补偿种类": "土地补偿费", "面积": 5, "涉及户数": 12}
    sums = {"收到": kept + shares + left, "集体留用": kept, "分配到户": shares, "未分配": left}
    cells = row | sums | {"决定会议": "成员大会", "备注": note}
    return {f"land_compensation/2026-{day}.csv": table("land_compensation", cells)}


def came(amount, words="收高速连接线征地补偿款", day="03-25"):
    return f"2026-{day},{words},其他收入,{amount},"


def went(amount, words="兑付农户高速连接线征地补偿款", day="04-12"):
    return f"2026-{day},{words},其他支出,,{amount}"


SHARED, HELD = land(45000, 105000, 0), land(45000, 0, 105000)
PAID = [came(150000), went(105000)]
RETURNS = [
    "征地款卡号有误银行退回",
    "一组农户退回多领征地款",
    "高速连接线征地补偿款代发失败退回",
    "农户退回高速连接线征地补偿款",
    "高速占地补偿费无人领取退回",
]


def outcome(root, files, entries, red_flag=CompensationNotBooked):
    return sorted(said(red_flag(), books_of(root, files | ledger(*entries))))


@pytest.mark.parametrize("words", RETURNS)
def test_compensation_that_came_back_and_stayed_is_asked_about(tmp_path, words):
    books = books_of(tmp_path, SHARED | ledger(*PAID, came(16500, words, "05-20")))
    [flag] = CompensationNotBooked().examine(books)
    assert isinstance(flag, Flag)
    assert flag.amount == 16500
    assert "集体留用以外有 105,000.00 元；找到付给农户的 88,500.00 元" in flag.message


@pytest.mark.parametrize("words", RETURNS)
def test_compensation_that_came_back_and_was_paid_again_raises_nothing(tmp_path, words):
    again = [came(16500, words, "05-20"), went(16500, "补发农户征地款", "06-25")]
    assert outcome(tmp_path, SHARED, PAID + again) == []


@pytest.mark.parametrize(
    "entry",
    [
        came(16500, "农户交回征地款", "05-20"),
        came(16500, "镇财政退回征地款", "05-20"),
        came(16500, "水库扩容征地款代发失败退回", "05-20"),
        came(16500, "收青苗补偿费", "05-20"),
        went(16500, "付征地款", "05-20"),
        went(16500, "征地补偿款提留工作经费", "05-20"),
    ],
)
def test_other_land_money_is_named_once_although_the_households_were_paid(tmp_path, entry):
    [note] = CompensationNotBooked().examine(books_of(tmp_path, SHARED | ledger(*PAID, entry)))
    assert not isinstance(note, Flag)
    assert note.amount == 16500
    assert "2026年5月" in note.reason


HELD_BY_TOWN = meeting("2026-03-10", "高速连接线征地补偿", "高速连接线征地补偿款由镇农经站专户代管。")
COLUMNS = {
    "only the collective's part came": (HELD, [came(45000)], ["flag 105000"]),
    "nothing came": (land(0, 0, 150000), [], ["flag 150000"]),
    "all but the undivided came": (land(0, 50000, 55000), [came(50000), went(50000)], ["flag 55000"]),
    "more came": (SHARED, [*PAID, came(16500, day="09-20")], ["note 16500"]),
    "all came": (HELD, [came(150000)], []),
    "all came in two": (HELD, [came(45000), came(105000, day="03-28")], []),
    "all came and none is kept": (land(0, 0, 150000), [came(150000)], []),
    "kept by a later table": (land(0, 0, 150000) | land(150000, 0, 0, day="04-20"), [came(150000)], []),
    "said to be elsewhere": (land(45000, 0, 105000, "其余还在县财政"), [came(45000)], ["note 105000"]),
    "perhaps in other words": (HELD, [came(45000), came(105000, "收镇转来款", "04-20")], ["note 105000"]),
    "before the ledger": (land(0, 0, 150000, day="01-10"), [], ["note 150000"]),
    "the households were paid by others": (land(45000, 100000, 5000), [came(45000)], ["note 105000"]),
    "no trace of the households' part": (SHARED, [came(45000)], ["note 105000"]),
    "paid out and never received": (SHARED, [came(45000), went(105000)], ["note 105000"]),
    "the undivided was paid out": (HELD, [came(150000), went(30000)], ["note 30000"]),
}


@pytest.mark.parametrize("case", COLUMNS)
def test_each_column_of_a_compensation_is_compared_or_named(tmp_path, case):
    files, entries, expected = COLUMNS[case]
    assert outcome(tmp_path, files, entries) == expected


def test_undivided_money_that_a_meeting_leaves_with_the_township_is_only_listed(tmp_path):
    assert set(outcome(tmp_path, land(0, 0, 150000) | HELD_BY_TOWN, [])) == {"note 150000"}


@pytest.mark.parametrize(
    ("red_flag", "files", "name"),
    [
        (FundNotBooked, {"special_funds/2026Q2.csv": fund(20000, 20000)}, "水毁修复补助"),
        (CompensationNotBooked, land(20000, 0, 0), "高速连接线征地补偿款"),
    ],
)
def test_a_refund_that_was_taken_off_a_payment_is_no_receipt_as_well(tmp_path, red_flag, files, name):
    entries = [came(15000, f"收{name}", "04-02"), went(5000, f"付{name}"), came(5000, f"退回{name}", "05-20")]
    assert outcome(tmp_path, files, entries, red_flag) == ["flag 5000"]


@pytest.mark.parametrize(
    ("red_flag", "files", "name"),
    [
        (FundNotBooked, {"special_funds/2026Q2.csv": fund(20000, 20000)}, "水毁修复补助"),
        (CompensationNotBooked, land(20000, 0, 0), "高速连接线征地补偿款"),
    ],
)
def test_what_households_hand_back_does_not_make_up_a_missing_receipt(tmp_path, red_flag, files, name):
    entries = [came(15000, f"收{name}", "04-02"), came(5000, f"农户交回{name}", "05-20")]
    assert "flag 5000" in outcome(tmp_path, files, entries, red_flag)


@pytest.mark.parametrize(
    ("words", "expected"),
    [("分红卡号有误银行退回", "flag 8000"), ("成员退回多领分红", "flag 8000"), ("成员交回分红", "note 8000")],
)
def test_a_dividend_that_came_back_is_taken_off_once_or_named(tmp_path, words, expected):
    entries = [went(60000, "发2025年度分红"), came(8000, words, "05-20")]
    found = outcome(tmp_path, {"distribution/2025.yaml": dividend(60000)}, entries, DividendDiffers)
    assert found == [expected]
