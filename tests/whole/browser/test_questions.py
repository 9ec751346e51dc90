"""Whole questions on a village's search page: the right page comes first, and no wrong answer ever."""

from __future__ import annotations

import csv
import gzip
import re
from collections.abc import Iterator
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Browser, Page, Route

from tests.support.browser.browsing import hosted
from tests.support.browser.searching import ask

PHONE = {"width": 360, "height": 780}
# A question, and the questions that its cards print ("-": no card). If the second column is missing, the
# records cannot answer the question. All is model-written.
ROWS = [
    line.partition("\t")
    for line in Path(__file__).with_name("questions.tsv").read_text(encoding="utf-8").splitlines()
]
UNANSWERABLE = [question for question, _tab, cards in ROWS if not cards]
CARDS = {question: [] if cards == "-" else cards.split("|") for question, _tab, cards in ROWS if cards}
REPLIES = """questions => questions.map(question => {
  const input = document.querySelector("#search-text");
  input.value = question;
  input.dispatchEvent(new Event("input"));
  document.body.offsetHeight;
  const card = document.querySelector("[data-answer]");
  return {
    sentence: [...card?.querySelectorAll("[data-sentence], .further") ?? []]
      .map(one => one.textContent).join(""),
    cards: [...document.querySelectorAll("[data-answer] [data-question]")].map(one => one.textContent),
  };
})"""


@pytest.fixture(scope="module")
def address(sample: Path) -> Iterator[str]:
    with hosted(sample / "site") as base:
        yield base


@pytest.fixture(scope="module")
def village(browser: Browser, address: str) -> Iterator[Page]:
    with browser.new_context(viewport=PHONE, service_workers="block") as context:
        page = context.new_page()
        page.goto(address + "qingshi/search/")
        ask(page, "路燈")
        yield page


def replies(page: Page, questions: list[str]) -> dict[str, dict[str, Any]]:
    return dict(zip(questions, page.evaluate(REPLIES, questions), strict=True))


def ledger_sum(sample: Path, months: str, column: str, word: str = "") -> str:
    """Return a sum of the sample's ledgers without transfers, as a sentence prints it."""
    total = Decimal(0)
    for path in (sample / "content/qingxi/qingshi/finance").glob(f"{months}.csv"):
        rows = csv.DictReader(path.read_text(encoding="utf-8").splitlines())
        matching = (row for row in rows if row["类别"] != "内部转账" and word in row["摘要"])
        total += sum(Decimal(row[column] or 0) for row in matching)
    return f"{total:,.2f}".removesuffix(".00")


def test_no_question_that_the_records_cannot_answer_gets_a_computed_answer(village: Page):
    by_question = replies(village, UNANSWERABLE)

    assert len(by_question) >= 60
    assert {question: reply["sentence"] for question, reply in by_question.items() if reply["sentence"]} == {}


def test_a_question_gets_the_cards_that_answer_it_and_a_near_miss_gets_none(village: Page):
    cards = {question: reply["cards"] for question, reply in replies(village, list(CARDS)).items()}

    assert {key: cards[key] for key in CARDS if cards[key] != CARDS[key]} == {}


@pytest.mark.parametrize(("question", "rate"), [("85岁老人有补贴吗", "50"), ("我爸九十三有补贴不", "100")])
def test_the_figure_is_the_rate_for_the_age_that_was_named(village: Page, question: str, rate: str):
    ask(village, question)

    assert re.findall(r"\d+", village.locator("[data-answer] .big").inner_text()) == [rate]


@pytest.mark.parametrize("question", ["上个月钱都花哪去了", "Where did the money go in September?"])
def test_a_month_s_spending_is_told_by_category_and_no_stray_row(village: Page, sample: Path, question: str):
    hits = ask(village, question)
    lines = village.locator("[data-line]")
    sums = (Decimal(re.sub("[, 元]", "", text)) for text in lines.locator("b").all_inner_texts())

    assert "工程建设" in lines.first.inner_text()
    assert f"{sum(sums):,}" == ledger_sum(sample, "2026-09", "支出")
    assert hits.locator("a[href*='#r']").count() == 0


def test_who_won_a_later_round_is_not_among_the_losers(village: Page):
    ask(village, "谁没选上")

    assert "己氏秧田" not in village.locator("[data-sentence]").inner_text()


def test_the_year_s_homesteads_are_counted_and_their_list_is_one_tap_away(village: Page, address: str):
    ask(village, "宅基地怎么批，今年批了谁？")
    card = village.locator("[data-answer]").last

    assert "名单有 2 份，共 6 条" in card.inner_text()
    assert "丙" not in card.inner_text()
    assert "6月18日的名单不在公示期，不显示姓名" in card.inner_text()
    link = card.get_by_role("link", name="看原表")
    assert link.evaluate("link => link.href") == address + "qingshi/homesteads/2026-10-12/"


