"""Village rules in a CSV file, with a row for each article."""

from __future__ import annotations

from datetime import date

import pytest

from generator.subjects.rules.edition import read_edition
from tests.support.pages.amendments import TODAY, rules_findings
from tests.support.pages.drawing import SmallCounty


@pytest.fixture
def read(tmp_path):
    def village_with(text: str):
        county = SmallCounty(tmp_path)
        county.put("village_rules/2026.csv", text)
        return county.book(TODAY)

    return village_with


def edition_in(village):
    assert rules_findings(village) == []
    (record,) = village.items["village_rules"]
    return read_edition(record)


def texts_of(edition) -> list[str]:
    return [" / ".join(line.text for line in article.lines) for article in edition.articles]


@pytest.mark.parametrize(
    "text",
    [
        "text\nBe kind.\nPen your hens.\n",
        "rule\nBe kind.\nPen your hens.\n",
        "rule,text\n1,Be kind.\n2,Pen your hens.\n",
        "No.;Article\n1;Be kind.\n2;Pen your hens.\n",
        "article_no,wording\nArticle 1,Be kind.\nArticle 2,Pen your hens.\n",
        "rule_id,rule_text\n1,Be kind.\n2,Pen your hens.\n",
        "条款,条款内容\n第一条,Be kind.\n第二条,Pen your hens.\n",
        "序号,条款,内容\n1,第一条,Be kind.\n2,第二条,Pen your hens.\n",
    ],
)
def test_the_cells_tell_numbers_from_texts(read, text: str):
    edition = edition_in(read(text))

    assert texts_of(edition) == ["Be kind.", "Pen your hens."]
    assert [article.label for article in edition.articles] == ["第一条", "第二条"]


def test_the_writer_s_numbers_are_kept(read):
    edition = edition_in(read("chapter,clause,text\nPets,1.1,Feed them.\nPets,1.1a,Walk them.\n,,A note.\n"))

    assert [article.label for article in edition.articles] == ["1.1", "1.1a", ""]
    assert [article.opens for article in edition.articles] == [("Pets",), (), ()]


@pytest.mark.parametrize(
    "text",
    [
        "Ferry rules\nAdopted: 2026-06-08\nnumber,text\n1,Be kind.\n",
        "Exported: 2026-08-05\nFerry rules\nadopted,2026-06-08\nnumber,text\n1,Be kind.\n",
        "Title,Ferry rules\nnumber,text\n1,Be kind.\nAdopted,2026-06-08\n",
        "Ferry rules\nnumber,text,adopted\n1,Be kind.,2026-06-08\n",
    ],
)
def test_the_title_and_the_date_are_not_articles(read, text: str):
    edition = edition_in(read(text))

    assert (edition.title, edition.adopted_on) == ("Ferry rules", date(2026, 6, 8))
    assert texts_of(edition) == ["Be kind."]


def test_a_title_on_every_row_is_the_title_of_the_rules(read):
    edition = edition_in(read("title,text\nFerry rules,Be kind.\nFerry rules,Row slowly.\n"))

    assert edition.title == "Ferry rules"
    assert [article.title for article in edition.articles] == ["", ""]


def test_a_status_is_shown_with_its_article(read):
    edition = edition_in(read("状态,条,内容\n,1,扫路。\n暂停施行,2,可以烧秸秆。\n"))

    assert texts_of(edition) == ["扫路。", "可以烧秸秆。 / 状态：暂停施行"]


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("number,text\n1,Do not dump rubbish, ash or stones.\n", "row-cells"),
        ("Ref,Says\n1,Be kind.\n", "header-absent"),
        ("number,text,text\n1,Be kind.,Be calm.\n", "header-duplicate"),
        ("number,text\n1,Be kind.\n2,Be calm.\nTotal,2\n", "row-unread"),
        ("number,text\n", "rows-missing"),
        ("number,text,ended\n1,Be kind.,20260901\n", "key-unknown"),
    ],
)
def test_an_unreadable_table_gets_one_error(read, text: str, code: str):
    assert rules_findings(read(text)) == [code]
