"""What is no table is filled in field by field: a form of each document's schema, and nothing in YAML."""

from __future__ import annotations

import re
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pytest
from openpyxl import load_workbook

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.core.config.county_config import load_config
from generator.core.values.finding import Finding, Place, Severity
from generator.core.values.period import read_stem
from generator.desk.pages.views.document_view import document_view
from generator.importer.documents.document_fields import tidy_fields
from generator.publish.builder.build_county import BuildPaths, run_build
from generator.read.documents.document_yaml import document_text, fields_of
from generator.read.folders.stored_files import record_stem
from generator.read.grids.cell_findings import CellFinding
from tests.support.chinese_sample import chinese_sample
from tests.support.desk.clerks import (
    Clerk,
    enrolled,
    git,
    git_county,
    hand_in,
    one_village,
    reviewed,
    waiting,
    work_of,
)
from tests.support.desk.documents import DOCUMENTS, begun, filled, framed, shown_fields
from tests.support.sample import AS_OF

pytestmark = pytest.mark.slow

NOTICE = {
    "标题": "冬季用火安全提醒",
    "日期": "2026年11月20日",
    "发布": "村民委员会",
    "正文": "  天干物燥，注意用火。\r\n\r\n　出门前关好电器。 ",
}
FILE = "content/qingxi/qingshi/notice/2026-11-20.yaml"


@pytest.fixture
def county(tmp_path: Path) -> Path:
    """Return a county with all schemas: a document is recognised among them."""
    return git_county(tmp_path / "county")


@pytest.mark.soak
def test_a_notice_goes_from_the_form_to_the_public_page(tmp_path: Path):
    county = one_village(tmp_path / "county")
    clerk = Clerk(county, tmp_path / "home")
    page = filled(clerk, begun(clerk, "notice"), NOTICE)
    assert "都填好了" in page.text
    hand_in(clerk, page)
    enrolled(clerk)
    assert "天干物燥，注意用火。" in framed(clerk, waiting(clerk)).text
    clerk.follow(reviewed(clerk, waiting(clerk)))

    assert (county / FILE).read_text(encoding="utf-8") == (
        '标题: 冬季用火安全提醒\n日期: "2026-11-20"\n发布: 村民委员会\n'
        "正文: |-\n  天干物燥，注意用火。\n\n  出门前关好电器。\n"
    )
    run_build(county, BuildPaths.below(county), as_of=AS_OF, audit_step=AUDIT_STEP, workers=1)
    assert "天干物燥" in (county / "site/qingshi/notice/2026-11-20/index.html").read_text(encoding="utf-8")


