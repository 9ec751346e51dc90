"""An edition's articles are counted and cited only in ways that cannot mislead."""

from __future__ import annotations

import pytest

from generator.subjects.rules.article import citations
from generator.subjects.rules.edition import Edition, read_edition
from tests.support.subjects.records import read_records

TWO = "第一条 扫路。\n\n第二条 拴狗。\n\n"


def edition_of(text: str) -> Edition:
    [record] = read_records({"village_rules/2026.md": f"# 村规民约\n\n{text}"})
    return read_edition(record)


@pytest.mark.parametrize(
    ("text", "count"),
    [
        pytest.param(TWO, 2, id="numbered"),
        pytest.param(f"## 总则\n\n{TWO}## 附则\n\n由村委会解释。\n", 2, id="a closing passage"),
        pytest.param(f"## 总则\n\n{TWO}## 附件\n\n第一条 罚扫路一天。\n", None, id="a numbered annex"),
    ],
)
def test_only_numbered_articles_are_counted(text: str, count: int | None):
    assert edition_of(text).article_count == count


def test_an_article_is_cited_with_its_chapter_only_if_numbers_restart():
    assert citations(edition_of(f"## 卫生\n\n{TWO}").articles) == ["第一条", "第二条"]
    assert citations(edition_of(f"## 卫生\n\n{TWO}## 治安\n\n第一条 防火。\n").articles) == [
        "卫生 第一条",
        "卫生 第二条",
        "治安 第一条",
    ]
