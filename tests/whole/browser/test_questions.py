"""Whatever is asked on a village's search page, every figure appears beside its true scope.

The questions are generated or model-written. The true figures are added up here, from the sample's files.
"""

from __future__ import annotations

import calendar
import csv
import re
import shutil
from collections.abc import Iterator
from decimal import Decimal
from itertools import product
from pathlib import Path
from typing import NamedTuple

import pytest
from playwright.sync_api import Browser, Page

from tests.support.browser.browsing import hosted
from tests.support.browser.searching import Result, ask, results_of
from tests.support.build.sample_site import build
from tests.support.languages import speak
from tests.support.sample import ROOT, copy_sample, since_august

VILLAGE = ROOT / "content/qingxi/qingshi"
MONTHS = (8, 9)
SIDES = ("收入", "支出")
ROWS = [
    row | {"月": month}
    for month in MONTHS
    for row in csv.DictReader((VILLAGE / f"finance/2026-{month:02}.csv").read_text("utf-8").splitlines())
]
CATEGORIES = {"干部报酬": "officials' pay", "办公费": "office costs", "工程建设": "construction"}


class Language(NamedTuple):
    folder: str
    # The page's name for each owner in the files, and words for each month and for the whole year.
    owners: dict[str, str]
    periods: dict[tuple[int, ...], str]
    # Questions about each side, about a category, and about an edition.
    of_side: dict[str, list[str]]
    of_category: str
    of_edition: list[str]


CHINESE = Language(
    "",
    {"村委会": "村委会", "村集体": "村集体", "组级集体": "村民小组"},
    {(8,): "8月", (9,): "九月份", MONTHS: "今年"},
    {
        "收入": ["{owner}{period}收了多少", "{period}{owner}的收入"],
        "支出": ["{owner}{period}花了多少", "{period}{owner}支出多少钱"],
    },
    "{owner}{period}{category}花了多少",
    [
        f"{edition}村规民约怎么说{topic}"
        for edition in ("旧的", "新的", "2021年", "2026年")
        for topic in ("酒席", "垃圾", "狗", "防火")
    ],
)
ENGLISH = Language(
    "en/",
    {"村委会": "Villagers' committee", "村集体": "Village collective", "组级集体": "Group collective"},
    {(8,): "in August", (9,): "in September", MONTHS: "this year"},
    {
        "收入": ["How much did the {owner} earn {period}?", "{owner} income {period}"],
        "支出": ["How much did the {owner} spend {period}?", "{owner} expenses {period}"],
    },
    "What did the {owner} spend on {category} {period}?",
    [
        f"{topic} in the {edition} rules"
        for edition in ("old", "new", "2021", "2026")
        for topic in ("Weddings", "Rubbish", "Dogs", "Disputes")
    ],
)
LANGUAGES = pytest.mark.parametrize("language", [CHINESE, ENGLISH], ids=["Chinese", "English"])


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Path:
    root = since_august(copy_sample(tmp_path_factory.mktemp("english") / "county", "qingxi/qingshi"))
    for folder in ("content/riverside", "content_private/riverside"):
        shutil.copytree(ROOT / folder, root / folder)
    speak(root, "zh-Hans", "en")
    build(root)
    return root / "site"


@pytest.fixture(scope="module")
def address(site: Path) -> Iterator[str]:
    with hosted(site) as base:
        yield base


@pytest.fixture(scope="module")
def page(browser: Browser) -> Iterator[Page]:
    with browser.new_context(service_workers="block") as context:
        yield context.new_page()


def opened(page: Page, url: str) -> Page:
    """Return the search page of the village at ``url``, with its whole index loaded."""
    if not page.url.startswith(url):
        page.goto(f"{url}search/")
        ask(page, "2026")
    return page


def amounts_in(text: str) -> set[Decimal]:
    figures = re.findall(r"¥([\d,]+(?:\.\d+)?)|([\d,]+(?:\.\d+)?) 元", text)
    return {Decimal("".join(figure).replace(",", "")) for figure in figures}


