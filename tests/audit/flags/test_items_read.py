"""A flag says so when a table that could have excused it is held back."""

from __future__ import annotations

from dataclasses import replace

import pytest

from generator.audit.flags.find_flags import village_flags
from generator.check.books.village_books import LEDGER, Books
from generator.core.values.finding import Finding, Place, Severity
from tests.support.flags.books import books_of, ledger
from tests.support.flags.honest import honest_books
from tests.support.flags.money_tables import meeting
from tests.support.flags.registers import table

pytestmark = pytest.mark.slow


def withheld(books: Books, item: str) -> Books:
    error = (Finding("cell-type", Place(""), "", "", Severity.ERROR),)
    resources = (replace(r, findings=error) if r.item.name == item else r for r in books.package.resources)
    return Books(replace(books.package, resources=tuple(resources)), books.config, books.as_of)


@pytest.fixture(scope="module")
def honest(tmp_path_factory):
    return [honest_books(tmp_path_factory.mktemp("honest"), seed) for seed in range(3)]


@pytest.mark.soak
def test_withholding_one_item_of_an_honest_village_raises_no_flag_without_the_caveat(honest):
    bare = set()
    for books in honest:
        known = {flag.id for flag in village_flags(books).flags}
        titles = {r.item.name: r.item.title for r in books.package.resources if r.item.name != LEDGER}
        for item, title in titles.items():
            new = (flag for flag in village_flags(withheld(books, item)).flags if flag.id not in known)
            bare |= {(flag.name, item) for flag in new if title not in flag.caveat}

    assert sorted(bare) == []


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
