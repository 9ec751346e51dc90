"""Slips: a submission's message is read back as it was written."""

from __future__ import annotations

import pytest

from generator.desk.submissions.publication_lines import without_lines
from generator.desk.submissions.submission_message import (
    PREPARED,
    REASON,
    REVIEWED,
    SubmittedTableEntry,
    csv_cells,
    csv_line,
    format_message,
    message_subject,
    parse_message,
)
from generator.desk.sync.merge_remote import both_appended

SHEETS = (
    SubmittedTableEntry(
        "content/a/b/finance/2026-09.csv", "青石村 财务收支 2026-09", '财务收支,2026-09,"会计, 甲",,'
    ),
    SubmittedTableEntry("content_private/a/b/subsidy/2026.csv", "青石村 补贴 2026", is_apart=True),
)


def test_a_slip_is_read_as_it_was_written():
    said = {PREPARED: "报账员", REASON: "编制: 是别人: 写的", REVIEWED: "村务监督委员会（a-1）"}
    text = format_message(message_subject("待审核", SHEETS), SHEETS, said, ("desk/older",))

    message = parse_message(text)

    assert message.subject == "待审核：青石村 财务收支 2026-09 等 2 份"
    assert message.sheets == SHEETS
    assert (message.get(PREPARED), message.get(REASON)) == ("报账员", "编制: 是别人: 写的")
    assert message.reviewer == ("村务监督委员会", "a-1")
    assert message.instead == ("desk/older",)


@pytest.mark.parametrize("text", ["", "一次普通的提交", "a\n\nb: c\n标题: x\n公开登记: y\n"])
def test_a_commit_that_is_none_of_the_desks_holds_no_sheets(text: str):
    assert parse_message(text).sheets == ()


def test_a_line_of_the_register_keeps_its_cells():
    cells = ["财务收支", "", 'a "b", c', "，"]

    assert csv_cells(csv_line(cells)) == cells


def test_a_register_loses_the_lines_of_one_landing_and_no_other():
    before, after = b"h\n1\n", b"h\n1\n2\n3\n"

    assert without_lines(b"h\n1\n2\n3\n4\n", before, after) == b"h\n1\n4\n"
    assert without_lines(b"h\r\n1\r\n2\r\n3\r\n", before, after) == b"h\r\n1\r\n"
    assert without_lines(b"h\n1\n2 mended\n3\n", before, after) is None


@pytest.mark.parametrize(
    ("base", "ours", "theirs", "both"),
    [
        (b"h\n", b"h\n1\n", b"h\n2\n", b"h\n2\n1\n"),
        (b"", b"h\n1\n", b"h\n2\n", b"h\n2\n1\n"),
        (b"h\n1\n2\n", b"h\n2\n3\n", b"h\n1\n2\n4\n", b"h\n2\n4\n3\n"),
        (b"h\n1\n", b"h\n1\n2\n", b"h\n", b"h\n2\n"),
        (b"h\n1", b"h\n1\n2", b"h\n1\n3", b"h\n1\n3\n2\n"),
    ],
)
def test_two_lists_that_grew_apart_hold_the_lines_of_both(
    base: bytes, ours: bytes, theirs: bytes, both: bytes
):
    assert both_appended(base, ours, theirs) == both


def test_an_english_county_gets_an_english_subject_above_the_same_trailers(tmp_path):
    (tmp_path / "site_config").mkdir()
    (tmp_path / "site_config/county.yaml").write_text("language: en\n")
    sheets = (SubmittedTableEntry("content/dong/xi/finance/2026-10.csv", "西村 财务收支 2026年10月"),) * 2

    message = parse_message(format_message(message_subject("待审核", sheets, tmp_path), sheets, {}))

    assert message.subject == "Awaiting review: xi/finance/2026-10.csv and 1 more"
    assert message.sheets == sheets
