"""No part is given as the whole: split periods, missing books, and tables that are doubtful or held back."""

from __future__ import annotations

import re
from datetime import date
from random import Random
from typing import NamedTuple

import pytest

from generator.render.answers.village_answers import village_answers
from generator.render.parts.number_text import rounded_amount
from generator.render.portal.township_page import newest_books, total_of
from tests.support.pages.answers import put, text_of
from tests.support.pages.drawing import LEDGER, SmallCounty, draw, page_at

TODAY = date(2026, 7, 20)
ACCOUNTS = (("村集体", "银行"), ("村集体", "现金"), ("村委会", "银行"))
SAYS_A_PART = re.compile("未计入|元计入|只算其中一张|这一期的表里没有|可能不全")


class Month(NamedTuple):
    """The published figures of a month; it ``is_partial`` if a file is held back or a book is missing."""

    income: int
    payments: list[int]
    closing: int
    entities: set[str]
    is_partial: bool
    stems: dict[str, int]


def split(random: Random, rows: list) -> dict[str, list]:
    """Deal rows out to one, two or three files."""
    names, files = random.choice([[""], ["--a", "--b"], ["--a", "--b", "--c"]]), {}
    for row in rows:
        files.setdefault(random.choice(names), []).append(row)
    return files


def write_ledgers(county: SmallCounty, random: Random, trouble: float) -> dict[int, Month]:
    left, months = {account: random.randrange(1000, 2000) + 5000 for account in ACCOUNTS}, {}
    for month in range(1, 7):
        if month > 1 and random.random() < trouble / 2:
            continue
        kept = [account for account in ACCOUNTS if month == 1 or random.random() >= trouble / 2]
        income, payments, closing, entities, stems = 0, [], 0, set(), {}
        is_partial = len(kept) < len(ACCOUNTS)
        for name, accounts in split(random, kept).items():
            is_held, rows, stem = month > 1 and random.random() < trouble / 2, [], f"2026-{month:02}{name}"
            for entity, account in accounts:
                got, paid = (0, 0) if is_held else (random.randrange(1, 500), random.randrange(1, 500))
                day, book, opening = f"2026-{month:02}-01", f"{entity},{account}", left[entity, account]
                left[entity, account] += got - paid
                rows.append(f"{day},,上月结转,{book},上月结转,,,{opening},")
                rows.append(f"{day},,租金,{book},租赁收入,{got or '七'},,{opening + got},")
                rows.append(f"{day},,纸,{book},办公费,,{paid},{left[entity, account]},")
                if not is_held:
                    income, closing = income + got, closing + left[entity, account]
                    payments.append(paid)
                    entities.add(entity)
                    stems[stem] = stems.get(stem, 0) + paid
            is_partial |= is_held
            county.put(
                f"finance/{stem}.csv", LEDGER + "".join(f"{n:03},{r}\n" for n, r in enumerate(rows, 1))
            )
        if payments:
            months[month] = Month(income, payments, closing, entities, is_partial, stems)
    return months


def squeezed(text: str) -> str:
    return "".join(text.split())


