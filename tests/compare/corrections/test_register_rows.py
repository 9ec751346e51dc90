"""A version of publications.csv reads the same, whichever versions were read before it."""

from __future__ import annotations

import re
from collections.abc import Callable

import pytest

from generator.compare.corrections.register_rows import RegisterRows
from generator.core.config.county_config import load_config
from generator.core.values.item import TableSchema
from tests.support.chinese_sample import chinese_sample

HEADER = "项目,期间,次,类型,编制,审核,审核日,张贴起,张贴止,地点,说明\n"
SPELLINGS: dict[str, Callable[[str], bytes]] = {
    "canonical": str.encode,
    "Excel": lambda text: text.replace("-0", "/").replace("\n", "\r\n").encode("gb18030"),
    "tabs": lambda text: text.replace(",", "\t").encode("utf-16"),
    "title and signature": lambda text: f"公开登记表\n\n{text}\n制表人：报账员\n".encode(),
    "cell of two lines": lambda text: text.replace(",", ";").replace("公开栏", '"公开栏\n东侧"').encode(),
    "ditto marks": lambda text: re.sub(r"(?!1950)\d{4}-04-01", "同上", text).encode(),
    "newest first": lambda text: (HEADER + "".join(text.splitlines(keepends=True)[:0:-1])).encode(),
}


@pytest.fixture(scope="module")
def schema() -> TableSchema:
    return load_config(chinese_sample()).catalogue.register.schema


def posting(year: int) -> str:
    return f"财务收支,{year}-03,1,公开,报账员,村务监督委员会,{year}-04-01,{year}-04-02,{year}-05-02,公开栏,\n"


def register(postings: int) -> str:
    return HEADER + "".join(map(posting, range(1950, 1950 + postings)))


@pytest.mark.parametrize("spelling", SPELLINGS)
def test_added_removed_and_edited_lines_read_as_in_a_file_of_their_own(
    schema: TableSchema, spelling: str
) -> None:
    texts = [*map(register, (3, 1, 4)), register(4).replace("1951-03,1,公开", "1951-03,2,更正")]
    versions = list(map(SPELLINGS[spelling], texts))

    together = list(map(RegisterRows(schema).of, versions))

    assert list(map(len, together)) == [3, 1, 4, 4]
    assert together == [RegisterRows(schema).of(version) for version in versions]


@pytest.mark.parametrize("postings", [0, 1, 3])
def test_an_earlier_version_of_a_canonical_register_has_only_its_own_lines(
    schema: TableSchema, postings: int
) -> None:
    rows = RegisterRows(schema)
    rows.of(register(4).encode())

    earlier = rows.of(register(postings).encode())

    assert {line: row["期间"] for line, row in earlier.items()} == {
        2 + index: f"{1950 + index}-03" for index in range(postings)
    }


def test_a_ditto_mark_follows_the_row_above_it_in_each_version(schema: TableSchema) -> None:
    rows = RegisterRows(schema)
    dittos = (posting(2021) + posting(2022)).replace("2021-04-01", "同上").replace("2022-04-01", "同上")

    for year in (2019, 2020):
        version = rows.of((HEADER + posting(year) + dittos).encode())

        assert [row["审核日"] for row in version.values()] == [f"{year}-04-01"] * 3
