"""The importer's words: every code is shown by a test, and every message says what to do."""

from __future__ import annotations

from pathlib import Path

from generator.core.language.findings.import_findings import SHEETS
from tests.support.importer.cases import CASES
from tests.support.importer.odd_files import FILES

TESTS = Path(__file__).parent
PICTURES = TESTS.parent / "ocr/test_photographed_tables.py"
CELLS = TESTS.parent / "read/formats/cells/test_cell_parser.py"
TITLES = TESTS.parent / "read/grids/titles/test_title_meaning.py"
FOLDERS = TESTS.parent / "commands/clerk/test_import_folder.py"
WORD = TESTS.parent / "commands/test_import_documents.py"
SPANS = TESTS.parent / "desk/pages/test_shorter_spans.py"
DESK = TESTS.parent / "desk/pages/test_rights.py"


def test_every_code_is_shown_by_a_test():
    shown = {remark.rpartition(":")[2] for case in CASES for remark in case.findings}
    shown |= {remark.rpartition(":")[2] for _file, _make, remark in FILES.values()}
    tested = "".join(
        path.read_text(encoding="utf-8")
        for path in [*TESTS.rglob("test_*.py"), CELLS, PICTURES, TITLES, WORD, FOLDERS, DESK, SPANS]
    )
    shown |= {code for code in SHEETS if f'"{code}"' in tested or f":{code}" in tested}

    assert set(SHEETS) - shown == set()
