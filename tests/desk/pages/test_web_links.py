"""A published entry is linked in the private folder, and forms pick what they name from lists."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.desk.pages.clerk.reconcile.questions import questions_of
from generator.desk.pages.views.upload_view import tabs_of
from tests.support.desk.clerks import TARGET, TITLE, Clerk, git, work_of
from tests.support.sample import lean_sample

pytestmark = pytest.mark.slow

ENTRY = "1 2026-10-11 8800.00"


@pytest.fixture
def county(tmp_path: Path) -> Path:
    root = lean_sample(tmp_path / "county", "finance", "projects", "tenders", "meeting", "notice")
    (root / TARGET).write_text(
        "序号,日期,摘要,主体,账户,类别,收入,支出\n001,2026-10-11,付路肩款,村集体,银行,工程建设,,8800.00\n",
        "utf-8",
    )
    (root / ".gitignore").write_text("/content_private/\n/build/\n", encoding="utf-8")
    git(root, "init", "--quiet", "--initial-branch=main")
    git(root, "add", "--all")
    git(root, "commit", "--quiet", "--message=开始")
    return root


def is_asked(clerk: Clerk) -> bool:
    return "付路肩款" in clerk.get("/links/qingshi").text.partition("已经补记的")[0]


def test_a_published_entry_is_linked_and_unlinked_without_a_commit(clerk: Clerk, county: Path):
    assert is_asked(clerk)

    clerk.post("/links/qingshi", {"entry": ENTRY, "link": "项目 2026-02"})

    assert not is_asked(clerk)
    assert "项目 2026-02" in (county / "content_private/qingxi/qingshi/links.csv").read_text("utf-8")
    assert (git(county, "status", "--porcelain"), git(county, "log", "--format=%s").strip()) == ("", "开始")
    clerk.post("/links/qingshi", {"entry": ENTRY})
    assert is_asked(clerk)


@pytest.mark.parametrize(("entry", "link"), [(ENTRY, "项目 1999-01"), ("1 2026-10-11 88.00", "项目 2026-02")])
def test_what_was_not_offered_is_refused(clerk: Clerk, entry: str, link: str):
    assert clerk.post("/links/qingshi", {"entry": entry, "link": link}).status == 422


def test_minutes_pick_their_thing_and_the_record_that_they_change(clerk: Clerk):
    page = clerk.follow(
        clerk.post("/documents", {"village": "qingshi", "item": "meeting", "stem": "2026-03-28"})
    )

    assert '<option value="项目 2026-02" selected>项目 2026-02 三组道路硬化' in page.html
    assert '<option value="meeting/2026-02-10">' in page.html
    assert 'value="meeting/2026-03-28"' not in page.html


def test_one_answer_at_upload_settles_the_project_and_its_meeting(clerk: Clerk, county: Path):
    (county / TARGET).unlink()
    (county / "content/qingxi/qingshi/projects/2026.csv").write_text(
        "项目号,主体,项目,预算,资金来源,进度\n2026-09,村集体,九组道路硬化,90000.00,自筹,施工中\n", "utf-8"
    )
    git(county, "commit", "--quiet", "--all", "--message=工程")
    book = "青石村村集体2026年10月银行存款日记账\n日期,摘要,收入,支出\n2026-10-11,付第二笔进度款,,8800"
    work = work_of(clerk.put_in("账.csv", book.encode()))
    page = clerk.get(f"{work}?ask=1")
    picked = {"link": "3.0 项目 2026-09", "meeting": "3.0 决议 2026-07-28"}
    assert all(f'<select name="{name}"' in page.html for name in picked)
    assert '<option value="3.0 项目 2026-09" selected>' in page.html

    form = {"version": page.field("version"), "file": "账.csv", "sheet": "账", "act": "yes"}
    clerk.post(f"{work}/links", form | picked)

    assert "算哪一类" not in clerk.get(f"{work}?ask=1").text

    (table,) = clerk.context.read(clerk.context.uploads.load(work[-16:])).tables
    assert [table.draft.records[-1].cells[name] for name in ("关联", "决议")] == [
        "项目 2026-09",
        "2026-07-28",
    ]


def test_a_published_entry_takes_both_at_once_and_an_empty_form_takes_nothing_back(
    clerk: Clerk, county: Path
):
    clerk.post("/links/qingshi", {"entry": ENTRY, "link": "项目 2026-02", "meeting": "决议 2026-07-28"})
    clerk.post("/links/qingshi", {"entry": ENTRY, "link": "", "meeting": ""})

    lines = (county / "content_private/qingxi/qingshi/links.csv").read_text("utf-8").splitlines()
    assert "项目 2026-02,2026-07-28" in lines[-1]


def test_only_an_income_is_told_how_to_book_a_refund(clerk: Clerk):
    book = "青石村村集体2026年10月银行存款日记账\n日期,摘要,收入,支出\n"
    book += "2026-10-02,文汇店,260,\n2026-10-03,杂项,,90"
    work = work_of(clerk.put_in("账.csv", book.encode()))

    income, expense = (clerk.get(f"{work}?ask={number}").text for number in (1, 2))

    assert "在支出里写 -260.00" in income
    assert "「杂项」算哪一类" in expense
    assert "退回来" not in expense


def test_a_correction_asks_only_about_the_row_that_is_new(clerk: Clerk):
    head = f"{TITLE}\n日期,摘要,主体,账户,收入,支出\n2026-10-11,付路肩款,村集体,银行,,8800.00\n"

    page = clerk.put_in("账.csv", f"{head}2026-10-12,老黄的事,村集体,银行,,164.00\n".encode())

    imported = clerk.context.read(clerk.context.uploads.load(work_of(page)[-16:]))
    questions = questions_of(imported, tabs_of(imported), lambda _text: False)
    assert [(question.topic, question.row) for question in questions if question.row] == [("category", 4)]
