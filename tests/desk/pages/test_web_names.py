"""The desk and the import hold back a name with welfare, and take the masked wording on request."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.desk.clerks import (
    EXPENSE,
    INCOME,
    OPENING,
    Clerk,
    enrolled,
    git,
    git_county,
    hand_in,
    ledger,
    reviewed,
    waiting,
    work_of,
)

pytestmark = pytest.mark.slow

_SUMMARY = EXPENSE.split(",")[3]
SHEET = ledger(OPENING, INCOME, EXPENSE.replace(_SUMMARY, "中秋慰问五保户王秀英", 1))
FILE = "content/qingxi/qingshi/finance/2026-10.csv"


def test_one_click_masks_a_sheet_and_the_name_never_reaches_git(clerk: Clerk, county: Path):
    page = clerk.put_in("账.csv", SHEET)
    assert "遮住姓名" in page.text
    assert "下一步" not in page.text

    form = {"version": page.field("version"), "act": "mask"}
    page = clerk.follow(clerk.post(f"{work_of(page)}/names", form))
    assert "公开的写法是「中秋慰问五保户某某」" in page.text
    enrolled(clerk)
    hand_in(clerk, page)
    reviewed(clerk, waiting(clerk))

    assert "中秋慰问五保户某某" in (county / FILE).read_text(encoding="utf-8")
    assert "王秀英" not in git(county, "log", "--all", "--patch")


def test_one_click_masks_a_document(tmp_path: Path):
    clerk = Clerk(git_county(tmp_path / "county"), tmp_path / "home")
    page = clerk.follow(clerk.post("/documents", {"item": "notice", "village": "qingshi"}))
    fields = {
        "标题": "低保评议结果",
        "日期": "2026-11-20",
        "发布": "村民委员会",
        "正文": "同意王秀英的申请。",
    }
    form = {f"field.{name}": text for name, text in fields.items()}
    address = f"{work_of(page)}/document"

    page = clerk.follow(clerk.post(address, {"version": page.field("version"), **form}))
    assert "遮住姓名" in page.text
    assert "都填好了" not in page.text
    page = clerk.follow(clerk.post(address, {"version": page.field("version"), **form, "act": "mask"}))

    assert "同意某某的申请。" in page.text
    assert "都填好了" in page.text


def test_an_import_writes_nothing_until_it_is_asked_to_mask(county: Path, tmp_path: Path):
    sheet = tmp_path / "账.csv"
    sheet.write_bytes(SHEET)

    refused = cunwu("import", sheet, "--root", county)
    assert (refused.returncode, (county / FILE).exists()) == (1, False)
    assert "--mask-names" in refused.stdout
    assert "王秀英" not in refused.stdout

    assert cunwu("import", sheet, "--root", county, "--mask-names").returncode == 0
    assert "中秋慰问五保户某某" in (county / FILE).read_text(encoding="utf-8")


def test_one_click_masks_a_payee_below_a_sensitive_title(clerk: Clerk):
    sheet = ledger(OPENING, INCOME, EXPENSE.replace(_SUMMARY, "付杨秀芝", 1))
    page = clerk.put_in("残疾人补贴专户.csv", sheet)
    assert "遮住姓名" in page.text
    assert "下一步" not in page.text

    form = {"version": page.field("version"), "act": "mask"}
    page = clerk.follow(clerk.post(f"{work_of(page)}/names", form))

    assert "公开的写法是「付某某」" in page.text
    assert "下一步" in page.text
