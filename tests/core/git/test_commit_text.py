"""Texts of commits: what was written is read, in whichever encoding it was, and whatever git made of it."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.core.git.git_log import Commit, list_commits
from generator.core.git.queries import list_messages
from tests.support.git.recording import Records

MESSAGE = "更正付款单位\n\n更正原因：漏了一个字，多付 30 元（凭证 12 号）\n审核: 村监委会 陈婷\n"
REASON = "漏了一个字，多付 30 元（凭证 12 号）"


def commit_with(records: Records, message: bytes, *options: str, author: str = "报账员") -> Commit:
    """Return the commit that git makes of a message in a file."""
    file = records.root.parent / "message"
    file.write_bytes(message)
    arguments = ("commit", "--quiet", "--allow-empty", "--file", str(file))
    records.git(*options, *arguments, author=author)
    return list_commits(records.root)[0]


@pytest.fixture
def records(tmp_path: Path) -> Records:
    return Records(tmp_path / "county")


def test_a_commit_s_day_is_china_s_as_a_publication_s_is(records: Records):
    records.git("commit", "--quiet", "--allow-empty", "--message", "记录", day="2026-03-31", time="16:00:00Z")

    assert list_commits(records.root)[0].day == date(2026, 4, 1)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "gbk", "gb18030"])
def test_a_reason_is_read_in_the_encoding_in_which_an_editor_saved_it(records: Records, encoding: str):
    commit = commit_with(records, MESSAGE.encode(encoding))

    assert (commit.trailers.reason, commit.trailers.reviewed) == (REASON, "村监委会 陈婷")


@pytest.mark.parametrize("written", ["gbk", "utf-8"])
def test_a_commit_that_names_gbk_is_read_whether_that_is_true_or_not(records: Records, written: str):
    commit = commit_with(records, MESSAGE.encode(written), "-c", "i18n.commitEncoding=GBK")

    assert commit.trailers.reason == REASON


def test_lines_of_two_encodings_are_read_each_in_its_own(records: Records):
    commit = commit_with(records, MESSAGE.encode("gbk") + "编制: 报账员\n".encode())

    assert (commit.trailers.reason, commit.trailers.prepared) == (REASON, "报账员")


def test_a_written_commit_text_reaches_the_guard_too(records: Records):
    commit_with(records, MESSAGE.encode("gbk"))

    assert [message.text.strip() for message in list_messages(records.root, ["HEAD"])] == [MESSAGE.strip()]


@pytest.mark.parametrize(
    "name", ["José Müller", "créée par Zoë", "Þóra Ångström", "A·B", "25 °C ± 1", "Łukasz"]
)
def test_names_of_other_languages_stay_what_they_are(records: Records, name: str):
    assert commit_with(records, f"{name}\n\n编制: {name}\n".encode(), author=name).author == name
    assert list_commits(records.root)[0].trailers.prepared == name


@pytest.mark.parametrize(
    "reason",
    [
        *("抄错", "重复入账", "漏记一笔", "票据录入错误", "把 3 月的电费记到了 2 月", "多写了一个零"),
        *("村民指出金额不对，已核实", "供应商名称写错：应为川水建筑队", "公示后发现合计有误"),
        *("补登张家湾路灯维修费 1,280.00 元", "按审计意见调整科目", "录入时漏了“元”字"),
    ],
)
def test_reasons_that_clerks_give_survive_gits_taking_them_for_latin(records: Records, reason: str):
    assert commit_with(records, f"更正\n\n更正原因: {reason}\n".encode("gbk")).trailers.reason == reason
