"""Every word that a person reads is in one catalogue, and the catalogue is current."""

from __future__ import annotations

import ast
import importlib
import re
from collections import Counter

from generator._internal.messages import WORDING, Wording
from tests.catalogue import MARKS, POT, ROOT, extract_catalogue

_CHINESE = re.compile(r"[\u4e00-\u9fff]")
# Words of the law, of forms and of tables' columns, that code compares with and never prints as its own.
_DATA_MODULES = {
    "checks/elections/quorum.py",
    "checks/calendar/obligations.py",
    "checks/receipt_checks.py",
    "desk/submissions/submit.py",
    "desk/web/build_submission.py",
    "desk/submissions/submission_contents.py",
    "desk/submissions/publication_lines.py",
    "desk/submissions/submission_message.py",
    "desk/submissions/posting.py",
    "exports/sqlite_export.py",
    "site/mkdocs/poster_pdf.py",
    "git/trailers.py",
    "records/publications_file.py",
    "site/public_table.py",
    "model/list_commitment.py",
    "exports/export_tables.py",
    "site/search/search_text.py",
    "site/templating/escaping.py",
    "importer/receipts/attach_receipts.py",
    "importer/write/register_entry.py",
    "_compat/former_totals.py",
    "desk/submissions/revert_balances.py",
    "config/catalogue/regex_safety.py",
    "config/catalogue/forbidden_columns.py",
    "config/catalogue/schemas.py",
    "scaffold/init_answers.py",
    "scaffold/plan_villages.py",
    "scaffold/village_list.py",
    "messages/languages.py",
    "git/commit_text.py",
    "history/corrections/published_corrections.py",
    "model/site.py",
    "site/downloads/list_totals.py",
    "system/crash.py",  # it reports that the catalogue failed to load
}
_DATA = {"元", "一二三四", "其中", "原表未注明", "张贴止", "== 生成", "== 登记"}
# Folders that know the words of forms and of privacy as data; what they say stands in messages/.
_DATA_FOLDERS = ("privacy/", "importer/", "formats/")


def test_the_template_of_messages_is_current():
    assert POT.read_bytes() == extract_catalogue(), "run: make catalogue"


def test_chinese_in_python_goes_through_the_catalogue():
    loose = []
    for path in sorted((ROOT / "generator").rglob("*.py")):
        name = path.relative_to(ROOT / "generator").as_posix().removeprefix("_internal/")
        if name in _DATA_MODULES or name.startswith(_DATA_FOLDERS):
            continue
        module = ast.parse(path.read_text(encoding="utf-8"))
        allowed = {id(node) for call in _catalogue_calls(module) for node in ast.walk(call)}
        allowed |= {id(node) for node in _docstrings(module)}
        loose += [
            f"{name}:{node.lineno} {node.value!r}"
            for node in ast.walk(module)
            if isinstance(node, ast.Constant)
            and isinstance(node.value, str)
            and _CHINESE.search(node.value)
            and node.value not in _DATA
            and id(node) not in allowed
        ]

    assert loose == []


def _catalogue_calls(module):
    for node in ast.walk(module):
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.func.id in MARKS:
            yield node


def _docstrings(module):
    for node in ast.walk(module):
        if isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant):
            yield node.value


def test_no_finding_is_worded_twice_under_one_code():
    tables = [
        getattr(module, name)
        for path in sorted((ROOT / "generator/_internal/messages/findings").glob("*.py"))
        for module in [importlib.import_module(f"generator._internal.messages.findings.{path.stem}")]
        for name, value in vars(module).items()
        if name.isupper()
        and isinstance(value, dict)
        and path.stem != "__init__"
        and all(isinstance(wording, Wording) for wording in value.values())
    ]
    # A table may stand in another one.
    wordings = {(code, id(wording)) for table in tables for code, wording in table.items()}
    codes = Counter(code for code, _identity in wordings)

    assert set(codes) >= set(WORDING)
    assert [code for code, count in codes.items() if count > 1] == []
