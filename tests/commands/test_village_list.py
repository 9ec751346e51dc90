"""A county's townships and villages come from its list, in the layouts that offices keep it in."""

from __future__ import annotations

import subprocess
from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest
from openpyxl import Workbook
from openpyxl.styles import Font

from generator.admin.county.init_answers import TownshipAnswer
from generator.admin.county.plan_villages import VillagePlan, listed_county, plan_villages
from generator.admin.county.village_list import ListError, read_village_list
from generator.core.values.village import Village
from tests.support.cli import cunwu

COUNTY = "999921000000"
WILLOW = Village("willow", "Willow Village", "999921100201", "village", "north", "north/willow")
HEADER = "乡镇,村名,区划代码\n"
PLAIN = f"{HEADER}清溪镇,青石村,999921100201\n清溪镇,桥头社区,999921100001\n白云乡,王村,999921200201\n"
THREE = [
    ("qingxi", "qingshi", "青石村", "999921100201", "village"),
    ("qingxi", "qiaotou", "桥头社区", "999921100001", "community"),
    ("baiyun", "wangcun", "王村", "999921200201", "village"),
]
LAYOUTS = {
    "plain": PLAIN,
    "no header": PLAIN.removeprefix(HEADER),
    "title, blanks below a township, totals": (
        "附件1,,,\n安和县行政村（社区）一览表,,,\n填报单位：民政局,,,\n序号,乡镇（街道）,村（社区）名称,统计用区划代码\n"
        "1,清溪镇,青石村,999921100201\n2,,桥头社区,999921100001\n,小计,2,\n"
        "3,白云乡,王  村,'999921200201\n合计,,3个,\n注：截至年底,,,\n"
    ),
    "the statisticians' tree": (
        "统计用区划代码,城乡分类代码,名称\n999921000000,,安和县\n999921100000,,清溪镇\n"
        "999921100201,220,青石村民委员会\n999921100001,121,桥头社区居民委员会\n"
        "999921200,,白云乡\n999921200201,220,王村村委会\n999921200598,220,林场虚拟生活区\n"
    ),
    "columns in English": (
        "code,name,kind,township_code,township,county_code,county,city\n"
        "999921100201,青石村委会,村委会,999921100,清溪镇,999921,安和县,县\n"
        "999921100001,桥头居委会,居委会,999921100,清溪镇,999921,安和县,县\n"
        "999921200201,王村村民委员会,村委会,999921200,白云乡,999921,安和县,县\n"
    ),
    "townships as headings": (
        "村名,代码\n一、清溪镇（2个）,\n青石村,999921100201\n桥头社区,999921100001\n二、白云乡,\n王村,999921200201\n"
    ),
}


def planned(path: Path) -> list[tuple[str, ...]]:
    villages = plan_villages(read_village_list(path), COUNTY).villages
    return [(v.township, v.slug, v.name, v.code, v.kind) for v in villages]


def listed(folder: Path, text: str, encoding: str = "utf-8") -> Path:
    path = folder / "名单.csv"
    path.write_text(text, encoding=encoding)
    return path


def git(root: Path, *words: str) -> str:
    return subprocess.run(["git", "-C", root, *words], check=True, capture_output=True, text=True).stdout


@pytest.mark.parametrize("layout", LAYOUTS)
@pytest.mark.parametrize("encoding", ["utf-8", "gb18030"])
def test_every_layout_gives_the_same_villages(tmp_path: Path, layout: str, encoding: str):
    assert planned(listed(tmp_path, LAYOUTS[layout], encoding)) == THREE


def test_a_workbook_may_merge_cells_and_hold_codes_as_numbers(tmp_path: Path):
    workbook = Workbook()
    sheet = workbook.worksheets[0]
    for row in (
        ["安和县村级区划代码表"],
        ["乡镇", None, "村（社区）"],
        ["名称", "代码", "名称", "代码"],
        ["清溪镇", 999921100, "青石村", 999921100201],
        [None, None, "桥头社区", 999921100001],
        ["白云乡", 999921200, "王村", 999921200201],
    ):
        sheet.append(row)
    for cells in ("A1:D1", "A2:B2", "C2:D2", "A4:A5", "B4:B5"):
        sheet.merge_cells(cells)
    workbook.save(tmp_path / "名单.xlsx")
    assert planned(tmp_path / "名单.xlsx") == THREE

    sheet["C6"].font = Font(strike=True)
    workbook.save(tmp_path / "名单.xlsx")
    with pytest.raises(ListError, match="第 6 行 C 列：这一行隐藏或划掉了"):
        planned(tmp_path / "名单.xlsx")


