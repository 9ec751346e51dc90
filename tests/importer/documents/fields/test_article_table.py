"""No column of a table of rules is lost, unless it names persons."""

from __future__ import annotations

from generator.importer.dispositions.source_lines import OPEN
from generator.importer.documents.reading.text_source import read_source
from generator.importer.documents.recognise_document import RecognisedDocument, recognise_document
from generator.read.documents.document_yaml import rows_of
from generator.read.formats.office.text_blocks import DocumentTable, Paragraph
from tests.support.counties import sample_config


def read(*rows: str, below: str = "") -> RecognisedDocument:
    item = sample_config().catalogue.versions["village_rules"][-1]
    table = DocumentTable(tuple(tuple(row.split(",")) for row in rows))
    return recognise_document(item, [table, Paragraph(below)] if below else [table])


def column(rules: RecognisedDocument, name: str) -> list[str]:
    return [row[name] for row in rows_of(rules.fields, "条款")]


def test_the_heading_of_a_single_column_is_not_the_title():
    item = sample_config().catalogue.versions["village_rules"][-1]

    rules = recognise_document(item, read_source("2026.csv", b"text\nBe kind.\nBurn no straw.\n"))

    assert column(rules, "内容") == ["Be kind.", "Burn no straw."]
    assert rules.fields.get("名称") != "text"
    assert not rules.notes


def test_an_unknown_column_is_shown_below_each_article():
    rules = read("text,status,until", "Be kind.,,", "Burn straw.,Repealed,2026-05-01")

    assert column(rules, "内容") == ["Be kind.", "Burn straw.\nstatus: Repealed\nuntil: 2026-05-01"]
    assert OPEN not in [line.disposition for line in rules.lines]


def test_an_unknown_column_of_numbers_labels_the_articles():
    rules = read("chapter,clause,content", "Pets,1.1,Feed them.", "Pets,1.2,Walk them.")

    assert column(rules, "条号") == ["1.1", "1.2"]


def test_only_a_column_of_persons_is_asked_about():
    rules = read("序号,内容,状态,起草人", "1,扫路。,已废止,甲春", below="特此公布。")

    (question,) = (line for line in rules.lines if line.disposition == OPEN)

    assert (question.is_header, "起草人" in question.why, "状态" in question.why) == (True, True, False)
    assert column(rules, "内容") == ["扫路。\n状态：已废止"]


def test_a_table_without_a_heading_for_the_text_gets_one_error():
    rules = read("Ref,Says,State", "1,Be kind.,Repealed")

    assert [error.code for error in rules.tally_errors] == ["header-absent"]
