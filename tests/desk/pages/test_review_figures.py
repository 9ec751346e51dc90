"""The reviewer sees the figures of the public page, and every answer that the clerk gave."""

from __future__ import annotations

import re
from decimal import Decimal
from html import unescape
from pathlib import Path

import pytest

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.publish.builder.build_county import BuildPaths, run_build
from tests.support.desk.clerks import (
    EXPENSE,
    INCOME,
    OPENING,
    TITLE,
    Clerk,
    Page,
    enrolled,
    hand_in,
    ledger,
    reviewed,
    work_of,
)
from tests.support.sample import AS_OF

pytestmark = pytest.mark.slow

# The sample's September closes with 669,029.07 in these four books.
OTHER_BOOKS = (
    "004,2026-10-01,,上月结转,村委会,银行,上月结转,,,43627.81,",
    "005,2026-10-01,,上月结转,村委会,现金,上月结转,,,650.40,",
    "006,2026-10-01,,上月结转,组级集体,银行,上月结转,,,11847.68,",
)
GROUP_FILE = "日期,摘要,收入,支出,结余\n2026-10-01,上月结转,,,9000\n2026-10-22,铺路石子,,1100,7900\n"
TALLY = "青石村村民委员会换届选举结果\n选举日期,2026-10-20\n登记选民,812\n参加投票,702\n姓名,职务,得票,结果\n"
TALLY += "周甲,主任,421,当选\n吴乙,主任,251,未当选\n"
PAYMENTS = "青石村2026年第四季度耕地地力保护补贴发放名单\n姓名,组别,面积（亩）,标准,金额\n"
PAYMENTS += "张甲,一组,5,100,500\n李乙,二组,7.5,100,750\n合计,,12.5,,1250\n"
OWN_HEADINGS = "哪天,干啥,甲数,乙数\n2026-10-02,收礼堂租金,70,\n2026-10-03,买扫帚,,12\n2026-10-04,买油漆,,5\n"


def plain(html: str) -> str:
    return unescape(re.sub(r"<[^>]*>|\s|\u2060", "", html))


def sums_in(html: str, name: str) -> list[list[Decimal]]:
    """Return the figures of each list of the class ``name``."""
    sums = []
    for block in re.findall(rf'<dl class="{name}.*?</dl>', html, re.DOTALL):
        figures = map(plain, re.findall(r"<dd.*?</dd>", block, re.DOTALL))
        sums.append([Decimal(re.sub(r"[^-\d.]", "", figure)) for figure in figures])
    return sums


def build(county: Path) -> None:
    run_build(county, BuildPaths.below(county), as_of=AS_OF, audit_step=AUDIT_STEP, workers=1)


def review_and_site(clerk: Clerk, county: Path, draft: Page, **form: str) -> tuple[Page, Path]:
    """Submit and approve a draft. Return its review, and the village's site as it is built afterwards."""
    enrolled(clerk)
    address = hand_in(clerk, draft, **form).onward
    review = clerk.get(address)
    assert reviewed(clerk, address).status == 302
    build(county)
    return review, county / "site/qingshi"


def lead_in(review: Page) -> str:
    return plain(re.findall(r'<div class="rv-pad">(.*?)</div>', review.html, re.DOTALL)[0])


def amounts_in(text: str) -> set[Decimal]:
    return {Decimal(figure.replace(",", "")) for figure in re.findall(r"(\d[\d,.]*)元", text)}


def answers_in(review: Page) -> list[str]:
    card = re.findall(r'<a class="rv-item" href="[^"]*/original">.*?</a>', review.html, re.DOTALL)[0]
    return [unescape(text) for text in re.findall(r'<p class="rv-soft">(.*?)</p>', card)]


def test_the_review_of_a_groups_own_file_begins_with_the_whole_month(county: Path, clerk: Clerk):
    enrolled(clerk)
    rows = (OPENING, INCOME, EXPENSE, *OTHER_BOOKS)
    reviewed(clerk, hand_in(clerk, clerk.put_in("账.csv", ledger(*rows))).onward)
    sheet = TITLE.replace("青石村", "青石村二组") + "\n" + GROUP_FILE
    address = hand_in(clerk, clerk.put_in("二组.csv", sheet.encode())).onward
    review = clerk.get(address)
    signed = sums_in(review.html, "rv-totals")

    assert reviewed(clerk, address).status == 302
    build(county)

    pages = sorted((county / "site/qingshi/finance").glob("2026-10*/index.html"))
    assert signed == [sums_in(page.read_text("utf-8"), "adds")[0] for page in pages]
    assert [figure[-1] for figure in signed] == [Decimal("678729.07"), 7900]
    # The group's new book opens with money that September did not have.
    assert "上期结余接得上" not in review.text
    assert re.search("678,029.07[^。]*669,029.07", review.text)


def test_the_review_of_a_subsidy_has_the_figures_of_its_page(county: Path, clerk: Clerk):
    posting = {"posted_from": "2026-10-20", "posted_to": "2026-12-10", "place": "公开栏"}

    review, site = review_and_site(clerk, county, clerk.put_in("名单.csv", PAYMENTS.encode()), **posting)

    page = plain((site / "subsidy/2026Q4--farmland/index.html").read_text("utf-8"))
    assert 1250 in amounts_in(lead_in(review))
    assert amounts_in(lead_in(review)) <= amounts_in(page)


def test_the_review_says_which_column_the_clerk_took_for_money_in(clerk: Clerk):
    draft = clerk.put_in("青石村2026年10月财务收支.csv", OWN_HEADINGS.encode())
    accepted = re.findall(r'name="accept"[^>]* value="([^"]*)"', draft.html)[1]
    form = {"version": draft.field("version"), "accept": accepted, "set.主体": "村集体", "set.账户": "银行"}
    draft = clerk.follow(clerk.post(f"{work_of(draft)}/words", form))
    address = hand_in(clerk, draft).onward

    chinese = answers_in(clerk.get(address))
    clerk.get("/language/en")
    english = answers_in(clerk.get(address))

    assert len(chinese) == len(english) == 6
    assert ["乙数" in text for text in chinese if "收入" in text] == [True]
    assert ["乙数" in text for text in english if "“Income”" in text] == [True]
    assert ["哪天" in text for text in english if "“Date”" in text] == [True]


def test_the_review_lists_the_answers_that_the_clerk_gave(clerk: Clerk):
    sheet = ledger().decode("gbk").replace("备注", "杂项").replace("614703.18,", "614703.18,甲类")
    draft = clerk.put_in("账.csv", sheet.encode())
    for route, answer in (
        ("words", {"heading.0": "杂项", "column.0": "-"}),
        ("rows", {"file": "账.csv", "sheet": "账", "answer": "5=记录"}),
    ):
        form = {"version": draft.field("version"), **answer}
        draft = clerk.follow(clerk.post(f"{work_of(draft)}/{route}", form))

    column, row = answers_in(clerk.get(hand_in(clerk, draft).onward))

    assert "杂项" in column
    assert "第 5 行" in row