@pytest.mark.parametrize("seed", range(2, 4))
def test_every_total_of_a_ledger_is_the_plain_sum_and_says_what_it_lacks(county: SmallCounty, seed: int):
    months = write_ledgers(county, Random(seed), trouble=seed % 4 / 8)
    book = county.book(TODAY)
    site, by_name = (
        draw(book),
        {answer.name: answer for answer in village_answers(book) if answer.item == "finance"},
    )
    home, item, year = (text_of(site, url) for url in ("", "finance/", "year/2026/"))
    last, spent = max(months), {number: sum(month.payments) for number, month in months.items()}
    is_partial = any(month.is_partial for month in months.values())

    for number, month in months.items():
        answer, before = (
            by_name["month" if number == last else f"month@2026-{number:02}"],
            months.get(number - 1),
        )
        assert f"收入 {month.income:,} 元，支出 {spent[number]:,} 元" in answer.with_details
        assert bool(SAYS_A_PART.search(answer.in_short)) == month.is_partial
        can_compare = before is not None and not before.is_partial and not month.is_partial
        assert ("上一期" in answer.with_details) == can_compare
        if can_compare and (difference := spent[number] - spent[number - 1]):
            assert f"比上一期{'多' if difference > 0 else '少'} {abs(difference):,} 元" in answer.with_details
        for stem, paid in month.stems.items():
            text = page_at(site, f"finance/{stem}/").description
            assert f"支出 {paid:,} 元" in text
            assert bool(SAYS_A_PART.search(text)) == (month.is_partial or len(month.stems) > 1)
        for text in (item, year) if len(months) > 1 else ():
            assert text.count(f"2026年{number}月{month.income:,}.00{spent[number]:,}.00") == 1

    carried = re.findall(r"公开的 ([\d,]+) 元计入", by_name["balance"].in_short)
    closing = months[last].closing + sum(int(amount.replace(",", "")) for amount in carried)
    assert by_name["balance"].value == closing == total_of(newest_books(book), "closing")
    assert bool(SAYS_A_PART.search(by_name["balance"].in_short)) == months[last].is_partial
    for text in (home, item):
        assert squeezed(by_name["balance"].with_details) in text
        assert all(squeezed(remark) in text for remark in by_name["balance"].remarks)
    assert by_name["year"].value == by_name["spending"].value == sum(spent.values())
    assert by_name["income"].value == sum(month.income for month in months.values())
    assert by_name["year_largest"].value == max(max(month.payments) for month in months.values())
    assert f"支出{sum(spent.values()):,}元" in year
    assert re.search(rf"日有(（只算[^）]+）)?{closing:,.2f}元", year)
    for name in ("year", "income", "spending", "year_largest", "large", "spending_on/办公费"):
        if is_partial or len(months) < last:
            assert SAYS_A_PART.search(by_name[name].in_short)
        assert all(squeezed(remark) in year for remark in by_name["spending"].remarks)
    assert ("无法确定" in by_name["large"].with_details) == is_partial
    most = max(spent.values())
    dearest = "、".join(f"{number}月" for number in spent if spent[number] == most)
    for text in (item, year) if len(months) > 1 else ():
        assert ("花得最多" in text) != is_partial
        assert is_partial or squeezed(f"{dearest}花得最多：{rounded_amount(most)}") in text


@pytest.mark.parametrize("seed", range(4))
def test_pay_and_debts_are_plain_sums_and_say_what_they_lack(county: SmallCounty, seed: int):
    random, paid = Random(seed), 0
    books = {"村集体": random.randrange(100, 900), "村委会": random.randrange(1000, 2000)}
    kept = {}
    for quarter in (1, 2, 3):
        kept[quarter] = [book for book in books if quarter == 1 or book == "村委会" or random.random() < 0.6]
        for name, entities in split(random, kept[quarter]).items():
            pay = (
                f"B{books[entity]},{entity},会计,1,{books[entity]},月,1,{books[entity]},,"
                for entity in entities
            )
            debts = (
                f"Z{books[entity]},{entity},借款,信用社,贷款,{books[entity]},0,0,{books[entity]},,"
                for entity in entities
            )
            put(county, f"cadre_pay/2026Q{quarter}{name}", *pay)
            put(county, f"debts/2026Q{quarter}{name}", *debts)
        paid += sum(books[account] for account in kept[quarter])
    by_name = {answer.name: answer for answer in village_answers(county.book())}
    now, lacks = sum(books[account] for account in kept[3]), {n: len(kept[n]) < len(books) for n in kept}

    assert by_name["pay"].value == by_name["owed"].value == now
    assert f"1至9月，共发 {paid:,} 元" in by_name["pay"].with_details
    assert bool(by_name["pay"].remarks) == any(lacks.values())
    assert bool(SAYS_A_PART.search(by_name["owed"].in_short)) == lacks[3]
    assert ("上一期" in by_name["owed"].with_details) == (not lacks[2] and not lacks[3])


def test_a_year_is_not_compared_with_one_that_lacks_a_book(county: SmallCounty):
    for month, entities in (("2025-01", ["村集体"]), ("2026-01", ["村集体", "村委会"])):
        rows = (f"00{n},{month}-01,,期初,{entity},银行,期初,,,90,\n" for n, entity in enumerate(entities, 1))
        county.put(f"finance/{month}.csv", LEDGER + "".join(rows))

    text = text_of(county.site(), "year/")

    assert "村委会的账只有一年有，不作比较" in text
    assert "同期比" not in text
    assert "一样多" not in text
