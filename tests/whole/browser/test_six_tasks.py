"""Six tasks of a villager of seventy with a cheap phone: each in two taps, two swipes and thirty seconds.

Longer questions have the same taps and swipes, and no time limit.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Locator, Page

from tests.support.browser.browsing import hosted, on_the_sample_s_day

PHONE = {"width": 360, "height": 640}
# A swipe moves the page by what stands between the bars, less two lines to find one's place again.
SWIPE = 480
# Characters a second, a figure or a foreign word being one: who looks for a word looks over what is before it
# thrice as fast as he reads what he came for.
READS, LOOKS_OVER = 4, 12
# The characters of the page's text that can be seen from the present place down to the element, and in it.
_TEXT = r"""(target) => {
    const top = 60, before = [], within = [];
    const walker = document.createTreeWalker(document.querySelector('article'), NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
        const range = document.createRange();
        range.selectNodeContents(node);
        const box = range.getBoundingClientRect();
        const isIn = target.contains(node);
        if (!isIn && target.compareDocumentPosition(node) & Node.DOCUMENT_POSITION_FOLLOWING) break;
        const parent = node.parentElement;
        const isSeen = box.height > 1 && parent.checkVisibility() && !parent.closest('.sr');
        const isAbove = isIn || box.top < target.getBoundingClientRect().bottom;
        if (isSeen && isAbove && box.bottom > top) (isIn ? within : before).push(node.data);
    }
    return [before.join(' '), within.join(' ')];
}"""


def characters(text: str) -> int:
    """Return how many characters of Chinese, figures and foreign words there are."""
    return len(re.findall(r"[\u4e00-\u9fff]|[0-9A-Za-z][0-9A-Za-z.,:-]*", text))


@dataclass
class Villager:
    """Somebody who taps, swipes and reads; what it costs is counted."""

    page: Page
    taps: int = 0
    swipes: int = 0
    seconds: float = 0.0
    is_timed: bool = True

    def swipe_to(self, what: Locator) -> None:
        """Swipe until ``what`` stands whole between the bars."""
        while True:
            box = what.bounding_box()
            assert box is not None, what
            if box["y"] + min(box["height"], SWIPE) <= PHONE["height"] - 52:
                return
            self.page.evaluate(f"scrollBy({{top: {SWIPE}, behavior: 'instant'}})")
            self.swipes += 1
            assert self.swipes < 20, what

    def look_for(self, what: Locator) -> None:
        """Look for ``what`` from the top of the screen on."""
        before, within = what.evaluate(_TEXT)
        self.seconds += (characters(before) + characters(within)) / LOOKS_OVER
        self.swipe_to(what)

    def tap(self, link: Locator) -> None:
        """Look for a link, and follow it."""
        self.look_for(link)
        self.follow(link)

    def unfold(self, summary: Locator) -> None:
        """Look for a fold, and open it."""
        self.look_for(summary)
        summary.tap()
        self.taps += 1

    def follow(self, link: Locator) -> None:
        """Tap a link that is in sight, and wait for where it leads to."""
        with self.page.expect_navigation():
            link.tap()
        self.taps += 1

    def open_topic(self, name: str) -> None:
        """Tap one of the subjects or doors of the village's page."""
        self.tap(self.page.locator("#subjects, .others").get_by_role("link", name=name).first)

    def open_article(self, title: str) -> Locator:
        """Unfold the rules' contents, which loads no page, and tap an article."""
        self.page.get_by_text("条文目录").tap()
        self.tap(self.page.get_by_role("link", name=title).first)
        return self.page.locator(":target > .article")

    def read(self, *answers: Locator) -> str:
        """Look for the answers from the top of the screen on, read them, and return them."""
        before, _within = answers[0].evaluate(_TEXT)
        self.seconds += characters(before) / LOOKS_OVER
        text = " ".join(answer.inner_text() for answer in answers)
        self.seconds += characters(text) / READS
        self.swipe_to(answers[-1])
        return text


@pytest.fixture(scope="module")
def address(sample: Path) -> Iterator[str]:
    with hosted(sample / "site") as base:
        yield base


@pytest.fixture
def villager(browser: Browser, address: str) -> Iterator[Villager]:
    with browser.new_context(
        viewport=PHONE, has_touch=True, is_mobile=True, service_workers="block"
    ) as context:
        on_the_sample_s_day(context)
        page = context.new_page()
        page.goto(f"{address}qingshi/")
        villager = Villager(page)
        yield villager
        cost = f"{villager.taps} taps, {villager.swipes} swipes, {villager.seconds:.0f} seconds"
        print(cost)
        assert villager.taps <= 2, cost
        assert villager.swipes <= 2, cost
        assert villager.seconds <= 30 or not villager.is_timed, cost


