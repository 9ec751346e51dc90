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
BLOCKS = "article > section:visible, [data-search-hits] li"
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


@pytest.mark.parametrize(
    ("question", "words"),
    [
        ("养狗要拴绳吗", "犬只拴养"),
        ("村规第五条", "进山不带火种"),
        ("乱倒垃圾罚钱不", "不罚款"),
        ("村委会电话多少", "000-10010001"),
        ("账公布以后改过没有", "改过"),
        ("How much money does the village have?", "账上结余"),
        ("农经站电话", "000-10010009"),
        ("上个月都花啥钱了", "36,256.80"),
        ("村里在外头还欠着账不", "137,800"),
        ("有多少人去投了票", "702"),
        ("公益林的钱啥时候打卡", "11"),
        ("我七十了能领啥钱", "满80岁才能领"),
        ("我腿脚不好能让儿子替我投吗", "可以委托投票"),
        ("鱼塘包出去收了多少钱", "33,600"),
        ("跟邻居吵架了找谁", "群众工作窗口"),
        ("办酒席最多摆几桌", "少办酒席"),
        ("谁没选上", "乙氏石岩、丁氏平川"),
        ("废票有多少", "废票12张"),
        ("投票率多少", f"{702 / 812:.2%}"),
    ],
)
def test_a_question_in_other_words_is_answered_without_a_tap(village: Page, question: str, words: str):
    ask(village, question)

    assert words in village.locator("[data-sentence]").last.inner_text()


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


def test_a_row_is_told_without_the_cells_that_its_page_folds_away(village: Page):
    row = ask(village, "邻里纠纷调解申请").filter(has_text="口头申请也可以").inner_text()

    assert "群众工作窗口" in row
    assert "序号" not in row
    assert "网上办" not in row


def test_a_question_on_one_kind_of_spending_is_not_led_by_the_year_s_total(village: Page, sample: Path):
    assert ledger_sum(sample, "2025-*", "支出") not in ask(village, "去年招待花了多少").first.inner_text()


def test_who_won_a_later_round_is_not_among_the_losers(village: Page):
    ask(village, "谁没选上")

    assert "己氏秧田" not in village.locator("[data-sentence]").inner_text()


def test_who_would_rent_a_shop_reads_which_comes_free_and_is_shown_the_notice(village: Page):
    ask(village, "村口那个门面还租不租，咋报名")

    assert "公开招租" in village.locator("[data-answer]", has_text="3 号门面").inner_text()
    assert village.locator("article a[href*='notice/2026-10-12--bidding']").first.is_visible()


@pytest.mark.parametrize(
    ("question", "is_first"),
    [("医保一年交多少钱", True), ("钱没到卡上找谁", True), ("啥时候停水", False)],
)
def test_the_telephone_comes_first_only_without_an_answer(village: Page, question: str, is_first: bool):
    ask(village, question)

    assert ("000-10010001" in village.locator(BLOCKS).first.inner_text()) == is_first


@pytest.mark.parametrize(
    ("question", "record", "words"),
    [
        ("我的高龄补贴发了没有", "subsidy/2026Q3--elderly", "公示到2026年10月29日"),
        ("85岁能领多少钱", "subsidy/2026Q3--elderly", "公示到2026年10月29日"),
        ("种地补贴一亩多少钱", "subsidy/2026Q1--farmland", "公示已结束"),
        ("低保咋个申请", "welfare_list/2026-10-08", "公示到2026年10月30日"),
        ("宅基地公示到哪天", "homesteads/2026-10-12", "公示到2026年11月9日"),
    ],
)
def test_a_reply_offers_the_latest_list_of_its_scheme(village: Page, question: str, record: str, words: str):
    ask(village, question)
    link = village.locator("[data-lists] a:visible")

    assert link.evaluate("link => link.pathname").endswith(f"/qingshi/{record}/")
    assert words in link.inner_text()
    assert ("已结束" in link.inner_text()) == ("已结束" in words)


