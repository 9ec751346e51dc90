"""Any published table can be corrected at the desk, and a returned one opens at the cell to fix."""

from __future__ import annotations

import re
import shutil
from pathlib import Path

import pytest

from tests.support.desk.accounts import Desk
from tests.support.desk.clerks import (
    Clerk,
    Page,
    enrolled,
    git,
    hand_in,
    in_county,
    lean_git_county,
    ledger,
    reviewed,
)
from tests.support.sample import lean_sample, since_august

pytestmark = pytest.mark.slow

CORRECTABLE = "/done?correct=1"


def corrections_on(page: Page) -> dict[tuple[str, str], tuple[str, dict[str, str]]]:
    """Return the address and the fields of each form that begins a correction, by item and file stem."""
    corrections = {}
    for address, inputs in re.findall(
        r'action="(/documents|/works/correction)"(.*?)</form>', page.html, re.S
    ):
        fields = dict(re.findall(r'name="(\w+)" value="([^"]*)"', inputs))
        if "stem" in fields:
            corrections[fields["item"], fields["stem"]] = (address, fields)
    return corrections


@in_county(lean_git_county)
def test_corrections_are_offered_only_to_those_who_prepare_the_village(desk: Desk):
    township = desk.person("township", "qingxi")
    supervisor = desk.person("supervisor")

    assert corrections_on(township.get(f"{CORRECTABLE}&village=zhuyuan"))
    assert not corrections_on(township.get(f"{CORRECTABLE}&village=shiqiao"))
    assert not corrections_on(supervisor.get(CORRECTABLE))


@pytest.mark.parametrize(
    ("reason", "cells"),
    [("序号 003：请附上发票", ["I5"]), ("修水渠的钱不对", ["I5"])],
    ids=["ticked", "description"],
)
def test_a_returned_sheet_marks_the_cell_that_its_reason_is_about(
    clerk: Clerk, reason: str, cells: list[str]
):
    enrolled(clerk)
    address = hand_in(clerk, clerk.put_in("账.csv", ledger())).onward
    reviewed(clerk, address, act="return", reason=reason)

    page = clerk.follow(clerk.post(f"/submissions/{address[-16:]}/take-up"))

    assert reason in page.text
    assert re.findall(r'class="returned" data-cell="(\w+)"', page.html) == cells


def summary_county(folder: Path) -> Path:
    """Return a county whose September statement has an expense and a closing that its ledger does not."""
    root = since_august(lean_sample(folder, "finance", "finance_summary", "subsidy", "notice"))
    village = root / "content/qingxi/qingshi"
    for item in ("finance", "finance_summary"):
        shutil.rmtree(village / item, ignore_errors=True)
        (village / item).mkdir()
    entries = "日期,摘要,类别,收入,支出,结余\n2026-09-01,上月结转,上月结转,,,1000\n"
    entries += "2026-09-09,付电费,水电费,,606,394\n"
    (village / "finance/2026-09.csv").write_text(entries, "utf-8")
    statement = "type,item,amount\nOpening balance,Opening balance,1000\nExpense,Office costs,5\n"
    statement += "Expense,Water and electricity,600\nClosing balance,Closing balance,395\n"
    (village / "finance_summary/2026-09.csv").write_text(statement, "utf-8")
    git(root, "init", "--quiet", "--initial-branch=main")
    git(root, "add", "--all")
    git(root, "commit", "--quiet", "--message=开始")
    return root


@in_county(summary_county)
def test_a_statement_that_awaits_correction_opens_at_its_differences_from_the_ledger(clerk: Clerk):
    form = {"village": "qingshi", "item": "finance_summary", "stem": "2026-09"}

    page = clerk.follow(clerk.post("/works/correction", form))

    pages = (page, clerk.get(f"{page.onward}?ask=1"))
    marked = [re.findall(r'<tr class="[^"]* part" id="r(\d+)"', shown.html) for shown in pages]
    # The desk adds row 5, for the total of the expenses.
    assert sorted(marked) == [["3", "4", "5"], ["6"]]
    assert page.text.count("待更正") == 2
