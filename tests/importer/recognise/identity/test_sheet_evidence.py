"""cunwu import: a sheet is filed only where every text around its entries agrees."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import openpyxl
import pytest

from tests.support.cli import cunwu
from tests.support.copies import copy_whole

pytestmark = pytest.mark.slow

VILLAGES = (
    "乡镇,村名,代码\n清溪镇,青石村,999901201001\n清溪镇,竹园村,999901201002\n白云乡,王村,999901202001\n"
)
VILLAGE, PERIOD, SCHEME = "sheet-village-conflict", "sheet-period-conflict", "sheet-scheme-conflict"
SEVERAL = "sheet-period-several"
Sheet = tuple[str, list[list[Any]]]


def book(*below: str, title: str = "", tab: str = "Sheet1", above: str = "", month: int = 3) -> Sheet:
    heading = ["日期", "摘要", "收入", "支出", "余额"]
    entries = [[f"{month}月1日", "上月结转", None, None, 1000], [f"{month}月3日", "付电费", None, 100, 900]]
    return tab, [[f"{title}村委会银行存款日记账"], [above or None], heading, *entries, [], list(below)]


def paid(title: str = "高龄津贴发放名单", *below: str, tab: str = "Sheet1", above: str = "") -> Sheet:
    rows = [["序号", "姓名", "组", "金额"], [1, "冉某戊", "一组", 300], ["合计", None, None, 300]]
    return tab, [[title], [above or None], *rows, list(below)]


MARCH, THIRD = "3月", "高龄津贴/第三季度"
# The path below 青石村/YEAR, the sheet, and the end of its period, or the error and what that quotes.
CASES: list[tuple[str, Sheet, str]] = [
    (MARCH, book(tab="竹园"), f"{VILLAGE} 「竹园」"),
    (MARCH, book(tab="竹园3月"), VILLAGE),
    (MARCH, book(tab="竹园", title="青石村"), VILLAGE),
    (MARCH, book(tab="河西村", title="青石村"), VILLAGE),
    (MARCH, book(title="竹园"), "title-village"),
    (MARCH, book(title="青石村、竹园村"), "sheet-path-conflict"),
    (MARCH, book(above="单位：竹园"), VILLAGE),
    (MARCH, book("填报单位：竹园村村民委员会"), f"{VILLAGE} 「竹园村」"),
    (MARCH, book("竹园村村民委员会（盖章）", title="青石村"), VILLAGE),
    (MARCH, book("制表：报账员  填报单位：竹园"), VILLAGE),
    (MARCH, book("制表：竹园村报账员"), VILLAGE),
    (MARCH, book("河西村村民委员会（盖章）"), f"{VILLAGE} 「河西村」"),
    (MARCH, book("大青石村村民委员会"), VILLAGE),
    (MARCH, book("审核：白云乡农经站"), f"{VILLAGE} 「白云乡」"),
    (MARCH, book("注：本表为竹园村的账", title="青石村"), VILLAGE),
    (MARCH, book("填报单位：青石村老年协会"), "sheet-other-body"),
    (MARCH, book(above="单位：老年协会"), "sheet-other-body"),
    (MARCH, book("核算单位：青石村第三村民小组"), "sheet-other-body"),
    (MARCH, book("所属期：YEAR年4月"), PERIOD),
    (MARCH, book("会计期间：1999年3月"), PERIOD),
    (MARCH, book(title="4-6月"), PERIOD),
    (MARCH, book(title="（草稿）"), "sheet-not-final"),
    (MARCH, book("注：此表作废"), "sheet-not-final"),
    (MARCH, book(tab="草稿"), "sheet-not-final"),
    ("3月（万元）", book(above="单位：元"), "sheet-units-differ"),
    ("万元/3月", book(above="单位：元"), "sheet-units-differ"),
    (MARCH, book("单位：元", tab="万元"), "sheet-units-differ"),
    ("竹园3月", book(title="青石村"), VILLAGE),
    ("1-6月", book(month=8), PERIOD),
    (THIRD, paid(tab="竹园"), VILLAGE),
    (THIRD, paid(tab="竹园高龄津贴"), VILLAGE),
    (THIRD, paid("残疾人两项补贴发放名单"), f"{SCHEME} 「残疾人两项补贴」"),
    (THIRD, paid("养老金发放名单"), SCHEME),
    (THIRD, paid("护林员工资发放名单"), SCHEME),
    (THIRD, paid("高龄津贴和残疾人补贴发放名单"), SCHEME),
    (THIRD, paid(tab="残疾人补贴"), SCHEME),
    (THIRD, paid(tab="低保"), SCHEME),
    (THIRD, paid("补贴发放名单", above="补贴项目：农机购置补贴"), "sheet-path-conflict"),
    ("高龄津贴/第三季度残疾人补贴", paid("青石村补贴发放名单"), SCHEME),
    (THIRD, paid("YEAR年7-12月高龄津贴发放名单"), PERIOD),
    (THIRD, paid("YEAR年5-9月高龄津贴发放名单"), f"{PERIOD} 年5-9月」"),
    (THIRD, paid("7-12月高龄津贴发放名单"), f"{PERIOD} 「7-12月」"),
    (THIRD, paid("YEAR年7-8月高龄津贴发放名单"), PERIOD),
    (THIRD, paid("YEAR年全年高龄津贴发放名单"), PERIOD),
    (THIRD, paid("YEAR年第三、四季度高龄津贴发放名单"), f"{SEVERAL} 第三、四季度」"),
    (THIRD, paid(above="所属期：YEAR年10-12月"), f"{PERIOD} 年10-12月」"),
    (THIRD, paid("高龄津贴发放名单", "所属期：YEAR年10-12月"), f"{PERIOD} 年10-12月」"),
    (THIRD, paid(tab="7-12月"), PERIOD),
    ("高龄津贴/第三季度/7-12月", paid(), PERIOD),
    (MARCH, book("青石村村民委员会（盖章）", tab="青石"), "-03"),
    (MARCH, book("制表：竹园", "审核：清溪镇农经站", "YEAR年4月5日"), "-03"),
    (MARCH, book("注：电费与竹园村分摊", title="青石村"), "-03"),
    (MARCH, book("如有疑问请到村委会查询", above="单位：元"), "-03"),
    ("3月（万元）", book(), "-03"),
    ("1-6月", book(), "-03"),
    ("财务收支", book(), "-03"),
    (THIRD, paid("示范县清溪镇青石村高龄补贴发放花名册", "公示期：10月8日至10月15日"), "Q3"),
    (THIRD, paid("YEAR年7-9月高龄津贴发放名单", tab="竹园组"), "Q3"),
    (THIRD, paid("YEAR年高龄津贴发放名单"), "Q3"),
    ("下半年/惠农补贴", paid("青石村YEAR年第三季度高龄津贴发放名单"), "Q3"),
    ("高龄津贴/1-6月", paid(), "sheet-period-absent"),
]
FIRST_YEAR = 1960


def save(path: Path, sheet: Sheet, year: int) -> None:
    workbook = openpyxl.Workbook()
    workbook.worksheets[0].title = sheet[0]
    for row in sheet[1]:
        workbook.worksheets[0].append(
            [c.replace("YEAR", str(year)) if isinstance(c, str) else c for c in row]
        )
    path.parent.mkdir(parents=True, exist_ok=True)
    workbook.save(path)


def tried(source: Path, county: Path, *words: str) -> Any:
    options = ("--root", county, "--as-of", "2026-10-20", "--dry-run", "--format", "json")
    return json.loads(cunwu("import", source, *options, *words).stdout)


@pytest.fixture(scope="module")
def county(tmp_path_factory: pytest.TempPathFactory) -> Path:
    place = tmp_path_factory.mktemp("evidence")
    (place / "名单.csv").write_text(VILLAGES, "utf-8")
    assert (
        cunwu("init", place / "county", "--name", "示范县", "--villages", place / "名单.csv").returncode == 0
    )
    return place / "county"


def test_a_sheet_in_a_folder_is_filed_only_where_all_its_texts_agree(county: Path, tmp_path: Path):
    for year, (name, sheet, _fate) in enumerate(CASES, FIRST_YEAR):
        save(tmp_path / f"青石村/{year}/{name}.xlsx", sheet, year)

    report = tried(tmp_path, county)

    wrong = []
    for year, (name, sheet, fate) in enumerate(CASES, FIRST_YEAR):
        file, (code, _space, words) = f"青石村/{year}/{name}.xlsx", fate.partition(" ")
        filed = [
            table["period"] for table in report["tables"] if (table["file"], table["state"]) == (file, "new")
        ]
        messages = [(f["code"], f["message"]) for f in report["findings"] if f["file"] == file]
        is_held = not filed and any(
            finding_code == code and words in message for finding_code, message in messages
        )
        if not is_held and filed != [f"{year}{fate}"]:
            wrong.append(f"{file} {sheet[0]} {sheet[1][0]} {fate}: {filed} {messages}")
    assert not wrong, "\n".join(wrong)


@pytest.mark.parametrize(
    ("sheet", "options", "code"),
    [
        (book(tab="竹园"), "--period 2023-03", VILLAGE),
        (paid("2023年7-8月残疾人两项补贴发放名单"), "--period 2023Q3 --slug canji", ""),
        (paid("2023年7-9月残疾人两项补贴发放名单"), "--period 2023Q3 --slug canji", ""),
    ],
)
def test_an_option_does_not_overrule_the_sheet(
    county: Path, tmp_path: Path, sheet: Sheet, options: str, code: str
):
    save(tmp_path / "表.xlsx", sheet, 2023)

    report = tried(tmp_path / "表.xlsx", county, "--village", "青石村", *options.split())

    assert any(table["state"] == "new" for table in report["tables"]) == (not code)
    assert not code or code in {finding["code"] for finding in report["findings"]}


WORDS, DIFFER = "sheet-words-unknown", "sheet-twice"
LIST, FILE = "青石村YEAR年第一季度高龄津贴发放名单", "青石村/YEAR/高龄津贴/第一季度"


def listed(title: str = LIST, name: str = "冉某戊", group: str = "一组", **more: str) -> Sheet:
    rows = [["序号", "姓名", "组", "金额", *more], [1, name, group, 300, *more.values()]]
    return "Sheet1", [[title], *rows, ["合计", None, None, 300]]


def titled(words: str) -> Sheet:
    return listed(LIST.replace("发放", words))


def assets(title: str, **more: str) -> Sheet:
    heading = ["编号", "名称", "数量", "计量单位", "购建年", "原值", "累计折旧", "净值", "使用状况", *more]
    row = [1, "水泵", 1, "台", 1950, 900, 100, 800, "自用", *more.values()]
    return "Sheet1", [[title], [*heading, "主体"], [*row, "村集体"]]


OTHER, ASSETS = listed(name="冉某己"), "青石村/YEAR/资产"
# The files by their paths, and the error with what it quotes; "" if they make one table.
WORDINGS: list[tuple[dict[str, Sheet], str]] = [
    ({FILE: titled("审核不通过")}, "sheet-other-list 不通过"),
    ({FILE: listed("高龄津贴发放名单", group="竹园一组")}, "sheet-village-conflict 竹园村"),
    ({FILE: listed("高龄津贴发放名单", group="青石一组")}, ""),
    ({FILE: titled("申请")}, "sheet-other-list 「申请名单」"),
    ({FILE: titled("死亡人员")}, f"{WORDS} 「死亡」"),
    ({FILE: listed("青石村YEAR年截至第一季度累计高龄津贴发放名单")}, f"{WORDS} 「截至、累计」"),
    ({FILE: titled("拟发放")}, "sheet-other-list 拟发放"),
    ({FILE: titled("新增人员")}, f"{WORDS} 「新增」"),
    ({FILE: titled("待审核")}, "sheet-other-list 待审核"),
    ({FILE: titled("未公示")}, f"{WORDS} 「未」"),
    ({FILE: listed(f"{LIST}（第二批）")}, ""),
    ({FILE: listed(f"{LIST}，暂缓")}, f"{WORDS} 暂缓"),
    ({FILE: paid(LIST, above="状态：待批")}, "sheet-not-final 待批"),
    ({FILE: paid(LIST, above="（摸底）")}, "sheet-other-list 摸底"),
    ({FILE: paid(LIST, tab="迁出")}, f"{WORDS} 迁出"),
    ({f"{FILE}old": listed()}, f"{WORDS} old"),
    ({"青石村/YEAR/测算/第一季度": listed()}, "sheet-other-list 测算"),
    ({f"申报/{FILE}": listed()}, f"{WORDS} 申报"),
    ({FILE: listed(), f"{FILE}（更正）": OTHER}, f"{DIFFER} 「更正」"),
    ({FILE: listed(), f"{FILE}最终版": OTHER}, f"{DIFFER} 「最终版」"),
    ({FILE: listed(), f"{FILE}(2)": OTHER}, f"{DIFFER} 「(2)」"),
    ({FILE: listed(), "青石村/YEAR/高龄津贴/备份/第一季度": OTHER}, f"{DIFFER} 「备份」"),
    ({FILE: listed(), f"{FILE}续": ("去年", OTHER[1])}, f"{DIFFER} 「去年」"),
    ({FILE: listed(所在村="竹园村")}, "sheet-column-matters 别的村"),
    ({FILE: listed(家庭住址="清溪镇竹园村三组")}, "sheet-column-matters 别的村"),
    ({FILE: listed(所属单位="竹园")}, "sheet-column-matters 别的村"),
    ({FILE: listed(所属期="YEAR年第二季度")}, f"{PERIOD} 第二季度"),
    ({FILE: listed(所属期="1-6月")}, f"{PERIOD} 1-6月"),
    ({FILE: listed(年度="1950")}, f"{PERIOD} 1950"),
    ({f"河口乡/{FILE}": listed()}, f"{WORDS} 河口乡"),
    ({"河口乡/青石村/YEAR/3月": book(title="青石村")}, f"{WORDS} 河口乡"),
    ({"青石村/YEAR/3月": book(title="邻水县青石村")}, f"{WORDS} 邻水县"),
    ({"青石村/YEAR/3月": book(tab="去年")}, f"{WORDS} 去年"),
    ({ASSETS: assets("青石村YEAR年拟报废固定资产登记表")}, f"{WORDS} 拟报废"),
    ({ASSETS: assets("青石村YEAR年固定资产登记表", 所在村="竹园村")}, "sheet-column-matters 别的村"),
    ({ASSETS: assets("青石村YEAR年度集体固定资产登记表")}, ""),
    ({"清溪镇/青石村/YEAR/3月": book(title="示范县清溪镇青石村")}, ""),
    ({FILE: listed(f"示范县清溪镇{LIST}公示表", 所在村="青石村", 所属期="YEAR年1-3月")}, ""),
    ({FILE: paid(LIST, above="填报单位：青石村村民委员会（盖章）  制表人：冉某庚  单位：元")}, ""),
    ({f"{FILE}一组": listed(), f"{FILE}二组": listed(name="冉某己", group="二组")}, ""),
    ({FILE: listed(), f"{FILE}第2页": listed(f"{LIST}（续）", "冉某己")}, ""),
]


def test_a_sheet_in_a_folder_is_held_for_any_word_that_is_not_understood(county: Path, tmp_path: Path):
    for year, (files, _fate) in enumerate(WORDINGS, FIRST_YEAR):
        for name, sheet in files.items():
            save(tmp_path / f"{name.replace('YEAR', str(year))}.xlsx", sheet, year)

    report = tried(tmp_path, county)

    wrong = []
    for year, (files, fate) in enumerate(WORDINGS, FIRST_YEAR):
        code, _space, words = fate.partition(" ")
        filed = [t for t in report["tables"] if f"/{year}/" in t["file"] and t["state"] == "new"]
        messages = [(f["code"], f["message"]) for f in report["findings"] if f"/{year}/" in f["file"]]
        is_held = not filed and any(
            finding_code == code and words in message for finding_code, message in messages
        )
        if not (is_held if fate else len(filed) == 1):
            wrong.append(f"{list(files)} {fate}: {len(filed)} {messages}")
    assert not wrong, "\n".join(wrong)


def test_a_wording_leaves_a_list_unproved_until_it_is_confirmed_once(county: Path, tmp_path: Path):
    copy_whole(county.parent, tmp_path / "copy")
    root, folder = tmp_path / "copy/county", tmp_path / "旧账"
    for year in (2021, 2022):
        save(folder / f"青石村/{year}/高龄津贴.xlsx", titled("提标"), year)
    save(tmp_path / "高龄津贴.xlsx", titled("提标"), 2023)

    before = tried(tmp_path / "高龄津贴.xlsx", root)
    answered = cunwu("import", folder, "--root", root, "--as-of", "2026-10-20", "--map", "标题:提标=照收")
    after = tried(tmp_path / "高龄津贴.xlsx", root)

    assert [(table["state"], table["proved"]) for table in before["tables"]] == [("new", False)]
    assert any(f["code"] == "sheet-words-unread" and "「提标」" in f["message"] for f in before["findings"])
    assert "写 2 份" in answered.stdout
    assert [table["proved"] for table in after["tables"]] == [True]


def test_a_subsidy_that_the_county_does_not_know_is_named_in_a_reminder(county: Path, tmp_path: Path):
    save(tmp_path / "表.xlsx", listed("青石村YEAR年第一季度补贴发放名单", 补贴项目="透析补助"), 2023)

    findings = tried(tmp_path / "表.xlsx", county)["findings"]

    assert ["透析补助" in f["message"] for f in findings if f["code"] == "sheet-scheme-withheld"] == [True]
