"""cunwu import FOLDER: old files go in by village and month, and the report names what needs a person."""

from __future__ import annotations

import json
import re
import shutil
from pathlib import Path
from typing import Any

import pytest

from tests.support.cli import cunwu
from tests.support.copies import copy_whole
from tests.support.counties import verdict_on

pytestmark = pytest.mark.slow

VILLAGES = (
    "乡镇,村名,代码\n清溪镇,青石村,999921100201\n白云乡,青石村,999921200201\n白云乡,王村,999921200202\n"
)
WANG = "content/baiyun/wangcun"
ITEM = "村委会银行存款收支明细表"


def ledger(title: str, day: str, opening: int | None = None, paid: str = "100", footer: str = "") -> str:
    carried = f"{day},,上月结转,,,{opening}\n" if opening is not None else ""
    return (
        f"{title}{ITEM}\n日期,凭证号,摘要,收入,支出,余额\n{carried}{day},记-001,购办公用纸,,{paid},\n{footer}"
    )


def wang(year: int, month: int, opening: int | None = None, paid: str = "100", footer: str = "") -> str:
    return ledger(f"王村{year}年{month}月", f"{year}-{month:02d}-03", opening, paid, footer)


FILES = {
    # By name, October comes before September.
    "王村/2023/9月.csv": wang(2023, 9, 1000, footer="制表：报账员 审核：村务监督委员会\n"),
    "王村/2023/10月.csv": wang(2023, 10),
    "王村/2023/10月 - 副本.csv": wang(2023, 10).replace("\n", "\r\n"),
    "王村/2023/11月.csv": wang(2023, 11, paid="看不清"),
    "王村/2023/12月.csv": wang(2023, 12),
    "王村/2024/1月.csv": wang(2024, 1),
    "王村/2024/3月.csv": wang(2024, 3, 400),
    "王村/2026/9月.csv": wang(2026, 9, 900),
    "王村/别村.csv": ledger("河西村2022年3月", "2022-03-03", 500),
    "王村/~$9月.xlsx": "lock",
    "王村/发票.jpg": "picture",
    "清溪镇/青石村/2022年/3月.csv": ledger("", "3月3日", 700),
    "白云乡/青石村/2022年/3月.csv": ledger("", "3月3日", 700),
    "白云乡/青石村/2022年/4月.csv": ledger("", "4月3日", 600),
    "白云乡/青石村/2022年/4月（改）.csv": ledger("", "4月3日", 600, "120"),
}


def imported(place: Path, *words: str) -> Any:
    return cunwu("import", place / "旧账", "--root", place / "county", "--as-of", "2026-10-20", *words)


