"""What an import passes over in a folder is named with its reason."""

from __future__ import annotations

import click
import pytest

from generator.commands.clerk.import_sources import _walk, files_in, unread_in


def test_links_and_hidden_files_are_listed_with_their_reasons(tmp_path):
    for name in ("9月.csv", ".10月.csv", ".旧/8月.csv"):
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text("日期", "utf-8")
    (tmp_path / "圈").symlink_to(tmp_path)
    (tmp_path / "断.csv").symlink_to(tmp_path / "断.csv")

    files = files_in([tmp_path])

    assert files == (tmp_path / "9月.csv",)
    assert unread_in([tmp_path], files) == [
        ".10月.csv（名字以点开头，是隐藏的）",
        ".旧（名字以点开头，是隐藏的）",
        "圈（是指向文件夹的链接，要收请另外导入它）",
        "断.csv（是断了的链接，或不是普通的文件）",
    ]


def test_a_folder_that_cannot_be_opened_stops_the_import(tmp_path):
    # A folder that has vanished fails as an unreadable one does, and also for root.
    with pytest.raises(click.UsageError, match=r"打不开文件夹 .*vanished"):
        list(_walk(tmp_path / "vanished"))
