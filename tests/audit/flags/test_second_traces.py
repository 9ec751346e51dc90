"""A trace in another cell or table than the usual one is asked about or named, and its twin is not."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.income.overpaid import ProjectOverpaid
from generator._internal.audit.flags.income.unbooked import FundNotBooked
from generator._internal.audit.flags.land.missing_contracts import LetWithoutContract
from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.lists.listed_twice import ListedTwice
from generator._internal.audit.flags.meetings.undecided import MeetingOnOtherMatter, NoMeetingNamed
from generator._internal.audit.flags.officers.own_interest import OfficerTenant
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from generator._internal.audit.flags.works.split_works import SplitWorks
from generator._internal.audit.flags.works.tenders import StartBeforeTender
from generator._internal.checks.books.wording import places_of, subject_of
from tests.support.flags.books import books_of
from tests.support.flags.entries import booked, said
from tests.support.flags.money_tables import fund, project
from tests.support.flags.officers import roster
from tests.support.flags.registers import meeting, table, tender

POND = {"标的": "二组鱼塘", "承包方": "向某子", "数量": 20, "计量单位": "亩", "年租金": 16000}
OWED = POND | {"签订日": "2024-12-20", "本年应收": 16000, "已收": 0, "欠收": 16000}


@pytest.mark.parametrize(
    ("remark", "expected"),
    [
        ("承包人已于3月交清，款在主任处", ["note 16000"]),
        ("租金已付给组长", ["note 16000"]),
        ("已催交", ["note 16000"]),
        ("押金已交，租金年底交清", []),
    ],
)
def test_rent_that_is_not_yet_due_and_said_to_be_paid_is_named(tmp_path, remark, expected):
    files = table("contracts/2026", OWED, 约定付款日="2026-12-31", 备注=remark)
    assert said(UnpaidRent(), books_of(tmp_path, files)) == expected


@pytest.mark.parametrize(
    ("day", "words", "amount", "is_quoted"),
    [
        ("2026-04-15", "同意向某子二组鱼塘承包费由 16000 元减为 12000 元。", 12000, True),
        ("2026-04-15", "同意二组鱼塘租金下调到一万元。", 10000, True),
        ("2026-04-15", "同意二组鱼塘租金调整为 18000 元。", 16000, True),
        ("2026-04-15", "同意二组鱼塘租金降为每亩 600 元。", 16000, True),
        ("2026-04-15", "向某子二组鱼塘受灾，同意承包费等卖了鱼一起算。", 16000, True),
        ("2026-04-15", "同意四组鱼塘承包费减为 12000 元。", 16000, False),
        ("2026-04-15", "同意二组鱼塘护栏预算减为 12000 元。", 16000, False),
        ("2024-12-10", "同意二组鱼塘包给向某子，承包费 16000 元。", 16000, False),
    ],
)
def test_a_meeting_on_an_overdue_rent_is_quoted_whatever_its_words(tmp_path, day, words, amount, is_quoted):
    files = table("contracts/2026", OWED, 约定付款日="2026-03-31") | meeting(day, "村务", words)
    [flag] = UnpaidRent().examine(books_of(tmp_path, files))
    assert (flag.amount, words in flag.message) == (amount, is_quoted)
    assert ("没有找到同意缓交的会议" in flag.message) != is_quoted


@pytest.mark.parametrize(
    ("ends", "count"), [(["2025-01-31"], 1), (["2025-12-31"], 0), (["2025-01-31", "2030-01-31"], 0)]
)
def test_land_that_is_still_let_after_its_contract_ended_is_named(tmp_path, ends, count):
    files = table("resources/2025", {"名称": "二组鱼塘", "面积": 20, "发包": 20})
    files |= table("contracts/2026", *(POND | {"到期日": end} for end in ends))
    found = LetWithoutContract().examine(books_of(tmp_path, files))
    assert ["已经到期" in one.reason for one in found] == [True] * count


@pytest.mark.parametrize(
    ("used", "words", "expected"),
    [
        (0, "水毁修复补助转出代管", ["note 9800"]),
        (4000, "转存（专项 X01）", ["note 5800"]),
        (9800, "付水毁修复款", []),
        (0, "付路灯款", []),
    ],
)
def test_a_grant_that_left_the_account_and_is_shown_as_kept_is_named(tmp_path, used, words, expected):
    entries = "2026-05-12,收补助（专项 X01）,财政补助,30000,,", f"2026-05-14,{words},其他支出,,9800,"
    books = booked(tmp_path, {"special_funds/2026Q2.csv": fund(30000, used)}, *entries)
    assert said(FundNotBooked(), books) == expected


@pytest.mark.parametrize(
    ("gift", "count"),
    [("现金20000元", 1), ("助学金", 1), ("大米及现金", 0), ("五金", 0), ("价值2万元的书", 0)],
)
def test_a_gift_of_money_is_looked_for_whatever_its_unit(tmp_path, gift, count):
    row = {"收到日": "2026-01-15", "捐赠方": "远大公司", "款物": gift, "计量单位": "笔", "收到": 1}
    books = booked(tmp_path, table("donations/2026Q1", row, 折价=20000))
    assert said(FundNotBooked(), books) == ["flag 20000" if count else "note 20000"]


@pytest.mark.parametrize(
    ("words", "count"),
    [
        ("三组硬化路水泥款", 1),
        ("3组硬化用砂石", 1),
        ("四组硬化路水泥款", 0),
        ("三组路灯款", 0),
        ("道路保洁费", 0),
    ],
)
def test_a_payment_with_a_projects_place_and_words_in_another_order_is_named(tmp_path, words, count):
    entries = (
        "2026-07-10,付工程款（项目 2026-02）,工程建设,,40000,",
        f"2026-08-12,{words},其他支出,,9400,宏发建材",
    )
    books = booked(tmp_path, {"projects/2026.csv": project(40_000, 40_000)}, *entries)
    assert said(ProjectOverpaid(), books) == ["note 9400"] * count


@pytest.mark.parametrize(
    ("signed", "paid", "payee", "expected"),
    [
        ("2026-05-20", "07-10", "川水建筑队", ["flag 126000"]),
        ("2026-06-10", "05-20", "川水建筑队", ["flag 126000"]),
        ("2026-06-10", "05-20", "", ["note 30000"]),
        ("2026-06-03", "06-03", "川水建筑队", []),
    ],
)
def test_a_builder_is_neither_signed_nor_paid_before_the_tender(tmp_path, signed, paid, payee, expected):
    files = {"projects/2026.csv": project(30_000, 126_000)} | tender(项目号="2026-02", 合同签订日=signed)
    books = booked(tmp_path, files, f"2026-{paid},付进度款（项目 2026-02）,工程建设,,30000,{payee}")
    assert said(StartBeforeTender(), books) == expected


@pytest.mark.parametrize(
    ("names", "count"),
    [
        (("三组道路硬化一标段", "三组道路硬化二标段"), 1),
        (("机耕道东段", "机耕道（西段）工程"), 1),
        (("三组道路硬化", "四组道路硬化"), 0),
        (("三组道路硬化", "三组路灯"), 0),
    ],
)
def test_sections_of_one_work_are_one_job_whoever_builds_them(tmp_path, names, count):
    rows = ({"项目": n, "施工单位": b} for n, b in zip(names, ("金山建筑队", "河口施工队"), strict=True))
    books = books_of(tmp_path, table("projects/2026", *rows, 预算=80000, 开工日="2026-03-01"))
    assert said(SplitWorks(), books) == ["flag 160000"] * count
    assert not any("同一单位" in one.message for one in SplitWorks().examine(books))


@pytest.mark.parametrize(
    ("remark", "count"), [("已转包给甲青松经营", 1), ("甲青松经手", 0), ("转包给马大海", 0)]
)
def test_an_officer_in_a_contracts_remark_is_named_without_the_name(tmp_path, remark, count):
    books = booked(tmp_path, table("contracts/2026", OWED, 备注=remark) | roster())
    assert said(OfficerTenant(), books) == ["note 16000"] * count
    assert "甲青松" not in repr(OfficerTenant().examine(books))


@pytest.mark.parametrize(
    ("day", "cells", "expected"),
    [
        ("07-08", {"组": "三组"}, ["flag 2760"]),
        ("07-08", {"组": "三组", "起始年月": "2021-01"}, []),
        ("08-08", {}, ["note 2760"]),
        ("10-06", {}, []),
    ],
)
def test_a_household_draws_a_months_welfare_once(tmp_path, day, cells, expected):
    row = {"组": "一组", "户主": "简某甲", "类别": "低保", "数量": 3, "单位": "月", "标准": 920, "金额": 2760}
    row |= {"起始年月": "2024-07"}
    rows = {"07-08": [row]}
    rows.setdefault(day, []).append(row | cells)
    lists = {k: v for day, own in rows.items() for k, v in table(f"welfare_list/2026-{day}", *own).items()}
    assert said(ListedTwice(), books_of(tmp_path, {}, private=lists)) == expected


@pytest.mark.parametrize(
    ("decided", "months", "unnamed", "exceeded"),
    [
        ("同意安装路灯。", (7, 8, 9, 10), ["flag 38000"], []),
        ("同意三组道路硬化，预算 4 万元。", (7, 8, 9, 10), [], []),
        ("同意三组道路硬化，预算 2 万元。", (7, 8, 9, 10), [], ["flag 38000"]),
        ("同意安装路灯。", (7,), [], []),
    ],
)
def test_a_project_that_is_paid_in_small_instalments_needs_its_meeting(
    tmp_path, decided, months, unnamed, exceeded
):
    files = {"projects/2026.csv": project(9500 * len(months), 38_000)} | meeting(
        "2026-05-12", "村务", decided
    )
    paid = (f"2026-{month:02}-10,付道路工程款（项目 2026-02）,工程建设,,9500,川水建筑队" for month in months)
    books = booked(tmp_path, files, *paid)

    assert said(NoMeetingNamed(), books) == unnamed
    assert [one for one in said(MeetingOnOtherMatter(), books) if "flag" in one] == exceeded


@pytest.mark.parametrize("loan_day", ["02-01", "05-25"])
@pytest.mark.parametrize("cells", [",-35", "35,"])
@pytest.mark.parametrize(
    ("advance", "rest"),
    [
        ("预支外出学习差旅费", "陈某兰退回预支差旅费余款"),
        ("预支外出学习差旅费", "陈某兰退回预支余款"),
        ("陈某兰预支", "陈某兰交回预支余款"),
    ],
)
def test_a_small_advance_that_is_settled_does_not_write_off_a_loan(tmp_path, loan_day, cells, advance, rest):
    books = booked(
        tmp_path,
        {},
        f"2026-{loan_day},陈某兰借款,其他支出,,9600,陈某兰",
        f"2026-05-18,{advance},其他支出,,400,陈某兰",
        f"2026-06-02,{rest},{'其他支出' if '-' in cells else '其他收入'},{cells},陈某兰",
    )
    assert said(OpenAdvance(), books) == ["flag 9600", "note 365"]


@pytest.mark.parametrize(
    ("short", "full"),
    [
        ("三、四组道路硬化", "三组、四组道路硬化"),
        ("3、4组道路硬化", "三组和四组道路硬化"),
        ("第九至十一村民小组水渠", "九组十组十一组水渠"),
        ("1-3组水渠", "一二三组水渠"),
        ("收1、2号门面租金", "收1号、2号门面租金"),
        ("水泥8000、2组运费", "水泥2组运费"),
        ("合同2024-03号", "合同03号"),
    ],
)
def test_places_under_one_word_are_read_as_if_each_were_written_out(short, full):
    assert (places_of(short), subject_of(short)) == (places_of(full), subject_of(full))
