"""The sheets of a work: findings in words at their cells, mended in place, and nothing lost or guessed."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.support.desk.clerks import EXPENSE, INCOME, OPENING, Clerk, git_county, ledger, work_of
from tests.support.importer.making import identity, mobile, xlsx

pytestmark = pytest.mark.slow

WRONG = ledger(OPENING, INCOME.replace("3000.00", "三千"), EXPENSE.replace("银行", "老黄的事"))


@pytest.fixture(scope="module")
def county(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return git_county(tmp_path_factory.mktemp("desk") / "county")


@pytest.fixture(scope="module")
def clerk(county: Path, tmp_path_factory: pytest.TempPathFactory) -> Clerk:
    return Clerk(county, tmp_path_factory.mktemp("home"))


def test_the_first_page_asks_for_sheets_and_says_what_becomes_of_them(clerk: Clerk):
    page = clerk.get("/")

    assert page.status == 200
    assert "直接把表放进来" in page.text
    assert "不会公开" in page.text


def test_a_sound_sheet_is_identified_by_village_period_and_item(clerk: Clerk):
    page = clerk.put_in("账.csv", ledger())

    assert "都对上了" in page.text
    assert "青石村 2026年10月 财务收支 3 行" in page.text
    assert "新的一期" in page.text


def test_a_wrong_cell_is_named_and_open_for_fixing(clerk: Clerk):
    page = clerk.put_in("账.csv", WRONG)

    assert "有 1 处要改" in page.text
    assert "H4 收入 「三千」不是数" in page.text
    assert page.field("cell.H4") == "三千"
    assert not page.has_field("cell.D4")


def test_a_column_of_accounts_offers_the_standard_words(clerk: Clerk):
    page = clerk.put_in("账.csv", WRONG)
    page = clerk.get(f"{work_of(page)}?cell=F5")

    assert '<select name="cell.F5"' in page.html
    assert "<option>银行</option>" in page.html


def test_an_edited_cell_is_checked_anew_and_stays_marked_with_what_was_there(clerk: Clerk):
    page = clerk.put_in("账.csv", WRONG)
    page = clerk.mend(page, {"H4": "3000", "F5": "银行"})

    assert "都对上了" in page.text
    assert "原来：三千" in page.text
    assert "3000" in page.text


def test_any_cell_opens_without_scripts_by_its_address(clerk: Clerk):
    page = clerk.put_in("账.csv", ledger())

    assert clerk.get(f"{work_of(page)}?cell=D4").field("cell.D4") == "收鱼塘承包费"
    assert clerk.get(f"{work_of(page)}?row=5").field("cell.I5") == "1200.00"


def test_a_cell_that_nobody_touched_is_not_fixed(clerk: Clerk):
    page = clerk.put_in("账.csv", WRONG)
    form = {"was.H4": "三千", "cell.H4": "三千"}
    sent = {"version": page.field("version"), "file": "账.csv", "sheet": "账", **form}
    clerk.post(f"{work_of(page)}/cells", sent)

    assert clerk.context.uploads.load(work_of(page)[-16:]).edits == {}


def test_a_fact_that_the_sheet_lacks_is_chosen_beside_it(clerk: Clerk):
    page = clerk.put_in("账.csv", ledger(title="某某表"))
    form = {"version": page.field("version"), "file": "账.csv", "sheet": "账"}
    says = {"village": "qingshi", "item": "finance", "period": "2026-10"}
    page = clerk.follow(clerk.post(f"{work_of(page)}/place", form | says))

    assert "青石村 2026年10月 财务收支 3 行" in page.text


def test_a_sheet_s_identity_may_be_given_when_it_is_uploaded(clerk: Clerk):
    page = clerk.put_in("账.csv", ledger(title="某某表"), village="qingshi", item="finance", period="2026-10")

    assert "都对上了" in page.text


def test_hints_name_the_page_and_no_option_of_the_command_line(clerk: Clerk):
    page = clerk.put_in("账.csv", ledger(title="某某表"))

    assert "「这张表是」里选村" in page.text
    assert "--" not in page.text


def test_a_heading_that_is_not_known_is_mapped_and_remembered_with_what_is_handed_in(
    clerk: Clerk, county: Path
):
    content = ledger().decode("gbk").replace("凭证号", "票子").encode("gbk")
    page = clerk.put_in("账.csv", content)
    assert "表头「票子」是" in page.text

    form = {"version": page.field("version"), "file": "账.csv", "sheet": "账"}
    words = {"heading.0": "票子", "column.0": "凭证号"}
    page = clerk.follow(clerk.post(f"{work_of(page)}/words", form | words))

    assert "都对上了" in page.text
    read = clerk.context.read(clerk.context.uploads.load(work_of(page)[-16:]))
    assert [path.relative_to(county).as_posix() for path in read.report.confirmed] == [
        "mappings/qingxi/qingshi.yaml",
        "content/qingxi/qingshi/mappings.yaml",
    ]


def test_one_press_accepts_a_proposed_mapping(clerk: Clerk, county: Path):
    rows = ledger().decode("gbk").replace("收入,支出,结余", "丙丙,丁丁,戊戊")
    page = clerk.put_in("账.csv", rows.encode())
    assert "「丙丙」是进账、「丁丁」是出账、「戊戊」是结余：进账 3,000.00" in page.text

    form = {"version": page.field("version"), "accept": page.field("accept")}
    page = clerk.follow(clerk.post(f"{work_of(page)}/words", form))

    read = clerk.context.read(clerk.context.uploads.load(work_of(page)[-16:]))
    assert '"丙丙": "收入"' in read.report.confirmed[county / "content/qingxi/qingshi/mappings.yaml"].decode()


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


def test_hidden_rows_and_what_was_left_out_are_shown(clerk: Clerk):
    rows = [line.split(",") for line in ledger().decode("gbk").splitlines()]

    def hide(book) -> None:
        book.active.row_dimensions[4].hidden = True

    page = clerk.put_in("账.xlsx", xlsx(rows, after=hide))

    assert "4 隐藏" in page.text
    assert "1 标题" in page.text


def test_each_sheet_of_each_file_has_its_tab(clerk: Clerk):
    rows = [line.split(",") for line in ledger().decode("gbk").splitlines()]
    page = clerk.put_in("账.xlsx", xlsx(rows, sheet="十月", more={"说明": [["本表由电脑打印"]]}))

    assert "十月" in page.text
    assert "说明" in page.text


def test_the_marked_copy_is_a_workbook_with_the_clerk_s_own_name(clerk: Clerk):
    page = clerk.put_in("账.csv", WRONG)
    copy = clerk.get(f"{work_of(page)}/marked/0")

    assert copy.content.startswith(b"PK")
    assert "%E5%BE%85%E4%BF%AE%E6%94%B9-%E8%B4%A6.xlsx" in copy.headers["Content-Disposition"]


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