@pytest.mark.parametrize(
    "question", ["公益林补助多少钱", "村干部补贴多少", "征地补了多少钱", "竹园村高龄津贴名单"]
)
def test_no_list_of_another_scheme_or_village_is_offered(village: Page, question: str):
    ask(village, question)

    assert village.locator("[data-lists]:visible").count() == 0


@pytest.mark.parametrize("path", ["search/#q=高龄津贴多少钱", "entitlement/"])
def test_a_list_is_called_over_after_its_last_day_without_a_build(village: Page, address: str, path: str):
    def later(route: Route) -> None:
        text = route.fetch().text().replace('datetime="2026-10-20"', 'datetime="2026-10-30"')
        route.fulfill(body=text, content_type="text/html")

    with village.context.new_page() as page:
        page.route(re.compile(r"qingshi/\w+/(#.*)?$"), later)
        page.goto(f"{address}qingshi/{path}")
        text = page.locator("[data-lists] a:visible", has_text="高龄津贴").inner_text()

    assert "公示已结束" in text
    assert "请找青石村村务监督委员会" in text
    assert "公示到" not in text


@pytest.mark.parametrize(
    ("question", "words", "is_near"),
    [
        ("院里能不能烧秸秆", "火种", True),
        ("彩礼不能超过多少", "礼金", True),
        ("能不能在路上晒谷子", "道路", True),
        ("养狗要拴绳吗", "犬只", False),
    ],
)
def test_an_article_is_called_near_unless_it_names_what_was_asked(
    village: Page, question: str, words: str, is_near: bool
):
    ask(village, question)

    assert ("最接近" in village.locator("[data-answer]", has_text=words).inner_text()) == is_near
    assert "没找到答案" not in village.locator("article").inner_text()


@pytest.mark.parametrize(
    ("question", "figure"),
    [("账上还有多少钱", "669,029.07"), ("三组的路修好了没有", "100,200"), ("高龄津贴多少钱", "300")],
)
def test_a_card_prints_a_figure_once(village: Page, question: str, figure: str):
    ask(village, question)

    assert village.locator("[data-answer]").inner_text().count(figure) == 1


def test_replaced_rules_are_marked_and_are_no_answer(village: Page):
    hits = ask(village, "养狗要拴绳吗")

    assert "已停用" in hits.locator("a[href*='village_rules/2021']").first.inner_text()
    assert village.locator("[data-answer] a[href*='village_rules/2021']").count() == 0


def test_a_doubtful_question_is_offered_what_can_be_answered_and_a_tap_shows_that(
    village: Page, sample: Path
):
    ask(village, "十一月花了多少钱")
    assert village.locator("[data-answer]").count() == 0
    village.locator("[data-offers] a", has_text="2025年11月").click()

    assert ledger_sum(sample, "2025-11", "支出") in village.locator("[data-sentence]").inner_text()


def test_a_part_of_a_question_that_no_card_answers_is_named(village: Page):
    ask(village, "宅基地怎么批，去年批了谁？")

    assert village.get_by_text("「去年批了谁」没找到答案").is_visible()


def test_the_year_s_homesteads_are_counted_and_their_list_is_one_tap_away(village: Page, address: str):
    ask(village, "宅基地怎么批，今年批了谁？")
    card = village.locator("[data-answer]").last

    assert "名单有 2 份，共 6 条" in card.inner_text()
    assert "丙" not in card.inner_text()
    assert "6月18日的名单不在公示期，不显示姓名" in card.inner_text()
    link = card.get_by_role("link", name="看原表")
    assert link.evaluate("link => link.href") == address + "qingshi/homesteads/2026-10-12/"


def test_the_township_s_late_and_corrected_records_are_told_without_a_tap(village: Page):
    ask(village, "哪个村没按时，哪些数改过？")
    late, corrected = village.locator("[data-answer]").all_inner_texts()

    assert "竹园村" in late
    assert "迟了 9 天" in late
    assert "原写 380.00 元，更正为 308.00 元" in corrected
    assert "竹园村" not in corrected