def test_a_total_by_words_is_that_of_all_rows_that_have_them(village: Page, sample: Path):
    wanted = {
        "今年茶叶一共卖了多少钱": ledger_sum(sample, "2026-*", "收入", "茶鲜叶"),
        "光伏收了多少钱": ledger_sum(sample, "2026-*", "收入", "光伏"),
        "去年光伏收了多少钱": ledger_sum(sample, "2025-*", "收入", "光伏"),
        "路灯电费一年多少": ledger_sum(sample, "2026-*", "支出", "路灯电费"),
        "上半年电费花了多少": ledger_sum(sample, "2026-0[1-6]", "支出", "电费"),
        "保洁员工资": ledger_sum(sample, "2026-*", "支出", "保洁员"),
    }
    by_question = replies(village, [*wanted, "备用金花了多少"])

    assert [
        key for key, total in wanted.items() if f"笔、{total} 元" not in by_question[key]["sentence"]
    ] == []
    assert by_question["备用金花了多少"]["cards"] == []
    ask(village, "修路花了多少")
    offer = village.locator("[data-offers] a", has_text="「道路硬化」").inner_text()
    assert ledger_sum(sample, "2026-*", "支出", "道路硬化") in offer


def test_a_total_takes_no_row_in_which_its_numeral_is_part_of_a_longer_number(
    village: Page, address: str, sample: Path
):
    def renamed(route: Route) -> None:
        route.fulfill(body=route.fetch().text().replace("一组便道水毁", "十一组便道水毁"))

    with village.context.new_page() as page:
        page.route(re.compile(r"qingshi/search/\d+\.json"), renamed)
        page.goto(address + "qingshi/search/")
        ask(page, "一组一共花了多少")
        offer = page.locator("[data-offers] a", has_text="「一组」").inner_text()
    whole, other = (
        Decimal(ledger_sum(sample, "2026-*", "支出", word).replace(",", ""))
        for word in ("一组", "一组便道水毁")
    )

    assert other
    assert f"共 {whole - other:,} 元" in offer


def test_a_total_is_never_of_the_other_side_than_its_verb(village: Page, sample: Path):
    income = ledger_sum(sample, "2026-*", "收入", "光伏")
    sides = {"茶鲜叶发了多少钱": "支出", "茶鲜叶付了多少": "支出", "路灯电费收了多少": "收入"}
    by_question = replies(village, [*sides, "发放的光伏收益", "光伏发了多少"])

    assert [key for key in sides if "没有找到摘要里有" not in by_question[key]["sentence"]] == []
    assert [key for key, side in sides.items() if f"」的{side}" not in by_question[key]["sentence"]] == []
    assert [key for key, reply in by_question.items() if income in (reply["sentence"] or "")] == []


def test_no_total_is_told_while_a_part_of_the_index_is_missing(village: Page, address: str):
    with village.context.new_page() as page:
        page.route("**/qingshi/search/1.json", lambda route: route.abort())
        page.goto(address + "qingshi/search/")
        page.get_by_role("searchbox").fill("光伏收了多少钱")
        page.get_by_text("没有读全").wait_for()

        assert page.locator("[data-answer]").count() == 0


def test_a_question_about_one_group_is_not_offered_another_s_road(village: Page):
    ask(village, "二组道路硬化花了多少钱")

    assert "三组" not in "".join(village.locator("[data-offers], [data-answer]").all_inner_texts())


def test_a_kept_index_gives_no_sums_of_a_list_after_its_display(village: Page):
    assert replies(village, ["低保有几户"])["低保有几户"]["cards"]
    village.evaluate(
        "() => { window.realToday = window.cunwuToday; window.cunwuToday = () => '2026-12-01'; }"
    )
    ask(village, "低保有几户")
    shown = village.locator("[data-answer], [data-offers] a:has-text('低保有几户')").count()
    village.evaluate("() => { window.cunwuToday = window.realToday; }")

    assert shown == 0


def test_a_computed_answer_has_the_figure_of_the_time_and_the_side_asked_for(village: Page, sample: Path):
    wanted = {
        "去年村里挣了多少": ledger_sum(sample, "2025-*", "收入"),
        "嗯，今年一共花了好多钱哦？": ledger_sum(sample, "2026-*", "支出"),
        "上个月花了多少": ledger_sum(sample, "2026-09", "支出"),
        "三月份收了多少钱": ledger_sum(sample, "2026-03", "收入"),
        "咱村拉了多少饥荒": "137,800",
        "村裡欠了多少錢": "137,800",
        "别人欠村里多少钱": "24,200",
        "今年份红": "50",
        "fenhong": "50",
        "支书一个月拿多少钱": "2,400",
        "几户吃低保，一个月多少，新加了几户？": "每户每月 410 元至 1,160 元",
        "wubaohu yige yue duoshao qian": "每户每月 1,001 元。",
        "村干部有哪些人": "共 11 人",
    }
    by_question = replies(village, list(wanted))

    assert {
        key: reply["sentence"] for key, reply in by_question.items() if wanted[key] not in reply["sentence"]
    } == {}


def test_odd_questions_get_a_reply_and_put_no_markup_on_the_page(village: Page):
    errors: list[str] = []
    village.on("pageerror", lambda error: errors.append(error.message))
    odd = [
        "村里欠了多少钱" * 72,
        "😀👍🏻",
        "<img src=x>分红</p>",
        "a" * 500,
        "9" * 500,
        "99月99日",
        "？",
        "%",
        "constructor",
    ]
    for question in odd:
        ask(village, question)

        assert village.locator("article img, [data-answer]").count() == 0, question
    assert errors == []


def test_the_index_that_a_first_answer_needs_is_below_100_kb_packed(sample: Path):
    files = ["search/words.json", "qingshi/search/answers.json", "county/search/answers.json"]
    files += ["households/qingxi/search/answers.json", "qingshi/search/0.json"]

    assert sum(len(gzip.compress((sample / "site" / file).read_bytes(), 6)) for file in files) < 100_000
