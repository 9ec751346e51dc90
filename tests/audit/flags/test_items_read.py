"""A flag says so when a table that could have excused it is held back."""

from __future__ import annotations

from dataclasses import replace

import pytest

from generator.audit.flags.find_flags import village_flags
from generator.check.cross_checks.village_books import Books
from generator.core.values.finding import Finding, Place, Severity
from tests.support.flags.books import books_of, ledger
from tests.support.flags.money_tables import meeting
from tests.support.flags.registers import table


def withheld(books: Books, item: str) -> Books:
    error = (Finding("cell-type", Place(""), "", "", Severity.ERROR),)
    resources = (replace(r, findings=error) if r.item.name == item else r for r in books.package.resources)
    return Books(replace(books.package, resources=tuple(resources)), books.config, books.as_of)


@pytest.mark.parametrize(("item", "caveat"), [("land_compensation", "「征地补偿」"), ("contracts", "")])
def test_a_caveat_names_only_a_relevant_withheld_table(tmp_path, item, caveat):
    shares = {"项目": "高速征地", "收到": 105300, "集体留用": 0, "分配到户": 105300, "未分配": 0}
    shares |= {"补偿种类": "土地补偿费", "面积": 5, "涉及户数": 12, "决定会议": "2026年2月10日成员大会"}
    let = {"标的": "四组果园", "承包方": "施果林"}
    files = table("land_compensation/2026-04-01", shares) | table("contracts/2026", let)
    files |= meeting("2026-01-10", "村务", "同意修路，不超过 15000 元。") | ledger(
        "2026-04-12,购健身器材,其他支出,,42220"
    )
    flags = village_flags(withheld(books_of(tmp_path, files), item)).flags

    assert [flag.caveat[:6] for flag in flags if flag.name == "no-meeting-named"] == [caveat]
