"""A stored line names the parties of its own row and of no other; a text names an officer or does not."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.check.cross_checks.officers import officers_named
from generator.check.cross_checks.parties import fitted_parties, parties_of
from generator.read.registers.party_file import read_party_lines
from tests.support.flags.books import books_of, ledger
from tests.support.flags.officers import DIRECTOR, roster

_HEAD = "序号,日期,摘要,金额,对方,经办人,审批人\n"
_LEDGER = ledger(
    "2026-01-05,买纸,办公费,,80.00",
    "2026-01-05,买笔,办公费,,80.00",
    "2026-01-06,清沟,维修养护,,90.00",
    "2026-01-06,清沟,维修养护,,90.00",
    end="2026-01",
)


@pytest.mark.parametrize(
    ("lines", "payees", "unfit"),
    [
        ("002,2026-01-05,买笔,80.00,甲店,,", ["", "甲店", "", ""], []),
        ("3,2026/1/5,,80,甲店,,", ["", "甲店", "", ""], []),
        (",2026-01-05,,80,甲店,,", ["", "", "", ""], [2]),
        ("002,2026-01-05,买纸,85.00,甲店,,", ["", "", "", ""], [2]),
        ("004,2026-01-06,清沟,90,甲,,\n005,2026-01-06,清沟,90,乙,,", ["", "", "甲", "乙"], []),
        ("003,2026-01-06,清沟,90,甲,,\n004,2026-01-06,清沟,90,乙,,", ["", "", "", ""], [2, 3]),
        ("002,2026-01-05,买纸,80,甲,,\n002,2026-01-05,,80,乙,,", ["", "", "", ""], [2, 3]),
    ],
)
def test_a_line_is_used_only_for_the_one_row_that_it_fits(
    tmp_path: Path, lines: str, payees: list[str], unfit: list[int]
) -> None:
    books = books_of(tmp_path, _LEDGER, private={"finance/2026-01.parties.csv": _HEAD + lines})
    assert [parties_of(books, entry).payee for entry in books.ledger.entries] == payees
    assert [fitted.unfit for fitted in fitted_parties(books.package)] == [unfit]
    assert not [finding for finding in books.package.findings if finding.is_error]


def test_a_file_as_a_spreadsheet_saves_it_is_read() -> None:
    text = "一月的经手人\n\n日期\t金额（元）\t收款单位\t经手人\t批准人\n1月5日\t1,080元\t甲店\t乙山\t—\n"
    (line,) = read_party_lines(text.replace("1,080", "1080").encode("gb18030"), 2026) or ()
    assert (line.line, line.key[1:], line.parties) == (4, (date(2026, 1, 5), "", 1080), ("甲店", "乙山", ""))


def test_a_short_name_counts_only_where_it_is_a_word_of_its_own(tmp_path: Path) -> None:
    books, day = books_of(tmp_path, roster()), date(2026, 1, 1)
    named = ["乙山", "乙　山", "乙山施工队", "付乙山工程款", "某队（乙山）", "清溪甲青松建筑队", "甲 青松"]
    others = ["乙山河", "太乙山茶场", "乙山泉水厂", "甲青"]
    assert [text for text in (*named, *others) if officers_named(books, text, day)] == named


def test_a_later_roster_ends_the_terms_of_those_whom_it_leaves_out(tmp_path: Path) -> None:
    books = books_of(tmp_path, roster() | roster(DIRECTOR, published="2025-06-01"))
    days = (date(2021, 4, 17), date(2025, 5, 31), date(2025, 6, 1))
    assert [bool(officers_named(books, "乙山", day)) for day in days] == [False, True, False]
    assert officers_named(books, "甲青松", days[2])
