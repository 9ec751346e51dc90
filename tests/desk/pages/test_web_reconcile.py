"""The reconciliation page: her rows with their kinds, her totals beside ours, one question at a time."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from generator.core.language import PERMISSIONS, VERIFICATION, WORDING
from generator.core.values.finding import Finding, Place
from tests.support.desk.accounts import ZHUYUAN, Desk
from tests.support.desk.clerks import (
    Clerk,
    Page,
    git,
    in_county,
    lean_git_county,
)
from tests.support.desk.questions import ROWS, answer, give, put_in
from tests.support.sample import lean_sample

pytestmark = pytest.mark.slow

# September closed with 612,903.18.
OPENING = "2026-10-01,,上月结转,村集体,银行,612903.18,"
CLOSING = ",,本月结余,,,614703.18,"
UNSURE = ("2026-10-11,记-3,付老李,村集体,银行,,80.00", "2026-10-12,记-4,付杂项,村集体,银行,,20.00")


def kinds(page: Page) -> list[str]:
    return re.findall(r'<td class="taken"><a[^>]*>([^<]*)', page.html)


def filled_buttons(page: Page) -> list[str]:
    return re.findall(r'class="main"[^>]*>([^<]*)', page.html)


def total(expense: str = "1200.00") -> str:
    return f",,本月合计,,,3000.00,{expense}"


def on_card(clerk: Clerk, page: Page, route: str, *names: str, **form: str) -> Page:
    """Answer the question that the page asks, with the hidden fields ``names`` of its form."""
    return answer(clerk, page, route, **{name: page.field(name) for name in ("onward", *names)}, **form)


def with_rent_confirmed(clerk: Clerk, *rows: str) -> Page:
    """Upload ``rows``, and confirm the category that is guessed for the income in ``ROWS``."""
    form = {"of.0": "类别", "spelling.0": ROWS[0].split(",")[2], "word.0": "发包收入"}
    return answer(clerk, put_in(clerk, *rows), "words", **form)


@pytest.fixture
def with_projects(tmp_path: Path) -> Path:
    root = lean_sample(tmp_path / "with-projects", "finance", "projects", "contracts", "tenders", "resources")
    (root / ".gitignore").write_text("/content_private/\n/build/\n", encoding="utf-8")
    git(root, "init", "--quiet", "--initial-branch=main")
    git(root, "add", "--all")
    git(root, "commit", "--quiet", "--message=开始")
    return root


def test_every_row_is_marked_and_every_tick_names_its_two_sources(clerk: Clerk):
    page = with_rent_confirmed(clerk, OPENING, *ROWS, total(), CLOSING)

    assert kinds(page) == ["标题", "表头", "上期结余", "一笔记录", "一笔记录", "小计/合计", "本期结余"]
    assert "上月结余 612,903.18 第 3 行 612,903.18 上期账的结余 一样" in page.text
    assert "进账 1 笔 3,000.00 第 6 行 3,000.00 各笔相加 一样" in page.text
    assert "本月结余 614,703.18 第 7 行 614,703.18 上面三数加减 一样" in page.text
    assert filled_buttons(page) == ["下一步：看看公开后的样子"]


def test_a_wrong_total_stands_beside_ours_and_our_balance_only_beside_hers(clerk: Clerk):
    page = put_in(clerk, OPENING, *ROWS, total("1100.00"))

    assert "出账差 100.00 元，还不能交" in page.text
    assert "出账 1 笔 1,100.00 第 6 行 1,200.00 各笔相加 不一样" in page.text
    assert "614703.18" not in page.html.replace(",", "")
    page = put_in(clerk, OPENING, *ROWS, total("1100.00"), ",,本月结余,,,614803.18,")
    assert "本月结余 614,803.18 第 7 行 614,703.18 上面三数加减 不一样" in page.text


def test_a_figure_that_the_sheet_does_not_state_gets_no_tick(clerk: Clerk):
    assert "#i-tick" not in give(clerk, put_in(clerk), act="skip").html


@pytest.mark.parametrize(("word", "verdict"), [("合计", "都对上了"), ("记录", "出账差 100.00 元，还不能交")])
def test_a_row_that_adds_up_those_above_it_and_is_the_difference_is_asked_about(
    clerk: Clerk, word: str, verdict: str
):
    rows = (*UNSURE, "2026-10-12,,环境整治,村集体,银行,,100.00", "2026-10-20,记-5,电费,村集体,银行,,5.00")
    page = put_in(clerk, OPENING, *ROWS, *rows, total("1305.00"))
    assert "第 8 行是不是上面 2 笔的小计" in page.text
    assert "80.00 ＋ 20.00 ＝ 100.00" in page.text

    page = on_card(clerk, page, "rows", answer=f"8={word}")

    assert (verdict in page.text, "是不是上面" in page.text) == (True, False)


def test_words_in_a_title_are_confirmed_with_one_click(clerk: Clerk):
    rows = (
        "青石村2026年第四季度耕地地力保护补贴秋粮发放表",
        "姓名,组,金额",
        "王小一,一组,200",
        "李小二,一组,350",
    )
    page = clerk.put_in("账.csv", "\n".join((*rows, "合计,,550")).encode())
    assert (filled_buttons(page), "都对上了" in page.text) == (["是这张表"], False)

    page = on_card(clerk, page, "words", "of.0", "spelling.0", "word.0")

    assert "都对上了" in page.text
    assert "「秋粮」：看过了" in page.text


def test_a_contract_is_offered_unless_the_summary_cites_it_already(with_projects: Path, tmp_path: Path):
    clerk = Clerk(with_projects, tmp_path / "home")

    def page_of(summary: str) -> Page:
        return put_in(clerk, OPENING, ROWS[0].replace("收鱼塘承包费", summary), ROWS[1], total())

    assert "这一笔是合同「二组鱼塘」的吗" in page_of("收二组鱼塘承包费").text
    cited = page_of("收二组鱼塘承包费（合同 2024-03）")
    assert "的吗" not in cited.text
    assert answer(clerk, cited, "links", link="4.0 合同 2025-02", act="yes").status == 422


@in_county(lean_git_county)
def test_another_villages_sheet_is_refused_with_one_way_out_and_none_of_its_balances(desk: Desk):
    page = put_in(desk.person("clerk", ZHUYUAN))

    assert "这是青石村的表，不归这里交" in page.text
    assert filled_buttons(page) == ["丢弃，重新来"]
    assert (page.has_field("village"), "614703" in page.html.replace(",", "")) == (False, False)


def test_findings_at_the_desk_never_mention_the_command_line():
    # These are about pushes, published sites and the repository's folders, never about an upload.
    elsewhere = {*VERIFICATION, *PERMISSIONS, "folder-not-village", "row-unmerged"}
    elsewhere |= {"item-unknown", "frictionless-table", "period-unknown"}
    wrong = []
    for code in WORDING.keys() - elsewhere:
        facts = re.findall(r"{(\w+)", WORDING[code].message + WORDING[code].hint)
        finding = Finding.of(code, Place("账.csv"), **dict.fromkeys(facts, "甲"))
        if re.search(
            r"--[a-z]|cunwu|命令|git|yaml|schemas|校验值|\dQ\d", finding.message + finding.desk_hint
        ):
            wrong.append(code)

    assert wrong == []
