"""The red flags about land, ponds and buildings that are let."""

from __future__ import annotations

import pickle

import pytest

from generator._internal.audit.flags.land.cheap_leases import LongCheapLease, LowRent
from generator._internal.audit.flags.land.missing_contracts import LetWithoutContract
from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.model.flag import NotCompared
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.registers import meeting, table


def let(name, quantity, rent, **cells):
    return {"标的": name, "数量": quantity, "年租金": rent, **cells}


def contracts(*rows, year=2026):
    return table(f"contracts/{year}", *rows, 承包方="某农户", 计量单位="亩")


def land(name, area, **cells):
    return {"名称": name, "面积": area, "发包": area, "自用": 0, "闲置": 0, **cells}


POND = let("二组鱼塘", 20, 16000)
PONDS = (POND, let("四组鱼塘", 10, 8000))
HILL = let("后山", 1164, 0, 开始日="2010-01-01", 到期日="2049-12-31")
OWED = POND | {"本年应收": 16000, "已收": 10000, "欠收": 6000, "约定付款日": "2026-06-30"}
OLD = {"对方": "某农户", "事由": "果园承包费", "应收": 900, "已收": 0, "尚欠": 900, "约定日": "2025-06-30"}
DUE_LATER = table("receivables/2025", OLD | {"约定日": "2026-01-31"})


@pytest.mark.parametrize(
    ("resource", "others", "count"),
    [
        (land("六组荒坡", 50), (), 1),
        (land("鱼塘", 20, 备注="合同 2020-01"), (), 1),
        ({"名称": "六组荒坡", "面积": 50, "经营方式": "对外承包"}, (), 1),
        (land("六组荒坡", 50), (let("六组荒坡", 20, 4000),), 1),
        (land("六组荒坡", 50), (let("六组荒坡", 50, 4000, 到期日="2024-12-31"),), 1),
        (land("六组荒坡", 50), (let("六组荒坡", 48, 4000),), 0),
        (land("六组荒坡", 50), (let("六组荒坡东片", 20, 4000), let("六组荒坡西片", 30, 6000)), 0),
        (land("六组荒坡", 50), (let("核桃基地", 50, 4000),), 0),
        ({"名称": "六组耕地", "面积": 50, "经营方式": "家庭承包"}, (), 0),
    ],
)
def test_let_land_needs_contracts_for_most_of_its_area(tmp_path, resource, others, count):
    files = table("resources/2026", land("二组鱼塘", 20), resource) | contracts(POND, *others)
    assert raised(LetWithoutContract(), books_of(tmp_path, files)) == ["resources/2026:3 0.00"] * count


def test_the_one_pond_without_a_contract_is_found_among_hundreds_under_other_names(tmp_path):
    ponds = [land(f"{number}号鱼塘", 5) for number in range(1, 151)]
    fields = [land(f"{number}号荒坡", 70) for number in range(1, 61)]
    leases = [let(f"{number}号鱼塘养殖", 5, 4000) for number in range(150, 1, -1)]
    leases += [let("核桃基地", 71, 4000)] * 60
    files = table("resources/2026", *ponds, *fields) | contracts(*leases)
    assert raised(LetWithoutContract(), books_of(tmp_path, files)) == ["resources/2026:2 0.00"]


def test_a_let_building_needs_a_contract_and_a_hired_machine_an_income(tmp_path):
    names = ("村口门面", "老街门面", "旋耕机", "挖掘机")
    files = table("assets/2026", *({"名称": name} for name in names), 原值=9000, 使用状况="出租")
    files |= contracts(let("村口 1 号门面", 1, 9000, 计量单位="间"))
    files |= ledger("2026-01-05,出租旋耕机 18 小时,经营收入,1260.00,", end="2026-01")
    assert raised(LetWithoutContract(), books_of(tmp_path, files)) == [
        "assets/2026:3 0.00",
        "assets/2026:5 0.00",
    ]


@pytest.mark.parametrize("held_back", [(), ("contracts/2026.csv",)])
def test_no_contract_is_called_missing_without_a_usable_table_of_contracts(tmp_path, held_back):
    files = table("resources/2026", land("六组荒坡", 50)) | (
        contracts(OWED | {"欠收": 1}) if held_back else {}
    )
    [note] = LetWithoutContract().find(books_of(tmp_path, files, held_back=held_back))
    assert isinstance(note, NotCompared)


