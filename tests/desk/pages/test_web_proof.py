"""The desk says what is proved, asks for the passbook before it shows its sums, and tells the reviewer."""

from __future__ import annotations

import re
from io import BytesIO
from pathlib import Path

import pytest
from openpyxl import load_workbook

from generator.core.language.findings.import_findings import SHEETS
from generator.core.values.finding import Finding, Place
from tests.support.desk.clerks import (
    TITLE,
    Clerk,
    Page,
    enrolled,
    git_county,
    hand_in,
    ledger,
    reviewed,
    waiting,
    work_of,
)
from tests.support.desk.questions import ROWS, answer, give, put_in

pytestmark = pytest.mark.slow

# September closed with 612,903.18.
CLOSING = "614,703.18"


def review_of(clerk: Clerk, page: Page) -> Page:
    return clerk.follow(hand_in(clerk, page))


def test_a_ledger_that_proves_itself_is_read_back_as_proved(clerk: Clerk):
    page = clerk.put_in("账.csv", ledger())
    assert "都对上了" in page.text
    assert "已核对：与表上的结余相符" in page.text
    assert f"本月结余 {CLOSING}" in page.text
    assert "已核对：与表上的结余相符" in review_of(clerk, page).text


def test_our_balance_is_nowhere_on_the_page_until_she_has_given_hers(clerk: Clerk):
    page = put_in(clerk)
    assert "这个月的月底，存折上的余额是多少元" in page.text
    assert "都对上了" not in page.text
    assert "这张表没有发现问题" not in page.text
    for shown in (page, clerk.get(f"{work_of(page)}?row=4")):
        assert "614703.18" not in shown.html.replace(",", "")
    page = give(clerk, page, amount=CLOSING)
    assert "都对上了" in page.text
    assert "已核对：与存折或付款单上的数相符" in page.text
    assert "614703.18" in page.text


def test_the_marked_copy_holds_no_balance_of_ours_that_could_prove_it(clerk: Clerk):
    copy = load_workbook(BytesIO(clerk.get(f"{work_of(put_in(clerk))}/marked/0").content))
    assert "614703.18" not in {str(cell) for sheet in copy for row in sheet.values for cell in row}


def test_without_a_passbook_the_table_goes_to_the_reviewer_as_unproved(clerk: Clerk):
    page = put_in(clerk)
    page = give(clerk, page, act="skip")
    assert "有 1 张表未核对" in page.text
    assert f"本月结余 {CLOSING}" in page.text
    review = review_of(clerk, page).text
    assert "未核对" in review
    assert "已核对" not in review


def test_a_difference_stops_the_table_until_it_has_a_reason_which_the_reviewer_sees(clerk: Clerk):
    page = give(clerk, put_in(clerk), amount="614688.18")
    assert "差 15.00 元，还不能交" in page.text
    assert "没有可以提交的表" in clerk.get(f"{work_of(page)}/submit").text
    page = give(clerk, page, amount="614688.18", reason="银行扣了手续费，下月入账")
    assert "有 1 张表未核对" in page.text
    review = review_of(clerk, page).text
    assert "未核对：与存折或付款单上的数不同" in review
    assert "相差 15.00：银行扣了手续费，下月入账" in review


@pytest.mark.parametrize("form", [{"amount": "1.234"}, {"amount": "1", "reason": "问 13912345678"}])
def test_a_figure_that_is_none_or_a_reason_with_a_telephone_is_not_stored(clerk: Clerk, form: dict[str, str]):
    page = put_in(clerk)
    refused = give(clerk, page, **form)
    assert refused.status in (400, 422)
    assert "13912345678" not in refused.html
    assert not clerk.context.uploads.load(work_of(page)[-16:]).figures


def test_a_list_without_a_total_is_held_against_the_payment_order(tmp_path: Path):
    clerk = Clerk(git_county(tmp_path / "county"), tmp_path / "home")
    rows = ("姓名,组,面积,标准,金额", "王小一,一组,2,100,200", "李小二,一组,3.5,100,350")
    page = clerk.put_in("账.csv", "\n".join(("青石村2026年第四季度耕地地力保护补贴发放表", *rows)).encode())
    assert "付款单上的总数是多少元" in page.text
    assert "550.00" not in page.text
    page = give(clerk, page, amount="550")
    assert "都对上了" in page.text
    assert "共 2 条，金额合计 550.00 元" in review_of(clerk, page).text


def test_a_figure_whose_account_is_gone_holds_nothing_back(clerk: Clerk):
    page = give(clerk, put_in(clerk, "2026-10-01,,上月结转,村集体,银行,612903.18,", *ROWS), amount="1")
    days = {"A3": "2026-11-01", "A4": "2026-11-05", "A5": "2026-11-09"}
    page = clerk.mend(page, {"A1": TITLE.replace("10月", "11月"), **days})
    assert "这个月的月底，存折上的余额是多少元" in page.text
    assert hand_in(clerk, page).status == 302


def test_our_own_balances_do_not_prove_a_table_that_is_taken_up_again(clerk: Clerk):
    enrolled(clerk)
    hand_in(clerk, put_in(clerk))
    address = waiting(clerk)
    reviewed(clerk, address, act="return", reason="请对存折")
    page = clerk.follow(clerk.post(f"/submissions/{address[-16:]}/take-up"))
    assert "未核对" in page.text
    assert "已核对" not in page.text


def test_any_row_can_be_left_out_and_the_reviewer_is_informed_its_place_only(clerk: Clerk):
    page = clerk.get(f"{work_of(put_in(clerk))}?row=4")
    assert 'value="4=不收"' in page.html
    page = answer(clerk, page, "rows", answer="4=不收")
    assert "4 不收 2026-10-09" in page.text
    review = review_of(clerk, page).text
    assert "原表有 1 行，编制的人选了「不收」：第 4 行" in review
    assert "修水渠" not in review


def test_one_choice_says_whose_debit_is_meant(clerk: Clerk):
    rows = ("2026-10-05,甲项,村集体,银行,3000.00,", "2026-10-09,乙项,村集体,银行,,1200.00")
    page = put_in(clerk, *rows, heading="日期,摘要,主体,账户,借方,贷方")
    assert "有 1 个问题要答" in page.text
    assert page.html.count(">银行的对账单</button>") == 1
    form = {"heading.0": page.field("heading.0"), "heading.1": page.field("heading.1")}
    page = answer(clerk, page, "words", **form, **{"column.0": "支出", "column.1": "收入"})
    assert "进账 1 笔 1,200.00" in give(clerk, page, act="skip").text


def test_answers_from_a_stale_page_show_what_the_other_clerk_answered(clerk: Clerk):
    page = put_in(clerk)
    give(clerk.beside(), page, amount=CLOSING)
    stale = give(clerk, page, amount="5")
    assert stale.status == 409
    assert CLOSING in stale.text
    assert "是一笔记录" in answer(clerk, page, "rows", answer="4=记录").text


def test_no_hint_in_the_marked_copy_names_a_command():
    for code, wording in SHEETS.items():
        facts = re.findall(r"{(\w+)", wording.message + wording.hint)
        finding = Finding.of(code, Place("账.csv"), **dict.fromkeys(facts, "甲"))
        assert not any(word in finding.sheet_hint for word in ("--", "cunwu", "命令行")), code
