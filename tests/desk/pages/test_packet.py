"""The township's packet: each village is one row, and each doubtful file is one question."""

from __future__ import annotations

from dataclasses import replace
from io import BytesIO

import pytest
from openpyxl import Workbook

from generator.desk.pages.background import start_clean_up
from generator.desk.pages.township.packet import submit_packet
from generator.desk.submissions import submit
from tests.support.desk.accounts import Desk, Person
from tests.support.desk.clerks import in_county
from tests.support.desk.packets import VILLAGES, approve_all, drop, press, questions, two_villages

pytestmark = [pytest.mark.slow, in_county(two_villages)]
FIRST, SECOND = VILLAGES[:2]
READING = "茶岭村 21,304.17 3,011.20 1,293.85 23,021.52"


@pytest.fixture
def accountant(desk: Desk) -> Person:
    return desk.person("township", "qingxi")


def submitted(desk: Desk) -> list[str]:
    office = desk.context.office
    return [
        table[2].decode()
        for submission in office.waiting()
        for table in office.details.tables_of(submission.name)
    ]


def test_nothing_to_report_is_submitted_with_the_others_once_it_is_pressed(desk, accountant):
    page = press(accountant, drop(accountant, FIRST.ledger()), "本期无")
    assert (submitted(desk), "都对上了" in page.text) == ([], False)

    press(accountant, page, "提交这 2 个村")

    assert sorted(len(submission.nil_paths) for submission in desk.context.office.waiting()) == [0, 1]


def test_a_subtotal_is_answered_in_its_row(accountant):
    page = drop(accountant, FIRST.ledger(f"2026-10-12,村务开支,村集体,银行,其他支出,,{FIRST.paid},"))
    assert questions(page) == ["第 7 行是不是上面 2 笔的小计？"]
    assert "差 1,293.85" in page.text

    assert f"{READING} 相符" in press(accountant, page, "是小计，不另算").text


def test_each_unverified_account_is_asked_about_by_name(accountant):
    rows = (
        "2026-10-01,上月结转,村集体,现金,0,",
        "2026-10-09,修水渠,村集体,银行,,80",
        "2026-10-10,收场地费,村集体,现金,50,",
    )
    sheet = "\n".join((f"{FIRST.name}2026年10月财务收支公开表", "日期,摘要,主体,账户,收入,支出", *rows))
    page = drop(accountant, ("账.csv", sheet.encode()))

    asked = [*questions(page), *questions(press(accountant, page, "先不核对"))]

    assert [question.partition("：")[0] for question in asked] == ["村集体 现金", "村集体 银行"]


def test_a_ledger_that_does_not_continue_last_month_waits_until_it_is_replaced(accountant):
    page = drop(accountant, replace(FIRST, opening=FIRST.opening + 540).ledger())
    assert (len(questions(page)), "差 540.00" in page.text, "提交这" in page.text) == (1, True, False)
    name, content = FIRST.ledger()

    page = press(accountant, page, "换一份账", files=(BytesIO(content), name))

    assert (questions(page), f"{READING} 相符 接得上" in page.text) == ([], True)


def test_joining_two_versions_of_one_ledger_counts_no_payment_twice(accountant):
    rewritten = replace(FIRST, repairs=FIRST.repairs + 100, paper=FIRST.paper + 1)
    page = drop(accountant, FIRST.ledger(), rewritten.ledger())

    page = press(accountant, page, "合成一份")

    assert (len(questions(page)), "提交这" in page.text, "6,022.40" in page.text) == (1, False, False)


def test_a_cash_book_and_a_bank_book_are_one_ledger(accountant):
    cash = replace(SECOND, name=FIRST.name, opening=0).ledger()[1].decode("gbk").replace("银行", "现金")

    page = drop(accountant, FIRST.ledger(), ("现金.csv", cash.encode()))

    assert (questions(page), "茶岭村 21,304.17 9,033.60 3,795.05 26,542.72" in page.text) == ([], True)


@pytest.mark.parametrize(
    ("files", "question"),
    [
        ([replace(FIRST, name="").ledger(), FIRST.statement()], "「账.csv」是哪个村的？"),
        ([replace(FIRST, name="").statement(), FIRST.ledger()], "「download-cun01.csv」是哪个村的对账单？"),
    ],
    ids=["ledger", "statement"],
)
def test_a_file_that_names_no_village_is_placed_by_one_answer(accountant, files, question):
    unnamed, other = files
    page = drop(accountant, unnamed)
    assert questions(page) == [question]

    press(accountant, page, "就是这个村", village=FIRST.slug)
    page = drop(accountant, other)

    assert f"{READING} 相符 接得上 已对平" in page.text


@pytest.mark.parametrize(
    ("statement", "question"),
    [
        (FIRST.statement(month="2026-08"), "是2026年8月的对账单"),
        (replace(SECOND, name=FIRST.name).statement(), "还对不了"),
    ],
    ids=["another month", "another account"],
)
def test_a_wrong_statement_is_one_question_and_changes_no_figure(accountant, statement, question):
    page = drop(accountant, FIRST.ledger(), statement)

    assert [question in asked for asked in questions(page)] == [True]
    assert (READING in page.text, "已对平" in page.text) == (True, False)
    assert "提交这 1 个村" in press(accountant, page, "不要这份").text


