"""Slips: a submission's message is read back as it was written."""

from __future__ import annotations

import pytest

from generator.core.config.translations import load_language
from generator.core.git.trailers import Trailers, read_trailers
from generator.core.language.translate import for_user, reader_reads
from generator.core.values.fixed_reasons import FixedReason
from generator.desk.submissions.publication_lines import without_lines
from generator.desk.submissions.submission_message import (
    DECIDED,
    PREPARED,
    REASON,
    RETURNED,
    REVIEWED,
    WITHDRAWN,
    SubmittedTableEntry,
    csv_cells,
    csv_line,
    format_message,
    parse_message,
)
from generator.desk.sync.merge_remote import both_appended
from tests.support.sample import ROOT

SHEETS = (
    SubmittedTableEntry(
        "content/a/b/finance/2026-09.csv", "青石村 财务收支 2026-09", '财务收支,2026-09,"会计, 甲",,'
    ),
    SubmittedTableEntry("content_private/a/b/subsidy/2026.csv", "青石村 补贴 2026", is_apart=True),
)


def test_a_slip_is_read_as_it_was_written(tmp_path):
    trailers = {PREPARED: "报账员", REASON: "编制: 是别人: 写的", REVIEWED: "村务监督委员会（a-1）"}
    text = format_message(tmp_path, "待审核", SHEETS, trailers, ("desk/older",))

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


@pytest.fixture
def english_county(tmp_path):
    (tmp_path / "site_config").mkdir()
    (tmp_path / "site_config/county.yaml").write_text("language: en\n")
    return tmp_path


def test_an_english_county_gets_an_english_message_that_reads_like_a_chinese_one(english_county):
    sheet = SubmittedTableEntry(
        "content/dong/xi/finance/2026-10.csv",
        "Oakfield Finances 2026-10",
        "finance,2026-10,,本期无,Accounts clerk,,,,,仅网上公示,Correction",
        notes=((DECIDED, "Changed the sheet: Row 4"),),
        has_parties=True,
    )
    trailers = {PREPARED: "Accounts clerk", REVIEWED: "Supervisor (a-1)", REASON: "A typo"}

    text = format_message(english_county, "待审核", (sheet, sheet), trailers, ("desk/older",))

    message = parse_message(text)
    assert text.isascii()
    assert message.subject == "Awaiting review: Oakfield Finances 2026-10 (2 tables in all)"
    assert (message.sheets, message.trailers) == ((sheet, sheet), trailers)
    assert (message.reviewer, message.instead) == (("Supervisor", "a-1"), ("desk/older",))
    assert read_trailers(text) == Trailers("A typo", "Supervisor (a-1)", "Accounts clerk")


def test_a_fixed_reason_is_known_by_its_code_however_it_was_worded(english_county):
    text = format_message(english_county, "撤回", SHEETS, {WITHDRAWN: FixedReason.MERGED})

    assert "Withdrawal-Reason: Merged into a later submission\nReason-Code: merged\n" in text
    assert parse_message(text.replace("a later", "another")).get(WITHDRAWN) is FixedReason.MERGED


def test_a_fixed_reason_of_an_earlier_release_is_known_by_its_text():
    assert parse_message("撤回\n\n撤回原因: 拿回去接着改\n").get(WITHDRAWN) is FixedReason.TAKEN_BACK


def test_ticked_reasons_are_stored_in_the_county_s_language(english_county):
    text = format_message(english_county, "退回", SHEETS, {RETURNED: "002：请补上票据；办公费"})

    assert parse_message(text).get(RETURNED) == "002: Please add the receipt; 办公费"


def test_the_number_in_a_chinese_title_is_translated_for_an_english_reader():
    message = parse_message("公开\n\n表: a.yaml\n标题: Maple Creek 通知公告（第 2 份） 2026-10-01\n")

    with reader_reads(load_language(ROOT, "en")):
        title = for_user(message.titles[0])

    assert title.isascii()
    assert title.startswith("Maple Creek ")
    assert title.endswith(" (no. 2) 2026-10-01")
