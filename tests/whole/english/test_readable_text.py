"""The sweep finds Chinese in each kind of file that it reads."""

from __future__ import annotations

import io
import json
import sqlite3
from contextlib import closing

import openpyxl
import pytest

from tests.support.sweep.readable_text import chinese_words, readable_text


def workbook_with(word: str) -> bytes:
    workbook = openpyxl.Workbook()
    workbook.active.append([word])
    content = io.BytesIO()
    workbook.save(content)
    return content.getvalue()


def database_with(word: str) -> bytes:
    with closing(sqlite3.connect(":memory:")) as database:
        database.execute(f'CREATE TABLE ledger ("{word}" TEXT)')
        return database.serialize()


@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("blank.xlsx", workbook_with("支出")),
        ("county.sqlite", database_with("支出")),
        ("answers.json", json.dumps("支出").encode()),
        ("index.html", b'<td data-label="&#25903;&#20986;">'),
    ],
    ids=["workbook", "database", "escaped JSON", "escaped HTML"],
)
def test_a_chinese_word_is_found(name, content):
    assert chinese_words(readable_text(name, content)) == ["支出"]


def test_the_link_to_the_chinese_edition_and_scripts_are_not_read():
    page = '<a href="../" lang="zh-CN">中文</a><script>var unit = "元";</script><p>Informal：2</p>'

    assert chinese_words(readable_text("index.html", page.encode())) == ["："]
