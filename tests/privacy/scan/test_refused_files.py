"""The hook and the server refuse a new list of people or stray table, and a stored one blocks nothing."""

from __future__ import annotations

import io
from pathlib import Path

import openpyxl
import pytest

from generator.privacy.leaks import PARTY_COLUMN
from generator.privacy.scan.scan_folder import scan_path
from generator.privacy.scan.scan_git import scan_history, scan_range, scan_staged
from tests.support.admission import admission_of, kinds
from tests.support.git.repositories import Repo
from tests.support.sample import ROOT

LIST = "序号,姓名,金额\n1,张大山,500\n"


def county(folder: Path, below: str = "") -> Repo:
    repo = Repo(folder / "county")
    repo.write(f"{below}site_config/county.yaml", "content: content\nprivate_content: lists\n")
    for name in ("subsidy", "subsidy_totals", "appraisal", "finance", "election"):
        for path in (f"schemas/{name}.yaml", f"schemas/vocabulary/{name}.yaml"):
            repo.write(f"{below}{path}", (ROOT / path).read_bytes())
    repo.commit()
    return repo


def lists_among(leaks) -> list[str]:
    return [leak.file for leak in leaks if leak.kind == "person-list" and leak.is_error]


@pytest.mark.parametrize(
    "file",
    [
        "content/dong/xi/subsidy/2026Q4.csv",
        "Content/dong/xi/SUBSIDY/2026Q4.CSV",
        "content/dong/xi/subsidy/old/2026Q4.csv.bak",
        "content/dong/xi/补贴/名单.csv",
        "content/dong/xi/finance/2026-10.csv",
    ],
)
def test_every_scan_refuses_a_list_among_the_records(tmp_path: Path, file: str):
    repo = county(tmp_path)
    repo.write(file, LIST.encode("gb18030"))
    repo.git("add", "--all")

    assert lists_among(scan_staged(repo.root)) == lists_among(scan_path(repo.root)) == [file]


@pytest.mark.parametrize(("settings", "is_refused"), [("", True), ("demo: true\n", False)])
def test_only_a_demo_may_commit_its_private_folder(tmp_path: Path, settings: str, is_refused: bool):
    repo = county(tmp_path)
    repo.write("site_config/county.yaml", f"private_content: lists\n{settings}")
    repo.write("lists/dong/xi/subsidy/2026Q4.csv", LIST)
    repo.git("add", "--all")

    assert bool(lists_among(scan_staged(repo.root))) == is_refused


def pushed_leaks(repo: Repo) -> list[tuple[str, str, bool]]:
    """Commit everything, and return what a server that has only the earlier commits finds."""
    repo.commit()
    repo.git("checkout", "--quiet", "--detach")
    repo.git("branch", "--force", "main", "HEAD~1")
    leaks = scan_range(repo.root, "main..HEAD", is_push=True)
    return [(leak.file, leak.kind, leak.is_error) for leak in leaks]


def test_the_server_refuses_a_new_table_in_the_top_folder(tmp_path: Path):
    repo = county(tmp_path)
    repo.write("fees.csv", "service,fee\nWater,2\n")
    repo.write("paid.csv", LIST)

    assert pushed_leaks(repo) == [("fees.csv", "unread-file", True), ("paid.csv", "person-list", True)]


def test_a_stored_stray_table_may_be_edited_or_moved(tmp_path: Path):
    repo = county(tmp_path)
    repo.write("fees.csv", "service,fee\nWater,2\n")
    repo.write("rates.csv", "service,rate\nPower,1\n")
    repo.commit()
    repo.write("fees.csv", "service,fee\nWater,3\n")
    repo.git("mv", "rates.csv", "old rates.csv")

    assert pushed_leaks(repo) == []