def rows_of(owners: list[str], months: tuple[int, ...]) -> list[dict]:
    return [row for row in ROWS if row["主体"] in owners and row["月"] in months]


def total(rows: list[dict], side: str) -> Decimal:
    return sum((Decimal(row[side] or 0) for row in rows if row["类别"] != "内部转账"), Decimal(0))


def true_amounts(rows: list[dict], statement: str) -> set[Decimal]:
    """Return the figures that a statement about ``rows`` may have."""
    if re.search("结余|balance", statement):
        closings = {(row["主体"], row["账户"]): Decimal(row["结余"]) for row in rows}
        accounts = ({"银行"}, {"现金"}, {"银行", "现金"})
        return {
            sum(value for (_owner, account), value in closings.items() if account in kinds)
            for kinds in accounts
        }
    if re.search("类别|booked as", statement):
        categories = {row["类别"] for row in rows}
        return {
            total([row for row in rows if row["类别"] == name], side) for name in categories for side in SIDES
        }
    if re.search("一个月|one month", statement):
        return {max(total([row for row in rows if row["月"] == month], "支出") for month in MONTHS)}
    payments = [Decimal(row["支出"] or 0) for row in rows if row["类别"] != "内部转账"]
    if re.search("最大一笔|largest payment", statement):
        return {max(payments)}
    if re.search("元以上|or more", statement):
        return {Decimal(10_000), sum(payment for payment in payments if payment >= 10_000)}
    return {total(rows, side) for side in SIDES}


def scope_of(statement: str, language: Language) -> tuple[list[str], tuple[int, ...]]:
    """Return the owners and the months that a statement names before its first amount or quotation."""
    opening = re.split(r"¥|[\d,.]+ 元|「|“", statement)[0]
    owners = [owner for owner, name in language.owners.items() if name in opening]
    if "8至9月" in opening:
        return owners, MONTHS
    return owners, tuple(
        month for month in MONTHS if f"{month}月" in opening or calendar.month_name[month] in opening
    )


def statement_in(result: Result) -> str:
    """Return the first sentence of an answer about the ledger; "" for any other result."""
    is_of_ledger = re.search(r"/qingshi/(finance|year)/[^#]*$", result.url)
    return re.split(r"。|\.(?: |$)", result.text)[0] if is_of_ledger else ""


def is_true(result: Result, language: Language) -> bool:
    """Return whether the figures of a ledger's answer or row, or the words of an article, fit its scope."""
    if article := re.search(r"village_rules/(\d+)/#a", result.url):
        rules = (VILLAGE / f"village_rules/{article[1]}.yaml").read_text("utf-8")
        return article[1] in result.title and result.text[-8:] in rules
    if place := re.search(r"qingshi/finance/2026-(\d+)/#r(\d+)", result.url):
        row = rows_of(list(language.owners), (int(place[1]),))[int(place[2]) - 1]
        has_scope = language.owners[row["主体"]] in result.text and "2026" in result.text
        return has_scope and amounts_in(result.text) >= {Decimal(row[side]) for side in SIDES if row[side]}
    statement = statement_in(result)
    if not amounts_in(statement):
        return True
    rows = rows_of(*scope_of(statement, language))
    return bool(rows) and amounts_in(statement) <= true_amounts(rows, statement)


def questions_on_sides(language: Language) -> dict[str, Decimal]:
    """Return questions about an owner's income or spending in a period, with their answers."""
    answers = {}
    for owner, months, side in product(language.owners, language.periods, SIDES):
        for wording in language.of_side[side]:
            question = wording.format(owner=language.owners[owner], period=language.periods[months])
            answers[question] = total(rows_of([owner], months), side)
    return answers


def questions_on_categories(language: Language) -> list[str]:
    owners = [*language.owners.values(), "village" if language.folder else "村里"]
    periods = [*language.periods.values(), ""]
    categories = CATEGORIES.values() if language.folder else CATEGORIES
    return [
        language.of_category.format(owner=owner, period=period, category=category)
        for owner, period, category in product(owners, periods, categories)
    ]


