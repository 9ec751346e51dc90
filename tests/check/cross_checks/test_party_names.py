"""Names are compared as wholes, and persons are found in private cells."""

from __future__ import annotations

import pytest

from generator.check.cross_checks.named_party import is_another, persons_named, stands_in
from generator.check.cross_checks.parties import is_ours, may_be_ours
from generator.check.cross_checks.sameness import Sameness, party_groups, sameness
from tests.support.counties import written
from tests.support.flags.books import books_of, ledger

SHOPS = ("银行路烟酒商行", "财政宾馆有限公司", "税务局食堂服务部", "信用社旁老王饭店", "支付通烟酒店")


OTHERS = ("示范县供销联社", "顺达代理记账有限公司", "周某（农商银行）", "财政局招待所", "财政餐厅")


OFFICES = (
    *(
        "东山镇财政所",
        "县财政",
        "驻马店市财政局",
        "示范县财政局国库集中支付中心",
        "东山镇财政所（代管资金专户）",
        "代发工资过渡户",
    ),
    *(
        "国家税务总局示范县税务局第一税务分局",
        "示范农村商业银行股份有限公司东山支行",
        "示范县农村信用合作联社东山信用社",
    ),
    *("支付宝（中国）网络技术有限公司", "财付通支付科技有限公司", "东山镇农村三资委托代理服务中心"),
)


@pytest.mark.parametrize("name", [*SHOPS, *OTHERS, *OFFICES])
def test_money_passes_through_an_office_and_not_through_a_shop_named_after_one(name):
    assert is_another("利民机电有限公司", name) == (name not in OFFICES)


@pytest.mark.parametrize(
    "cell", ["三组詹大海", "聚福楼（老板娘 詹大海）", "挖机司机詹大海", "詹 大海等3人", "詹大海之妻"]
)
def test_a_person_is_found_among_the_other_words_of_a_cell(cell):
    assert "詹大海" in persons_named(cell)


@pytest.mark.parametrize("cell", ["农户", "供电所", "村主任", "宏达建材", "现金"])
def test_a_firm_or_a_post_is_no_person(cell):
    assert not persons_named(cell)


@pytest.mark.parametrize(
    ("other", "expected"),
    [
        ("示范县 鑫源五金店（王强）", Sameness.CERTAIN),
        ("鑫源五金经营部", Sameness.LIKELY),
        ("示范县鑫源五金门市", Sameness.LIKELY),
        ("鑫原五金店", Sameness.NEAR),
        ("鑫源饭店", Sameness.OTHER),
    ],
)
def test_two_spellings_are_one_party_as_surely_as_they_show(other, expected):
    assert sameness("鑫源五金店", other) is sameness(other, "鑫源五金店") is expected


@pytest.mark.parametrize(
    ("first", "second", "groups"),
    [
        ("永固工程队", "柳河永固工程有限公司", 1),
        ("柳河镇永固工程队", "柳河永固建筑有限公司", 1),
        ("青山镇永固工程队", "柳河永固工程有限公司", 2),
        ("永固工程队", "新永固工程有限公司", 2),
        ("永固工程队", "柳河永固建材有限公司", 2),
        ("建国", "欧阳建国", 2),
    ],
)
def test_a_town_without_its_suffix_makes_no_other_firm(first, second, groups):
    assert len(set(party_groups([first, second]).values())) == groups


def test_a_kind_of_firm_joins_no_two_firms():
    assert len(set(party_groups(["顺发建筑工程队", "建筑工程队", "天宇建筑工程队"]).values())) == 3


@pytest.mark.parametrize(
    ("name", "is_there"),
    [("示范县宏达建材有限公司", True), ("永兴建材有限公司", False), ("示范县水泥厂", False), ("", False)],
)
def test_a_known_name_stands_in_a_text_without_its_place_and_form(name, is_there):
    assert stands_in(name, "付宏达建材水泥款") is is_there


@pytest.mark.parametrize(
    ("names", "expected"),
    [
        (["示范县东山镇xi村村民委员会", "中共东山镇xi村支部委员会", "东山镇财政所（xi村）"], (True, True)),
        (["xi村村委会食堂", "小东山镇xi村村民委员会", "东山镇xi社区居民委员会"], (False, True)),
        (
            ["xi村二组周某某", "xi村经济发展有限公司", "周某某（xi村）", "南山镇xi村村民委员会"],
            (False, False),
        ),
    ],
)
def test_a_body_is_the_villages_only_by_its_whole_name(tmp_path, names, expected):
    written(tmp_path, "content/dong/township.yaml", 'name: 东山镇\ncode: "999901000000"\n')
    books = books_of(tmp_path, ledger(end="2026-01"))

    assert {(is_ours(books, name), may_be_ours(books, name)) for name in names} == {expected}