@pytest.mark.parametrize(("cell", "is_error"), [("Edith Crowther", False), ("Harold Pym", True)])
def test_a_stored_column_of_people_takes_no_new_name(tmp_path: Path, cell: str, is_error: bool):
    repo = county(tmp_path)
    stored = "date,description,expense,Who\n2026-10-20,Day labour,300,Edith Crowther\n"
    repo.write(REGISTER_PATH, stored)
    repo.commit()
    repo.write(REGISTER_PATH, f"{stored}2026-10-21,Day labour,200,{cell}\n")

    assert pushed_leaks(repo) == [(REGISTER_PATH, PARTY_COLUMN, is_error)]


def test_a_stored_list_outside_the_records_is_a_warning_in_the_history(tmp_path: Path):
    repo = county(tmp_path)
    repo.write("paid.csv", LIST)
    repo.commit()

    assert [(leak.file, leak.is_error) for leak in scan_history(repo.root)] == [("paid.csv", False)]


def test_a_name_that_heads_a_list_is_not_printed(tmp_path: Path):
    repo = county(tmp_path)
    repo.write("paid.csv", "张大山,一组\n李秀英,一组\n王建国,二组\n刘小军,二组\n")
    repo.git("add", "--all")

    assert [(leak.kind, leak.column) for leak in scan_staged(repo.root)] == [("person-list", None)]


def test_a_workbook_is_known_by_its_headings(tmp_path: Path):
    repo, book, content = county(tmp_path), openpyxl.Workbook(), io.BytesIO()
    for line in LIST.splitlines():
        book.active.append(line.split(","))
    book.save(content)
    repo.write("content/dong/xi/名单.XLSX", content.getvalue())

    assert lists_among(scan_path(repo.root)) == ["content/dong/xi/名单.XLSX"]


@pytest.mark.parametrize("below", ["", "anhe/"])
def test_a_server_finds_a_list_that_a_later_commit_deleted(tmp_path: Path, below: str):
    repo, file = county(tmp_path, below), f"{below}content/dong/xi/subsidy/2026Q4.csv"
    path = repo.write(file, LIST)
    repo.commit()
    path.unlink()
    repo.commit()
    repo.git("clone", "--bare", ".", store := tmp_path / "store.git")

    assert lists_among(scan_range(store, "main~2..main")) == lists_among(scan_history(store)) == [file]


@pytest.mark.parametrize("folder", ["subsidy", "subsidy_totals"])
@pytest.mark.parametrize(
    ("table", "is_refused"),
    [
        (
            "补贴汇总表;序号,补贴名称,受益人数,发放金额（元）,发放方式;1,低保,1,500,一卡通;制表人：王建国",
            False,
        ),
        ("scheme,households,amount;Rice subsidy,20,500", False),
        ("补贴项目,登记户数,茶园面积,本季发放（元）;稻谷补贴,20,5,500", False),
        ("名称,家庭人数,金额;阿依,3,500", True),
        ("补贴项目,未发户数,金额;稻谷补贴,3,500", True),
        ("补贴项目,金额;稻谷补贴,500", True),
        ("补贴项目,户数,金额,代表;稻谷补贴,20,500,阿依", True),
        ("补贴项目,人数,金额;张大山,3,500", True),
        ("补贴项目,户数,金额,备注;透析补助,2,500,含张大山", True),
        ("补贴项目,户数,金额;低保,2,500;;姓名,金额;张大山,300", True),
        ("scheme,households,amount;Zhang Dashan,1,500", True),
    ],
)
def test_totals_pass_with_known_headings_a_count_and_no_name(folder: str, table: str, is_refused: bool):
    assert bool(kinds(f"content/dong/xi/{folder}/2026.csv", table.replace(";", "\n"))) == is_refused


