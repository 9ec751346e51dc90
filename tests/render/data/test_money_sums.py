"""收入 and 支出 name only money that is known to be earned or spent; other sums are 进账 and 出账."""

from __future__ import annotations

import re

import pytest

from generator.core.config.translations import load_languages
from generator.core.language.translate import use_language
from tests.support.pages.drawing import SmallCounty, page_at

HEADER = "日期,摘要,类别,收入,支出\n"
OPENING = "2026-08-01,上月结转,上月结转,52000,\n"
MIXED = f"""{HEADER}{OPENING}\
2026-08-08,收鱼塘承包费,发包收入,8000,
2026-08-09,信用社放款,借入款,30000,
2026-08-10,收各户的钱,过路钱,700,
2026-08-20,修水渠,维修养护,,3200
2026-08-21,还信用社,归还借款,,11000
"""


def plain(html: str) -> str:
    return re.sub(r"<[^>]*>|[\s\u2060]", "", html)


def text_at(county: SmallCounty, url: str = "finance/2026-08/") -> str:
    return plain(page_at(county.site(), url).content)


def test_money_in_includes_loans_and_comes_with_the_known_income(county: SmallCounty):
    county.put("finance/2026-08.csv", MIXED)

    for url in ("finance/2026-08/", "year/"):
        text = text_at(county, url)
        assert "进账38,700元，出账14,200元" in text
        assert "进账里有700元还分不清是不是收入；其余记作收入的有8,000元" in text


def test_english_calls_a_sum_without_loans_income_but_not_the_column(county: SmallCounty):
    county.put("finance/2026-08.csv", MIXED.replace("过路钱", "其他收入"))
    (english,) = load_languages(county.root, ["en"])

    with use_language(english):
        site = county.site()

    for url in ("finance/2026-08/", "year/", ""):
        text = plain(page_at(site, url).content)
        assert re.search(r"Income\+?¥8,700", text)
        assert re.search("Spending−?¥3,200", text)
    assert "MoneyinMoneyout" in plain(page_at(site, "finance/2026-08/").content)


@pytest.mark.parametrize("repayment", ["归还借款", "贷款"])
def test_the_listed_payments_add_up_to_the_money_out(county: SmallCounty, repayment: str):
    county.put("finance/2026-08.csv", MIXED.replace("归还借款", repayment))
    county.put("words.csv", "项目,列,写法,算作\nfinance,类别,贷款,归还借款\n")

    assert "共出账2笔，合计14,200元" in text_at(county, "year/2026/payments/")


def test_a_neutral_statement_leaves_transfers_out_without_speaking_of_income(county: SmallCounty):
    rows = "上期结余,1000,\n塘子钱,700,\n内部转账,500,\n办公费,,200\n"
    county.put("finance_summary/2026Q2.csv", f"项目,收入,支出\n{rows}".encode())

    for url in ("finance_summary/2026Q2/", "year/", ""):
        text = text_at(county, url)
        assert "进账700" in text
        assert not re.search("收入不含|不算收入", text)
