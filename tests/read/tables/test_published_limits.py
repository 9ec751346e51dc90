"""A file above a limit is refused, unless an earlier release has published it."""

from __future__ import annotations

import io

import pytest
from openpyxl import Workbook

from generator.importer.workbooks.open_file import open_workbook
from generator.read.documents.document_file import read_document, read_published_document
from generator.read.tables.csv_file import read_as_shown, read_csv
from generator.read.tables.table_reader import TableReader
from tests.support.counties import sample_config
from tests.support.elections import read_election_text

pytestmark = pytest.mark.slow

MORE_HEADINGS = "".join(f",列{number}" for number in range(260))
CANDIDATES = "".join(f"- {{姓名: 周某{chr(0x4E00 + number)}, 得票: 1}}\n" for number in range(2001))


@pytest.mark.parametrize(
    ("name", "file", "text", "code", "rows"),
    [
        ("election", "2026.csv", f"姓名,得票{MORE_HEADINGS}\n甲春,30\n", "columns-too-many", 1),
        ("election", "2026.csv", "姓名,得票\n甲春,30\n" + "年度,2026\n" * 2000, "rows-too-many", 1),
        (
            "village_rules",
            "2026.md",
            f"# 公约\n\n1. 扫路。\n2. 拴狗。\n\n<!-- {'注' * 700_000} -->",
            "file-too-large",
            2,
        ),
    ],
    ids=["columns", "rows", "bytes"],
)
def test_a_published_document_stays_with_a_note(name: str, file: str, text: str, code: str, rows: int):
    item = sample_config().catalogue.versions[name][-1]
    readers = {part: TableReader(schema) for part, schema in item.parts.items()}
    arguments = (text.encode(), file, TableReader(item.schema), readers)

    _head, parts, notes = read_published_document(*arguments)

    assert [finding.code for finding in read_document(*arguments)[2]] == [code]
    assert [note.code for note in notes] == ["shown-error"]
    assert max(map(len, parts.values())) == rows


def test_a_yaml_tally_with_too_many_candidates_is_refused():
    findings = read_election_text(f"候选人:\n{CANDIDATES}", "2026.yaml")[2]

    assert [finding.code for finding in findings] == ["rows-too-many"]


def test_a_published_ledger_stays_with_a_note():
    reader = TableReader(sample_config().catalogue.versions["finance"][-1].schema)
    content = f"日期,摘要,收入,支出{MORE_HEADINGS}\n2026-08-08,收摊位费,300,{',' * 260}\n".encode()

    table, notes = read_as_shown(content, "2026-08.csv", reader, None)

    assert [finding.code for finding in read_csv(content, "2026-08.csv", reader)[1]] == ["columns-too-many"]
    assert [note.code for note in notes] == ["shown-error"]
    assert table.keys(("摘要", "收入")) == [("收摊位费", 300)]


@pytest.mark.parametrize(("filled", "codes"), [(256, []), (257, ["columns-too-many"])])
def test_a_workbook_has_the_same_limit_of_filled_columns(filled: int, codes: list[str]):
    workbook = Workbook()
    workbook.active.append([None, "甲"] * filled)
    content = io.BytesIO()
    workbook.save(content)

    assert [
        cell_finding.finding.code for cell_finding in open_workbook(content.getvalue(), "表.xlsx")[1]
    ] == codes
