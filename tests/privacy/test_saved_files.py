"""However a table was saved, the guard finds, masks and erases what it does in the canonical file."""

from __future__ import annotations

import csv
import io
import random

import pytest

from generator.privacy.extractors.extract import read_file
from generator.privacy.purge.value_patterns import REMOVED, ValuePatterns, is_text
from generator.privacy.redact.mask_files import masked_file
from generator.privacy.scan.leak_scanner import LeakScanner
from generator.privacy.scan.listed_names import names_listed
from tests.support.counties import sample_config
from tests.support.privacy.generators import mobile

PHONE = mobile(random.Random(1))
TITLES = {
    "bare": [],
    "title": [["溪村，一月收支, 公示", "", "", ""], [], ["单位：溪村", "", "2026-01-31", ""]],
    "labels": [*[[]] * 9, ["溪村", "收支类别", "", ""]],
}
WAYS = [
    ("utf-8", ",", "labels"),
    ("utf-8-sig", ";", "bare"),
    ("gb18030", ",", "title"),
    ("gb18030", ";", "title"),
    ("utf-16", "\t", "title"),
    ("utf-16-le", "\t", "bare"),
    ("utf-8", "，", "labels"),
]
every_way = pytest.mark.parametrize("way", WAYS, ids=str)


def saved(way: tuple[str, str, str], heading: str, cell: str, signature: str = "会计") -> bytes:
    encoding, separator, title = way
    rows = [["日期", heading, "收入", "支出"], ["2026/1/5", cell, "", "1,200.00"], [f"制表：{signature}"]]
    csv.writer(text := io.StringIO(), delimiter=separator).writerows([*TITLES[title], *rows])
    return text.getvalue().encode(encoding)


def leaks(content: bytes) -> list[tuple[str, int | None, str | None]]:
    leaks = LeakScanner(frozenset()).scan("a.CSV", read_file("a.CSV", content), is_content=True)
    return [(leak.kind, leak.line, leak.column) for leak in leaks]


@every_way
@pytest.mark.parametrize(
    ("heading", "cell", "kind"),
    [
        ("摘要", PHONE, "mobile"),
        ("账　号", "40217735901822", "account"),
        ("事由", "慰问张小明患癌症", "health"),
    ],
    ids=["number", "number by its heading", "name"],
)
def test_a_leak_is_found_at_its_line_and_column(way, heading: str, cell: str, kind: str):
    assert leaks(saved(way, heading, cell)) == [(kind, len(TITLES[way[2]]) + 2, heading.replace("　", ""))]


@every_way
def test_a_signature_is_read_too(way):
    assert [leak[:2] for leak in leaks(saved(way, "摘要", "电费", PHONE))] == [
        ("mobile", len(TITLES[way[2]]) + 3)
    ]


@every_way
def test_masking_changes_the_name_and_no_other_byte(way):
    def masked(content: bytes) -> bytes:
        return masked_file("a.CSV", content, lambda _column, _kind: False)

    cell = masked("摘要\n慰问张小明患癌症".encode()).decode().split()[1]

    assert "小明" not in cell
    assert masked(saved(way, "摘要", "慰问张小明患癌症")) == saved(way, "摘要", cell)


@every_way
def test_a_person_is_known_under_an_alias(way):
    schema, content = (
        sample_config().catalogue.versions["subsidy"][-1].schema,
        saved(way, "农 户", "阿依古丽"),
    )

    assert names_listed("更正阿依古丽的金额", content, schema)
    assert not names_listed("会计王建国算错了", content, schema)


@every_way
@pytest.mark.parametrize("value", [PHONE, "张小明"], ids=["number", "name"])
def test_a_purge_erases_the_value_and_no_other_byte(way, value: str):
    content, patterns = saved(way, "摘要", f"付{value}"), ValuePatterns.of([value])

    assert is_text(content)
    assert patterns.occur_in(content)
    assert patterns.removed_from(content) == saved(way, "摘要", f"付{REMOVED}")


def test_a_purge_moves_no_figure_into_another_column():
    assert ValuePatterns.of(["张三"]).removed_from_text("张\t三\t\t120\n") == f"{REMOVED}\t\t\t120\n"


@pytest.mark.parametrize(
    "content",
    ["1;纸一张\n三组;2\n".encode(), b"\xb0" + "张三".encode("gb18030") + b"\xa1"],
    ids=["rows", "halves"],
)
def test_a_purge_leaves_what_spells_the_name_by_chance(content: bytes):
    assert ValuePatterns.of(["张三"]).removed_from(content) == content
