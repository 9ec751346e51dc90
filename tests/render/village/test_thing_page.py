"""The page of a road, a contract or a fund: what all records that name it say together."""

from __future__ import annotations

import re

import pytest

from generator.core.values.site import Page, Site
from tests.support.pages.drawing import SmallCounty, page_at
from tests.support.pages.parsing import Parsed
from tests.support.sample import ROOT

PROJECTS = (
    "项目号,主体,项目,预算,资金来源,决议,开标日,施工单位,合同价,结算价,已付,开工日,完工日,验收日,进度,备注\n"
)


def project(key: str, name: str = "东沟桥", *, start: str = "2026-03-02") -> str:
    return f"{key},村集体,{name},9000.00,村集体,,,石工队,8000.00,,2000.00,{start},,,施工中,还差栏杆\n"


def events(page: Page) -> list[str]:
    return [text_of(event) for event in re.findall(r"<li.*?</li>", stages(page), re.DOTALL)]


def text_of(html: str) -> str:
    """Return what a piece of a page says, on one line."""
    return " ".join(Parsed(html).text.split())


def stages(page: Page) -> str:
    return page.content.partition('<ol class="stages">')[2].partition("</ol>")[0]


def test_a_road_is_traced_from_the_vote_to_the_last_payment(sites: dict[str, Site]):
    page = page_at(sites["qingshi"], "projects/no-2026-02/")

    assert "合同价 126,000 元 已付 100,200 元 还没付 25,800 元" in text_of(page.content)
    assert events(page) == [
        "2026年3月28日 开会决定 硬化三组道路：同意，金额 132,000 元 "
        "村民代表会议：同意 33 人，反对 4 人，弃权 2 人",
        "6月2日 收三组道路硬化一事一议财政奖补 进账 60,000 元",
        "6月3日 开标 各家报价 4 家",
        "6月22日 开工",
        "7月16日 首次付款 出账 88,200 元",
        "9月18日 第二次付款 出账 12,000 元 有人问：三组道路付 12000 元，是不是已经付清 "
        "答：这是第二次付款，没有付清；监督委员会看过进度单才付，单子在便民服务站可以看，2026年10月14日",
        "还没有登记完工、验收",
    ]


def test_a_payment_leads_to_the_thing_and_the_thing_to_the_payment(sites: dict[str, Site]):
    site = sites["qingshi"]

    assert 'href="../../../qingshi/projects/no-2026-02/"' in page_at(site, "finance/2026-09/").content
    assert "qingshi/finance/2026-09/#n026" in page_at(site, "projects/no-2026-02/").content


def test_a_tender_leads_to_what_it_was_for(sites: dict[str, Site]):
    assert "qingshi/projects/no-2026-02/" in page_at(sites["qingshi"], "tenders/2026-06-03/").content


def test_the_address_of_a_thing_stays_while_its_table_is_held_back(county: SmallCounty):
    county.put("projects/2026.csv", PROJECTS + project("2026-01").replace("8000.00", "八千"))
    page = page_at(county.site(), "projects/no-2026-01/")

    assert "待更正" in page.content
    assert "东沟桥" not in page.content


def test_the_control_that_opens_a_row_holds_no_link(sites: dict[str, Site]):
    for url in ("finance/2026-09/", "contracts/2026/"):
        openings = re.findall("<summary>.*?</summary>", page_at(sites["qingshi"], url).content)

        assert len(openings) > 10
        assert [text for text in openings if "<a" in text] == []


def test_a_work_shows_photographs_of_little_weight_when_somebody_opens_them(sites):
    site = sites["qingshi"]
    content = page_at(site, "projects/no-2026-02/").content.partition('<details class="receipts">')[2]
    pictures = re.findall(r'<img src="\.\./\.\./([^"]+)" alt="([^"]+)" loading="lazy"', content)

    assert "<summary>照片和票据 5 张</summary>" in content
    assert [caption for _path, caption in pictures] == [
        "开工前的路",
        "七月浇路面",
        "九月，右边路肩还没做",
        "工程款收据",
        "工程款收据",
    ]
    for path, _caption in pictures:
        stored = ROOT / "site_config/demo_receipts" / path.partition("receipts/")[2]
        assert stored.stat().st_size <= 60_000


@pytest.mark.parametrize(
    ("cells", "last"),
    [(",验收合格,", "验收：验收合格"), ("2026-05-09,验收合格,已验收", "5月9日 验收 验收合格")],
)
def test_an_accepted_work_says_so_with_or_without_a_day(county: SmallCounty, cells: str, last: str):
    header = PROJECTS.replace("验收日,", "验收日,验收情况,")
    county.put(
        "projects/2026.csv", f"{header}2026-01,村集体,东沟桥,9000.00,,,,,,,,2026-03-02,2026-05-01,{cells},\n"
    )

    assert events(page_at(county.site(), "projects/no-2026-01/"))[-1] == last
