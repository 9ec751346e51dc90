"""The sheets of a work: findings in words at their cells, mended in place, and nothing lost or guessed."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.support.desk.clerks import EXPENSE, INCOME, OPENING, Clerk, git_county, ledger, work_of
from tests.support.importer.making import identity, mobile

pytestmark = pytest.mark.slow

WRONG = ledger(OPENING, INCOME.replace("3000.00", "三千"), EXPENSE.replace("银行", "老黄的事"))


@pytest.fixture(scope="module")
def county(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return git_county(tmp_path_factory.mktemp("desk") / "county")


@pytest.fixture(scope="module")
def clerk(county: Path, tmp_path_factory: pytest.TempPathFactory) -> Clerk:
    return Clerk(county, tmp_path_factory.mktemp("home"))


def test_an_edited_cell_is_checked_anew_and_stays_marked_with_what_was_there(clerk: Clerk):
    page = clerk.put_in("账.csv", WRONG)
    page = clerk.mend(page, {"H4": "3000", "F5": "银行"})

    assert "都对上了" in page.text
    assert "原来：三千" in page.text
    assert "3000" in page.text


def test_a_cell_that_nobody_touched_is_not_fixed(clerk: Clerk):
    page = clerk.put_in("账.csv", WRONG)
    form = {"was.H4": "三千", "cell.H4": "三千"}
    sent = {"version": page.field("version"), "file": "账.csv", "sheet": "账", **form}
    clerk.post(f"{work_of(page)}/cells", sent)

    assert clerk.context.uploads.load(work_of(page)[-16:]).edits == {}


def test_a_missing_column_is_filled_once_for_all_rows(clerk: Clerk):
    row = "001,2026-10-05,记-001,收鱼塘承包费,村集体,现金,发包收入,30.00,,130.00,"
    lines = ledger(row).decode("gbk").splitlines()
    without = [lines[0], *(",".join((*line.split(",")[:4], *line.split(",")[5:])) for line in lines[1:])]
    page = clerk.put_in("账.csv", "\r\n".join(without).encode("gbk"))
    assert "「核算单位」全表都是" in page.text
    assert "主体" not in page.text

    form = {"version": page.field("version"), "file": "账.csv", "sheet": "账", "set.主体": "村集体"}
    page = clerk.follow(clerk.post(f"{work_of(page)}/words", form))

    assert "还未核对" in page.text


def test_a_spelling_is_reported_once_for_all_its_cells(clerk: Clerk):
    page = clerk.put_in("账.csv", ledger(OPENING, INCOME, EXPENSE.replace("银行", "老黄的事")))
    form = {"version": page.field("version"), "file": "账.csv", "sheet": "账"}
    words = {"spelling.0": "老黄的事", "of.0": "账户", "word.0": "银行"}
    page = clerk.follow(clerk.post(f"{work_of(page)}/words", form | words))

    assert "都对上了" in page.text


def test_a_personal_value_is_never_repeated_and_can_be_emptied(clerk: Clerk):
    number = identity()
    page = clerk.put_in("账.csv", ledger(OPENING, INCOME + number, EXPENSE))

    assert number not in page.html
    assert "（内容不显示）" in page.html
    form = {"version": page.field("version"), "file": "账.csv", "sheet": "账", "clear": "K4"}
    page = clerk.follow(clerk.post(f"{work_of(page)}/cells", form))
    assert number not in page.html
    assert "都对上了" in page.text


def test_a_personal_value_is_not_repeated_when_a_clerk_types_it(clerk: Clerk):
    number = mobile()
    page = clerk.put_in("账.csv", ledger())
    page = clerk.mend(page, {"K4": number})

    assert number not in page.html
    assert "要改" in page.text


def test_a_stale_form_overwrites_nothing_until_it_is_confirmed(clerk: Clerk):
    first = clerk.put_in("账.csv", WRONG)
    clerk.mend(first, {"H4": "3000"})

    late = clerk.mend(first, {"H4": "4000"})

    assert late.status == 409
    assert "别的窗口先改过了" in late.text
    assert "3000 4000" in late.text
    key = work_of(first)[-16:]
    assert clerk.context.uploads.load(key).edits["账.csv", "账", "H4"] == "3000"
    form = {name: late.field(name) for name in ("pending", "version", "file", "sheet")}
    clerk.follow(clerk.post(f"{work_of(first)}/cells", form))
    assert clerk.context.uploads.load(key).edits["账.csv", "账", "H4"] == "4000"


def test_a_work_can_be_thrown_away_with_its_files(clerk: Clerk):
    page = clerk.put_in("账.csv", ledger())
    assert (clerk.context.home / work_of(page)[1:] / "0.bin").is_file()

    clerk.post(f"{work_of(page)}/drop")

    assert not (clerk.context.home / work_of(page)[1:]).exists()
    assert clerk.get(work_of(page)).status == 404


def test_every_blank_form_has_its_guide_beside_it(clerk: Clerk):
    page = clerk.get("/forms")
    address = re.search(r'"(/preview/guide/all/[^"]*finance/[^"]*)"', page.html)
    assert address is not None

    guide = clerk.get(address[1])

    assert guide.status == 200
    assert "财务收支" in guide.text
    assert clerk.get("/preview/guide/all/qingshi/").status == 404


def test_a_blank_form_comes_with_village_and_period_filled_in(clerk: Clerk):
    form = clerk.get("/forms/finance.xlsx?village=qingshi&period=2026-10")
    page = clerk.put_in("表.xlsx", form.content)

    assert "空白表" in clerk.get("/forms?village=qingshi").text
    assert "青石村 2026年10月 财务收支" in page.text
