"""The audit board: every village counted, none ranked."""

from __future__ import annotations

import re
from datetime import date

import pytest

from generator.check.calendar.obligations import ObligationStatus
from generator.core.values.period import Period
from generator.core.values.village import Township
from generator.privacy.allowlist import AllowlistEntry
from generator.render.parts.pagination import MAX_VILLAGES_ON_ONE_PAGE
from generator.render.renderer import Renderer
from generator.render.village_summaries import FlaggedCorrection
from tests.support.pages.drawing import draw_audit, page_at
from tests.support.pages.parsing import Parsed
from tests.support.pages.summaries import packed, summary_of
from tests.support.pages.villages import VILLAGES
from tests.support.sample import AS_OF, ROOT

TOWNSHIPS = (Township("baiyun", "白云镇", "1"), Township("qingxi", "清溪镇", "2"))


def board(summaries, as_of: date = AS_OF) -> Parsed:
    renderer = Renderer(ROOT / "site_config" / "theme")
    page = draw_audit(TOWNSHIPS, summaries, as_of, renderer, {"finance": "财务收支"}).pages[0]
    return Parsed(page.content)


@pytest.fixture(scope="module")
def summaries(books):
    return [summary_of(books[name]) for name in VILLAGES]


def test_a_late_record_is_listed_with_its_days_and_its_rule(summaries):
    rows = board(summaries).rows()[4:]

    assert rows[3] == [
        "青石村",
        "财务收支",
        "2026年1月",
        "2026年2月15日",
        "2026年2月24日",
        "迟 9 天",
        "《重庆市实施办法》第三十条",
    ]
    assert [
        "石桥村",
        "财务收支报表",
        "2026年第三季度",
        "2026年10月15日",
        "",
        "逾期未公开",
        "《重庆市实施办法》第三十条",
    ] in rows


def test_the_board_says_so_when_nothing_is_late():
    counts = {state.value: 0 for state in ObligationStatus}
    clean = packed(slug="a", name="甲村", township="qingxi", counts=counts)

    assert "没有逾期或迟公开的。" in board([clean]).text


def test_the_board_names_a_village_that_lacks_what_has_no_deadline():
    counts = {state.value: 0 for state in ObligationStatus}
    lacking = [{"item": "财务收支", "first": "2026-03", "last": "2026-11"}]

    text = board([packed(slug="a", name="甲村", township="qingxi", counts=counts, unpublished=lacking)]).text

    assert "财务收支（2026年3月至2026年11月）" in text
    assert "没有逾期" not in text


def test_a_second_board_tells_the_newest_period_of_each_item_of_each_village(summaries):
    renderer = Renderer(ROOT / "site_config" / "theme")
    page = draw_audit(TOWNSHIPS, summaries, AS_OF, renderer, {"finance": "财务收支"}).pages[1]
    parsed = Parsed(page.content)

    column = parsed.texts("th").index("财务收支")
    assert {row[0]: row[column] for row in parsed.rows()} == {
        "河心社区": "2026年9月 已公开",
        "石桥村": "2026年9月 按时公开",
        "青石村": "2026年9月 按时公开",
        "竹园村": "2026年9月 逾期",
    }
    assert '<span>2026年9月 <span class="chip late">逾期</span></span>' in page.content


def test_an_allowed_finding_is_listed_with_its_reason():
    entry = AllowlistEntry("content/**/notice/*", "mobile", "值班电话", "镇纪委", until=date(2026, 12, 31))
    renderer = Renderer(ROOT / "site_config" / "theme")
    page = page_at(draw_audit((), [], AS_OF, renderer, {}, (entry,)), "allowed/")

    assert Parsed(page.content).rows() == [
        ["content/**/notice/*", "", "有手机号码", "值班电话", "镇纪委", "2026年12月31日"]
    ]


def corrected(money: str, quarter: str = "2026Q4", page: str = "a/corrections/") -> dict[str, object]:
    title = Period.parse(quarter).title
    return FlaggedCorrection(
        "账", "", "", (), "", (), "", money, f"{money}元", title, page, quarter
    )._asdict()


def audit_of(*corrections: list[dict[str, object]]):
    """Return the audit site of a township with one village for each list of corrections."""
    counts = {state.value: 0 for state in ObligationStatus}
    summaries = [
        packed(slug=f"v{number}", name="甲村", township="qingxi", counts=counts, flagged=flagged)
        for number, flagged in enumerate(corrections)
    ]
    return draw_audit(TOWNSHIPS, summaries, AS_OF, Renderer(ROOT / "site_config" / "theme"), {})


def test_corrections_are_grouped_by_quarter_with_subtotals_and_the_largest_first():
    link = "https://cunwu.example/b/finance/2026-08/#n002"
    site = audit_of([corrected("72"), corrected("90000", "2026Q3")], [corrected("20000", page=link)])

    page = Parsed(page_at(site, "corrections/").content)

    assert [row[1] for row in page.rows()[:3]] == ["20000元", "72元", "90000元"]
    assert page.texts("h2")[:2] == ["2026年第四季度", "2026年第三季度"]
    assert [re.findall(r"[\d,.]+", caption) for caption in page.texts("caption")[:2]] == [
        ["2", "20,072.00"],
        ["1", "90,000.00"],
    ]
    assert list(page.values("href")) == ["#q2026Q4", "#q2026Q3", link]


def test_no_line_ends_within_a_corrections_amount():
    page = page_at(audit_of([corrected("20000.00")]), "corrections/")

    assert '<td class="short" data-label="金额">20000.00元</td>' in page.content


def test_a_large_countys_subtotal_covers_all_pages_of_the_quarter():
    site = audit_of(*[[corrected("10")] * 2] * (MAX_VILLAGES_ON_ONE_PAGE + 1))
    count = 2 * (MAX_VILLAGES_ON_ONE_PAGE + 1)

    pages = [Parsed(page.content) for page in site.pages if page.url.startswith("corrections/qingxi/")]

    assert len(pages) > 1
    for page in pages:
        assert re.findall(r"[\d,.]+", page.texts("caption")[0]) == [str(count), f"{count * 10:,}.00"]
