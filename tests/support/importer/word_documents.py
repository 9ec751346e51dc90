"""Word documents to import, and what is read from them."""

from __future__ import annotations

from functools import cache

from generator.importer.documents.reading.text_source import read_source
from generator.importer.documents.recognise_document import (
    RecognisedDocument,
    recognise_document,
)
from generator.importer.recognise.table_identity import CountyIndex
from tests.support.counties import sample_config
from tests.support.importer.word_files import word_file

SIGNED = ("青石村村民委员会（盖章）", "二〇二六年十月十五日")


@cache
def index() -> CountyIndex:
    return CountyIndex(sample_config().catalogue.versions, ())


def read(item: str, *blocks: str, **parts: str) -> RecognisedDocument:
    return recognise_document(index().items[item][-1], read_source("a.docx", word_file(*blocks, **parts)))


def body(*blocks: str, **parts: str) -> str:
    return read("notice", "通知", *blocks, *SIGNED, **parts).fields["正文"]


def open_texts(recognised: RecognisedDocument) -> list[str]:
    return [line.text for line in recognised.lines if line.disposition == "open"]
