"""An answer tells of the other lists, days and rows that a record's own words or its neighbours hold."""

from __future__ import annotations

import re
from datetime import date

import pytest

from generator._internal.site.answers.village_answers import resource_answers, year_answers
from generator._internal.site.village.home_page import week_lines
from tests.support.pages.answers import PLAN, answers, put, text_of
from tests.support.pages.drawing import SmallCounty, ledger
from tests.support.pages.posted_list import LIST, POSTED

OTHER_DAYS = "原文另有日期"
CONTRACTS = "合同号,主体,标的,承包方,关系,开始日,到期日,年租金,本年应收,已收,欠收,状态\n"
TERM = "2020-01-01,2029-12-31"


def plan(county: SmallCounty, text: str) -> None:
    county.put("distribution/2025.yaml", re.sub("(?m)^说明: .*", f"说明: {text}", PLAN))


def notice(county: SmallCounty, title: str, text: str, more: str = "") -> None:
    cells = f"标题: {title}\n日期: '2026-10-10'\n发布: 村委会\n正文: {text}\n{more}\n"
    county.put("notice/2026-10-10.yaml", cells)


def contracts(county: SmallCounty, year: int, *rows: str) -> None:
    heading = CONTRACTS.strip().split(",")
    columns = "合同号,主体,标的,承包方,关系,决议,签订日,开始日,到期日,数量,计量单位,单价,年租金,年租金大写"
    columns += ",本年应收,已收,欠收,约定付款日,状态,合同类型,备注"
    cells = (dict(zip(heading, row.split(","), strict=True)) for row in rows)
    lines = (",".join(one.get(name, "") for name in columns.split(",")) for one in cells)
    county.put(f"contracts/{year}.csv", "\n".join((columns, *lines, "")))


@pytest.mark.parametrize(
    ("other", "is_named"),
    [("2026Q2--elderly", True), ("2025Q4--elderly", False), ("2026Q2--farmland", False)],
)
def test_a_scheme_s_list_names_the_year_s_other_lists(county: SmallCounty, other: str, is_named: bool):
    county.put_private(f"subsidy/{other}.csv", LIST.replace("50.00,150.00", "70.00,210.00"))
    county.put_private("subsidy/2026Q3--elderly.csv", LIST)
    county.register(POSTED)
    book = county.book()

    earlier, said = (resource_answers(book, one)[0] for one in book.items["subsidy"])

    assert (
        ("同一年另有 2026年第二季度的名单" in said.in_short) == ("只算这份名单" in said.heading) == is_named
    )
    assert ("同一年另有 2026年第三季度的名单" in earlier.in_short) == is_named
    assert "630" not in repr(said)


@pytest.mark.parametrize(
    ("text", "told"),
    [
        ("到村部领现金，11月20日前领完，过期不补。", "「到村部领现金，11月20日前领完，过期不补」"),
        ("11月20日前领完。过期不补。", "「11月20日前领完。过期不补」"),
        (f"{'按章程分配，' * 6}不留尾数。11月底前领完。", "「11月底前领完」"),
        (f"{'按章程分配，' * 6}11月20日前领完。", OTHER_DAYS),
        ("11月20日前找张某甲领。", OTHER_DAYS),
    ],
)
def test_a_dividend_stays_on_the_home_page_with_the_other_day_of_its_text(county: SmallCounty, text, told):
    plan(county, text)

    [line] = (one for one in week_lines(county.book(date(2026, 11, 10))) if one.last)

    assert told in line.title and line.last >= date(2026, 11, 20)
    assert told in answers(county, "distribution")["dividend"].in_short
    assert not any(one.last for one in week_lines(county.book(date(2026, 12, 1))))


@pytest.mark.parametrize("text", ["10月25日起打卡。", "按2025年12月31日的成员名单分。"])
def test_a_dividend_s_own_day_and_a_past_one_are_not_quoted(county: SmallCounty, text: str):
    plan(county, text)

    assert "原文" not in repr((answers(county, "distribution"), week_lines(county.book())))


@pytest.mark.parametrize(
    ("text", "day", "title"),
    [
        ("一组10月21日领，二组10月30日领。", 20, "领棉被（原文：「一组10月21日领，二组10月30日领」）"),
        ("一组10月21日领，二组10月30日领。", 12, "领棉被（原文：「一组10月21日领，二组10月30日领」）"),
        ("一组10月21日领，二组10月30日领。", 22, "领棉被"),
        ("明天登记，10月21日领。", 20, f"领棉被（{OTHER_DAYS}）"),
        ("10月30日前登记。明天起问组长，11月3日领。", 20, f"领棉被（{OTHER_DAYS}）"),
        ("10月30日前登记。明天起问组长，11月3日领。", 31, f"领棉被（{OTHER_DAYS}）"),
        ("10月30日前领。", 20, "领棉被"),
    ],
)
def test_a_notice_s_deadline_does_not_hide_its_other_days(county: SmallCounty, text, day, title):
    notice(county, "领棉被", text, "截止日: '2026-10-30'")

    assert [one.title for one in week_lines(county.book(date(2026, 10, day))) if one.last] == [title]


