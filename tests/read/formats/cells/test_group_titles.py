"""A group that a title names keeps its whole name, without the words around it."""

from __future__ import annotations

import pytest

from generator.core.values.book_kinds import owner_identity
from generator.read.formats.cells.book_names import name_in_titles
from generator.read.grids.rows.group_names import group_in_titles


@pytest.mark.parametrize(
    ("title", "name"),
    [
        ("青石村东三组2026年11月财务收支明细表", "东三组"),
        ("2026年11月西3组.csv", "西3组"),
        ("2026-11上庄第二村民小组现金日记账", "上庄第二村民小组"),
        ("清溪镇青石村 上庄二组（盖章）", "上庄二组"),
        ("青石村民委员会王家湾十二组", "王家湾十二组"),
        ("青石村李庄一组", "李庄一组"),
        ("青石村向阳一组", "向阳一组"),
        ("青石村永和三组", "永和三组"),
        ("2026年11月月亮湾二组", "月亮湾二组"),
        ("2026年11月收支东村三组", "东村三组"),
        ("青石村青石二组", "青石二组"),
        ("青石岭三组", "青石岭三组"),
        ("青石东三组", "东三组"),
        ("东三组收支（三组）", "东三组"),
        ("青石三组", "三组"),
        ("青石村三组", "三组"),
        ("本村第三组", "第三组"),
        ("2026年第四季度三组", "三组"),
        ("2026年11月财务收支明细三组", "三组"),
        ("银行存款日记账三组", "三组"),
        ("填报单位：三组", "三组"),
        ("青石村张伟三组", "三组"),
        ("青石村李建国东三组", "三组"),
        ("组长王秀英三组", "三组"),
        ("张三组", "三组"),
        ("6222021234567890123东三组", "东三组"),
        ("东三组、西三组", ""),
        ("青石村东一至三组", ""),
    ],
)
def test_a_ledger_and_a_list_take_the_same_name_from_a_title(title: str, name: str):
    assert name_in_titles("entity", [title], "青石村") == name
    assert group_in_titles([title], "青石村") == name


def test_an_abbreviated_subsidy_is_not_part_of_a_group_s_name():
    assert group_in_titles(["2026年耕地二组"], "青石村", ["耕地地力保护补贴"]) == "二组"


def test_only_the_spelling_of_its_number_may_vary_in_a_group_s_name():
    identities = list(map(owner_identity, ("东三组", "东第3村民小组", "西三组", "三组")))

    assert identities[0] == identities[1]
    assert len(set(identities)) == 3