@pytest.mark.parametrize(
    "question", ["今年收多少花多少，比去年呢？", "今年收支怎么样？跟去年比呢？", "今年比去年花得多吗"]
)
def test_a_question_about_last_year_is_told_first_why_nothing_is_compared(village: Page, question: str):
    assert "可比。2025年10至12月，收入" in replies(village, [question])[question]["sentence"]


@pytest.mark.parametrize(
    ("question", "offer"),
    [("出一天工多少钱", "一个工多少钱"), ("用机农户欠多少钱", "用机农户七户欠村集体多少钱")],
)
def test_a_question_in_fewer_words_is_shown_or_offered_its_answer(village: Page, question: str, offer: str):
    ask(village, question)

    assert offer in village.locator("[data-answer], [data-offers]").first.inner_text()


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


def test_a_total_says_when_it_is_no_profit(village: Page):
    earned, sold = replies(village, ["茶叶赚了多少", "茶叶卖了多少"]).values()

    assert "没有减去成本" in earned["sentence"]
    assert "没有减去成本" not in sold["sentence"]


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


def test_a_village_without_a_roster_names_its_head_from_the_election(village: Page, address: str):
    with village.context.new_page() as page:
        page.goto(address + "shiqiao/search/")
        ask(page, "村主任是谁")

        assert "壬氏长桥当选主任" in page.locator("[data-sentence]").inner_text()


def test_the_allowance_for_the_old_is_told_for_every_age_from_the_countys_table(village: Page, address: str):
    ask(village, "高龄津贴多少钱")
    card = village.locator("[data-answer]")

    assert sorted(card.locator("[data-line] b").all_inner_texts()) == ["100 元", "300 元", "50 元"]
    link = card.get_by_role("link", name="看原表")
    assert link.evaluate("link => link.href") == address + "county/subsidy_standard/2026/"


def test_two_lists_on_display_both_answer_and_the_earlier_leads(village: Page, address: str):
    def doubled(route: Route) -> None:
        answers = route.fetch().json()
        later = next(answer for answer in answers if "低保有几户" in answer["asked"])
        route.fulfill(json=[*answers, {**later, "end": "2026-01-05", "sentence": "早的一份。"}])

    with village.context.new_page() as page:
        page.route("**/qingshi/search/answers.json*", doubled)
        page.goto(address + "qingshi/search/")
        ask(page, "低保有几户")
        first, second = page.locator("[data-sentence]").all_text_contents()

    assert first == "早的一份。"
    assert "低保有 5 户" in second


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


def test_the_card_says_what_the_page_that_it_leads_to_says(village: Page, address: str):
    script = "card => [...card.querySelectorAll('h2, .big, [data-sentence], .src, [data-line]')].map(part =>"
    script += " part.tagName + part.textContent.replace(/\\s/g, ''))"
    ask(village, "村里欠了多少钱？")
    card = village.locator("[data-answer]")
    with village.context.new_page() as page:
        page.goto(card.get_by_role("link", name="看原表").evaluate("link => link.href"))

        assert page.url == address + "qingshi/debts/2026Q3/"
        assert card.evaluate(script) == page.locator("[data-answer]").first.evaluate(script)
    assert card.get_by_role("button", name="听答案").is_visible()


@pytest.mark.parametrize(
    ("question", "row"),
    [("五组新装路灯", "新装太阳能路灯"), ("第 26 号", "第二次付款"), ("九月份一万二那笔", "第二次付款")],
)
def test_a_question_about_one_row_shows_that_row_first(village: Page, question: str, row: str):
    assert row in ask(village, question).first.inner_text()
    assert village.get_by_role("heading", name="记录里找到这些").is_visible()


@pytest.mark.parametrize(
    "question",
    [
        "村长的车多少钱",
        "医保一年交多少钱",
        "今年十二月的支出有多少",
        "村小教师每月发多少",
        "明天会下雨吗",
    ],
)
def test_a_question_without_an_answer_is_told_so_and_whom_to_ask(village: Page, question: str):
    hits = ask(village, question)

    assert village.get_by_role("status").inner_text() == "没有正好对上的答案。"
    assert village.get_by_role("link", name="打 000-10010001").is_visible()
    assert hits.count() > 0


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


