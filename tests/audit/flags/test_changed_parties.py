"""A name that was replaced beside a row is still known."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.officers.changed_parties import PartyChanged
from generator._internal.checks.books.named_party import persons_named
from generator._internal.model.flag import Flag, NotCompared
from tests.support.flags.books import books_of, ledger
from tests.support.flags.officers import roster


@pytest.mark.parametrize(
    ("former", "expected"),
    [
        ("甲青松,,", [Flag]),
        ("周一；甲青松,,", [Flag]),
        (",,吴二", [Flag]),
        (",郑三,", [Flag]),
        ("聚福酒楼,,", [Flag]),
        ("周一,,", [NotCompared]),
        (",,", []),
    ],
)
def test_a_change_that_takes_a_trace_away_is_a_flag_and_any_other_is_named(tmp_path, former, expected):
    names = (
        f"日期,金额,对方,经办人,审批人,原对方,原经办人,原审批人\n2026-01-09,3860,蒲远贵,吴二,郑三,{former}\n"
    )
    files = ledger("2026-01-09,挖机台班费,维修养护,,3860") | roster()
    found = list(
        PartyChanged().find(books_of(tmp_path, files, private={"finance/2026-01.parties.csv": names}))
    )

    assert [(type(one), one.amount) for one in found] == [(kind, 3860) for kind in expected]
    assert "甲青松" not in repr(found)


@pytest.mark.parametrize(
    "cell", ["三组詹大海", "聚福楼（老板娘 詹大海）", "挖机司机詹大海", "詹 大海等3人", "詹大海之妻"]
)
def test_a_person_is_found_among_the_other_words_of_a_cell(cell):
    assert "詹大海" in persons_named(cell)


@pytest.mark.parametrize("cell", ["农户", "供电所", "村主任", "宏达建材", "现金"])
def test_a_firm_or_a_post_is_no_person(cell):
    assert not persons_named(cell)
