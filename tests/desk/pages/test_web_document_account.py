"""The desk hands in a document only when every line of its text has a disposition."""

from __future__ import annotations

from io import BytesIO
from pathlib import Path

import pytest
from openpyxl import Workbook, load_workbook

from generator.core.config.county_config import load_config
from generator.core.config.county_language import county_language
from generator.core.values.period import read_stem
from generator.importer.documents.document_fields import tidy_fields
from generator.importer.documents.reading.text_source import read_source
from generator.importer.documents.recognise_document import recognise_document
from generator.importer.excel_output.document_template import document_template_bytes
from generator.read.documents.document_yaml import fields_of, rows_of
from tests.support.chinese_sample import chinese_sample
from tests.support.desk.clerks import Clerk, git_county, hand_in, work_of
from tests.support.desk.documents import DOCUMENTS, begun, filled, shown_fields
from tests.support.importer.statements import BALANCE, INCOME
from tests.support.importer.word_files import table, word_file

pytestmark = pytest.mark.slow

NOTICE = word_file(
    "值班通知", "值班如下：", table("姓名|日子", "甲某|周一"), "青石村村民委员会", "2026年11月5日"
)


@pytest.fixture
def county(tmp_path: Path) -> Path:
    """Return a county with all schemas: a document is recognised among them."""
    return git_county(tmp_path / "county")


def test_a_line_without_a_fate_stops_the_submission(clerk: Clerk):
    page = clerk.put_in("通知.docx", NOTICE)

    assert "原文有 2 段还没有着落" in page.text
    assert "都填好了" not in page.text
    assert "没有可以提交的" in clerk.get(f"{work_of(page)}/submit").text


def test_the_clerk_keeps_the_open_lines(clerk: Clerk):
    page = clerk.put_in("通知.docx", NOTICE)

    page = filled(clerk, page, shown_fields(page), act="keep-lines", line=["3", "4"])

    assert (shown_fields(page)["正文"], "都填好了" in page.text) == (
        "值班如下：\n姓名 ｜ 日子\n甲某 ｜ 周一",
        True,
    )


def test_the_reviewer_is_informed_which_lines_were_left_out_but_not_their_words(clerk: Clerk):
    page = clerk.put_in("通知.docx", NOTICE)
    page = filled(clerk, page, shown_fields(page), act="leave-lines", line=["3", "4"])

    review = clerk.follow(hand_in(clerk, page)).text

    assert "原文有 2 段，编制的人选了不收：第 3 段、第 4 段" in review
    assert "甲某" not in review


def test_a_text_that_is_pasted_into_a_filled_form_is_not_lost(clerk: Clerk):
    page = filled(clerk, begun(clerk, "notice"), {"正文": "明天停水。"}, pasted="请备水。")

    assert shown_fields(page)["正文"] == "明天停水。\n请备水。"


def test_each_statement_of_a_workbook_is_handed_in_for_its_quarter(clerk: Clerk):
    workbook, buffer = Workbook(), BytesIO()
    for name, text in (("甲", BALANCE), ("乙", INCOME.replace("2026年度", "2026年第三季度"))):
        sheet = workbook.create_sheet(name)
        for line in text.splitlines():
            sheet.append(line.split(","))
    workbook.save(buffer)

    clerk.put_in("报表.xlsx", buffer.getvalue())
    for upload in list(clerk.context.uploads.listed(clerk.context.clock())):
        hand_in(clerk, clerk.get(f"/works/{upload.key}"))

    assert {path for submission in clerk.context.office.submissions() for path in submission.paths} == {
        f"content/qingxi/qingshi/{item}/2026Q3.yaml" for item in ("interim_balance", "interim_income")
    }


@pytest.mark.parametrize("language", ["zh-Hans", "en"])
def test_every_document_of_the_sample_comes_back_whole_from_its_blank_form(language):
    catalogue, lost = load_config(chinese_sample()).catalogue, []
    for path in DOCUMENTS:
        item = catalogue.governing(path.parts[-2], read_stem(path.stem)[0])
        assert item is not None
        fields = tidy_fields(item, fields_of(item, path.read_bytes()))
        with county_language(chinese_sample(), language):
            blank = document_template_bytes(item, "青石村")
        workbook, buffer = load_workbook(BytesIO(blank)), BytesIO()
        for row, column in enumerate(item.schema.fields, start=2):
            workbook.worksheets[0].cell(row, 2).value = fields.get(column.name)
        for sheet, (part, schema) in zip(workbook.worksheets[1:], item.parts.items(), strict=True):
            for cells in rows_of(fields, part):
                sheet.append([cells.get(column.name) for column in schema.fields])
        workbook.save(buffer)

        recognised = recognise_document(item, read_source("表.xlsx", buffer.getvalue()))

        lost += [(item.name, line.text, line.why) for line in recognised.lines if line.disposition == "open"]
        lost += [(item.name, *entry) for entry in set(fields.items()) ^ set(recognised.fields.items())]
    assert lost == []
