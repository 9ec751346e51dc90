"""A correction is as small as its mistake, and takes no other table off the site."""

from __future__ import annotations

import json
from datetime import date
from pathlib import Path

import pytest

from generator.check.check_village import check_village
from generator.core.config.county_config import load_config
from generator.importer.import_options import ImportOptions
from generator.importer.import_results import ImportReport
from generator.importer.import_tables import import_tables
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from tests.support.cli import cunwu
from tests.support.counties import county_at
from tests.support.importer.making import HEADING, text

pytestmark = pytest.mark.slow

TODAY = date(2026, 12, 18)
VILLAGE = "content/dong/xi"
FOOT = ["报账员：张三", None, "审核人：村务监督委员会"]
Entry = tuple[int, str, str, int]
CEMENT: Entry = (9, "付水泥款", "工程建设", -1600)
POWER: Entry = (12, "付电费", "水电费", -300)
PAPER: Entry = (15, "购打印纸", "办公费", -180)
LINE: Entry = (5, "付宽带费", "办公费", -120)


@pytest.fixture
def root(tmp_path: Path) -> Path:
    return county_at(tmp_path / "county")


def book(month: int, opening: int, *entries: Entry, account: str = "银行") -> bytes:
    """Return a month's ledger whose own numbers count its rows."""
    rows: list[list[object]] = [
        [1, f"{month}月1日", None, "上月结转", "村集体", account, "上月结转", None, None, opening, None]
    ]
    for number, (day, words, kind, amount) in enumerate(entries, start=2):
        opening += amount
        rows.append(
            [number, f"{month}月{day}日", None, words, "村集体", account, kind, None, -amount, opening, None]
        )
    return text([[f"溪口村2026年{month}月财务收支公开表"], HEADING, *rows, FOOT])


def persons(*names: str) -> bytes:
    rows = [[number, "一组", name, 3, "月", 50, 150] for number, name in enumerate(names, start=1)]
    return text(
        [
            ["溪口村2026年第三季度高龄津贴公示"],
            ["序号", "组别", "户主姓名", "数量", "单位", "标准", "金额"],
            *rows,
        ]
    )


def put(root: Path, *contents: bytes, replaces: bool = True) -> ImportReport:
    sources = [(f"账{number}.csv", content) for number, content in enumerate(contents)]
    return import_tables(sources, load_config(root), ImportOptions(replaces=replaces), TODAY)


def counts(report: ImportReport) -> tuple[int, int, int]:
    changes = report.placed[0].target.difference
    return len(changes.added), len(changes.removed), len(changes.changed)


def column(root: Path, path: str, place: int) -> list[str]:
    return [line.split(",")[place] for line in (root / VILLAGE / path).read_text("utf-8").splitlines()[1:]]


def codes(report: ImportReport) -> list[str]:
    codes = (finding.finding.code for _file, finding in report.all_findings())
    return [code for code in codes if code.startswith(("sheet-later", "sheet-other"))]


def held_back(root: Path) -> list[str]:
    config = load_config(root)
    village = next(village for village in walk_county(config).villages if village.folder == "dong/xi")
    checked = check_village(PackageReader(config).read_package(village), config, TODAY)
    return [resource.path for resource in checked.package.resources if resource.is_held_back]


@pytest.mark.parametrize(
    ("entries", "expected", "numbers"),
    [
        ((LINE, CEMENT, POWER, PAPER), (1, 0, 0), "001 005 002 003 004"),
        ((POWER, PAPER), (0, 1, 0), "001 003 004"),
        (((9, "付水泥款", "工程建设", -1060), POWER, PAPER), (0, 0, 1), "001 002 003 004"),
        ((LINE, POWER, PAPER), (1, 1, 0), "001 005 003 004"),
    ],
    ids=["put-in", "taken-out", "amount", "exchanged"],
)
def test_a_correction_touches_only_its_own_row(root, entries, expected, numbers):
    put(root, book(7, 9000, CEMENT, POWER, PAPER))

    report = put(root, book(7, 9000, *entries))

    assert counts(report) == expected
    assert column(root, "finance/2026-07.csv", 0) == numbers.split()


def test_a_receipt_stays_with_its_payment_when_a_row_is_put_in_above_it(root):
    put(root, book(7, 9000, CEMENT))
    path, receipt = root / VILLAGE / "finance/2026-07.csv", f"水泥发票 sha256:{'1f' * 32}"
    head, opening, cement = path.read_text("utf-8").splitlines()
    path.write_text(f"{head},票据\n{opening},\n{cement},{receipt}\n", "utf-8")

    put(root, book(7, 9000, LINE, CEMENT))

    assert column(root, "finance/2026-07.csv", 11) == ["", "", receipt]


def test_a_household_put_into_a_list_leaves_the_others_their_numbers(root):
    put(root, persons("田某甲", "田某乙", "田某丙"))

    report = put(root, persons("田某丁", "田某甲", "田某丙"))

    assert counts(report) == (1, 1, 0)
    assert [row["编号"] for row in report.placed[0].rows()] == ["004", "001", "003"]


def three_months(root: Path, account: str = "银行") -> None:
    put(root, book(7, 3000, CEMENT, account=account))
    put(root, book(8, 1400, POWER, account=account))
    put(root, book(9, 1100, PAPER, account=account))