@pytest.mark.parametrize(
    ("files", "count"),
    [
        (contracts(HILL), 1),
        (contracts(HILL, year=2025) | contracts(HILL), 1),
        (contracts(let("后山", 300, "", 期限="四十年", 合同总额=60000, 备注="按收益分成")), 1),
        (contracts(let("后山", 300, "", 期限="2008-2058")), 1),
        (contracts(let("老校舍", 6, 500, 期限="长期", 计量单位="间")), 1),
        (
            contracts(
                let("后山", 300, 900, 期限="30 年", 签订日="2026-03-01", 决议="2026-02-10 村民代表会议")
            )
            | meeting("2026-02-10", "改造人饮管网", "同意改造人饮管网。"),
            1,
        ),
        (
            contracts(
                let("后山荒坡", 300, 900, 期限="30 年", 签订日="2026-03-01", 决议="2026-02-10 村民代表会议")
            )
            | meeting("2026-02-10", "后山荒坡发包", "同意发包 30 年，每年 900 元。"),
            0,
        ),
        (contracts(HILL) | ledger("2026-01-05,收后山林木分成,经营收入,9000.00,", end="2026-01"), 0),
        (contracts(HILL | {"年租金": 300000}), 0),
        (contracts(HILL | {"到期日": "2027-12-31", "年租金": 30000}), 0),
    ],
)
def test_decades_for_next_to_nothing_need_a_meeting_or_a_share(tmp_path, files, count):
    assert raised(LongCheapLease(), books_of(tmp_path, files)) == ["contracts/2026:2 0.00"] * count


def test_a_flag_on_a_contract_keeps_its_id_when_the_next_table_comes(tmp_path):
    [before] = LongCheapLease().find(books_of(tmp_path, contracts(HILL, year=2025)))
    [after] = LongCheapLease().find(books_of(tmp_path, contracts(HILL)))
    assert (before.id, after.rows[0].stem) == (after.id, "2026")
    assert "「后山（1,164 亩）」的期限有 40 年，一年租金 0.00 元" in after.message


@pytest.mark.parametrize(
    ("row", "more", "count"),
    [
        (let("六组鱼塘", 10, 3990, 单价=399), {}, 1),
        (let("大堰塘", 10, 3990, 备注="位置偏，承包人自己修"), {}, 1),
        (let("六组鱼塘", 10, 4000), {}, 0),
        (let("六组林地", 10, 3990), {}, 0),
        (let("六组鱼塘", 10, 3990, 计量单位="口"), {}, 0),
        (let("六组鱼塘", 10, 3990, 期限="40 年"), {}, 1),
        (
            let("六组鱼塘", 10, 3990, 决议="2026-02-10 村民代表会议"),
            meeting("2026-02-10", "六组鱼塘发包", "同意由承包人修塘埂，每年 3990 元。"),
            0,
        ),
    ],
)
def test_a_rent_is_low_under_half_the_price_of_the_same_kind_and_unit(tmp_path, row, more, count):
    books = books_of(tmp_path, contracts(*PONDS, row) | more)
    assert raised(LowRent(), books) == ["contracts/2026:4 4010.00"] * count


