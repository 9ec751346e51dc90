"""A flag shows no officer's name, wherever and however a row writes it."""

from __future__ import annotations

import pytest

from generator.audit.flags.find_flags import county_flags, village_flags
from tests.support.flags.books import books_of
from tests.support.flags.officers import roster
from tests.support.flags.registers import table

ROAD = {"项目": "三组道路硬化", "预算": 132000, "合同价": 126000, "施工单位": "川水建筑队"}


def test_a_flag_of_the_county_names_no_officer_in_its_rows(tmp_path):
    works = table("projects/2026", ROAD | {"备注": "甲青松联系"}) | roster()
    villages = [books_of(tmp_path / slug, works, slug=slug) for slug in "abc"]
    flag_report = county_flags(
        [village_flags(books, only_facts=True) for books in villages], villages[0].config
    )
    assert {dict(row.cells)["备注"] for flag in flag_report.flags for row in flag.rows} == {"某某联系"}


@pytest.mark.parametrize(("listed", "written"), [("赵德贵", "趙德貴"), ("趙德貴", "赵德贵")])
def test_an_officer_is_known_and_masked_in_traditional_characters(tmp_path, listed, written):
    works = table("projects/2026", ROAD | {"施工单位": f"{written}施工队"})
    lists = table("welfare_list/2026-07-06", {"组": "一组", "户主": written, "类别": "低保", "金额": 1200})
    books = books_of(tmp_path, works | roster(f"村民委员会,主任,{listed},2021-04-18"), private=lists)
    flags = village_flags(books).flags

    assert {"officer-on-welfare", "officer-builder"} <= {flag.name for flag in flags}
    assert written not in repr(flags)
