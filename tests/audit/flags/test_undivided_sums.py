"""A repayment or a deferral that may be for several rows is not shared out among them by a guess."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.land.cheap_leases import LongCheapLease, LowRent
from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.meetings.undecided import MeetingOnOtherMatter
from generator._internal.audit.flags.officers.taken_money import OfficerDebtor
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.money_tables import project
from tests.support.flags.officers import roster
from tests.support.flags.registers import meeting, table

DAY = "2026-05-10"


def advanced(*entries):
    """Return a ledger of the entries, each a summary and what was paid out, or less than 0 came back."""
    rows = (
        f"2026-03-{day:02},{words}," + (f"其他支出,,{amount}" if amount > 0 else f"其他收入,{-amount},")
        for day, (words, amount) in enumerate(entries, 1)
    )
    return ledger(*rows, start="2026-03", end="2026-05")


def owed(words, *rows):
    cells = ({"标的": name, "本年应收": sum_, "欠收": sum_, "签订日": day} for name, sum_, day in rows)
    same = {"承包方": "某农户", "约定付款日": "2026-06-30", "已收": 0}
    return table("contracts/2026", *cells, **same) | meeting(DAY, "村务", words)


def paid(words, *entries, topic="村务"):
    rows = (f"2026-05-16,{summary},工程建设,,{amount},{DAY} 村民代表会议" for summary, amount in entries)
    return ledger(*rows, start="2026-05", end="2026-05") | meeting(DAY, topic, words)


def let(*rows):
    cells = (dict(zip(("标的", "数量", "计量单位", "年租金"), row, strict=True)) for row in rows)
    return table(
        "contracts/2026", *cells, **{"承包方": "某农户", "开始日": "2026-01-01", "到期日": "2065-12-31"}
    )


TWO = ("孙桂花预支考察费", 6000), ("孙桂花预支采购款", 4000)
OLD = ("果园", 8400, "2024-01-01"), ("堰塘", 3200, "2024-01-01"), ("门面", 3600, "2024-01-01")
DEFERRED, BOTH = (
    "三户承包户的旧欠 15200 元，同意缓到年底交。",
    "不同意购买观光车。同意购买割草机，不超过 30000 元。",
)
ROAD = "付三组道路硬化工程款（项目 2026-02）"
# Each result is a flag's amount, its number of rows and its words, or a note's amount, None and its words.
CASES = {
    "another masked name": (
        OpenAdvance,
        advanced(("暂借王某", 4500), ("收李某还借款", -4500)),
        [(4500, None, "第 3、4 行")],
    ),
    "a longer masked name": (
        OpenAdvance,
        advanced(("暂借王某", 4500), ("收王某某还借款", -4500)),
        [(4500, None, "第 3、4 行")],
    ),
    "the same masked name": (OpenAdvance, advanced(("暂借王某", 4500), ("收王某还借款", -4500)), []),
    "a part from another": (
        OpenAdvance,
        advanced(("暂借王某", 4500), ("收李某还借款", -3000)),
        [(1500, 2, "3,000.00 元不能肯定"), (3000, None, "第 3、4 行")],
    ),
    "a refund above the first advance": (
        OpenAdvance,
        advanced(*TWO, ("孙桂花退回预支款", -7000)),
        [(3000, 3, "2 笔共预支或借出 10,000.00 元"), (7000, None, "不能肯定")],
    ),
    "the rest names the first advance": (
        OpenAdvance,
        advanced(*TWO, ("孙桂花退回预支款", -6000), ("孙桂花退回预支考察费", -4000)),
        [(6000, None, "不能肯定")],
    ),
    "a deferral of all that was owed": (UnpaidRent, owed(DEFERRED, *OLD), [(15200, None, DEFERRED)]),
    "a deferral of less, and a later contract": (
        UnpaidRent,
        owed(DEFERRED, ("大棚", 1800, "2026-06-01"), ("鱼塘", 5000, "2026-01-01"), *OLD),
        [(1800, 1, "没有找到同意缓交"), (5000, 4, "没有分到各笔")],
    ),
    "one sum for two named debts": (
        UnpaidRent,
        owed("同意果园、门面的租金缓交 9000 元。", OLD[0], OLD[2]),
        [(3000, 2, "12,000.00")],
    ),
    "a long let in square metres": (
        LongCheapLease,
        let(("荒坡", 667000, "平方米", 6670)),
        [(None, 1, "1,000.5 亩")],
    ),
    "a cheap let in square metres": (
        LowRent,
        let(("一组鱼塘", 10, "亩", 8000), ("二组鱼塘", 10, "亩", 8000), ("五组鱼塘", 10000, "平方米", 1500)),
        [(10500, 1, "每亩每年 100.00 元")],
    ),
    "approved after a refusal": (
        MeetingOnOtherMatter,
        paid(BOTH, ("购割草机", 28000)),
        [(28000, None, BOTH)],
    ),
    "refused before an approval": (
        MeetingOnOtherMatter,
        paid(BOTH, ("购观光车", 28000), topic="购买观光车和割草机"),
        [(28000, 2, BOTH)],
    ),
    "a total that includes the change": (
        MeetingOnOtherMatter,
        paid("同意三组道路硬化增加排水沟 3500 元，按 48500 元结算。", (ROAD, 48500))
        | {"projects/2026.csv": project(48500, 48500)},
        [(48500, None, "钱数：3,500.00、48,500.00 元。")],
    ),
    "a payment beyond the project's": (
        MeetingOnOtherMatter,
        paid("同意三组道路硬化，预算 50000 元。", (ROAD, 48500), (ROAD, 9000))
        | {"projects/2026.csv": project(48500, 48500)},
        [(57500, 3, "2 笔共付了 57,500.00 元")],
    ),
}


@pytest.mark.parametrize("case", CASES)
def test_an_amount_settles_or_excuses_only_what_it_is_shown_to(tmp_path, case):
    kind, files, expected = CASES[case]
    found = [
        (one.amount, len(one.rows), one.message) if isinstance(one, Flag) else (one.amount, None, one.reason)
        for one in kind().examine(books_of(tmp_path, files))
    ]
    assert [one[:2] for one in found] == [one[:2] for one in expected]
    assert all(ours[2] in theirs[2] for ours, theirs in zip(expected, found, strict=True)), found


def test_what_is_open_of_an_officers_two_advances_is_counted_once(tmp_path):
    files = advanced(("甲青松预支考察费", 6000), ("甲青松预支采购款", 4000), ("甲青松退回预支款", -7000))
    [flag] = raised(OfficerDebtor(), books_of(tmp_path, files | roster(), private={}))
    assert flag.endswith(" 3000.00")