@pytest.mark.parametrize(
    ("question", "where", "words"),
    [
        ("欠清溪信用社多少", "[data-answer]", "备注：每年 11 月底前还 20000 元"),
        ("村里欠了多少钱", "[data-line]", "备注：每年 11 月底前还 20000 元"),
        ("五组集体果园包给谁了", "[data-answer]", "备注：每年 11 月和 3 月各收一半"),
        ("村里有多少耕地", "[data-answer] .big", "36.40"),
        ("村里有多少亩林子", "[data-answer] .big", "1,302"),
        ("选举哪天", "[data-answer]", "2026年4月18日"),
        ("补贴啥时候到账", "[data-answer]", "按月或按季度发到本人账户"),
        ("村干部一年拿多少工资", "[data-answer]", "91,800 元"),
        ("垃圾往哪儿倒", "[data-answer], [data-search-hits]", "两类投放"),
        ("特困几户", "[data-answer]", "另有低保 5 户"),
        ("欠清溪文印店多少", "[data-search-hits] li", "期末余额 0 元"),
        ("果园欠不欠钱", "[data-search-hits]", "尚欠 8,400 元"),
        ("低保能网上办吗", "[data-search-hits]", "网上办 能"),
        ("五组路灯补齐", "[data-search-hits] li", "五组路灯补齐，未开始"),
        ("鱼塘护栏装好了吗", "[data-search-hits] li", "正在落实"),
        ("果园面积", "[data-search-hits]", "面积 84 亩"),
        ("今年分红每人分多少", "[data-offers]", "每份分 50 元"),
    ],
)
def test_a_reply_has_what_qualifies_its_figure(village: Page, question: str, where: str, words: str):
    ask(village, question)

    assert words in village.locator(where).first.inner_text()


@pytest.mark.parametrize("question", ["村委会电话多少", "妇女主任工资", "监委会主任工资"])
def test_a_question_is_offered_no_money_of_another_subject_or_post(village: Page, question: str):
    ask(village, question)

    assert "钱" not in "".join(village.locator("[data-offers], [data-answer]").all_inner_texts())


@pytest.mark.parametrize(
    ("question", "words"),
    [
        ("二组鱼塘清淤护坡", "完成时限 2028年4月30日"),
        ("8月9日提取备用金转入", "转入 1,000 元"),
        ("我妈八十岁了能领多少钱", "80 至 89 周岁"),
        ("85岁高龄津贴多少钱", "80 至 89 周岁"),
        ("九十九岁能领多少钱", "90 至 99 周岁"),
        ("101岁能领多少钱", "100 周岁及以上"),
    ],
)
def test_the_first_hit_labels_its_date_and_figures(village: Page, question: str, words: str):
    assert words in ask(village, question).first.inner_text()


def test_a_question_about_another_village_links_to_that_village(village: Page):
    with village.context.new_page() as page:
        page.goto(village.url)
        ask(page, "青石村账上有多少钱")
        assert page.locator("[data-elsewhere]").count() == 0

        ask(page, "竹园村账上有多少钱")
        assert "669,029" not in page.locator("article").inner_text()
        page.get_by_role("link", name="到竹园村去问这一句").click()

        assert "129,165.11" in page.locator("[data-sentence]").inner_text()


@pytest.mark.parametrize(
    ("question", "words"), [("村小学学费多少钱", "「村小」的"), ("卖茶叶卖了多少钱", "「鲜叶款」的")]
)
def test_an_offer_says_each_word_once(village: Page, question: str, words: str):
    ask(village, question)

    assert f"账里写着{words}" in village.locator("[data-offers]").inner_text()


def test_a_man_s_second_post_is_no_namesake(village: Page):
    ask(village, "书记是谁")

    assert "同名" not in village.locator("[data-answer]").inner_text()
