"""A list of persons among the public records is an error wherever the guard looks."""

from __future__ import annotations

import io
from pathlib import Path

import openpyxl
import pytest

from generator._internal.privacy.leaks import PARTY_COLUMN
from generator._internal.privacy.scan.misplaced_lists import PublicFolders
from generator._internal.privacy.scan.scan_folder import scan_path
from generator._internal.privacy.scan.scan_git import scan_history, scan_range, scan_staged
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
    ("file", "is_refused"),
    [
        ("content/dong/xi/subsidy/2026Q4.csv", True),
        ("Content/dong/xi/SUBSIDY/2026Q4.CSV", True),
        ("content/dong/xi/subsidy/old/2026Q4.csv.bak", True),
        ("content/dong/xi/补贴/名单.csv", True),
        ("content/名单.txt", True),
        ("content/dong/xi/subsidy/2026Q4.sealed.yaml", False),
        ("content/dong/xi/subsidy/.gitkeep", False),
        ("content/dong/xi/appraisal/2026.csv", False),
        ("content/dong/xi/finance/2026-10.csv", True),
        ("lists/dong/xi/subsidy/2026Q4.csv", False),
    ],
)
def test_a_list_is_known_by_its_folder_or_its_headings(tmp_path: Path, file: str, is_refused: bool):
    repo = county(tmp_path)
    repo.write(file, LIST.encode("gb18030"))
    repo.git("add", "--all")

    assert lists_among(scan_staged(repo.root)) == lists_among(scan_path(repo.root)) == [file] * is_refused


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
    setup = ("site_config/county.yaml", "schemas/subsidy.yaml", "schemas/subsidy_totals.yaml")
    setup += ("schemas/vocabulary/subsidy.yaml", "schemas/vocabulary/subsidy_totals.yaml")
    folders = PublicFolders((path, (ROOT / path).read_bytes()) for path in setup)

    assert (
        folders.holds_list(f"content/dong/xi/{folder}/2026.csv", table.replace(";", "\n").encode)
        == is_refused
    )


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
        ("appraisal", "评的是谁", "何秀英", False),
        ("appraisal", "姓名", "张大山", False),
        ("election", "Party", "Green", False),
        ("election", "Payee", "Zhang", True),
        ("appraisal", "Party", "Zhang", True),
    ],
)
def test_hook_and_server_stop_a_filled_column_of_private_persons(tmp_path, item, heading, cell, is_refused):
    repo, text = county(tmp_path), f"十月的账\n日期;摘要;支出;{heading}\n2026-10-08;修路;300;{cell}\n"
    repo.write(f"content/dong/xi/{item}/2026-10.csv", text.encode("gb18030"))
    repo.git("add", "--all")
    staged = [leak.kind for leak in scan_staged(repo.root)]
    repo.commit()

    assert (
        staged
        == [leak.kind for leak in scan_range(repo.root, "main~1..main")]
        == ["party-column"] * is_refused
    )


REGISTER = "日期,摘要,科目,借方,贷方\n2026-10-08,还款,{},300,\n,,银行存款,,300\n"
REGISTER_PATH = "content/dong/xi/finance/2026-10.csv"


@pytest.mark.parametrize(
    ("account", "is_refused"),
    [("内部往来-何秀英", True), ("应付款何秀英", True), ("管理费用-卫生费", False), ("应付款-杨家湾", False)],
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

    assert list(scan_staged(repo.root)) == list(scan_history(repo.root)) == []


def test_the_hook_names_the_row_of_a_person_among_totals(tmp_path: Path):
    repo = county(tmp_path)
    repo.write("content/dong/xi/subsidy/2026.csv", "汇总表\n补贴项目,户数,金额\n稻谷补贴,9,70\n张大山,1,50\n")
    repo.git("add", "--all")

    assert [(leak.kind, leak.line) for leak in scan_staged(repo.root)] == [("person-list", 4)]


@pytest.mark.parametrize(("heading", "kind"), [("姓名", "person-list"), ("收款人", PARTY_COLUMN)])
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
def test_only_a_name_or_alias_allows_a_column_of_people(
    heading: str, kind: str, schema: str, is_refused: bool
):
    shipped = ("site_config/county.yaml", "schemas/subsidy.yaml", "schemas/vocabulary/subsidy.yaml")
    setup = {path: (ROOT / path).read_bytes() for path in shipped}
    setup["schemas/wells.yaml"] = schema.replace("@", heading).encode()
    setup["schemas/vocabulary/wells.yaml"] = f"fields: {{井: {{aliases: [{heading}]}}}}".encode()
    table = f"{heading},金额\n张大山,500\n"

    found = PublicFolders(setup.items()).leak_in("content/dong/xi/wells/2026.csv", table.encode)

    assert (found and (found.kind, found.column)) == ((kind, heading) if is_refused else None)


@pytest.mark.parametrize(
    ("headings", "is_list"),
    [("date,name,amount", False), ("name,amount", True), ("date,full name,amount", True)],
)
def test_a_ledger_may_call_its_description_a_name(headings: str, is_list: bool):
    paths = [ROOT / "site_config/county.yaml"]
    for name in ("finance.yaml", "subsidy.yaml"):
        paths += [ROOT / "schemas" / name, ROOT / "schemas/vocabulary" / name]
    folders = PublicFolders((path.relative_to(ROOT).as_posix(), path.read_bytes()) for path in paths)

    assert folders.holds_list("content/dong/xi/finance/2026-10.csv", headings.encode) == is_list
