"""A list or column of people is known by its values, in any file and in both languages."""

from __future__ import annotations

import io
import zipfile

import pytest

from tests.support.admission import VILLAGE, kinds, objections

LEDGER = f"{VILLAGE}/finance/2026-10.csv"
TALLY = f"{VILLAGE}/election/2026-09-20"


def ledger(heading: str, *cells: str) -> str:
    rows = (f"2026-10-20,Day labour,300,{cell}\n" for cell in cells)
    return f"date,description,expense,{heading}\n" + "".join(rows)


@pytest.mark.parametrize(
    ("heading", "cells"),
    [
        ("Who", ["Edith Crowther"]),
        ("Worker", ["Mrs Pym"]),
        ("Tenant", ['"Crowther, Edith"']),
        ("For", ["EDITH CROWTHER"]),
        ("For", ["Li Na and Wang Gang"]),
        ("Household head", ["Harold Pym (Group 2)"]),
        ("Collected by", ["Ann Lee"]),
        ("", ["杨秀芝"]),
        ("给", ["李建国家"]),
        ("給", ["陳大文"]),
        ("所在", ["马家沟", "杨秀芝"]),
        ("对象", ["示范建材公司", "示范水泥厂", "杨秀芝"]),
    ],
)
def test_an_unshown_column_of_people_is_refused(heading: str, cells: list[str]):
    refused = objections(LEDGER, ledger(heading, *cells))

    assert [objection[:3] for objection in refused] == [("party-column", len(cells) + 1, heading)]


@pytest.mark.parametrize(
    ("heading", "cells"),
    [
        ("Handler", ["Edith Crowther"]),
        ("Approved by", ["Ann Lee"]),
        ("Witness", ["Ann Lee"]),
        ("证明人", ["杨秀芝"]),
        ("包村干部", ["杨秀芝"]),
        ("Remarks", ["Ann Lee"]),
        ("Shop", ["Green Valley Hardware", "Baker Street"]),
        ("Supplier", ["Baker & Sons Hardware", "China Telecom", "Green Hill Quarry"]),
        ("收款单位", ["宏达建材经营部", "中国电信", "金鑫广告", "供电所"]),
        ("地点", ["金山"]),
        ("所在", ["马家沟", "高桥", "金山", "李庄"]),
    ],
)
def test_officers_places_and_shown_columns_pass(heading: str, cells: list[str]):
    assert kinds(LEDGER, ledger(heading, *cells)) == []


@pytest.mark.parametrize(("column", "expected"), [("description", []), ('""', ["party-column"])])
def test_a_saved_mapping_decides_whether_a_column_is_shown(column: str, expected: list[str]):
    files = {f"{VILLAGE}/mappings.yaml": f"finance:\n  - columns: {{Whom: {column}}}\n"}

    assert kinds(LEDGER, "date,Whom,expense\n2026-10-20,Ann Lee,300\n", files) == expected


@pytest.mark.parametrize(
    "payee", ["Zhang", "Okonkwo Adaeze", "阿依", "古丽努尔", "张三家属", "建材店（张大山）"]
)
def test_any_payee_that_is_not_a_firm_is_refused(payee: str):
    assert kinds(LEDGER, ledger("Payee", "China Telecom", payee)) == ["party-column"]


@pytest.mark.parametrize(
    ("descriptions", "expected"),
    [
        (["甘启明", "童水生", "骆春花", "涂小毛", "饶细妹", "以上为务工工资"], ["person-list"]),
        (["Edith Crowther", "Harold Pym", "Ann Lee"], ["person-list"]),
        (["Ann Lee", "Canal repair", "Water Rates", "Office Paper"], []),
        (["文具费", "周转金", "石料款", "路灯费", "张大山"], []),
    ],
)
def test_a_ledger_whose_entries_are_mostly_bare_names_is_a_list(descriptions: list[str], expected: list[str]):
    rows = "".join(f"2026-10-08,{description},450\n" for description in descriptions)

    assert kinds(LEDGER, f"date,description,expense\n{rows}") == expected


@pytest.mark.parametrize(
    ("heading", "expected"), [("负责人", []), ("Handler", []), ("签字", ["unread-file"])]
)
def test_totals_may_name_their_officers(heading: str, expected: list[str]):
    totals = f"补贴项目,户数,金额,{heading}\n稻谷补贴,6,9000,黎小燕\n高龄津贴,3,900,高建华\n"

    assert kinds(f"{VILLAGE}/subsidy/2026Q3.csv", totals) == expected


def test_an_entry_or_a_signature_without_a_supplier_is_not_taken_for_one():
    entries = "- {supplier: China Telecom, expense: 30}\n- {description: Rent, expense: 8}\n"

    assert kinds(LEDGER.replace(".csv", ".yaml"), entries) == []
    assert kinds(LEDGER, ledger("收款单位", "中国电信") + ",,制表,张大山\n") == []


