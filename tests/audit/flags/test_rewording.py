"""With the fields filled, no wording raises a flag or removes one; word lists and repeats aside."""

from __future__ import annotations

import random

import pytest

from generator.audit.flags.find_flags import village_flags
from tests.support.flags.books import books_of, ledger
from tests.support.flags.money_tables import contracts, loan, meeting, project

WORDS = (
    *("工资", "洪水退后", "退回", "冲", "代付", "垫付", "借款", "押金", "由镇里直接付", "暂不向各户收钱"),
    *("不同意", "缓交", "取消", "第二期", "去年", "三月", "鱼塘", "道路", "利息", "5000元"),
)
DECISION = "决定:\n  - {事项: 修路, 结果: 同意, 关联: 项目 2026-02, 金额: 90000}\n"


@pytest.mark.parametrize("seed", range(2))
@pytest.mark.parametrize(
    ("rent", "works", "expected"),
    [(18_000, 61_250, {}), (6_000, 71_250, {"income-not-booked": 12_000, "project-overpaid": 10_000})],
)
def test_flags_do_not_depend_on_the_wording(tmp_path, seed, rent, works, expected):
    chance = random.Random(seed)

    def words() -> str:
        return "".join(chance.sample(WORDS, 3))

    ((name, minutes),) = meeting("2026-03-28", words(), words()).items()
    files = ledger(
        f"2026-03-05,{words()},发包收入,{rent},,{words()},,合同 2024-03,,2026",
        f"2026-07-16,{words()},工程建设,,{works},{words()},,项目 2026-02,2026-03-28",
        f"2026-08-20,{words()},归还借款,,20000,{words()},,往来 Z01",
        f"2026-09-02,{words()},代收代付,30400,,{words()}",
        f"2026-09-25,{words()},代收代付,,30400,{words()}",
        start="2025-10",
    ) | {
        name: minutes + DECISION,
        "contracts/2026.csv": contracts("2024-03,二组鱼塘,绿源渔业,18000", 备注=words()),
        "projects/2026.csv": project(61_250, 61_250, 备注=words()),
        "debts/2026Q3.csv": loan(0, 20_000),
    }

    flag_report = village_flags(books_of(tmp_path, files))

    assert ({flag.name: flag.amount for flag in flag_report.flags}, flag_report.failures) == (expected, ())
