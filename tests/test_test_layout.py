"""The layout of the tests: what several of them share lies in ``tests/support/``."""

from __future__ import annotations

import re
from pathlib import Path

TESTS = Path(__file__).parent
_IMPORT_OF_A_TEST = re.compile(r"^ *(from|import) tests\b.*\b(conftest|test_\w+)\b", re.MULTILINE)


def test_no_module_imports_from_a_conftest_or_a_test_module() -> None:
    importers = [path for path in TESTS.rglob("*.py") if _IMPORT_OF_A_TEST.search(path.read_text("utf-8"))]

    assert importers == []