@pytest.mark.parametrize(
    ("official", "slug", "name", "kind"),
    [
        ("查干嘎查委会", "chagan", "查干嘎查", "village"),
        ("查干嘎查村委员会", "chagan", "查干嘎查", "village"),
        ("新民村民委会", "xinmin", "新民村", "village"),
        ("河湾村委会（安和开发区）", "hewan", "河湾村", "village"),
        ("桥东居民委员会社区", "qiaodong", "桥东社区", "community"),
        ("柳林一、二村", "liulinyi-er", "柳林一、二村", "village"),
        ("101厂社区居委会", "101chang", "101厂社区", "community"),
    ],
)
def test_an_official_name_becomes_the_one_that_villagers_use(tmp_path: Path, official, slug, name, kind):
    (village,) = planned(listed(tmp_path, f"{HEADER}清溪镇,{official},999921100201\n"))

    assert village == ("qingxi", slug, name, "999921100201", kind)


@pytest.mark.parametrize(
    ("typed", "name"),
    [
        ("Maple Creek Village", "Maple Creek Village"),
        (" Maple \u00a0Creek ", "Maple Creek"),
        ("St. Mary's Green", "St. Mary's Green"),
        ("Río Frío 2", "Río Frío 2"),
        ("North Vale Farm", "North Vale Farm"),
        ("王\u3000村", "王村"),
    ],
)
def test_a_name_is_kept_as_it_was_typed(tmp_path: Path, typed: str, name: str):
    path = listed(tmp_path, f"Township,Village name,Code\nNorth Vale,{typed},9999 2110 0201\n")

    plan = plan_villages(read_village_list(path), COUNTY)

    assert [village.name for village in plan.villages] == [name]
    assert [township.name for township in plan.townships] == ["North Vale"]


def plan_beside(stored: Village, tmp_path: Path, row: str) -> VillagePlan:
    """Return what a row adds to a county whose one township was stored without its space."""
    rows = read_village_list(listed(tmp_path, f"township,name,code\nNorth Vale,{row}\n"))
    return plan_villages(rows, COUNTY, [TownshipAnswer("NorthVale", "999921100000", "north")], [stored])


@pytest.mark.parametrize("name", ["Willow Village", "willow village", "WillowVillage"])
def test_a_second_current_village_of_one_name_is_refused(tmp_path: Path, name: str):
    with pytest.raises(ListError, match="已经有一个Willow Village"):
        plan_beside(WILLOW, tmp_path, f"{name},999921100202")


def test_the_name_of_a_dissolved_village_is_free(tmp_path: Path):
    dissolved = replace(WILLOW, valid_to=date(2026, 6, 30))

    assert len(plan_beside(dissolved, tmp_path, "Willow Village,999921100202").villages) == 1


def test_a_village_that_was_stored_without_its_spaces_is_not_added_again(tmp_path: Path):
    stored = replace(WILLOW, name="WillowVillage")

    assert plan_beside(stored, tmp_path, "Willow Village,999921100201") == VillagePlan()


def test_villages_that_sound_alike_are_distinguished_by_their_townships(tmp_path: Path):
    more = "白云乡,青石村,999921200202\n白云乡,青狮村,999921200203\n白云乡,白云村,999921200204\n"

    slugs = [village[1] for village in planned(listed(tmp_path, PLAIN + more))]

    assert slugs[0] == "qingxi-qingshi"
    assert slugs[3:] == ["baiyun-qingshi", "baiyun-qingshi-2", "baiyun-baiyun"]


def test_a_merged_township_keeps_villages_with_their_old_codes(tmp_path: Path):
    text = "乡镇,乡镇代码,村名,代码\n清溪镇,999921100,青石村,999921100201\n清溪镇,,王村,999921200201\n"

    plan = plan_villages(read_village_list(listed(tmp_path, text)), COUNTY)

    assert [(township.name, township.code) for township in plan.townships] == [("清溪镇", "999921100000")]
    assert len(plan.villages) == 2


