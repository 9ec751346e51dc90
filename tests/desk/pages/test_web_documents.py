"""What is no table is filled in field by field: a form of each document's schema, and nothing in YAML."""

from __future__ import annotations

import re
from io import BytesIO
from pathlib import Path

import pytest
from openpyxl import load_workbook

from generator.core.config.county_config import load_config
from generator.core.config.folder_names import item_of_folder
from generator.core.values.finding import Finding, Place, Severity
from generator.core.values.period import read_stem
from generator.desk.pages.views.document_view import document_view
from generator.read.documents.document_yaml import document_text, fields_of
from generator.read.grids.cell_findings import CellFinding
from generator.read.stems.free_names import free_stem
from tests.support.chinese_sample import chinese_sample
from tests.support.desk.clerks import (
    Clerk,
    enrolled,
    git,
    git_county,
    hand_in,
    reviewed,
    waiting,
    work_of,
)
from tests.support.desk.documents import begun, filled, shown_fields

pytestmark = pytest.mark.slow

NOTICE = {
    "标题": "冬季用火安全提醒",
    "日期": "2026年11月20日",
    "发布": "村民委员会",
    "正文": "  天干物燥，注意用火。\r\n\r\n　出门前关好电器。 ",
}


@pytest.fixture
def county(tmp_path: Path) -> Path:
    """Return a county with all schemas: a document is recognised among them."""
    return git_county(tmp_path / "county")


@pytest.mark.parametrize(
    ("file", "text", "field"),
    [
        ("village_rules/村规民约2019.md", "# 村规民约\n2019年6月8日通过\n\n第一条 {}\n", "条款.0.内容"),
        ("rules/渡船.md", "# 渡船公约\n2019年6月8日通过\n\n第一条 {}\n", "条款.0.内容"),
        (
            "election/2019年6月8日.csv",
            "{}\n选举日,2019-06-08\n姓名,职务,得票,结果\n任宝山,主任,534,当选\n",
            "名称",
        ),
    ],
)
def test_a_correction_keeps_the_name_and_format_of_its_file(
    county: Path, tmp_path: Path, file: str, text: str, field: str
):
    path = county / "content/qingxi/qingshi" / file
    path.parent.mkdir(exist_ok=True)
    path.write_text(text.format("原来的话"), "utf-8")
    git(county, "add", "--all")
    git(county, "commit", "-m", "交表")
    files, clerk = sorted(path.parent.iterdir()), Clerk(county, tmp_path / "home")

    page = begun(clerk, item_of_folder(path.parent.name), stem=free_stem(path))
    hand_in(clerk, filled(clerk, page, shown_fields(page) | {field: "改过的话"}), reason="抄错了")
    enrolled(clerk)
    assert "原来的话" in clerk.get(waiting(clerk)).text
    clerk.follow(reviewed(clerk, waiting(clerk)))

    assert path.read_text("utf-8") == text.format("改过的话")
    assert sorted(path.parent.iterdir()) == files


def test_a_form_that_was_open_in_two_windows_overwrites_nothing(clerk: Clerk):
    page = begun(clerk, "notice")
    filled(clerk, page, NOTICE)

    late = filled(clerk, page, NOTICE | {"标题": "另一个标题"})

    assert late.status == 409
    assert "冬季用火安全提醒" in late.text
    assert "另一个标题" in late.text
    assert shown_fields(clerk.get(work_of(page)))["标题"] == "冬季用火安全提醒"


def test_a_telephone_number_in_a_notice_is_reported_at_its_field(clerk: Clerk):
    number = "".join(("138", "1234", "5678"))
    page = filled(clerk, begun(clerk, "notice"), NOTICE | {"正文": f"有事打 {number}"})

    assert re.search(r'<textarea id="正文"[^>]*aria-invalid="true"', page.html)
    assert "没有可以提交的" in clerk.get(f"{work_of(page)}/submit").text


@pytest.mark.parametrize(
    "text",
    [
        "2026-01-01",
        "是: 否",
        "第一 #条",
        "- 甲",
        '"引',
        "a\tb",
        "一行\n# 二行\n  三",
        "12",
        "'",
        "说：",
        "null",
    ],
)
def test_any_text_is_read_back_as_it_was_written(text: str):
    item = load_config(chinese_sample()).catalogue.governing("notice", read_stem("2026-11-20")[0])
    assert item is not None

    assert fields_of(item, document_text(item, {"标题": text}).content) == {"标题": text}


def test_pasted_election_results_fill_the_list_of_candidates(clerk: Clerk):
    table = "候选人\t职务\t得票数\t是否当选\n甲氏青松\t主任\t421\t是\n乙氏石岩\t主任\t251\t否\n"
    typed = {"名称": "换届选举", "选举日": "2026-11-08"}

    fields = shown_fields(filled(clerk, begun(clerk, "election"), typed, pasted=table))

    assert fields["名称"] == "换届选举"
    rows = [[fields[f"候选人.{row}.{name}"] for name in ("姓名", "得票", "结果")] for row in (0, 1)]
    assert rows == [["甲氏青松", "421", "当选"], ["乙氏石岩", "251", "未当选"]]


