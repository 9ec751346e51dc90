"""An entry that holds several matters' money is not shared out by a guess that is then told as a fact."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.registry import RED_FLAGS
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger
from tests.support.flags.money_tables import contracts, table

OURS = [kind() for kind in RED_FLAGS if kind.__module__.endswith(("unbooked", "overpaid"))]
LETS = {"contracts/2026.csv": contracts("2026-07,老学校,罗小虎,8000", "2026-08,晒场,高大山,6000")}
BOTH, KEY = "（合同 2026-07、2026-08）", "（合同 2026-14）"
YARD = {
    "contracts/2026.csv": contracts("2026-14,晒坝,丰收粮站,12000", 签订日="2026-01-01", 年租金="12000"),
}
WORKS = {
    "projects/2026.csv": table(
        "projects",
        *(
            {"项目号": key, "项目": name, "开工日": "2026-02-01", "预算": paid, "合同价": paid, "已付": paid}
            for key, name, paid in (("2026-03", "一组水渠", 9000), ("2026-04", "五组护坡", 7000))
        ),
    )
}
PAID = "04-01,付工程款（项目 2026-03、2026-04）,工程建设,,"
FUNDS = {
    "special_funds/2026Q2.csv": table(
        "special_funds",
        *(
            {"编号": key, "资金名称": name, "来源": "县里", "指定用途": name}
            | {"上期结转": 0, "收到": 5000, "使用": 0, "结余": 5000}
            for key, name in (("X01", "抗旱补助"), ("X02", "改厕补助"))
        ),
    )
}
# A flag is its amount, "?" if it is only likely, and its rows: a table's with a "t". Then words that it has.
CASES = {
    "two rents": (LETS, [f"04-01,收租金{BOTH},租赁收入,9000,"], "5000 t2 t3 3", "14,000.00"),
    "two rents in full": (LETS, [f"04-01,收租金{BOTH},租赁收入,14000,"], "", ""),
    "two rents, each with its sum": (
        LETS,
        ["04-01,收老学校 3000 元（合同 2026-07）、晒场 6000 元（合同 2026-08）,租赁收入,9000,"],
        "5000? t2 3",
        "3,000.00",
    ),
    "parts that do not add up": (
        LETS,
        [f"04-01,收租金{BOTH},租赁收入,9000,,老学校 8000 元，晒场 6000 元"],
        "5000 t2 t3 3",
        "合在一起",
    ),
    "the rest under its own number": (
        LETS,
        [f"04-01,收租金{BOTH},租赁收入,9000,", "04-02,收租金（合同 2026-07）,租赁收入,5000,"],
        "",
        "",
    ),
    "a lump": (LETS, ["04-01,收各户租金,租赁收入,9000,"], "5000? t2 t3 3", "14,000.00"),
    "two works overpaid": (WORKS, [f"{PAID}19500"], "3500 3 t2 t3", "19,500.00"),
    "one of two works overpaid": (
        WORKS,
        [f"{PAID}19500,一组水渠 9000 元，五组护坡 10500 元"],
        "3500? 3 t3",
        "10,500.00",
    ),
    "two funds": (FUNDS, ["04-01,收补助（专项 X01、X02）,财政补助,7000,"], "3000 t2 t3 3", "10,000.00"),
    "rent and deposit": (YARD, [f"03-01,收承包费及押金{KEY},发包收入,12000,"], "note 12000", "财务收支"),
    "rent and deposit, each with its sum": (
        YARD,
        [f"03-01,收承包费及押金{KEY},发包收入,12000,,承包费 7000 元，押金 5000 元"],
        "5000? t2 3",
        "7,000.00",
    ),
    "a top-up without a number": (
        YARD,
        [f"03-11,收晒坝承包费{KEY},发包收入,8400,", "04-11,收晒坝使用费,租赁收入,3600,"],
        "note 12000",
        "财务收支",
    ),
    "income from before the contract": (
        YARD,
        [f"03-11,收晒坝承包费{KEY},发包收入,8400,", "2025-12-17,收晒坝全年使用费,租赁收入,3600,"],
        "3600 t2 3; note 3600",
        "8,400.00",
    ),
    "three quarters, long ago": (YARD, [f"03-11,收承包费{KEY},发包收入,9000,"], "3000? t2 3", "2026-09-30"),
    "three quarters, one by one": (
        YARD,
        [f"0{month}-11,收承包费{KEY},发包收入,3000," for month in (1, 4, 7)],
        "note 3000",
        "财务收支",
    ),
    "a quarter refunded": (
        YARD,
        [f"09-03,收晒坝承包费{KEY},发包收入,12000,", f"09-20,退还晒坝承包费{KEY},其他支出,,3000"],
        "3000? t2 3 4",
        "9,000.00",
    ),
}


def village(root, files, entries):
    dated = (one if one.startswith("2025") else f"2026-{one}" for one in entries)
    return books_of(root, ledger(*dated, start="2025-12", end="2026-09") | files)


def told(found) -> str:
    if not isinstance(found, Flag):
        return f"note {found.amount:.0f}"
    lines = (f"{'t' * (row.item != 'finance')}{row.line}" for row in found.rows)
    return " ".join((f"{found.amount:.0f}{'?' * found.is_likely}", *lines))


@pytest.mark.parametrize("case", CASES)
def test_a_figure_is_the_ledger_s_own_or_is_called_likely(tmp_path, case):
    files, entries, expected, words = CASES[case]
    books = village(tmp_path, files, entries)

    found = [one for red_flag in OURS for one in red_flag.find(books)]

    assert "; ".join(map(told, found)) == expected
    texts = [one.message if isinstance(one, Flag) else one.reason for one in found]
    assert all(words in text for text in texts if "一件事的名称" not in text)


def test_the_clerk_is_reminded_of_the_joint_sums_at_both_contracts(tmp_path):
    books = village(tmp_path, *CASES["two rents"][:2])

    found = [one for one in books.resources("contracts")[0].findings if one.code == "ledger-differs"]

    assert [one.place.line for one in found] == [2, 3]
    assert all("14,000.00" in str(one) and "9,000.00" in str(one) for one in found)
