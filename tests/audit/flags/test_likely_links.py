"""A stated sum is not taken for booked in silence, and no cap or sentence hides what was found."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.find_flags import county_flags, village_flags
from generator._internal.audit.flags.payments.split_spending import SplitSpending
from generator._internal.audit.flags.registry import RED_FLAGS
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.money_tables import compensation, contracts, loan, project, table

OURS = [kind() for kind in RED_FLAGS if kind.__module__.endswith(("unbooked", "overpaid"))]


def grant(name: str, amount: int) -> dict[str, str]:
    row = {"编号": "X01", "资金名称": name, "来源": "县里", "指定用途": name, "上期结转": 0, "使用": 0}
    return {"special_funds/2026Q2.csv": table("special_funds", row | {"收到": amount, "结余": amount})}


def running(name: str, amount: int) -> dict[str, str]:
    row = {"编号": "J01", "经费项目": name, "来源": "财政", "上期结转": 0, "计划拨付": 0, "使用": 0}
    return {
        "operating_funds/2026Q2.csv": table("operating_funds", row | {"实际到账": amount, "结余": amount})
    }


def monthly(summary: str, amount: int) -> list[str]:
    return [f"2026-0{month}-06,{summary},财政补助,{amount}," for month in (4, 5, 6)]


WAGES = monthly("收镇财政拨村干部基本报酬", 8400)
POND = {"contracts/2026.csv": contracts("2024-03,二组鱼塘,王家养殖场,8000")}
TWO = {"contracts/2026.csv": contracts("2025-01,东坡地,马大海,7500", "2025-02,西沟地,马小海,6000")}
LAND = {"land_compensation/2026-08-10.csv": compensation()}
CASES = {
    "wages for a training grant": (grant("村干部培训经费", 20_000), WAGES, ["flag 20000"]),
    "wages that another table states": (
        grant("村干部补助", 9000) | running("村干部基本报酬", 25_200),
        WAGES,
        ["flag 9000"],
    ),
    "another trade's grant": (
        grant("茶叶产业发展资金", 9000),
        ["2026-05-06,收蚕桑产业发展补助,财政补助,9000,"],
        ["flag 9000"],
    ),
    "a grant for running costs": (
        running("服务群众经费", 5000) | grant("抗旱补助", 8000),
        ["2026-05-06,收镇财政拨抗旱补助,财政补助,8000,"],
        ["flag 5000"],
    ),
    "running costs for a grant": (
        grant("卫生室改造补助", 9000),
        monthly("镇拨运转经费", 5000),
        ["flag 9000"],
    ),
    "rent for compensation": (
        LAND,
        ["2026-08-02,收县道拓宽临时占地租金,租赁收入,30000,"],
        ["flag 30000", "note 70000"],
    ),
    "a grant for rent": (POND, ["2026-03-02,收二组鱼塘补助款,财政补助,8000,"], ["flag 8000"]),
    "one month of the running costs": (
        grant("办公经费补助", 4500) | running("办公经费", 13_500),
        monthly("收镇财政拨办公经费", 4500),
        ["note 4500"],
    ),
    "compensation among the rents": (
        LAND,
        ["2026-08-02,收县道拓宽占地款,租赁收入,30000,"],
        ["note 30000", "note 70000"],
    ),
    "rent with no name": (POND, ["2026-03-02,收承包费,发包收入,8000,"], ["note 8000"]),
    "part of a larger grant": (
        grant("抗旱补助", 3000),
        ["2026-05-06,收抗旱补助,财政补助,8000,"],
        ["note 3000"],
    ),
    "works with no name": (
        {"projects/2026.csv": project(50_000, 60_000)},
        ["2026-07-16,付工程款,工程建设,,50000"],
        ["note 50000"],
    ),
    "a loan from nobody": (
        {"debts/2026Q2.csv": loan(30_000, 0)},
        ["2026-05-02,借入款,其他收入,30000,"],
        ["note 30000"],
    ),
    "two rents in a lump": (TWO, ["2026-02-03,收各户承包费,发包收入,13500,"], ["note 13500"]),
    "two rents under their numbers": (
        TWO,
        ["2026-02-03,收机动地承包费,发包收入,13500,,合同2025-01、2025-02两户合交"],
        ["note 13500"],
    ),
    "name, amount and category": (POND, ["2026-03-02,收二组鱼塘承包费,发包收入,8000,"], []),
    "wages by the month": (running("村干部基本报酬", 25_200), WAGES, []),
}


def found_in(root, files, entries, end="2026-12"):
    books = books_of(root, ledger(*entries, end=end) | files)
    return [one for red_flag in OURS for one in red_flag.examine(books)]


@pytest.mark.parametrize("case", CASES)
def test_a_sum_is_flagged_or_listed_with_its_entries_unless_the_link_is_strong(tmp_path, case):
    files, entries, expected = CASES[case]

    found = found_in(tmp_path, files, entries)

    assert [f"{'flag' if isinstance(one, Flag) else 'note'} {one.amount:.0f}" for one in found] == expected
    assert all("财务收支" in one.reason for one in found if not isinstance(one, Flag))


def test_a_row_that_is_set_aside_is_given_its_own_reason(tmp_path):
    [flag] = found_in(tmp_path, grant("茶园产业补助", 900), ["2026-05-06,收茶园产业保险赔款,其他收入,900,"])

    assert "「保险赔款」" in flag.message and "押金" not in flag.message


def test_rent_that_may_come_after_the_ledger_is_listed_with_both_figures(tmp_path):
    files = {"contracts/2026.csv": contracts("2024-03,二组鱼塘,王家养殖场,18000", 年租金="18000")}

    [note] = found_in(tmp_path, files, ["2026-09-03,收承包费（合同 2024-03）,发包收入,15000,"], "2026-09")

    assert note.amount == 3000 and "15,000.00" in note.reason and "2026-09-30" in note.reason


def test_the_county_flags_the_largest_cheap_ponds_and_lists_the_rest(tmp_path):
    def ponds(slug, price, areas):
        row = {"标的": "鱼塘", "承包方": "养殖户", "计量单位": "亩", "单价": price}
        rows = (row | {"合同号": f"2026-{n}", "数量": n, "年租金": n * price} for n in areas)
        return books_of(tmp_path, {"contracts/2026.csv": table("contracts", *rows)}, slug=slug)

    villages = [ponds("xi", 300, range(1, 11)), ponds("nan", 800, range(1, 4))]
    found = county_flags([village_flags(books) for books in villages], villages[0].config)

    flags = [one.amount for one in found.flags if one.name == "low-rent"]
    [note] = [one for one in found.not_compared if one.name == "low-rent"]
    assert max(flags) == 5000 and note.amount < min(flags) * 2 and sum(flags) + note.amount == 55 * 500


def test_two_payments_that_share_only_a_festival_are_not_one_split(tmp_path):
    entries = "2026-09-22,中秋节村干部过节费,福利慰问,,5000", "2026-09-22,中秋节慰问老人,福利慰问,,2460"

    assert raised(SplitSpending(), books_of(tmp_path, ledger(*entries))) == []
