"""A column too many blocks nothing, unless it bears on a figure or names private persons."""

from __future__ import annotations

import pytest

from generator.core.values.resource import Resource
from tests.support.readers.committing import committed, errors_of


def with_columns(heading: str, first: str, second: str) -> Resource:
    rows = f"2026-10-07,收租金,租赁收入,800,,{first}\n2026-10-15,修路,维修养护,,300,{second}\n"
    return committed(f"日期,摘要,类别,收入,支出,{heading}\n{rows}")


@pytest.mark.parametrize(
    ("column", "reminders"),
    [
        ("付款方式 微信 转账", []),
        ("经手人/领款人 甲 乙", ["extra-unshown"]),
        ("approver Committee Committee", ["extra-unshown"]),
    ],
)
def test_a_record_is_the_same_with_a_column_too_many(column: str, reminders: list[str]):
    record = with_columns(*column.split())

    assert [finding.code for finding in record.findings] == reminders
    assert record.table.texts == with_columns("备注", "", "").table.texts


@pytest.mark.parametrize(
    ("column", "error"),
    [
        ("身份证号 甲 乙", (1, "header-personal")),
        ("报销 0 20", (1, "header-unknown")),
        ("情况 已收 未付", (1, "header-unknown")),
        ("审批意见 同意 不同意", (1, "header-unknown")),
        ("类型 支出 支出", (1, "header-unknown")),
        ("currency CNY USD", (1, "header-unknown")),
        ("村名 石桥村 柳树村", (3, "title-village")),
    ],
)
def test_a_column_that_cannot_be_left_off_is_one_error(column: str, error: tuple[int, str]):
    assert errors_of(with_columns(*column.split())) == [error]


def test_a_ledger_without_summaries_names_its_entries_by_their_categories():
    record = committed("日期,类别,收入,支出\n2026-10-07,租金,800,\n2026-10-15,办公费,,300\n")

    assert (errors_of(record), list(record.table.texts["摘要"][-2:])) == ([], ["租金", "办公费"])
