"""cunwu import: what a clerk sees, what a program is given, and with which code it ends."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest

from tests.support.cli import cunwu, started
from tests.support.counties import county_at
from tests.support.importer.making import ENTRIES, HEADING, changed, text, xlsx

TITLE = ["溪口村2026年3月财务收支公开表"]
ROWS = [
    [1, "2026.3.1", None, "上月结转", "村集体", "银行", "上月结转", None, None, 11479.5, None],
    [2, "2026.3.1", None, "上月结转", "村集体", "现金", "上月结转", None, None, 150, None],
]
FOOT = ["报账员：张三", None, "审核人：村务监督委员会", None, "公示期：2026年4月8日至4月22日"]
SHEET = [TITLE, HEADING, *ROWS, ["合计", *[None] * 8, 11629.5], FOOT]
MARCH = "content/dong/xi/finance/2026-03.csv"


@pytest.fixture
def root(tmp_path: Path) -> Path:
    return county_at(tmp_path / "county")


@pytest.fixture
def sheet(tmp_path: Path) -> Path:
    return save(tmp_path / "三月 账.xlsx", xlsx(SHEET, sheet="3月"))


def save(path: Path, content: bytes) -> Path:
    path.write_bytes(content)
    return path


def test_a_clerk_hands_over_a_sheet_and_sees_where_it_went(root, sheet):
    done = cunwu("import", sheet, "--root", root)

    assert done.returncode == 0, done.stderr
    assert f"溪口村 财务收支 2026年3月：新写 {MARCH}，2 行" in done.stdout
    assert "未收 3月 第 5 行：合计：用来核对期末的结余" in done.stdout
    assert "公开登记簿：财务收支,2026-03,1,公开,报账员,村务监督委员会" in done.stdout
    assert "没有发现问题" in done.stdout
    assert (root / MARCH).is_file()


def test_the_second_time_nothing_changes(root, sheet):
    cunwu("import", sheet, "--root", root)
    before = {path: path.read_bytes() for path in root.rglob("*") if path.is_file()}

    done = cunwu("import", sheet, "--root", root)

    assert done.returncode == 0
    assert f"{MARCH} 没有变化" in done.stdout
    assert {path: path.read_bytes() for path in root.rglob("*") if path.is_file()} == before


def test_a_dry_run_says_what_it_would_write(root, sheet):
    done = cunwu("import", sheet, "--root", root, "--dry-run")

    assert done.returncode == 0
    assert f"将新写 {MARCH}" in done.stdout
    assert not (root / MARCH).exists()


def test_a_program_is_given_rows_findings_and_what_was_left_out(root, tmp_path):
    wrong = save(tmp_path / "账.xlsx", xlsx(changed(SHEET, 3, 9, "一百五"), sheet="3月"))

    done = cunwu("import", wrong, "--root", root, "--dry-run", "--format", "json")

    assert done.returncode == 1
    report = json.loads(done.stdout)
    assert list(report)[:6] == ["rows", "findings", "skipped", "files", "tables", "nothing"]
    assert list(report["rows"][0]) == HEADING
    assert report["rows"][0]["结余"] == "11479.50"
    (finding,) = [finding for finding in report["findings"] if finding["severity"] == "error"]
    assert (finding["file"], finding["sheet"], finding["cell"]) == ("账.xlsx", "3月", "J4")
    assert (finding["code"], finding["column"], finding["line"]) == ("sheet-amount", "结余", 4)
    assert "「一百五」不是数" in finding["message"]
    assert finding["hint"]
    assert {
        "file": "账.xlsx",
        "sheet": "3月",
        "row": 2,
        "column": None,
        "why": "表头",
        "amounts": {},
    } in report["skipped"]
    assert report["files"] == [{"file": "账.xlsx", "form": "xlsx"}]
    assert [(table["path"], table["state"]) for table in report["tables"]] == [(MARCH, "held")]


def test_other_rows_are_shown_and_replaced_only_when_asked(root, tmp_path, sheet):
    cunwu("import", sheet, "--root", root)
    other = save(tmp_path / "改.xlsx", xlsx([*SHEET[:3], changed([ROWS[1]], 0, 10, "已盘点")[0]]))

    refused = cunwu("import", other, "--root", root)
    replaced = cunwu("import", other, "--root", root, "--replace")

    assert refused.returncode == 1
    assert "~ 备注 →已盘点" in refused.stdout
    assert "已盘点" in (root / MARCH).read_text(encoding="utf-8")
    assert f"换写 {MARCH}" in replaced.stdout


def test_options_supply_what_the_sheet_lacks(root, tmp_path):
    bare = save(tmp_path / "a.csv", text([HEADING, *ROWS], encoding="gb18030"))

    unsaid = cunwu("import", bare, "--root", root)
    result = cunwu(
        "import", bare, "--root", root, "--item", "财务收支", "--village", "xi", "--period", "2026-03"
    )

    assert unsaid.returncode == 1
    assert "[sheet-village-absent]" in unsaid.stdout
    assert "--village" in unsaid.stdout
    assert result.returncode == 0, result.stdout
    assert "a.csv（按 gb18030 读）" in unsaid.stdout
    assert (root / MARCH).is_file()


def test_a_mapping_is_given_once(root, tmp_path):
    rows = [TITLE, ["进项" if name == "收入" else name for name in HEADING[:4] + HEADING[6:]]]
    # A balance in this row would prove the column, and no mapping would be needed.
    paid = [2, "2026.3.5", "记-001", "收租金", "村集体", "银行", "租赁收入", 1800, None, None, None]
    rows += [[*row[:4], *row[6:]] for row in (ROWS[0], paid)]
    sheet = save(tmp_path / "账.xlsx", xlsx(rows))
    options = ("--map", "进项=收入", "--set", "主体=村集体", "--set", "账户=银行")

    unsaid = cunwu("import", sheet, "--root", root)
    result = cunwu("import", sheet, "--root", root, *options)
    again = cunwu("import", sheet, "--root", root)

    assert unsaid.returncode == 1
    assert "--map 进项=" in unsaid.stdout
    assert result.returncode == 0, result.stdout
    assert "没有变化" in again.stdout


@pytest.mark.slow
def test_a_console_without_a_character_shows_its_number(root, tmp_path):
    wrong = save(
        tmp_path / "溪口村2026年3月财务收支.csv", text(changed([HEADING, *ENTRIES], 3, 8, "¥39左右"))
    )

    done = started("import", wrong, "--root", root, encoding="gbk")

    assert "「\\u00a539左右」" in done.stdout
    assert (done.returncode, done.stderr) == (1, "")


def test_many_files_are_imported_in_one_go(root, tmp_path, sheet):
    april = changed(changed(SHEET, 0, 0, "溪口村2026年4月财务收支公开表"), 2, 1, "2026.4.1")
    other = save(tmp_path / "四月.xlsx", xlsx(changed(april, 3, 1, "2026.4.1")))

    done = cunwu("import", sheet, other, "--root", root)

    assert done.returncode == 0, done.stdout
    assert (root / MARCH).is_file()
    assert (root / MARCH.replace("-03", "-04")).is_file()


@pytest.mark.parametrize(
    ("options", "reason"),
    [
        (("--village", "无名村"), "找不到村「无名村」"),
        (("--village", "../../etc"), "找不到村"),
        (("--item", "finances"), "没有公开项目「finances」"),
        (("--item", "../finance"), "没有公开项目"),
        (("--period", "三月"), "不是一个期间"),
        (("--period", "../2026-03"), "不是一个期间"),
        (("--slug", "../x"), "不能用作文件名"),
        (("--slug", "Ä"), "不能用作文件名"),
        (("--map", "收入"), "--map 要写成"),
        (("--set", "主体="), "--set 要写成"),
    ],
)
def test_options_that_mean_nothing_are_a_mistake_of_use(root, sheet, options, reason):
    done = cunwu("import", sheet, "--root", root, *options)

    assert done.returncode == 2
    assert reason in done.stderr
    assert not (root / MARCH).exists()


@pytest.mark.parametrize(
    ("name", "slug"),
    [("2026-1-3", ""), ("2026Q1-Bank", "--bank"), (f"2026Q1--{'a' * 101}", "")],
)
def test_whatever_a_sheet_is_called_check_accepts_the_names_that_import_gives(root, tmp_path, name, slug):
    rows = "2026-01-01,上月结转,52000,\n2026-02-15,收承包费,8000,\n2026-03-20,修水渠,,3200\n"
    sheet = save(tmp_path / f"{name}.csv", f"日期,摘要,收入,支出\n{rows}".encode())
    folder = (root / MARCH).parent
    shutil.rmtree(folder, ignore_errors=True)

    done = cunwu("import", sheet, "--root", root, "--village", "xi", "--item", "finance")

    assert done.returncode == 0, done.stdout
    assert sorted(path.stem for path in folder.iterdir()) == [f"2026-0{month}{slug}" for month in (1, 2, 3)]
    assert cunwu("check", "--root", root).returncode == 0


def test_a_file_that_cannot_be_read_is_an_error_and_the_others_go_on(root, tmp_path, sheet):
    broken = save(tmp_path / "坏.xlsx", b"PK\x03\x04 broken")

    done = cunwu("import", broken, sheet, "--root", root)

    assert done.returncode == 1
    assert "这个文件损坏了" in done.stdout
    assert (root / MARCH).is_file()


def test_a_broken_file_of_mappings_is_a_broken_set_up(root, sheet):
    path = root / "mappings/dong/xi.yaml"
    path.parent.mkdir(parents=True)
    path.write_text("finance: [\n", encoding="utf-8")

    done = cunwu("import", sheet, "--root", root)

    assert done.returncode == 3
    assert "mappings/dong/xi.yaml" in done.stderr


def test_a_file_that_there_is_not_is_a_mistake_of_use(root):
    done = cunwu("import", root / "没有.xlsx", "--root", root)

    assert done.returncode == 2
    assert "找不到" in done.stderr