@pytest.mark.parametrize(
    ("more", "expected"),
    [
        ("白云乡,李村,999921200201", "第 5 行 C 列：代码 999921200201 写了两次，第 4 行"),
        ("白云乡,王村,999921200202", "第 5 行 B 列：白云乡已经有一个王村"),
        (",,,李村,999921200202", "第 5 行 E 列：这一行的村名或代码不在"),
        ("清溪镇,,\n白云乡,李村,999921200202", "第 6 行 C 列：李村列在清溪镇下面"),
        ("合计,4个村,", "第 5 行 B 列：合计写的是 4 个，表里读到 3 个村"),
        ("白云乡,李村,", "第 5 行 C 列：请写 12 位"),
        ("白云乡,李村,99992120020", "第 5 行 C 列：请写 12 位"),
        ("白云乡,李村,9.99921E+11", "第 5 行 C 列：代码存成了"),
        ("白云乡,,999921200202", "第 5 行 B 列：请写村名"),
        ("白云乡,高\ue170村,999921200202", "第 5 行 B 列：请写村名"),
        ("白云乡,李村0001234567,999921200202", "第 5 行 B 列：请写村名"),
        ("白云乡,李村（已撤销）,999921200202", "第 5 行 B 列：写着撤销"),
        (",李村,999921300201", "第 5 行 A 列：看不出李村属于哪个乡镇"),
        ("白云乡,李村,999921300201", "第 5 行 C 列：白云乡的代码有 999921200000、999921300000"),
        ("白运乡,李村,999921200202", "第 5 行 A 列：白运乡和白云乡的代码都是"),
        ("河西镇,李村,999922100201", "第 5 行 C 列：河西镇的代码 999922100000 不是本县的"),
    ],
)
def test_a_doubtful_row_is_one_error_at_its_cell(tmp_path: Path, more: str, expected: str):
    with pytest.raises(ListError) as raised:
        planned(listed(tmp_path, f"{PLAIN}{more}\n"))

    (_opening, problem) = str(raised.value).splitlines()
    assert expected in problem


def test_two_lists_side_by_side_are_not_read_by_half(tmp_path: Path):
    text = "乡镇,村名,代码,乡镇,村名,代码\n清溪镇,青石村,999921100201,白云乡,王村,999921200201\n"

    with pytest.raises(ListError, match="请排成一栏"):
        planned(listed(tmp_path, text))


def test_a_list_tells_its_county_only_where_it_names_it(tmp_path: Path):
    tree = LAYOUTS["the statisticians' tree"]

    assert listed_county(read_village_list(listed(tmp_path, tree))) == (COUNTY, "安和县")
    assert listed_county(read_village_list(listed(tmp_path, PLAIN))) == (COUNTY, "")


def test_a_bad_list_leaves_no_county_behind(tmp_path: Path):
    path = listed(tmp_path, f"{PLAIN}白云乡,李村,999921200201\n")

    done = cunwu("init", tmp_path / "county", "--name", "安和县", "--villages", path)

    assert done.returncode == 2
    assert list(tmp_path.iterdir()) == [path]


@pytest.mark.slow
def test_villages_are_committed_as_they_are_made_and_a_list_adds_only_what_is_new(tmp_path: Path):
    root = tmp_path / "county"
    assert cunwu("init", root, "--name", "安和县", "--villages", listed(tmp_path, PLAIN)).returncode == 0
    assert "pypi" not in (root / "README.md").read_text(encoding="utf-8")
    (root / "notes.txt").write_text("还没写完", encoding="utf-8")
    git(root, "add", "notes.txt")
    longer = listed(tmp_path, f"{PLAIN}河西镇,青石村,999921300201\n")

    added = cunwu("new-village", "--villages", longer, "--root", root)
    again = cunwu("new-village", "--villages", longer, "--root", root)
    village_arguments = ("河西镇", "licun", "李村", "999921300202", "--first-month", "2026-09")
    cunwu("new-village", *village_arguments, "--commit", "--root", root)

    assert "新建了 1 个乡镇、1 个村" in added.stdout
    assert "不止一个青石村，网址名是 qingshi、hexi-qingshi" in added.stdout
    assert "新建了 0 个乡镇、0 个村" in again.stdout
    assert git(root, "ls-tree", "--name-only", "HEAD:content/hexi").split() == [
        "hexi-qingshi",
        "licun",
        "township.yaml",
    ]
    assert 'valid_from: "2026-09-01"' in git(root, "show", "HEAD:content/hexi/licun/village.yaml")
    assert git(root, "status", "--short") == "A  notes.txt\n"


def test_a_sheet_of_abolished_villages_is_refused(tmp_path: Path):
    workbook = Workbook()
    workbook.active.title = "已撤销的村"
    for row in PLAIN.splitlines():
        workbook.active.append(row.split(","))
    workbook.save(tmp_path / "名单.xlsx")

    with pytest.raises(ListError, match="请删去这张工作表"):
        planned(tmp_path / "名单.xlsx")


def test_a_number_of_households_is_kept_and_an_unreadable_one_is_noted(tmp_path: Path):
    rows = zip(PLAIN.splitlines(), ("户数", "412", "三百多", ""), strict=True)
    path = listed(tmp_path, "".join(f"{row},{count}\n" for row, count in rows))

    plan = plan_villages(read_village_list(path), COUNTY)

    assert [village.households for village in plan.villages] == [412, None, None]
    assert sum("看不出是多少户" in note for note in plan.notes) == 1