def test_an_election_s_sheet_gives_its_ballots_and_takes_no_foot_for_a_candidate(clerk: Clerk):
    text = """青石村第十二届村民委员会换届选举结果
选举日：2026年11月28日　登记选民：520人　参加投票：486人　发出选票：486　收回选票：486　有效票：480　无效票：6
应选：主任1名，副主任1名，委员3名
职务\t候选人\t得票数\t结果
主任\t甲某某\t421\t当选
副主任\t乙某某\t300\t当选
合计\t\t421\t
监票人：村民代表　计票人：村民代表\t\t\t
"""
    page = clerk.put_in("结果.txt", text.encode())
    fields = shown_fields(page)

    ballots = [fields[f"投票.0.{name}"] for name in ("登记选民", "参加投票", "有效票", "废票")]
    assert ballots == ["520", "486", "480", "6"]
    assert (fields["候选人.1.姓名"], fields.get("候选人.2.姓名", "")) == ("乙某某", "")
    assert (fields["职数.1.职务"], fields["职数.1.应选"]) == ("副主任", "1")
    assert "监票人：村民代表 计票人：村民代表 没有用上" in page.text


def test_minutes_give_their_votes_and_leave_nothing_out(clerk: Clerk):
    text = """青石村村民代表会议记录
会议时间：2026年11月5日上午9点
主持人：村委会主任
议题：三组机耕道维修
应到42人，实到38人。
同意维修三组机耕道。
同意36票，反对1票，弃权1票。
"""
    fields = shown_fields(clerk.put_in("记录.txt", text.encode()))

    assert (fields["议题"], fields["会议日"], fields["主持"]) == (
        "三组机耕道维修",
        "2026-11-05",
        "村委会主任",
    )
    votes = [fields[f"表决.0.{name}"] for name in ("会议", "应到", "实到", "同意", "反对", "弃权")]
    assert votes == ["村民代表会议", "42", "38", "36", "1", "1"]
    assert "同意维修三组机耕道。" in fields["决议"]


def test_a_form_folds_what_is_neither_filled_nor_required_nor_wrong():
    item = load_config(chinese_sample()).catalogue.versions["meeting"][-1]
    error = Finding("cell-required", Place(""), "没有填", "", Severity.ERROR)
    findings = [CellFinding(error, "", cell) for cell in ("通知日", "落实.0.完成日")]

    view = document_view(item, {"主持": "主任", "决定.0.金额": "5"}, findings)

    assert [field.name for field in view.head if not field.is_spare] == [
        "议题",
        "通知日",
        "会议日",
        "主持",
        "决议",
    ]
    folded = {
        list_view.name: [list_view.columns[index].name for index in list_view.spare]
        for list_view in view.lists
        if list_view.is_open
    }
    assert folded == {"决定": ["关联", "期限"], "落实": ["计划日", "说明"]}


def test_a_text_that_does_not_say_what_it_is_asks_once(clerk: Clerk):
    page = clerk.put_in("无题.txt", "大家好\n明天停水。\n".encode())
    assert "这份文字是什么？" in page.text

    form = {"version": page.field("version"), "item": "notice", "village": "qingshi"}
    page = clerk.follow(clerk.post(f"{work_of(page)}/what", form))

    assert shown_fields(page)["正文"] == "明天停水。"


def test_a_text_that_cannot_be_read_is_reported_and_the_form_keeps_what_was_typed(clerk: Clerk):
    page = filled(clerk, begun(clerk, "notice"), NOTICE, text=(BytesIO(b"\xd0\xcf\x11\xe0old"), "旧.doc"))

    assert "是旧格式的 Word" in page.text
    assert shown_fields(page)["标题"] == NOTICE["标题"]


def test_a_blank_form_that_was_filled_in_goes_in_as_it_is(clerk: Clerk):
    workbook = load_workbook(BytesIO(clerk.get("/forms/village_rules.xlsx?village=qingshi").content))
    head, articles = workbook["村规民约"], workbook["条款"]
    head["B2"], head["B3"] = "青石村村规民约（2026 年版）", "2026年11月1日"
    for place, text in enumerate((1, "防火", "进山不带火种。"), start=1):
        articles.cell(2, place).value = text
    buffer = BytesIO()
    workbook.save(buffer)

    page = clerk.put_in("填好的.xlsx", buffer.getvalue())

    fields = {name: text for name, text in shown_fields(page).items() if text}
    assert fields == {
        "名称": "青石村村规民约（2026 年版）",
        "通过日期": "2026-11-01",
        "条款.0.条": "1",
        "条款.0.标题": "防火",
        "条款.0.内容": "进山不带火种。",
    }


def test_the_form_says_why_a_tally_was_not_read(clerk: Clerk):
    sheet = "青石村村民委员会换届选举结果\n投票站,甲春,乙夏,机点,手点\n一,8,3,10,1\n二,6,7,9,4\n"

    assert "票数统计或编号：机点、手点" in clerk.put_in("结果.csv", sheet.encode()).text


def test_an_election_s_advice_names_open_fields_and_its_warnings_are_on_the_page_that_submits(clerk: Clerk):
    fields = {"名称": "村民委员会选举", "选举日": "2026-11-20"}
    for row, (name, votes, result) in enumerate((("甲某一", "180", "当选"), ("甲某二", "310", "未当选"))):
        candidate = {"姓名": name, "职务": "委员", "得票": votes, "结果": result, "备注": "近亲属回避"}
        fields |= {f"候选人.{row}.{column}": text for column, text in candidate.items()}

    page = filled(clerk, begun(clerk, "election"), fields)

    assert "请在「离任人」里写全" in page.text
    assert "类型: 换届" not in page.text
    unfolded = page.html.partition('class="folds"')[0]
    assert all(f'name="field.{name}"' in unfolded for name in ("类型", "离任人"))
    notices = re.findall('<p class="notice">(.*?)</p>', clerk.get(f"{work_of(page)}/submit").html)
    assert any("180" in notice and "310" in notice for notice in notices)
