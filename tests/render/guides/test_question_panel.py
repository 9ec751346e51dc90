"""Asking: every page can be asked about by its reference, every row by its number, and answers are linked."""

from __future__ import annotations

import re

import pytest

from tests.support.pages.drawing import SmallCounty, ledger, page_at
from tests.support.pages.parsing import Parsed

pytestmark = pytest.mark.slow

PETITIONS = "编号,受理日,渠道,类别,诉求,承办,限办日,答复日,结果,办理情况,回访,所问\n"


def petition(number: int, asked: str, *, answered: str = "2026-10-08") -> str:
    result = "已办结,说明了,满意" if answered else "办理中,,未回访"
    head = f"Q-2026-{number:03},2026-10-0{number},来访,其他,第{number}件,村委会,2026-10-09"
    return f"{head},{answered},{result},{asked}\n"


def put_ledger(county: SmallCounty) -> None:
    county.put(
        "finance/2026-09.csv",
        ledger("1,期初,村委会,银行,期初,,,1000.00", "6,购纸,村委会,银行,办公费,,30.50,969.50"),
    )


def replies_on(county: SmallCounty, *rows: str, page: str = "finance/2026-09/") -> list[str]:
    county.put("petitions/2026.csv", PETITIONS + "".join(rows))
    parsed = Parsed(page_at(county.site(), page).content)
    return [href for href in parsed.values("href") if "petitions/" in href]


def test_messages_carry_the_reference(sites):
    links = Parsed(page_at(sites["qingshi"], "finance/2026-09/").content).values("href")

    assert "https://cunwu.example/wen?ref=qingshi-finance-2026-09" in links
    assert "mailto:wen@cunwu.example?subject=qingshi-finance-2026-09" in links


def test_a_short_message_is_ready_to_send_where_the_county_takes_them(county: SmallCounty):
    put_ledger(county)
    path = county.root / "site_config/county.yaml"
    path.write_text(
        path.read_text(encoding="utf-8").partition("\nasking:")[0] + "\nasking: {sms: 000-12345678}\n",
        encoding="utf-8",
    )
    page = Parsed(page_at(county.site(), "finance/2026-09/").content)

    assert "sms:00012345678?body=%E9%97%AE%20liuhe-finance-2026-09%20" in page.values("href")
    assert [href for href in page.values("href") if href.startswith("mailto:")] == []


def test_a_row_has_the_address_that_its_number_says(sites):
    content = page_at(sites["qingshi"], "finance/2026-09/").content

    assert re.search(r'<tr id="n026"[^>]*><td class="lead"><details><summary>三组道路硬化第二次付款', content)
    assert len(set(re.findall(r'<tr id="(n[^"]+)"', content))) == 42


def test_no_address_of_a_row_holds_a_name(sites):
    for site in sites.values():
        for page in site.pages:
            for anchor in re.findall(r'<tr id="([^"]+)"', page.content):
                assert re.fullmatch(r"n[A-Za-z0-9-]+", anchor), page.url


def test_a_question_without_an_answer_or_about_another_page_is_not_linked(county: SmallCounty):
    put_ledger(county)

    assert replies_on(county, petition(1, "liuhe-finance-2026-09", answered="")) == []
    assert replies_on(county, petition(1, "liuhe-finance-2026-08")) == []
    assert replies_on(county, petition(1, "")) == []


def test_a_list_that_is_closed_has_no_groups(sites):
    assert "data-group" not in page_at(sites["qingshi"], "subsidy/2026Q1--farmland/").content