@pytest.mark.soak
def test_a_reader_finds_how_much_money_there_is_and_whose_it_is(villager: Villager):
    text = villager.read(villager.page.locator("#money .big"), villager.page.locator("#money"))

    for words in ("66.9", "其中各组的", "1.2 万元"):
        assert words in text
    villager.open_topic("财务")
    for words in ("村委会", "44,278.21", "村集体", "612,903.18", "村民小组", "11,847.68"):
        assert words in villager.page.locator("article").inner_text()


@pytest.mark.soak
def test_a_reader_finds_who_got_the_farmland_subsidy_and_how_one_checks_one_s_own(villager: Villager):
    villager.open_topic("补贴")
    villager.tap(villager.page.get_by_role("link", name="耕地地力保护补贴"))
    page = villager.page
    text = villager.read(page.locator(".rates > .head"), page.locator("[data-heard]"))

    for words in ("121", "69,811.50 元", "要查自己家的，请找青石村村务监督委员会"):
        assert words in text


@pytest.mark.soak
def test_a_reader_finds_how_many_votes_the_head_had_and_whether_that_was_enough(villager: Villager):
    villager.open_topic("选举")
    page = villager.page
    text = villager.read(page.locator(".winner").first, page.get_by_text("至少要").first)

    assert "甲氏青松" in text
    assert "421票" in text
    assert "至少要352票" in text


@pytest.mark.soak
@pytest.mark.parametrize(
    ("word", "rule"), [("新事新办", "少办酒席"), ("牲畜管护", "圈养"), ("清洁庭院", "垃圾分成可烂")]
)
def test_a_reader_finds_what_the_village_s_rules_say_of_weddings_pigs_and_rubbish(
    villager: Villager, word: str, rule: str
):
    villager.open_topic("村规民约")

    assert rule in villager.read(villager.open_article(word))


@pytest.mark.soak
def test_a_reader_finds_how_the_road_stands(villager: Villager):
    villager.open_topic("工程与建设")
    page = villager.page
    villager.tap(page.get_by_role("link", name=re.compile("^三组道路硬化")).first)
    text = villager.read(page.locator(".cw-title"), page.locator(".figs"))

    for words in ("施工中", "还差 86 米路肩", "已付", "100,200 元", "还没付", "25,800 元"):
        assert words in text


@pytest.mark.soak
def test_a_reader_finds_that_breaking_a_rule_is_not_fined(villager: Villager):
    villager.is_timed = False
    villager.open_topic("村规民约")

    assert "不罚款" in villager.read(villager.open_article("怎样遵守"))


@pytest.mark.soak
def test_a_reader_finds_when_the_term_ends_and_whether_one_may_vote_by_proxy(villager: Villager):
    villager.open_topic("选举")
    term = villager.page.locator("[data-answer]").inner_text()
    villager.unfold(villager.page.locator("summary", has_text="能不能委托"))

    assert "任期到2031年4月17日" in term
    assert "不得超过三人" in villager.read(villager.page.locator(".guide [open] p").first)


@pytest.mark.soak
def test_a_reader_finds_the_large_payments_and_what_may_be_hospitality(villager: Villager):
    villager.is_timed = False
    villager.open_topic("村里这一年")
    villager.tap(villager.page.get_by_role("link", name="大额支出和招待费"))
    text = villager.read(villager.page.locator("#large > .sub"), villager.page.locator("#large > .note"))

    assert "1 万元以上的支出有 4 笔" in text
    villager.page.get_by_role("link", name="查一查").click()  # the search is a task of its own
    villager.page.wait_for_url("**/payments/#guests")
    assert "640.00" in villager.page.locator(".paid a:visible").first.inner_text()


def test_no_button_promises_a_comparison_that_the_books_do_not_allow(villager: Villager):
    villager.is_timed = False
    villager.open_topic("村里这一年")
    text = villager.page.locator("#before").inner_text()

    assert villager.page.get_by_role("link", name="和上一年比").count() == 0
    assert "还没有上一年同期的账可比" in text
    assert "145,460.59" in text


@pytest.mark.soak
def test_whom_one_asks(villager: Villager):
    villager.tap(villager.page.get_by_role("link", name="有疑问，找谁"))
    call = villager.page.locator("#ask")

    assert "青石村村务监督委员会" in villager.read(call)
    assert "000-10010001" in call.inner_text()
