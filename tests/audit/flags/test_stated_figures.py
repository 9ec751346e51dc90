"""A flag's figures are what its words say, and no row is let pass in silence for another matter's sake."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.lists.areas import LargeArea
from generator._internal.audit.flags.lists.short_rates import RateBelowStandard, Standard
from generator._internal.audit.flags.officers.head_count import MoreOfficersPaid
from generator._internal.audit.flags.officers.own_interest import OfficerBuilder
from generator._internal.audit.flags.officers.taken_money import OfficerDebtor
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from generator._internal.audit.flags.payments.perks import FestivalPayouts
from generator._internal.audit.flags.payments.repeats import PaidAgain, PaidTwice
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger
from tests.support.flags.officers import roster
from tests.support.flags.registers import subsidies, table


def paid(*entries):
    return ledger(*(f"2026-{entry}" for entry in entries), start="2026-03", end="2026-05")


def pay(*rows):
    cells = ({"岗位": post, "人数": n, "计算单位": unit, "发放金额": 300 * n} for post, n, unit in rows)
    return table("cadre_pay/2026Q2", *cells, 主体="村委会", 标准=100, 数量=3)


def owed(party, matter, added, left):
    row = {"种类": "其他债权", "对方": party, "事由": matter, "期初余额": 0, "本期增加": added}
    return table("debts/2026Q2", row | {"本期减少": added - left, "期末余额": left})


def payees(*names):
    lines = (f"{at},2026-03-05,购水泵,1860,{name}\n" for at, name in enumerate(names, 2))
    return {"finance/2026-03.parties.csv": "序号,日期,摘要,金额,对方\n" + "".join(lines)}


def farmland(*rows):
    cells = ({"户主": f"向某{'子丑'[at]}", "数量": n, "金额": got} for at, (n, got) in enumerate(rows))
    return table("subsidy/2026Q1--farmland", *cells)


PUMP, LENT = "03-05,购水泵,维修养护,,1860", "03-05,暂借款,其他支出,,4500"
ROAD = {"项目": "道路硬化", "预算": 70000, "合同价": 61500, "施工单位": "甲青松", "开工日": "2026-03-02"}
POND = {"标的": "二组鱼塘", "承包方": "向某子", "数量": 40, "计量单位": "亩"}
# The red flag, the public and the private files, and each result: a flag or a note, its amount, its words.
CASES = {
    "a project and a payment": (
        OfficerBuilder,
        table("projects/2026", ROAD) | paid("03-05,甲青松搭舞台,工程建设,,48000"),
        {},
        [("flag", 61500, "61,500.00 元", "48,000.00 元", "没有相加")],
    ),
    "an advance and a debt": (
        OfficerDebtor,
        paid("03-05,暂借甲青松,其他支出,,4500") | owed("甲青松", "鱼塘承包费", 3000, 3000),
        {},
        [("flag", 4500, "4,500.00 元", "3,000.00 元", "没有相加")],
    ),
    "another refund": (OpenAdvance, paid(LENT, "03-19,退回多付电费,其他收入,4500,"), {}, [("note", 4500)]),
    "another group's return": (
        OpenAdvance,
        paid("03-05,暂借三组购苗款,其他支出,,4500", "03-19,五组归还暂借购苗款,其他收入,4500,"),
        {},
        [("note", 4500)],
    ),
    "its own return": (OpenAdvance, paid(LENT, "03-19,收回暂借款,其他收入,4500,"), {}, []),
    "another's debt": (OpenAdvance, paid(LENT) | owed("李四", "预支差旅费", 4500, 0), {}, [("note", 4500)]),
    "paid by the day": (MoreOfficersPaid, pay(("村干部", 4, "工")), {}, [("flag", 600, "4 位")]),
    "paid by the year": (MoreOfficersPaid, pay(("村干部", 3, "年")), {}, [("flag", 300, "3 位")]),
    "perhaps the same officers": (
        MoreOfficersPaid,
        pay(("村干部", 2, "月"), ("村干部值班", 2, "工")),
        {},
        [("note", 600)],
    ),
    "a little short": (RateBelowStandard, {}, farmland((3, "328.80")), [("flag", 1.2, "109.60")]),
    "an odd rate": (RateBelowStandard, {}, farmland(("2.94", 200)), [("flag", 123.4, "68.03")]),
    "cut to the yuan": (RateBelowStandard, {}, farmland(("2.94", 323), ("0.17", 18)), []),
    "no area": (RateBelowStandard, {}, farmland((3, 330), ("", 200)), [("note", 200)]),
    "a pond is no field": (
        LargeArea,
        table("contracts/2026", POND),
        subsidies("2026Q1--farmland", "一组,向某子,40", *(f"二组,田某{name},3" for name in "甲乙丙丁戊")),
        [("flag", 4400)],
    ),
    "a small refund": (
        PaidTwice,
        paid(PUMP, PUMP, "03-20,退回购水泵运费,维修养护,,-20"),
        {},
        [("flag", 1840, "每笔都是 1,860.00 元", "20.00 元")],
    ),
    "and weeks apart": (
        PaidAgain,
        paid(PUMP, "04-02,水泵款,维修养护,,1860", "04-20,退回水泵款,维修养护,,-20"),
        {},
        [("flag", 1840)],
    ),
    "a shop's two names": (PaidTwice, paid(PUMP, PUMP), payees("宏达五金", "宏达五金店"), [("flag", 1860)]),
    "behind another payee": (PaidTwice, paid(*[PUMP] * 3), payees("张三", "李四", "李四"), [("flag", 1860)]),
    "a long run": (
        PaidAgain,
        paid(*(f"03-{day:02},3月购水泵,维修养护,,1860" for day in range(1, 16))),
        {},
        [("flag", 14 * 1860, "共 15 笔")],
    ),
    "another row's total": (
        FestivalPayouts,
        paid("04-28,五一村干部补贴,其他支出,,900") | pay(("茶园采摘", 3, "工")),
        {},
        [("note", 900)],
    ),
}


@pytest.mark.parametrize("case", CASES)
def test_a_red_flag_states_its_figures_and_what_it_let_pass(tmp_path, case):
    kind, files, private, expected = CASES[case]
    books, red_flag = books_of(tmp_path, roster() | files, private=private), kind()
    found = list(red_flag.find(books))
    if kind is RateBelowStandard:
        standard = Standard("耕地地力保护补贴", 2026, "亩", 110)
        found += red_flag.compare([standard, *red_flag.facts(books)], books.config)

    said = [("flag" if isinstance(one, Flag) else "note", float(one.amount or 0)) for one in found]
    assert said == [one[:2] for one in expected]
    for one, (_kind, _amount, *words) in zip(found, expected, strict=True):
        assert [word for word in words if word not in one.message] == []