@pytest.mark.parametrize(
    ("item", "heading", "cell", "is_refused"),
    [
        ("finance", "收款人", "张大山", True),
        ("finance", "Paid To", "Zhang", True),
        ("finance", "对方", "", False),
        ("finance", "经手人", "张大山", False),
        ("finance", "付给谁", "何秀英", True),
        ("finance", "付给谁", "何秀英、周大勇", True),
        ("finance", "付给谁", "北山煤场\n2026-10-09;保洁;50;何秀英", True),
        ("finance", "付给谁", "北山煤场\n;合计;300;\n;;制表;何秀英", False),
        ("finance", "", "何秀英", True),
        ("finance", "买了啥", "黄沙", False),
        ("finance", "花在何处", "付何秀英工资", False),
        ("finance", "备注", "何秀英", False),
        ("finance", "Remarks", "何秀英", False),
        ("finance", "Cashier", "何秀英", False),
        ("appraisal", "评的是谁", "何秀英", True),
        ("election", "Party", "Green", False),
        ("election", "Payee", "Zhang", True),
        ("appraisal", "Party", "Zhang", True),
    ],
)
def test_a_filled_column_of_private_persons_is_refused(item, heading, cell, is_refused):
    text = f"十月的账\n日期;摘要;支出;{heading}\n2026-10-08;修路;300;{cell}\n"

    assert len(kinds(f"content/dong/xi/{item}/2026-10.csv", text.encode("gb18030"))) == is_refused


REGISTER = "日期,摘要,科目,借方,贷方\n2026-10-08,还款,{},300,\n,,银行存款,,300\n"
REGISTER_PATH = "content/dong/xi/finance/2026-10.csv"


@pytest.mark.parametrize(
    ("account", "is_refused"),
    [("应付款何秀英", True), ("应付款-杨家湾", False)],
)
def test_hook_and_server_stop_a_new_voucher_register_that_names_a_person(tmp_path, account, is_refused):
    repo = county(tmp_path)
    repo.write(REGISTER_PATH, REGISTER.format(account))
    repo.git("add", "--all")
    staged = [(leak.kind, leak.line, leak.column) for leak in scan_staged(repo.root)]
    repo.commit()
    repo.git("checkout", "--quiet", "--detach")
    repo.git("branch", "--force", "main", "HEAD~1")
    pushed = [
        (leak.kind, leak.line, leak.column) for leak in scan_range(repo.root, "main..HEAD", is_push=True)
    ]

    assert staged == pushed == [(PARTY_COLUMN, 2, "科目")] * is_refused


def test_the_hook_stops_a_trial_balance_that_names_a_person(tmp_path: Path):
    repo = county(tmp_path)
    repo.write(REGISTER_PATH, "科目,期初余额,借方,贷方,期末余额\n银行存款,5,,,5\n内部往来-何秀英,3,,,3\n")
    repo.git("add", "--all")

    assert [(leak.kind, leak.line) for leak in scan_staged(repo.root)] == [(PARTY_COLUMN, 3)]


def test_a_name_that_a_voucher_register_already_had_does_not_block_its_correction(tmp_path: Path):
    repo = county(tmp_path)
    text = REGISTER.format("内部往来-何秀英")
    repo.write(REGISTER_PATH, text)
    repo.commit()
    repo.write(REGISTER_PATH, text.replace("300", "400"))
    repo.git("add", "--all")

    assert [leak.is_error for leak in (*scan_staged(repo.root), *scan_history(repo.root))] == [False, False]


HEADINGS = "date,description,category,expense\n"
PAPER = "2026-10-02,Paper,,30\n"
ADVANCE = "2026-10-20,Advance,内部往来-何秀英,300\n"
SECOND_PART = REGISTER_PATH.replace(".csv", "--2.csv")
NEXT_MONTH = REGISTER_PATH.replace("2026-10", "2026-11")


@pytest.mark.parametrize(
    ("category", "is_refused"),
    [
        ("Deposit - John Smith", True),
        ("Advance (Mary Brown)", True),
        ("Repairs - Village Hall", False),
        ("Rent: fish pond", False),
        ("Water/Electricity", False),
    ],
)
def test_an_english_sub_account_that_is_a_name_is_refused(category: str, is_refused: bool):
    assert (
        kinds(REGISTER_PATH, f"{HEADINGS}2026-10-20,Advance,{category},300\n") == [PARTY_COLUMN] * is_refused
    )