def test_a_village_without_like_things_is_compared_with_the_others_and_none_is_asked_twice(tmp_path):
    villages = {"a": PONDS, "b": (*PONDS, let("六组鱼塘", 10, 1000)), "c": (let("大水库", 50, 5000),)}
    books = [books_of(tmp_path, contracts(*rows), slug=slug) for slug, rows in villages.items()]
    facts = pickle.loads(pickle.dumps([fact for one in books for fact in LowRent().facts(one)]))
    [flag] = LowRent().compare(facts, books[0].config)
    assert flag.village == "c"
    assert "每亩每年 100.00 元，全县别的村 5 份同类合同的中位数是 800.00 元" in flag.message


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        (contracts(OWED), ["contracts/2026:2 6000.00"]),
        (contracts(OWED | {"备注": "会议同意缓交"}), ["contracts/2026:2 6000.00"]),
        (
            contracts(OWED) | meeting("2026-07-01", "承包费", "同意四组鱼塘缓交。"),
            ["contracts/2026:2 6000.00"],
        ),
        (
            contracts(OWED) | meeting("2026-07-01", "承包费", "二组鱼塘不得缓交。"),
            ["contracts/2026:2 6000.00"],
        ),
        (contracts(OWED) | meeting("2026-07-01", "承包费", "同意二组鱼塘缓交。"), []),
        (contracts(OWED | {"约定付款日": "2027-01-31"}), []),
        (DUE_LATER | ledger(end="2026-02"), ["receivables/2025:2 900.00"]),
        (DUE_LATER | ledger("2026-01-05,收承包费,其他收入,900.00,", end="2026-02"), []),
        (DUE_LATER, []),
        (
            contracts(OWED)
            | table(
                "receivables/2026",
                OLD | {"合同号": "2020-01", "应收": 6000, "尚欠": 6000, "约定日": "2026-06-30"},
            ),
            ["contracts/2026:2 6000.00"],
        ),
        (table("receivables/2025", OLD) | table("receivables/2026", OLD), ["receivables/2026:2 900.00"]),
        (
            table("receivables/2025", OLD) | ledger("2026-01-05,收果园旧欠,其他收入,900.00,", end="2026-01"),
            [],
        ),
        (
            table("receivables/2025", OLD, OLD, OLD | {"事由": "门面租金"})
            | meeting("2026-07-01", "旧欠", "同意果园的旧欠缓到年底。"),
            ["receivables/2025:4 900.00"],
        ),
        (table("receivables/2025", OLD, OLD) | meeting("2026-07-01", "旧欠", "两户的 1800 元缓到年底。"), []),
    ],
)
def test_overdue_rent_is_asked_about_unless_deferred_or_paid_since(tmp_path, files, expected):
    assert raised(UnpaidRent(), books_of(tmp_path, files)) == expected


def notes(found):
    return "".join(one.reason for one in found if isinstance(one, NotCompared))


FIRST = let(
    "后山林地", 1164, 0, 承包方="吴老三", 签订日="2026-01-01", 开始日="2026-01-01", 到期日="2044-12-31"
)
SEQUEL = FIRST | {"签订日": "2026-01-20", "开始日": "2045-01-01", "到期日": "2063-12-31"}


@pytest.mark.parametrize(
    ("cells", "count"),
    [
        ({"标的": "后山林地（续包）"}, 1),
        ({"标的": "后山集体林地", "数量": 1100}, 1),
        ({"标的": "杉木基地"}, 1),
        ({"签订日": ""}, 1),
        ({"标的": "杉木基地", "数量": 30}, 0),
        ({"承包方": "郑一"}, 0),
        ({"签订日": "2026-09-01"}, 0),
        ({"开始日": "2026-01-20", "到期日": "2044-12-31"}, 0),
    ],
)
def test_a_tenants_chained_leases_are_one_term_under_a_like_name_or_of_one_size(tmp_path, cells, count):
    flags = LongCheapLease(token_years=20).find(books_of(tmp_path, contracts(FIRST, SEQUEL | cells)))
    assert ["有 38 年" in one.message and "不能肯定" in one.message for one in flags] == [True] * count


@pytest.mark.parametrize(
    ("rule", "row", "is_named"),
    [
        (LongCheapLease, let("后山", 300, 900), True),
        (LongCheapLease, let("后山", 300, 90000), False),
        (LowRent, let("六组鱼塘", 1, 4500, 计量单位="口"), True),
        (LowRent, let("六组鱼塘", "", 4500), True),
        (LowRent, let("六组鱼塘", 30, ""), True),
        (LowRent, let("六组鱼塘", 30, 24000), False),
        (UnpaidRent, POND, True),
        (UnpaidRent, let("六组鱼塘", 20, "", 单价=800), True),
        (UnpaidRent, POND | {"已收": 16000}, False),
        (UnpaidRent, POND | {"开始日": "2027-01-01"}, False),
        (UnpaidRent, POND | {"到期日": "2025-12-31"}, False),
    ],
)
def test_a_contract_that_a_rule_cannot_judge_is_named(tmp_path, rule, row, is_named):
    books = books_of(tmp_path, contracts(row, *(one | {"欠收": 0} for one in PONDS)))
    assert ("第 2 行" in notes(rule().find(books))) == is_named