@pytest.fixture(scope="module")
def place(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a folder with a new county, its old files, and the reports of a trial and of their import."""
    place = tmp_path_factory.mktemp("old")
    for name, text in {
        "名单.csv": VILLAGES,
        **{f"旧账/{name}": text for name, text in FILES.items()},
    }.items():
        (place / name).parent.mkdir(parents=True, exist_ok=True)
        (place / name).write_bytes(text.encode())
    listed = ("--villages", place / "名单.csv", "--start", "2026-08-01")
    assert cunwu("init", place / "county", "--name", "安和县", *listed).returncode == 0
    settings = place / "county/site_config/county.yaml"
    settings.write_bytes(settings.read_bytes().replace(b"register: optional", b"register: required"))
    imported(place, "--dry-run", "--format", "json", "--output", str(place / "trial.json"))
    assert not list(place.glob("county/content/*/*/finance"))
    assert imported(place, "--output", str(place / "report.txt")).returncode == 1
    return place


def months(place: Path, village: str) -> list[str]:
    return sorted(path.stem for path in (place / "county" / village / "finance").iterdir())


def section(place: Path, title: str) -> str:
    return (place / "report.txt").read_text(encoding="utf-8").partition(f"【{title}")[2].partition("\n\n")[0]


def closing(place: Path, month: str) -> Any:
    ledgers = verdict_on(place / "county").checked_villages["wangcun"].package.of_item("finance")
    return next(ledger.table.column("结余")[-1] for ledger in ledgers if ledger.stem == month)


def test_a_balance_is_carried_forward_in_the_order_of_months(place: Path):
    assert closing(place, "2023-10") == 800


def test_no_balance_is_carried_from_a_month_that_is_held_back(place: Path):
    assert months(place, WANG) == ["2023-09", "2023-10", "2024-03", "2026-09"]
    assert "王村/2023/11月.csv" in section(place, "要改的")
    assert "2023-12～2024-01" in section(place, "等前面的账")


def test_folders_tell_the_village_and_the_year_that_a_sheet_leaves_out(place: Path):
    assert months(place, "content/qingxi/qingxi-qingshi") == ["2022-03"]
    assert months(place, "content/baiyun/baiyun-qingshi") == ["2022-03"]


def test_a_sheet_of_an_unknown_village_does_not_become_its_folder_s(place: Path):
    assert "没有叫「河西村」的村" in section(place, "要改的")


def test_a_copy_is_passed_over_and_two_versions_are_a_question(place: Path):
    trial = json.loads((place / "trial.json").read_text(encoding="utf-8"))

    assert trial["copies"] == [{"file": "王村/2023/10月 - 副本.csv", "of": "王村/2023/10月.csv"}]
    assert trial["unread"] == ["王村/发票.jpg"]
    assert "2022年4月有两张表" in section(place, "要改的")


def test_the_register_says_no_more_than_the_sheets(place: Path):
    assert (place / "county" / WANG / "publications.csv").read_text(encoding="utf-8").splitlines()[1:] == [
        "财务收支,2023-09,1,公开,报账员,村务监督委员会,,,,,",
        "财务收支,2023-10,1,公开,原表未注明,原表未注明,,,,,",
        "财务收支,2024-03,1,公开,原表未注明,原表未注明,,,,,",
    ]
    assert "财务收支,2026-09" in section(place, "要补的公开登记")


def test_missing_months_are_named(place: Path):
    assert "2024-02、2024-04～2026-08" in section(place, "中间缺的账")


def test_a_second_run_takes_what_was_fixed_and_nothing_twice(place: Path, tmp_path: Path):
    again = copy_whole(place, tmp_path / "again")
    (again / "旧账/王村/2023/11月.csv").write_text(wang(2023, 11), encoding="utf-8")

    done = imported(again)

    assert "写 3 份，没有变化 6 份" in done.stdout
    assert "[2/4] 王村" in done.stderr
    assert closing(again, "2024-01") == 500
    assert len((again / "county" / WANG / "publications.csv").read_text(encoding="utf-8").splitlines()) == 7


def test_the_page_of_an_unsigned_sheet_claims_no_review(place: Path, tmp_path: Path):
    county = copy_whole(place, tmp_path / "built") / "county"
    shutil.rmtree(county / "content/qingxi")

    cunwu("build", "--root", county, "--as-of", "2026-10-20", "--workers", "1")

    page = (county / "site/wangcun/finance/2023-10/index.html").read_text(encoding="utf-8")
    assert "原表没有写谁审核" in page


@pytest.mark.parametrize(
    ("name", "title"),
    [
        ("白云乡/石板王村/2025/3月.csv", ""),
        ("清溪镇/王村/2025/3月.csv", ""),
        ("杂/3月.csv", "清溪镇王村2025年3月"),
        ("王村/2025/作废/3月.csv", ""),
        ("王村/2025/上年12月.csv", ""),
        ("王村/2025/老年协会/3月.csv", ""),
        ("王村/2025/3月.csv", "老年协会"),
    ],
)
def test_a_ledger_of_a_namesake_or_a_void_one_is_not_taken(
    place: Path, tmp_path: Path, name: str, title: str
):
    shutil.copytree(place, tmp_path, ignore=shutil.ignore_patterns("旧账"), dirs_exist_ok=True)
    for file, text in {
        name: ledger(title, "12月3日" if "12" in name else "3月3日", 700),
        "王村/2022/3月.csv": wang(2022, 3, 700),
    }.items():
        (tmp_path / "旧账" / file).parent.mkdir(parents=True)
        (tmp_path / "旧账" / file).write_text(text, "utf-8")

    done = imported(tmp_path)

    assert set(months(tmp_path, WANG)) - set(months(place, WANG)) == {"2022-03"}, done.stdout + done.stderr
    assert name.rpartition("/")[0] in done.stdout


def test_the_folders_below_a_village_tell_its_subsidies_apart(place: Path, tmp_path: Path):
    shutil.copytree(place, tmp_path, ignore=shutil.ignore_patterns("旧账"), dirs_exist_ok=True)
    persons = {"高龄津贴/三季度": "冉某戊", "耕地补贴/三季度": "牟某壬", "临时救助停发/三季度": "向某丙"}
    for name, person in persons.items():
        file = tmp_path / f"旧账/王村/2026/{name}.csv"
        file.parent.mkdir(parents=True)
        file.write_text(f"2026年第三季度补贴发放名单\n序号,姓名,组别,金额\n1,{person},一组,300\n", "utf-8")

    done = imported(tmp_path)

    lists = [path.read_text("utf-8") for path in tmp_path.glob("county-private/**/subsidy/*.csv")]
    assert [text.count("某") for text in lists if "冉某戊" in text] == [1], done.stdout
    assert "向某丙" not in "".join(lists)
    assert "sheet-other-list" in done.stdout


# The path, the title, the day of the entry, and where the ledger is filed or why it is not.
PATHS = [
    ("白云乡/王村/2001/财务/已公开/3月.csv", "", "3月3日", "2001-03"),
    ("01王村/2002年度/银行存款/三月份收支明细(1).csv", "", "3月3日", "2002-03"),
    ("老张交来/2001-2020/王村2003年财务公开/200303.csv", "", "3月3日", "2003-03"),
    ("王村/2004/老张交来/3月.csv", "王村", "3月3日", "2004-03"),
    ("王村/2005/3月（第2稿）.csv", "王村", "2005-03-03", "2005-03"),
    ("王村/06年/1-3月/03.csv", "", "3月3日", "2006-03"),
    ("王村/2007/12月（2008年重打）.csv", "", "12月3日", "sheet-path-conflict"),
    ("王村/12月（2009年重打）.csv", "", "12月3日", "sheet-path-conflict"),
    ("王村/2010/3月.csv", "", "2011-03-03", "sheet-path-conflict"),
    ("王村/2012/4月/3月.csv", "2012年3月", "3月3日", "sheet-path-conflict"),
    ("王村/2013/河口村/3月.csv", "", "3月3日", "sheet-path-conflict"),
    ("王村/2014/河口/3月.csv", "", "3月3日", "sheet-path-conflict"),
    ("河东镇/王村/2015/3月.csv", "", "3月3日", "sheet-path-conflict"),
    ("石板王村/2016/3月.csv", "石板王村", "3月3日", "sheet-path-conflict"),
    ("白云乡/青石村/王村/2017/3月.csv", "", "3月3日", "sheet-path-conflict"),
    ("王村/2018/12月.csv", "上年12月", "12月3日", "sheet-path-conflict"),
    ("王村/2019/承包租赁合同/3月.csv", "王村", "3月3日", "sheet-path-conflict"),
    ("2020/王村3月.csv", "河西村", "3月3日", "title-village"),
    ("杂/3月.csv", "", "3月3日", "sheet-village-absent"),
]


def test_a_sheet_is_filed_only_where_all_evidence_agrees_and_every_file_is_counted(
    place: Path, tmp_path: Path
):
    shutil.copytree(place, tmp_path, ignore=shutil.ignore_patterns("旧账", "finance"), dirs_exist_ok=True)
    files = {name: ledger(title, day, 700 + number) for number, (name, title, day, _) in enumerate(PATHS)}
    files |= {"王村/2001/3月 - 副本.csv": files[PATHS[0][0]], "空.csv": "", "发票.jpg": "picture"}
    for name, text in files.items():
        (tmp_path / "旧账" / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / "旧账" / name).write_text(text, "utf-8")

    report = json.loads(imported(tmp_path, "--dry-run", "--format", "json").stdout)
    *_rest, counted, totals = imported(tmp_path, "--dry-run").stdout.splitlines()

    standing = {copy["file"]: copy["of"] for copy in report["copies"]}
    fates = {(table["file"], table["period"]) for table in report["tables"] if table["state"] == "new"}
    errors = {(finding["file"], finding["code"]) for finding in report["findings"]}
    assert [row for row in PATHS if (standing.get(row[0], row[0]), row[3]) not in fates | errors] == []
    assert len(fates) == 6
    assert list(map(int, re.findall("[0-9]+", counted))) == [len(files), 6, 0, len(files) - 8, 1, 1]
    assert f"没有收 {len(files) - 8} 份" in totals
