"""A word that lets a row pass does so only where the row is about that word."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.land.cheap_leases import LongCheapLease
from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.lists.areas import CollectiveFieldArea
from generator._internal.audit.flags.lists.listed_twice import ListedTwice
from generator._internal.audit.flags.officers.head_count import MoreOfficersPaid
from generator._internal.audit.flags.payments.perks import Hospitality
from generator._internal.audit.flags.payments.receipts import NoReceipt
from generator._internal.audit.flags.payments.repeats import PaidAgain
from generator._internal.audit.flags.payments.split_spending import SplitSpending
from generator._internal.audit.flags.works.tenders import SoleValidOffer
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.entries import booked, said
from tests.support.flags.officers import roster
from tests.support.flags.registers import meeting, subsidies, table, tender


@pytest.mark.parametrize(
    ("summary", "payee", "count"),
    [
        ("聚贤酒楼道路验收餐费", "", 1),
        ("聚贤酒楼门前修路", "聚贤酒楼", 1),
        ("聚贤酒楼门前修路", "川水建筑队", 0),
    ],
)
def test_a_restaurant_as_a_landmark_hides_no_other_word_for_a_meal(tmp_path, summary, payee, count):
    books = booked(tmp_path, {}, f"2026-08-05,{summary},其他支出,,918,{payee}")

    assert len(raised(Hospitality(), books)) == count


@pytest.mark.parametrize("group", ["03", "三", "三队", "第3生产队", "青石村三组", "3居民小组"])
def test_a_group_is_the_same_however_its_number_is_written(tmp_path, group):
    lists = subsidies("2026Q3--farmland", "三组,卫秀英,3", f"{group},卫秀英,2")

    assert said(ListedTwice(), books_of(tmp_path, {}, private=lists)) == ["flag 220"]


def test_a_name_that_stands_in_three_groups_is_noted(tmp_path):
    lists = subsidies("2026Q3--farmland", "一组,卫秀英,3", "二组,卫秀英,2", "三组,卫秀英,5")

    assert said(ListedTwice(), books_of(tmp_path, {}, private=lists)) == ["note 1100"]


@pytest.mark.parametrize(
    ("reason", "expected"),
    [
        ("按废标处理", ["flag 126000"]),
        ("资质不合格", ["flag 126000"]),
        ("未盖章，不参与评分", ["note 126000"]),
        ("综合得分排名第二", []),
        ("没来", ["note 126000"]),
        ("报价较高", []),
    ],
)
def test_an_offer_that_its_reason_voids_is_no_rival(tmp_path, reason, expected):
    files = tender("川水建筑队,126000,合格", f"河口施工队,129000,合格,{reason}")

    assert said(SoleValidOffer(), books_of(tmp_path, files)) == expected


def test_a_tenant_who_is_told_to_pay_gains_nothing_from_anothers_deferral(tmp_path):
    rows = {"标的": "东塘", "承包方": "黄志强"}, {"标的": "西山果园", "承包方": "曹金水"}
    files = table("contracts/2026", *rows, 约定付款日="2026-03-31", 本年应收=900, 已收=0, 欠收=900)
    files |= meeting("2026-07-10", "欠租", "同意黄志强的承包费缓到年底，曹金水的限期交清。")

    assert raised(UnpaidRent(), books_of(tmp_path, files)) == ["contracts/2026:3 900.00"]


@pytest.mark.parametrize(("area", "count"), [(100, 1), (1160, 0)])
def test_a_meeting_that_let_a_smaller_area_did_not_decide_the_lease(tmp_path, area, count):
    row = {
        "标的": "后山林地",
        "承包方": "孔某",
        "开始日": "2026-03-01",
        "到期日": "2066-02-28",
        "年租金": 2000,
    }
    files = table("contracts/2026", row, 数量=1164, 计量单位="亩", 决议="2026-02-10 村民代表会议")
    files |= meeting("2026-02-10", "后山林地发包", f"同意后山林地 {area} 亩发包，年租金 2000 元。")

    assert len(raised(LongCheapLease(), books_of(tmp_path, files))) == count


def test_an_officers_duties_do_not_keep_the_post_from_being_counted(tmp_path):
    books = booked(tmp_path, roster(), "2026-06-15,发6月村干部报酬（4人，分管医疗保险）,干部报酬,,8000,")

    assert said(MoreOfficersPaid(), books) == ["flag 4000"]


@pytest.mark.parametrize("words", ["购音响（含手续费）", "砂石及装车手续费", "办证手续费"])
def test_a_purchase_that_includes_a_fee_needs_a_receipt(tmp_path, words):
    entries = [f"2026-04-0{n},购第{n}种用品,办公费,,{300 + n},,发票 sha256:{str(n) * 64}" for n in (1, 2, 9)]
    files = ledger(*entries, f"2026-04-05,{words},办公费,,4260")

    assert said(NoReceipt(), books_of(tmp_path, files)) == ["flag 4260"]


def test_a_rare_sum_that_is_paid_twice_within_a_week_is_noted_whatever_its_words(tmp_path):
    entries = "2026-04-05,购水泵,维修养护,,2860,永兴五金店", "2026-04-05,抽水机一台,其他支出,,2860,王某"

    assert said(PaidAgain(), booked(tmp_path, {}, *entries)) == ["note 2860"]


def test_a_service_that_comes_with_a_purchase_makes_it_no_running_cost(tmp_path):
    entries = (
        "2026-04-05,护栏材料及清运,维修养护,,9600,永兴建材",
        "2026-04-07,护栏安装及清运,维修养护,,9450,永兴建材",
    )

    assert said(SplitSpending(), booked(tmp_path, {}, *entries)) == ["flag 19050"]


@pytest.mark.parametrize(
    ("summary", "payee", "count"),
    [
        ("迎检后勤保障", "聚贤山庄", 1),
        ("镇领导检查 土鸡、鱼", "", 1),
        ("鱼塘验收测量", "", 0),
        ("购树苗", "聚贤山庄", 0),
    ],
)
def test_food_and_country_inns_are_hospitality_where_there_are_visitors(tmp_path, summary, payee, count):
    assert (
        len(raised(Hospitality(), booked(tmp_path, {}, f"2026-08-05,{summary},其他支出,,918,{payee}")))
        == count
    )


def test_larger_households_do_not_hide_an_area_that_is_nearly_the_collectives(tmp_path):
    areas = (2, 2, 3, 3, 3, 4, 4, "8.60", 10, 11, 12)
    lists = subsidies(
        "2026Q3--farmland",
        *(f"一组,向{name},{one}" for name, one in zip("子丑寅卯辰巳午未申酉戌", areas, strict=True)),
    )
    land = table("resources/2026", {"名称": "河滩机动地", "种类": "耕地", "面积": "8.63"})

    assert said(CollectiveFieldArea(), books_of(tmp_path, land, private=lists)) == ["note 946"]
