"""Uploading a sheet at the desk and answering its questions."""

from __future__ import annotations

from tests.support.desk.clerks import (
    TITLE,
    Clerk,
    Page,
    work_of,
)

HEADING = "日期,凭证号,摘要,主体,账户,收入,支出"
ROWS = ("2026-10-05,记-1,收鱼塘承包费,村集体,银行,3000.00,", "2026-10-09,记-2,修水渠,村集体,银行,,1200.00")


def put_in(clerk: Clerk, *rows: str, heading: str = HEADING) -> Page:
    return clerk.put_in("账.csv", "\n".join((TITLE, heading, *(rows or ROWS))).encode())


def answer(clerk: Clerk, page: Page, route: str, **form: str) -> Page:
    sent = {"version": page.field("version"), "file": "账.csv", "sheet": "账", **form}
    answered = clerk.post(f"{work_of(page)}/{route}", sent)
    return clerk.follow(answered) if answered.status == 302 else answered


def give(clerk: Clerk, page: Page, **form: str) -> Page:
    return answer(clerk, page, "figures", account=page.field("account"), **form)
