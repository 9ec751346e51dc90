"""An English register means the same as a Chinese one, and stays English when it is edited."""

from __future__ import annotations

import pytest

from generator.admin.county.template_files import shipped_catalogue
from generator.core.config.catalogue.schemas import Catalogue
from generator.editing.register_file import edited_register
from generator.read.registers.publications_file import empty_register, kept_register, read_register
from generator.read.tables.table_reader import TableReader

CHINESE_ROW = "财务收支,2026-09,1,公开,未登记,未登记,,2026-10-04,2026-10-18,仅网上公示,\n".encode()
ENGLISH_ROW = (
    b"finance,2026-09,1,Disclosure,Not registered,Not registered,,2026-10-04,2026-10-18,Online only,\n"
)


@pytest.fixture(scope="module")
def catalogue() -> Catalogue:
    return shipped_catalogue()


def header(catalogue: Catalogue, language: str) -> bytes:
    return empty_register(catalogue.register.schema, language)


def test_a_new_row_of_an_english_register_is_english(catalogue: Catalogue):
    english = header(catalogue, "en")

    assert edited_register(english, header(catalogue, "") + CHINESE_ROW, catalogue) == english + ENGLISH_ROW


def test_both_forms_are_read_as_the_same_publication(catalogue: Catalogue):
    reader = TableReader(catalogue.register.schema)
    forms = (header(catalogue, "en") + ENGLISH_ROW, header(catalogue, "") + CHINESE_ROW)

    english, chinese = (read_register(form, "publications.csv", reader, catalogue) for form in forms)

    assert len(english[0]) == 1
    assert english == chinese


def test_a_new_line_leaves_the_title_and_the_extra_column_of_a_register(catalogue: Catalogue):
    lines = [
        b"Register\n",
        header(catalogue, "en").rstrip() + b",Folder\n",
        ENGLISH_ROW.rstrip() + b",blue\n",
    ]
    stored = b"".join(lines)
    canonical = kept_register(stored, catalogue) + CHINESE_ROW.replace(b",1,", b",2,")

    new_line = ENGLISH_ROW.replace(b",1,", b",2,").rstrip() + b",\n"
    assert edited_register(stored, canonical, catalogue) == stored + new_line
