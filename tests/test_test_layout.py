"""The layout of the tests: what several of them share lies in ``tests/support/``."""

from __future__ import annotations

import re
from collections import Counter
from pathlib import Path

TESTS = Path(__file__).parent
_IMPORT_OF_A_TEST = re.compile(r"^ *(from|import) tests\b.*\b(conftest|test_\w+)\b", re.MULTILINE)


def test_no_module_imports_from_a_conftest_or_a_test_module() -> None:
    importers = [path for path in TESTS.rglob("*.py") if _IMPORT_OF_A_TEST.search(path.read_text("utf-8"))]

    assert importers == []


def test_no_folder_of_helpers_lists_more_than_twenty_modules() -> None:
    modules = Counter(path.parent for path in (TESTS / "support").rglob("*.py"))

    assert [folder for folder, count in modules.items() if count > 20] == []
