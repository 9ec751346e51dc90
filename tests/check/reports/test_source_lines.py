"""A finding quotes its line and marks its cell, unless the file may name a person."""

from __future__ import annotations

import pytest

from generator.check.reports.source_lines import SourceLines
from generator.core.config.county_config import load_config
from generator.core.values.finding import Finding, Place, Severity
from tests.support.chinese_sample import chinese_sample

LEDGER = "content/qingxi/qingshi/finance/2026-03.csv"
HEAD = "日期,摘要,收入,支出\n"


@pytest.fixture(scope="module")
def quote():
    config = load_config(chinese_sample())

    def lines(text: str, line=2, column="支出", encoding="utf-8", file=LEDGER) -> list[str]:
        place = Place(file, line, column)
        sources = SourceLines(config, lambda _path: text.encode(encoding))
        return sources.of(file, [Finding("cell-type", place, "", "", Severity.ERROR)]).get(place, [])

    return lines


def sample_file(pattern: str) -> str:
    return min(chinese_sample().glob(pattern)).relative_to(chinese_sample()).as_posix()


@pytest.mark.parametrize("encoding", ["utf-8-sig", "gb18030", "utf-16"])
def test_the_marks_stand_below_the_cell_among_wide_characters(quote, encoding: str):
    assert quote(HEAD + "3/2,修水渠,,三千\r\n", encoding=encoding) == [
        "     2 | 3/2,修水渠,,三千",
        "       | " + " " * 12 + "^^^^",
    ]


@pytest.mark.parametrize(
    ("text", "line", "shown", "marks"),
    [
        ("March\nexpense;date;description\nx;3/2;a\n", 3, "x;3/2;a", "^"),
        (HEAD + '3/1,"a\nb",1,\n3/2,"c,""d",,xy', 3, '3/2,"c,""d",,xy', " " * 13 + "^^"),
        (HEAD + "3/2,a,,\n", 2, "3/2,a,,", " " * 7 + "^"),
        (HEAD + "3/2,\u202ea\x9b,,x\n", 2, "3/2,?a?,,x", " " * 9 + "^"),
        (HEAD + f"3/2,{'a' * 99},,x\n", 2, f"...{'a' * 30},,x", " " * 35 + "^"),
    ],
    ids=["own heading", "quotes", "empty", "controls", "long"],
)
def test_a_cell_is_found_as_it_was_written(quote, text: str, line: int, shown: str, marks: str):
    assert quote(text, line) == [f"     {line} | {shown}", f"       | {marks}"]


def test_a_document_s_value_is_marked(quote):
    file = sample_file("content/*/*/election/*.yaml")

    assert quote("候选人:\n- {得票: 4O, 结果: 当选}\n", 2, "得票", file=file)[1] == "       |          ^^"


@pytest.mark.parametrize(
    "text",
    [
        HEAD + "3/2,修水渠,,x\n3/3,电话 13812345678,,1\n",
        "日期,摘要,收款人,支出\n3/2,修水渠,张某甲,x\n",
        "户主,金额,备注\n张某甲,x,\n",
        "李某乙,一组\n张某甲,x\n",
    ],
    ids=["leak", "payee", "list", "no heading"],
)
def test_a_file_that_may_name_a_person_is_not_quoted(quote, text: str):
    assert quote(text) == []


def test_a_private_list_is_not_quoted(quote):
    assert quote("户主,金额\n张某甲,x\n", file=sample_file("content_private/*/*/subsidy/*.csv")) == []