def test_a_ledger_that_changed_after_the_board_was_shown_is_not_submitted(desk, accountant):
    shown = drop(accountant, FIRST.ledger())
    desk.wait(minutes=5)
    press(accountant, drop(accountant, replace(FIRST, repairs=FIRST.repairs + 100).ledger()), "用第 1 份")

    page = press(accountant, shown, "提交这 1 个村")

    assert (submitted(desk), "请再看一遍" in page.text) == ([], True)


def test_a_village_clerks_unfinished_draft_is_not_submitted_by_the_township(desk, accountant):
    desk.person("clerk", f"qingxi/{FIRST.slug}").put_in(*FIRST.ledger())

    page = accountant.get("/")

    assert ("没交完" in page.text, "提交这" in page.text) == (True, False)


def test_a_correction_is_not_submitted_without_its_reason(desk, accountant):
    press(accountant, drop(accountant, FIRST.ledger()), "提交这 1 个村")
    approve_all(desk.person("supervisor", "qingxi"))

    page = drop(accountant, replace(FIRST, repairs=FIRST.repairs + 100).ledger())

    assert (len(questions(page)), "预览，单独交" in page.text, "提交这" in page.text) == (1, True, False)


def test_a_desk_that_stops_during_the_hand_in_loses_and_doubles_nothing(desk, accountant, monkeypatch):
    def stop(*_arguments):
        raise SystemExit

    page = drop(accountant, FIRST.ledger(), FIRST.statement(), SECOND.ledger(), SECOND.statement())
    # A kill inside a commit is covered by the journal's tests. This one comes just after the first commit.
    with monkeypatch.context() as patch, pytest.raises(SystemExit):
        patch.setattr(submit_packet, "settle", stop)
        press(accountant, page, "提交这 2 个村")
    restarted = Desk(desk.context.root, desk.context.home)
    [waiting] = restarted.context.office.waiting()
    assert restarted.context.originals.find(waiting.name) is not None
    again = restarted.browser()
    again.sign_in(accountant.name)
    page = again.get("/")
    assert questions(page) == ["这份账已经交上去了，草稿还在。收起来吗？"]

    page = press(again, press(again, page, "收起草稿"), "提交这 1 个村")

    assert [text.count("修水渠") for text in submitted(restarted)] == [1, 1]
    assert (page.text.count("等审核 已对平"), len(list(restarted.context.originals.listed()))) == (2, 2)


def test_an_original_waits_an_hour_for_its_submission_to_appear(desk, accountant, monkeypatch):
    def stop(*_arguments):
        raise SystemExit

    def originals_after(minutes: int) -> int:
        desk.wait(minutes=minutes)
        start_clean_up(desk.context).set()
        return len(list(desk.context.originals.listed()))

    page = drop(accountant, FIRST.ledger())
    with monkeypatch.context() as patch, pytest.raises(SystemExit):
        patch.setattr(submit, "_create_branch", stop)
        press(accountant, page, "提交这 1 个村")

    assert (submitted(desk), originals_after(1), originals_after(60)) == ([], 1, 0)


def test_one_workbook_of_two_villages_submits_only_the_sound_one(desk, accountant):
    workbook = Workbook(write_only=True)
    for books in (FIRST, replace(SECOND, opening=SECOND.opening + 1)):
        sheet = workbook.create_sheet(books.name)
        for line in books.ledger()[1].decode("gbk").splitlines():
            sheet.append(line.split(","))
    stream = BytesIO()
    workbook.save(stream)

    page = press(accountant, drop(accountant, ("各村.xlsx", stream.getvalue())), "提交这 1 个村")

    assert (len(submitted(desk)), len(questions(page)), "差 1.00" in page.text) == (1, 1, True)


@pytest.mark.parametrize("has_same_name", [False, True])
def test_joined_files_keep_the_answers_about_their_rows(accountant, has_same_name):
    ledger = FIRST.ledger(f"2026-10-12,村务开支,村集体,银行,其他支出,,{FIRST.paid},")
    press(accountant, drop(accountant, ledger), "是小计，不另算")
    cash = replace(SECOND, name=FIRST.name, opening=0).ledger()[1].decode("gbk").replace("银行", "现金")
    name = ledger[0] if has_same_name else "现金.csv"

    page = press(accountant, drop(accountant, (name, cash.encode())), "合成一份")

    assert (questions(page), "茶岭村 21,304.17 9,033.60 3,795.05 26,542.72" in page.text) == ([], True)


def test_another_months_ledger_that_is_set_aside_is_not_asked_about_again(desk, accountant):
    page = drop(accountant, FIRST.ledger(), month="2026-11")
    assert len(questions(page)) == 1

    page = press(accountant, page, "不交这份")

    assert (questions(page), submitted(desk)) == ([], [])
