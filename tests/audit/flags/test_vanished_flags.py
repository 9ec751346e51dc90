"""A closed flag does not go away in silence while its money is owed or its table unseen."""

from __future__ import annotations

import pytest

from generator.audit.flags.find_flags import village_flags
from generator.audit.flags.flag_log import Step, StepKind, parse_flag_log, with_step
from tests.support.flags.books import AS_OF, books_of
from tests.support.flags.registers import table

LATE = {"标的": "仓库", "承包方": "向某子", "本年应收": 9000, "已收": 3000, "约定付款日": "2026-06-30"}
NOT_DUE = LATE | {"约定付款日": "2026-12-31"}


@pytest.mark.parametrize(
    ("row", "is_closed_again", "state"),
    [(NOT_DUE, False, "open"), (NOT_DUE, True, "closed"), (LATE | {"已收": 9000}, False, "closed")],
)
def test_a_closed_flag_opens_if_it_goes_while_the_money_is_owed(tmp_path, row, is_closed_again, state):
    [flag] = village_flags(books_of(tmp_path, table("contracts/2026", LATE))).flags
    content = with_step(b"", Step.on(flag, StepKind.CLOSE, AS_OF, "审计", "问过了"))
    if is_closed_again:
        content = with_step(content, Step.on_gone(flag.id, StepKind.CLOSE, AS_OF, "审计", "有补充协议"))
    flag_report = village_flags(books_of(tmp_path, table("contracts/2026", row)))

    [gone] = parse_flag_log(content).gone(flag_report.flags, standing=flag_report.standing)

    assert gone.state == state


def test_a_closed_flag_is_not_said_to_be_gone_while_a_table_is_held_back():
    log = parse_flag_log("编号,步骤,日期,内容\nabcdefghjk,了结,2026-05-01,看过\n".encode())

    assert "不再出现" not in log.gone((), is_unsure=True)[0].sentence