def test_the_later_months_follow_a_correction_with_their_register_lines(root):
    three_months(root)

    report = put(root, book(7, 3000, LINE, CEMENT))

    assert codes(report) == ["sheet-later-follows"]
    assert column(root, "finance/2026-08.csv", 9) == ["1280.00", "980.00"]
    assert column(root, "finance/2026-09.csv", 9) == ["980.00", "800.00"]
    assert held_back(root) == []
    assert (root / VILLAGE / "publications.csv").read_text("utf-8").splitlines()[-1] == (
        "财务收支,2026-09,2,更正,报账员,村务监督委员会,,,,,随2026年7月财务收支改动，结余和合计跟着改"
    )


def test_the_clerk_is_informed_what_would_follow_before_anything_is_written(root, tmp_path):
    three_months(root)
    (tmp_path / "账.csv").write_bytes(book(7, 3000, LINE, CEMENT))

    done = cunwu("import", tmp_path / "账.csv", "--root", root, "--format", "json", *())

    assert [table["period"] for table in json.loads(done.stdout)["following"]] == ["2026-08", "2026-09"]
    assert "期初 1,400.00 → 1,280.00" in done.stdout
    assert column(root, "finance/2026-08.csv", 9) == ["1400.00", "1100.00"]


def test_a_late_month_changes_the_months_after_it_only_on_request(root):
    put(root, book(8, 1400, POWER))

    refused = put(root, book(7, 3000, LINE, CEMENT), replaces=False)

    assert (codes(refused), refused.placed[0].state) == (["sheet-later-differs"], "held")
    put(root, book(7, 3000, LINE, CEMENT))
    assert column(root, "finance/2026-08.csv", 9) == ["1280.00", "980.00"]


def test_a_correction_that_would_overdraw_a_later_months_cash_is_held_back(root):
    three_months(root, "现金")

    report = put(root, book(7, 3000, CEMENT, (20, "付砂石款", "工程建设", -1000), account="现金"))

    assert (codes(report), report.placed[0].state, report.following) == (["sheet-later-wrong"], "held", [])
    assert held_back(root) == []


def test_a_new_month_that_opens_with_the_balance_before_the_correction_is_held_back(root):
    three_months(root)

    report = put(root, book(7, 3000, LINE, CEMENT), book(10, 920, PAPER))

    assert [table.state for table in report.placed] == ["held", "held"]
    assert held_back(root) == []


def with_summary(root: Path) -> None:
    three_months(root)
    rows = (
        "上期结余,银行,3000 上期结余,合计,3000 支出,工程建设,1600 支出,水电费,300 支出,办公费,180 "
        "支出,合计,2080 本期结余,银行,920 本期结余,合计,920"
    )
    lines = [f"{number},村集体,{row}.00," for number, row in enumerate(rows.split(), start=1)]
    path = root / VILLAGE / "finance_summary/2026Q3.csv"
    path.parent.mkdir(exist_ok=True)
    path.write_text("\n".join(["行次,主体,类别,项目,金额,说明", *lines, ""]), "utf-8")


def test_the_summary_gets_a_row_for_a_category_that_the_correction_brings(root):
    with_summary(root)

    put(root, book(7, 3000, (5, "付清运费", "环境卫生", -120), CEMENT))

    lines = (root / VILLAGE / "finance_summary/2026Q3.csv").read_text("utf-8").splitlines()
    assert lines[6:8] == ["9,村集体,支出,环境卫生,120.00,", "6,村集体,支出,合计,2200.00,"]
    assert held_back(root) == []


def test_a_summary_is_not_rewritten_from_a_ledger_that_it_never_agreed_with(root):
    with_summary(root)
    (root / VILLAGE / "finance/2026-09.csv").unlink()

    report = put(root, book(9, 1100, (15, "付电费", "水电费", -180)))

    assert (codes(report), report.following) == (["sheet-other-wrong"], [])


def test_a_county_whose_schema_has_too_few_digits_is_reported_once(root):
    schema = root / "schemas/subsidy.yaml"
    narrow = schema.read_text("utf-8").replace("{3,6}", "{3,3}")
    schema.unlink()
    schema.write_text(narrow, "utf-8")

    report = put(root, persons(*(f"田某{chr(0x4E00 + n)}" for n in range(1_050))))

    errors = [finding.finding.code for _file, finding in report.all_findings() if finding.finding.is_error]
    assert errors == ["sheet-too-many-rows"]


def test_a_folder_is_taken_and_its_namesakes_are_distinguished(root, tmp_path):
    for folder, content in (("甲", book(7, 3000, CEMENT)), ("乙", book(8, 1400, POWER))):
        (tmp_path / "旧账" / folder).mkdir(parents=True)
        (tmp_path / "旧账" / folder / "账.csv").write_bytes(content)
    (tmp_path / "旧账/~$账.xlsx").write_bytes(b"lock")
    (tmp_path / "旧账/发票.jpg").write_bytes(b"picture")

    done = cunwu("import", tmp_path / "旧账", "--root", root, "--format", "json")

    assert done.returncode == 0
    assert {table["file"] for table in json.loads(done.stdout)["tables"]} == {"甲/账.csv", "乙/账.csv"}
    assert "发票.jpg" in done.stderr


def test_a_folder_without_sheets_is_called_a_folder(root, tmp_path):
    (tmp_path / "空").mkdir()

    assert "是文件夹，里面没有表格" in cunwu("import", tmp_path / "空", "--root", root).stderr