@pytest.mark.parametrize(
    ("file", "text", "field"),
    [
        ("village_rules/村规民约2019.md", "# 村规民约\n2019年6月8日通过\n\n第一条 {}\n", "条款.0.内容"),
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

    page = begun(clerk, path.parent.name, stem=record_stem(file))
    hand_in(clerk, filled(clerk, page, shown_fields(page) | {field: "改过的话"}), reason="抄错了")
    enrolled(clerk)
    assert "原来的话" in clerk.get(waiting(clerk)).text
    clerk.follow(reviewed(clerk, waiting(clerk)))

    assert path.read_text("utf-8") == text.format("改过的话")
    assert sorted(path.parent.iterdir()) == files


@pytest.mark.soak
def test_a_missing_value_is_reported_at_its_field_and_the_rest_is_kept(clerk: Clerk):
    page = filled(clerk, begun(clerk, "notice"), {"标题": "停水"})

    assert "还有 3 处要填好" in page.text
    assert re.search(r'<input id="日期"[^>]*aria-invalid="true"', page.html)
    assert not re.search(r'<input id="标题"[^>]*aria-invalid', page.html)
    assert re.search("青石村.*通知公告.*停水", clerk.get("/").text)
    assert shown_fields(clerk.get(page.onward))["标题"] == "停水"


@pytest.mark.soak
@pytest.mark.parametrize("place", ["baiyun/shiqiao/election/2026-04-25", "qingxi/qingshi/roster/2026"])
def test_a_public_document_opens_in_its_form_and_comes_back_unchanged(clerk: Clerk, place: str):
    _township, village, item, stem = place.split("/")

    page = begun(clerk, item, village, stem=stem)
    page = filled(clerk, page, shown_fields(page))

    assert "和已经公开的一样" in page.text


@pytest.mark.soak
def test_no_document_of_the_sample_is_changed_by_being_kept_again():
    catalogue = load_config(chinese_sample()).catalogue
    assert len(DOCUMENTS) > 30
    for path in DOCUMENTS:
        item = catalogue.governing(path.parts[-2], read_stem(path.stem)[0])
        assert item is not None
        fields = fields_of(item, path.read_bytes())
        assert fields_of(item, document_text(item, tidy_fields(item, fields)).content) == fields, path


@pytest.mark.soak
def test_every_document_item_is_offered_with_a_field_for_each_column(clerk: Clerk):
    home = clerk.get("/").html
    documents = [
        versions[-1]
        for versions in load_config(chinese_sample()).catalogue.versions.values()
        if versions[-1].is_document
    ]
    assert len(documents) == 28
    for item in documents:
        assert f'<option value="{item.name}">{item.title}</option>' in home
        view = document_view(item, {}, ())
        shown = {
            cell.name
            for cells in (view.head, *(list_view.rows[0] for list_view in view.lists))
            for cell in cells
        }
        columns = [f"{part}.0.{field.name}" for part, schema in item.parts.items() for field in schema.fields]
        assert shown == {*(field.name for field in item.schema.fields), *columns}


def test_a_form_that_was_open_in_two_windows_overwrites_nothing(clerk: Clerk):
    page = begun(clerk, "notice")
    filled(clerk, page, NOTICE)

    late = filled(clerk, page, NOTICE | {"标题": "另一个标题"})

    assert late.status == 409
    assert "冬季用火安全提醒" in late.text
    assert "另一个标题" in late.text
    assert shown_fields(clerk.get(work_of(page)))["标题"] == "冬季用火安全提醒"


@pytest.mark.soak
def test_two_notices_of_one_day_are_two(clerk: Clerk):
    hand_in(clerk, filled(clerk, begun(clerk, "notice"), NOTICE))
    hand_in(clerk, filled(clerk, begun(clerk, "notice"), NOTICE | {"标题": "停水"}))

    paths = {path for submission in clerk.context.office.submissions() for path in submission.paths}
    assert paths == {FILE, FILE.replace("2026-11-20", "2026-11-20--2")}


def test_a_telephone_number_in_a_notice_is_reported_at_its_field(clerk: Clerk):
    number = "".join(("138", "1234", "5678"))
    page = filled(clerk, begun(clerk, "notice"), NOTICE | {"正文": f"有事打 {number}"})

    assert re.search(r'<textarea id="正文"[^>]*aria-invalid="true"', page.html)
    assert "没有可以提交的" in clerk.get(f"{work_of(page)}/submit").text


def test_rows_close_up_and_articles_are_numbered(clerk: Clerk):
    rows = {
        "条款.0.标题": "卫生",
        "条款.0.内容": "每周打扫。",
        "条款.3.标题": "防火",
        "条款.3.内容": "进山不带火。",
    }
    head = {"名称": "青石村村规民约", "通过日期": "2026-11-01"}
    fields = shown_fields(filled(clerk, begun(clerk, "village_rules"), head | rows))

    assert [fields[f"条款.{number}.条"] for number in (0, 1)] == ["1", "2"]
    assert fields["条款.1.标题"] == "防火"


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


RULES = """青石村村规民约
（2026年11月1日村民会议通过，自2026年11月10日起施行）
第一条 红白喜事简办，不攀比礼金。
第二条 【环境卫生】每周五打扫。
垃圾分类投放。
"""


def word(*paragraphs: str) -> bytes:
    """Return a Word file of a heading, paragraphs, a deleted one and nothing else."""
    space = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"
    texts = "".join(f"<w:p><w:r><w:t>{text}</w:t></w:r></w:p>" for text in paragraphs)
    gone = "<w:p><w:del><w:r><w:delText>删掉的话</w:delText></w:r></w:del></w:p>"
    body = f'<w:document xmlns:w="{space}"><w:body>{texts}{gone}</w:body></w:document>'
    buffer = BytesIO()
    with ZipFile(buffer, "w") as archive:
        archive.writestr("word/document.xml", body)
    return buffer.getvalue()


@pytest.mark.soak
@pytest.mark.parametrize(
    ("name", "content"), [("规约.docx", word(*RULES.splitlines())), ("规约.TXT", RULES.encode("gbk"))]
)
def test_village_rules_are_read_from_a_text_and_shown_beside_it(clerk: Clerk, name: str, content: bytes):
    page = clerk.put_in(name, content)

    fields = shown_fields(page)
    assert (fields["通过日期"], fields["施行日期"]) == ("2026-11-01", "2026-11-10")
    assert fields["条款.0.内容"] == "红白喜事简办，不攀比礼金。"
    assert (fields["条款.1.标题"], fields["条款.1.内容"]) == ("环境卫生", "每周五打扫。\n垃圾分类投放。")
    assert "自2026年11月10日起施行） 填进了通过日期、施行日期" in page.text
    assert "删掉的话" not in page.text


def test_pasted_election_results_fill_the_list_of_candidates(clerk: Clerk):
    table = "候选人\t职务\t得票数\t是否当选\n甲氏青松\t主任\t421\t是\n乙氏石岩\t主任\t251\t否\n"
    typed = {"名称": "换届选举", "选举日": "2026-11-08"}

    fields = shown_fields(filled(clerk, begun(clerk, "election"), typed, pasted=table))

    assert fields["名称"] == "换届选举"
    rows = [[fields[f"候选人.{row}.{name}"] for name in ("姓名", "得票", "结果")] for row in (0, 1)]
    assert rows == [["甲氏青松", "421", "当选"], ["乙氏石岩", "251", "未当选"]]


def test_an_election_s_sheet_among_the_ledgers_becomes_its_form(clerk: Clerk):
    sheet = "青石村村民委员会换届选举结果\n选举日：2026年11月8日\n姓名,职务,得票\n甲氏青松,主任,421\n"

    page = clerk.put_in("结果.csv", sheet.encode())

    assert "青石村 · 换届选举" in page.text
    assert shown_fields(page)["候选人.0.得票"] == "421"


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


def test_minutes_that_were_read_are_shown_as_their_public_page(clerk: Clerk):
    text = "青石村村民代表会议记录\n时间：2026年11月5日\n地点：村部\n议题：修路\n应到42人，实到38人。\n"
    text += "同意维修机耕道。\n同意36票，反对1票，弃权1票。\n青石村村民委员会\n2026年11月6日\n"

    (address,) = re.findall('<iframe[^>]* src="([^"]+)"', clerk.put_in("记录.txt", text.encode()).html)

    assert re.search("同意维修机耕道.*地点 村部", clerk.get(address).text)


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


def test_a_clerk_of_one_village_need_not_choose_it_for_a_text(desk):
    page = desk.person("clerk").put_in("无题.txt", "大家好\n明天停水。\n".encode())

    choice = page.html.partition('<select name="village"')[2].partition("</select>")[0]
    assert (choice.count("<option"), "青石村" in choice) == (1, True)


def test_a_text_that_cannot_be_read_is_reported_and_the_form_keeps_what_was_typed(clerk: Clerk):
    page = filled(clerk, begun(clerk, "notice"), NOTICE, text=(BytesIO(b"\xd0\xcf\x11\xe0old"), "旧.doc"))

    assert "是旧格式的 Word" in page.text
    assert shown_fields(page)["标题"] == NOTICE["标题"]


@pytest.mark.soak
def test_a_document_that_was_returned_opens_in_its_form_again(clerk: Clerk):
    hand_in(clerk, filled(clerk, begun(clerk, "notice"), NOTICE))
    enrolled(clerk)
    address = waiting(clerk)
    clerk.follow(reviewed(clerk, address, act="return", reason="写明停水时间"))

    page = clerk.follow(clerk.post(f"/submissions/{address[-16:]}/take-up"))

    assert shown_fields(page)["标题"] == NOTICE["标题"]
    assert "都填好了" in page.text
    assert "写明停水时间" in page.text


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


def test_typed_text_is_kept_while_the_page_is_open_and_never_over_another_window(clerk: Clerk):
    page = begun(clerk, "notice")
    address, first = f"{work_of(page)}/document", page.field("version")

    kept = clerk.post(address, {"version": first, "field.标题": "停", "act": "keep"})
    again = clerk.post(address, {"version": kept.html, "field.标题": "停水", "act": "keep"})
    other = clerk.post(address, {"version": first, "field.标题": "别的", "act": "keep"})

    assert (kept.status, again.status, other.status) == (200, 200, 409)
    assert shown_fields(clerk.get(work_of(page)))["标题"] == "停水"


def test_the_form_says_why_a_tally_was_not_read(clerk: Clerk):
    sheet = "青石村村民委员会换届选举结果\n投票站,甲春,乙夏,机点,手点\n一,8,3,10,1\n二,6,7,9,4\n"

    assert "票数统计或编号：机点、手点" in clerk.put_in("结果.csv", sheet.encode()).text