@pytest.mark.parametrize(
    ("before", "after", "is_error"),
    [
        ({REGISTER_PATH: PAPER + ADVANCE}, {REGISTER_PATH: PAPER, SECOND_PART: ADVANCE}, False),
        ({REGISTER_PATH: PAPER, SECOND_PART: ADVANCE}, {REGISTER_PATH: PAPER + ADVANCE}, False),
        ({REGISTER_PATH: PAPER}, {REGISTER_PATH: PAPER, SECOND_PART: ADVANCE}, True),
        ({REGISTER_PATH: ADVANCE}, {REGISTER_PATH: PAPER + ADVANCE, NEXT_MONTH: ADVANCE}, True),
    ],
    ids=["split", "joined", "a new name in a second part", "a stored name in a new month"],
)
def test_a_stored_name_may_move_between_the_files_of_its_period(tmp_path: Path, before, after, is_error):
    repo = county(tmp_path)
    for path, rows in before.items():
        repo.write(path, HEADINGS + rows)
    repo.commit()
    for path in before:
        (repo.root / path).unlink()
    for path, rows in after.items():
        repo.write(path, HEADINGS + rows)
    repo.git("add", "--all")
    staged = [leak.is_error for leak in scan_staged(repo.root)]
    pushed = [is_error for _file, _kind, is_error in pushed_leaks(repo)]

    assert staged == pushed
    assert max(staged) == is_error


def test_the_hook_names_the_row_of_a_person_among_totals(tmp_path: Path):
    repo = county(tmp_path)
    repo.write("content/dong/xi/subsidy/2026.csv", "汇总表\n补贴项目,户数,金额\n稻谷补贴,9,70\n张大山,1,50\n")
    repo.git("add", "--all")

    assert [(leak.kind, leak.line) for leak in scan_staged(repo.root)] == [("person-list", 4)]


@pytest.mark.parametrize("heading", ["姓名", "收款人"])
@pytest.mark.parametrize(
    ("schema", "is_refused"),
    [
        ("fields: [{name: 井}]  # @,金额", True),
        ("fields: [{name: 井, title: @, example: @}]", True),
        ("fields: [{name: @}]", False),
        ("fields: [{name: 井, aliases: [@]}]", False),
        ("vocabulary: vocabulary/wells.yaml\nfields: [{name: 井}]", False),
        ("vocabulary: vocabulary/wells.yaml\nfields: [{name: 井, aliases: []}]", True),
    ],
)
def test_only_a_name_or_alias_allows_a_column_of_people(heading: str, schema: str, is_refused: bool):
    shipped = ("site_config/county.yaml", "schemas/subsidy.yaml", "schemas/vocabulary/subsidy.yaml")
    setup = {path: (ROOT / path).read_bytes() for path in shipped}
    setup["schemas/wells.yaml"] = schema.replace("@", heading).encode()
    setup["schemas/vocabulary/wells.yaml"] = f"fields: {{井: {{aliases: [{heading}]}}}}".encode()
    table = f"井,{heading},金额\n一号井,张大山,500\n"

    refused = admission_of(setup).objections("content/dong/xi/wells/2026.csv", table.encode())

    assert [objection.column for objection in refused] == [heading] * is_refused


@pytest.mark.parametrize(("name", "is_refused"), [("Canal repair", False), ("Edith Crowther", True)])
def test_a_ledger_may_call_its_description_a_name(name: str, is_refused: bool):
    assert bool(kinds(REGISTER_PATH, f"date,name,amount\n2026-10-20,{name},-300\n")) == is_refused


def test_a_record_in_two_encodings_is_refused_only_when_new(tmp_path: Path):
    repo = county(tmp_path)
    content = "日期,摘要,支出\n".encode("gbk") + "2026-10-02,修路费用,300\n".encode()
    repo.write(REGISTER_PATH, content)

    assert pushed_leaks(repo) == [(REGISTER_PATH, "unreadable", True)]
    assert [(leak.kind, leak.is_error) for leak in scan_path(repo.root)] == [("unreadable", False)]
