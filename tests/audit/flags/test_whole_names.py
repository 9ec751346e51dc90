"""A name is let off only if all of it is of a known form; what is in doubt is named with row and money."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest

from generator._internal.audit.flags.evidence.invoices import (
    InvoiceLate,
    InvoiceOtherBuyer,
    InvoiceOtherSeller,
)
from generator._internal.audit.flags.lists.listed_twice import ListedTwice
from generator._internal.audit.flags.officers.own_interest import OfficerOnWelfare
from generator._internal.checks.books.named_party import is_another, may_be
from generator._internal.checks.books.phrases.own_bodies import is_of_other_kind
from generator._internal.formats.invoices.invoice import Invoice
from generator._internal.model.flag import Flag
from generator._internal.records.invoice_file import invoice_content
from tests.support.counties import written
from tests.support.flags.books import books_of, ledger
from tests.support.flags.officers import parties, roster
from tests.support.flags.registers import subsidies, table
from tests.support.invoices import NUMBER

FLAG, NOTE = ["flag"], ["note"]


def outcome(rule, books, line, amount):
    """Return what ``rule`` says of the row on ``line``, each time with its money."""
    found = [one for one in rule.find(books) if one.amount == amount]
    flags = ["flag" for one in found if isinstance(one, Flag) and one.rows[0].line == line]
    return flags + ["note" for one in found if not isinstance(one, Flag) and f"{line} 行" in one.reason]


def invoiced(root, *, payee="", summary="购水泵", day=date(2026, 1, 5), **names):
    written(root, "content/dong/township.yaml", 'name: 东山镇\ncode: "999901000000"\n')
    kept = invoice_content({"a" * 64: (Invoice(NUMBER, day, Decimal(900), **names),)}).decode()
    files = ledger(f"2026-01-10,{summary},维修养护,,900,,发票 sha256:{'a' * 64}", end="2026-01")
    named = parties(f"2026-01-10,{summary},900.00,{payee},,") if payee else {}
    return books_of(root, files, private={"_invoices/a.csv": kept} | named)


@pytest.mark.parametrize(
    ("buyer", "expected"),
    [
        *(
            (f"示范县东山镇xi村{body}", [])
            for body in ("", "委会", "村民委员会", "股份经济合作联合社", "二组")
        ),
        *(
            (f"xi村{body}", [])
            for body in ("第三村民小组", "上湾村民小组", "二组股份经济合作社", "村务监督委员会")
        ),
        ("中共东山镇xi村支部委员会", []),
        ("xi村股份经济合作社（xi村村民委员会）", []),
        ("东山镇财政所（xi村）", []),
        *(
            (f"xi村{rest}", FLAG)
            for rest in ("二组周某某", "二组 周某（个人）", "村委会主任周某某", "三组王记养猪场")
        ),
        *((f"xi村{rest}", FLAG) for rest in ("经济发展有限公司", "集体林场有限公司", "党记饭店")),
        ("周某某（xi村）", FLAG),
        *((f"xi村{rest}", NOTE) for rest in ("村委会食堂", "党群服务中心", "上湾组", "股份经济合作")),
        *((f"{place}xi村村民委员会", NOTE) for place in ("小东山镇", "东山口镇", "新示范县东山镇")),
        *((f"{place}xi村村民委员会", NOTE) for place in ("贵州省遵义市", "江油市", "江油市东山镇")),
    ],
)
def test_a_buyer_is_the_village_only_if_its_whole_name_is(tmp_path, buyer, expected):
    assert outcome(InvoiceOtherBuyer(), invoiced(tmp_path, buyer=buyer), 3, 900) == expected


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
    ("payee", "seller", "expected"),
    [
        *(("利民机电有限公司", f"示范县{shop}", FLAG) for shop in SHOPS),
        *((short, "示范县好再来烟酒行", FLAG) for short in ("晨光文具", "利民机电", "宏达建材", "苏宁电器")),
        ("晨光文具", "示范县晨光文具店", []),
        ("周某", "周某", []),
        ("供电公司", "国网某省电力有限公司示范县供电分公司", []),
        ("东山镇财政所", "东山镇财政所", []),
        ("利民机电", "示范县利民机电设备有限公司", NOTE),
        ("新华书店", "示范县新华书店有限责任公司", NOTE),
        ("人保财险示范支公司", "中国人民财产保险股份有限公司示范支公司", NOTE),
        ("中石化加油站", "中国石化销售股份有限公司示范石油分公司", NOTE),
        ("中石化加油站", "中国石化销售股份有限公司", NOTE),
        ("中石化加油站", "示范县好再来烟酒行", FLAG),
        ("彩虹建材有限公司", "彩虹烟酒有限公司", FLAG),
        ("好运来来", "示范县醉仙楼餐饮有限公司", NOTE),
        ("周某", "示范县醉仙楼餐饮有限公司", NOTE),
        ("利民机电有限公司", "国家税务总局示范县税务局", NOTE),
        ("供电公司", "示范县供电宾馆有限公司", NOTE),
    ],
)
def test_a_seller_is_the_payee_or_is_asked_about_or_is_named(tmp_path, payee, seller, expected):
    assert outcome(InvoiceOtherSeller(), invoiced(tmp_path, payee=payee, seller=seller), 3, 900) == expected


def test_an_invoice_on_a_row_that_names_nobody_is_named_and_outranks_nothing(tmp_path):
    [note] = InvoiceOtherSeller().find(invoiced(tmp_path, seller="示范县好再来烟酒行"))

    assert note.amount is None and "900.00 元" in note.reason and "第 3 行" in note.reason


@pytest.mark.parametrize(
    ("name", "fits"),
    [
        ("中国移动通信集团某某有限公司示范分公司", True),
        ("移动厕所租赁有限公司", False),
        ("移动公司旁烟酒店", False),
    ],
)
def test_a_firm_is_of_a_trade_only_if_its_name_ends_in_it(name, fits):
    assert may_be("移动公司", name) == fits


@pytest.mark.parametrize(("day", "expected"), [(date(2025, 1, 9), NOTE), (date(2025, 1, 10), [])])
def test_an_invoice_more_than_a_year_older_than_its_payment_is_named(tmp_path, day, expected):
    assert outcome(InvoiceLate(), invoiced(tmp_path, day=day), 3, 900) == expected


HOUSEHOLD = ("{}户", "{}家", "{}一户", "{}一家三口", "{}等3人", "户主{}", "户主：{}", "{}（户）", "{}夫妇")


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        *((form.format("甲青松"), FLAG) for form in (*HOUSEHOLD, "{}之妻", "{}的母亲", "向某子（{}之妻）")),
        ("乙山户", FLAG),
        *((name, NOTE) for name in ("乙山家", "甲青松代领", "向某子、甲青松")),
        *((name, []) for name in ("乙山河", "乙山河户", "向某家")),
    ],
)
def test_an_officers_household_is_known_however_the_list_writes_it(tmp_path, name, expected):
    row = {"编号": "001", "组": "一组", "户主": name, "类别": "低保", "金额": 1200}
    books = books_of(tmp_path, roster(), private=table("welfare_list/2026-07-06", row))

    assert outcome(OfficerOnWelfare(), books, 2, 1200) == expected


@pytest.mark.parametrize(
    ("first", "again", "expected"),
    [
        *(("向某子", form.format("向某子"), FLAG) for form in HOUSEHOLD),
        ("向某家", "向某家户", FLAG),
        *(("向某子", again, NOTE) for again in ("向某子之妻", "向某子代领", "田某（向某子之妻）")),
        ("向某", "向某家", NOTE),
        ("向某", "户主向某家", NOTE),
        ("向某", "向某子", []),
    ],
)
def test_a_household_is_listed_twice_however_the_list_writes_it(tmp_path, first, again, expected):
    lists = subsidies("2026Q1--farmland", f"一组,{first},2", f"一组,{again},3")

    assert outcome(ListedTwice(), books_of(tmp_path, {}, private=lists), 3, 330) == expected


@pytest.mark.parametrize("body", ["社区居民委员会", "居委会", "社区股份经济合作社"])
def test_a_community_of_the_villages_name_is_not_surely_the_village(tmp_path, body):
    books = invoiced(tmp_path, buyer=f"示范县东山镇xi{body}")

    assert outcome(InvoiceOtherBuyer(), books, 3, 900) == NOTE


@pytest.mark.parametrize(("name", "is_other"), [("枫林村村民委员会", True), ("枫林社区居委会", False)])
def test_a_village_of_the_communitys_name_is_not_surely_the_community(name, is_other):
    assert is_of_other_kind(name, "枫林社区") == is_other