@LANGUAGES
def test_every_figure_that_is_shown_has_its_true_scope(page: Page, address: str, language: Language):
    answers = questions_on_sides(language)
    questions = [*answers, *questions_on_categories(language), *language.of_edition]

    results = results_of(opened(page, f"{address}{language.folder}qingshi/"), questions)

    assert len(results) == 100
    assert all(results.values())
    shown = {result for found in results.values() for result in found}
    assert sum(bool(amounts_in(statement_in(result))) for result in shown) > 20
    assert [result for result in shown if not is_true(result, language)] == []
    first_three = {question: " ".join(map(statement_in, results[question][:3])) for question in answers}
    assert [
        question for question in answers if answers[question] not in amounts_in(first_three[question])
    ] == []


@pytest.mark.parametrize(
    ("village", "question", "answer"),
    [
        ("qingshi", "村集体今年干部报酬花了多少", "村集体 0 元"),
        ("qingshi", "村集体9月花了多少", "村集体：2026年9月，收入 37,615.19 元，支出 22,412.90 元"),
        ("qingshi", "村集体今年什么花钱最多", "村集体支出"),
        ("qingshi", "旧的村规民约怎么说酒席", "每席不超过十二个菜"),
        ("qingshi", "村规民约改了什么", "原第八条"),
        ("qingshi", "哪个月花钱最多", "2026年9月 36,256.80 元"),
        ("qingshi", "乙氏石岩得了多少票", "乙氏石岩得"),
        ("qingshi", "己氏秧田得了多少票", "己氏秧田得"),
        ("qingshi", "妇女主任是谁", "「兼任妇联主席」的是戊氏冬梅"),
        ("qingshi", "fenhong meifen duoshao qian", "每份分 50 元"),
        ("qingshi", "村裡欠了多少錢", "137,800 元"),
        ("qingshi", "村里还有多少钱", "账上结余 669,029.07 元"),
        ("qingshi", "cunli haiyou duoshao qian", "账上结余 669,029.07 元"),
        ("qingshi", "还有多少钱要还", "欠别人 137,800 元"),
        ("en/willow", "How much money does the village have?", "balance"),
        ("en/willow", "Who holds each post?", "Zheng Bing and Feng Ding"),
        ("en/willow", "Who lost the election?", "Wu Yi received"),
    ],
)
def test_a_plain_question_gets_its_answer_first(
    page: Page, address: str, village: str, question: str, answer: str
):
    results = results_of(opened(page, f"{address}{village}/"), [question])

    assert answer in results[question][0].whole


@pytest.mark.parametrize(
    ("village", "question", "other_answer"),
    [
        ("qingshi", "今年光伏发电挣了多少", "60,000"),
        ("qingshi", "中秋节慰问花了多少", "最大一笔"),
        ("qingshi", "9月环境卫生花了多少", "8至9月"),
        ("en/willow", "What were the office costs in September?", "July–September"),
    ],
)
def test_the_answer_to_another_question_is_not_the_card(
    page: Page, address: str, village: str, question: str, other_answer: str
):
    results = results_of(opened(page, f"{address}{village}/"), [question])

    assert results[question]
    assert other_answer not in "".join(page.locator("[data-answer]").all_inner_texts())


def test_the_results_of_an_english_village_have_no_chinese(page: Page, address: str):
    results = results_of(opened(page, f"{address}en/willow/"), ["footbridge", "支出"])

    assert all(results.values())
    assert re.findall("[一-鿿，]", str(results.values())) == []


def test_no_name_on_a_list_is_in_the_english_index(site: Path):
    rows = (ROOT / "content_private/riverside/willow/subsidy/2026Q3--paddy-rice.csv").read_text("utf-8")
    names = re.findall("[A-Z][a-z]+ [A-Z][a-z]+", rows)
    index = "".join(path.read_text("utf-8") for path in (site / "en/willow/search").glob("*.json"))

    assert names
    assert "Rice subsidy" in index
    assert [name for name in names if name in index] == []