def test_a_list_below_a_ledger_is_refused_and_its_signatures_are_not():
    signed = ledger("note", "") + "制表,张大山,审核,李秀英\n"

    assert kinds(LEDGER, signed) == []
    assert kinds(LEDGER, signed + "谁,多少\n王建国,300\n刘小军,200\n") == ["party-column"]


@pytest.mark.parametrize(
    ("heading", "account", "is_refused"),
    [
        ("类别", "内部往来-何秀英", True),
        ("类别", "内部往来-John Smith", True),
        ("科目", "押金-张三", True),
        ("明细科目", "何秀英", True),
        ("类别", "管理费用-卫生费", False),
        ("科目", "应付款-杨家湾", False),
    ],
)
def test_a_name_that_would_be_cut_from_an_account_is_refused(heading: str, account: str, is_refused: bool):
    assert bool(kinds(LEDGER, ledger(heading, account))) == is_refused


@pytest.mark.parametrize(
    ("suffix", "text", "is_refused"),
    [
        (".csv", "name,votes\nZhou Jia,300\nWu Yi,200\n", False),
        (".csv", "name,East station,West station\nZhou Jia,300,2\nWu Yi,200,3\n", False),
        (".csv", "station,Zhou Jia,Wu Yi,Ann Lee\nEast,300,2,1\n", False),
        (".yaml", "date: 2026-09-20\nwinners: {Member: [Wu Yi, Ann Lee, Tom Brown]}\n", False),
        (".yaml", "date: 2026-09-20\nscrutineers: [Wu Yi, Ann Lee, Tom Brown]\n", False),
        (".yaml", "date: 2026-09-20\nabsent: [Wu Yi, Ann Lee, Tom Brown]\n", True),
        (".csv", "post,name,votes,spouse\nChair,Zhou Jia,300,Ann Lee\n", True),
        (".csv", "name,group,amount\nEdith Crowther,Group 1,500\nHarold Pym,Group 2,350\n", True),
        (".csv", "姓名,组别,年龄\n张大山,一组,56\n李秀英,二组,61\n", True),
    ],
)
def test_a_tally_may_name_its_candidates_and_nobody_else(suffix: str, text: str, is_refused: bool):
    assert bool(kinds(TALLY + suffix, text)) == is_refused


@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("README.md", "To pay:\n- Edith Crowther, 500\n- Harold Pym, 350\n"),
        ("notes.txt", "一组张大山500元\n二组李秀英300元\n"),
        ("notes.txt", "张大山、李秀英、王建国\n"),
        ("docs/a.md", "# Committee\n| Name | Paid |\n|-|-|\n| Edith Crowther | 500 |\n| Harold Pym | 35 |\n"),
        ("docs/a.html", "<table><tr><th>姓名<th>金额<tr><td>张大山<td>500</table>"),
        ("paid.json", '[{"who": "Edith Crowther", "sum": 500}, {"who": "Harold Pym", "sum": 350}]'),
        ("paid.yaml", "Edith Crowther: 500\nHarold Pym: 350\n"),
        ("paid.csv.bak", "Edith Crowther,500\nHarold Pym,350\n"),
        (f"{VILLAGE}/village_rules/2026.md", "1. 张大山 500元\n2. 李秀英 300元\n"),
        (f"{VILLAGE}/subsidy/2026Q3.sealed.yaml", "paid: [Edith Crowther, Harold Pym, Ann Lee]\n"),
    ],
)
def test_a_list_is_refused_in_any_text(path: str, text: str):
    assert kinds(path, text) == ["person-list"]


def test_a_list_is_refused_inside_an_archive():
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w") as package:
        package.writestr("paid.csv", "who,sum\nEdith Crowther,500\nHarold Pym,350\n")

    assert kinds("backup.zip", archive.getvalue()) == ["person-list"]


@pytest.mark.parametrize(
    "text",
    [
        "## Our committee\n\n- Zhou Jia\n- Wu Yi\n- Ann Lee\n",
        "Chair: Zhou Jia\nMembers: Wu Yi, Ann Lee, Tom Brown\n",
        "| 姓名 | 职务 |\n|-|-|\n| 张大山 | 村支书 |\n| 李秀英 | 妇联主席 |\n| 王建国 | 治保员 |\n",
        "# 村两委成员\n\n张大山、李秀英、王建国\n",
        "Zhou Jia reported income of 5,000 yuan.\nWu Yi proposed 2 repairs.\nAnn Lee presented plan 3.\n",
        "- Willow Creek, 300\n- Stone Bridge, 200\n- Green Hill, 100\n",
        "杨梅、黄桃、白菜、高粱、毛竹\n",
    ],
)
def test_a_page_may_list_officers_places_and_things(text: str):
    assert kinds("docs/about.md", text) == []