def test_a_rent_with_no_like_in_village_or_county_is_named(tmp_path):
    books = books_of(tmp_path, contracts(POND))
    assert "第 2 行" in notes(LowRent().compare(list(LowRent().facts(books)), books.config))


@pytest.mark.parametrize("name", ["三组果园", "果园", "三组鱼塘"])
def test_land_is_not_said_to_have_the_area_of_a_cited_contract_for_something_else(tmp_path, name):
    files = table("resources/2026", land(name, 60, 备注="合同 2020-01")) | contracts(POND)
    [flag] = LetWithoutContract().find(books_of(tmp_path, files))
    assert "没有找到它的合同" in flag.message
    assert "像是别的" in flag.message


@pytest.mark.parametrize("row", [let("果园", 48, 4000), let("六组荒坡", 1, 4000, 计量单位="处")])
def test_land_is_named_if_its_contract_is_of_another_kind_or_has_no_area(tmp_path, row):
    files = table("resources/2026", land("六组荒坡", 50, 备注="合同 2020-01")) | contracts(row)
    [note] = LetWithoutContract().find(books_of(tmp_path, files))
    assert "第 2 行" in note.reason


@pytest.mark.parametrize(
    ("cells", "count"),
    [
        ({"备注": "实有水面 20 亩，按 5 亩计租"}, 1),
        ({"备注": "水面二十余亩"}, 1),
        ({"备注": "占地 8000 平方米"}, 1),
        ({"标的": "六组鱼塘（20 亩）"}, 1),
        ({"备注": "每亩 800 元，其中 2 亩是浅水"}, 0),
        ({"备注": "合 3334 平方米；2026 亩产不计"}, 0),
    ],
)
def test_a_contract_that_names_more_land_than_it_charges_for_is_listed(tmp_path, cells, count):
    found = LowRent().find(books_of(tmp_path, contracts(*PONDS, let("六组鱼塘", 5, 4000) | cells)))
    assert ["面积比「数量」大" in one.reason and "第 4 行" in one.reason for one in found] == [True] * count


def unlet(name, note=""):
    return table("resources/2026", land(name, 20, 发包=0, 闲置=20, 备注=note))


def rent(words):
    return ledger(f"2026-03-20,{words},发包收入,3000,")


@pytest.mark.parametrize(
    ("files", "count"),
    [
        (unlet("五组果园", "由向某子承包经营"), 1),
        (table("assets/2026", {"名称": "旧仓库", "原值": 9000, "使用状况": "自用", "备注": "租给向某子"}), 1),
        (unlet("四组鱼塘") | rent("收四组鱼塘承包费"), 1),
        (table("assets/2026", {"名称": "旧仓库", "原值": 9000, "使用状况": "闲置"}) | rent("收仓库租金"), 1),
        (unlet("五组果园", "口头协议给刘五耕种；年交2000元"), 1),
        (unlet("五组果园", "李四在种，每年交村里3000元"), 1),
        (unlet("五组果园", "现由王老六种西瓜"), 1),
        (table("assets/2026", {"名称": "旧仓库", "原值": 9000, "使用状况": "闲置", "备注": "李四在用"}), 1),
        (
            table(
                "assets/2026", {"名称": "旧仓库", "原值": 9000, "使用状况": "自用", "备注": "李四每年交500元"}
            ),
            1,
        ),
        (table("assets/2026", {"名称": "旧仓库", "原值": 9000, "使用状况": "自用", "备注": "村委会在用"}), 0),
        (unlet("五组果园", "无人耕种，拟种油茶"), 0),
        (unlet("五组果园", "坡陡缺水，不宜耕种，已停用"), 0),
        (unlet("五组果园", "未发包，可出租，拟明年流转"), 0),
        (unlet("五组果园", "家庭承包到户"), 0),
        (unlet("二组鱼塘", "由向某子承包") | rent("收二组鱼塘承包费"), 0),
        (unlet("四组鱼塘") | rent("收鱼塘承包费"), 0),
    ],
)
def test_what_is_let_by_its_remark_or_the_ledger_and_has_no_contract_is_listed(tmp_path, files, count):
    found = LetWithoutContract().find(books_of(tmp_path, files | contracts(POND)))
    assert ["没有登记为发包或出租" in one.reason for one in found] == [True] * count