def test_a_notice_s_answer_quotes_its_other_day_and_its_page_says_it_once(county: SmallCounty):
    notice(county, "领棉被", "一组10月21日领，二组10月30日领。", "截止日: '2026-10-30'")

    assert "一组10月21日领" in answers(county, "notice")["notice"].in_short
    assert "原文：" not in text_of(county.site(), "notice/2026-10-10/")


@pytest.mark.parametrize(
    ("note", "posts"),
    [
        ("支书、会计各200元", {"村支书", "会计"}),
        ("由党支部书记兼任", {"村支书"}),
        ("副支书兼任", set()),
        ("妇女主任兼任", {"妇女主任"}),
    ],
)
def test_a_post_s_pay_names_the_rows_whose_notes_name_it(county: SmallCounty, note: str, posts: set[str]):
    names = ("村支书", "会计", "村主任", "妇女主任")
    rows = (f"B{n},村委会,{post},1,100,月,3,300,," for n, post in enumerate(names))
    put(county, "cadre_pay/2026Q3", *rows, f"B9,村委会,绩效奖,2,200,次,1,400,,{note}")

    said = answers(county, "cadre_pay")

    assert {post for post in names if "400 元，备注里" in said[f"post/{post}"].in_short} == posts
    assert "700" not in repr(said["post/村支书"])


def test_the_newest_page_of_debts_says_that_the_ledger_goes_on(county: SmallCounty):
    for quarter in (1, 2):
        put(county, f"debts/2026Q{quarter}", "Z01,村集体,借款,信用社,贷款,500,0,0,500,,")
    entries = ("1,期初,村集体,银行,期初,,,900", "9,还信用社贷款本金,村集体,银行,其他支出,,500,400")
    county.put("finance/2026-09.csv", ledger(*entries))

    site = county.site(date(2026, 10, 5))

    assert "那以后的支出里有借款或还款500元" in text_of(site, "debts/2026Q2/")
    assert "那以后" not in text_of(site, "debts/2026Q1/")


def test_a_debtor_named_like_a_leased_thing_has_that_contract_s_arrears_beside_it(county: SmallCounty):
    put(county, "debts/2026Q3", "Z01,村集体,应收款,砖厂,往年租金,300,0,0,300,,")
    contracts(county, 2026, f"01,村集体,砖厂,周某甲,无,{TERM},200,200,50,150,执行中")

    [debt] = (one for name, one in answers(county, "debts").items() if name.endswith("/砖厂"))

    assert "承包租赁合同 150 元" in debt.in_short
    assert "债权债务 300 元" in answers(county, "contracts")["contract/01"].in_short


def test_a_dropped_contract_keeps_its_declared_relation(county: SmallCounty):
    pond = f"02,村集体,鱼塘,吴某乙,无,{TERM},60,60,60,0,执行中"
    contracts(county, 2025, f"01,村集体,水库,周某甲,村干部近亲属,{TERM},200,200,200,0,执行中", pond)
    contracts(county, 2026, pond)

    assert "水库（2025年：执行中，关系：村干部近亲属）" in answers(county, "contracts")["relatives"].in_short


def test_a_year_that_spent_what_it_got_has_no_surplus(county: SmallCounty):
    entries = ("8,收租金,村集体,银行,租赁收入,500,,500", "9,买纸,村集体,银行,办公费,,500,0")
    county.put("finance/2026-09.csv", ledger("1,期初,村集体,银行,期初,,,0", *entries))

    said = {one.name: one.sentence for one in year_answers(county.book(), 2026)}

    assert "同期支出也是 500 元。" in said["income"]
    assert "收的比花的多" not in text_of(county.site(), "finance/2026-09/")


@pytest.mark.parametrize("text", ["请到村部换证，过期不办。", "每人400元。"])
def test_a_notice_is_not_related_to_a_dividend_by_where_and_how(county: SmallCounty, text: str):
    plan(county, "每人一份，到村部领，过期不补。")
    notice(county, "残疾证", text)

    assert "可能有关" not in answers(county, "distribution")["dividend"].in_short


@pytest.mark.parametrize(
    ("text", "is_told"),
    [
        ("一组10月20日前交，三组、四组下周五前交。", True),
        ("一组10月20日前交，三组春节前交。", True),
        ("10月20日（下周二）前交。", False),
    ],
)
def test_a_deadline_says_that_its_notice_names_a_time_that_cannot_be_read(county: SmallCounty, text, is_told):
    notice(county, "交水费", text, "截止日: '2026-10-20'")

    titles = "".join(one.title for one in week_lines(county.book(date(2026, 10, 12))))

    assert "交水费" in titles and (OTHER_DAYS in titles) == is_told
