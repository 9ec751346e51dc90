"""The README and the tutorial lead from a committed file to its page."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest

from generator.read.documents.document_file import read_document
from generator.read.documents.document_keys import main_list
from generator.read.tables.table_reader import TableReader
from tests.support.cli import cunwu
from tests.support.counties import sample_config
from tests.support.manual.blocks import Reader, blocks_of
from tests.support.manual.pages import text_of

# The tutorial's blocks up to the correction.
LEDGER_STEPS = 5
# The classes that the theme draws in its colour for what is late or withheld.
RED_CLASSES = frozenset({"late", "held", "danger"})


def texts(page: str, language: str) -> list[str]:
    return [block.text for block in blocks_of(page) if block.language == language]


@pytest.mark.parametrize(
    ("readme", "tutorial"), [("README", "start/tutorial"), ("README.zh", "zh/start/tutorial")]
)
def test_a_readme_shows_its_tutorial_without_the_typo_and_the_last_publication(readme: str, tutorial: str):
    county, ledger, publication, _typo, correction, documents, names = texts(tutorial, "sh")
    _reading, diff = texts(tutorial, "text")
    imported = names.partition("git add")[0]

    assert texts(readme, "sh")[1:] == [county, ledger, publication + correction, documents, imported]
    assert texts(readme, "text") == [diff]


def classes_in(page: Path) -> set[str]:
    """Return the classes of a page's elements, except those that are hidden."""
    attributes = re.findall(r'class="([^"]*)"(?![^>]* hidden)', page.read_text("utf-8"))
    return {name for attribute in attributes for name in attribute.split()}


def test_the_readme_s_steps_raise_no_warning_and_the_tutorial_prints_no_chinese(tmp_path: Path):
    reader = Reader(tmp_path)
    blocks = [block for block in blocks_of("start/tutorial") if block.language == "sh"]

    steps = [reader.follow(block) for block in blocks[:LEDGER_STEPS]]
    checked = cunwu("check", "--format", "json", cwd=reader.folder)
    red_pages = [
        page for page in (tmp_path / "www/current").rglob("*.html") if RED_CLASSES & classes_in(page)
    ]
    steps += [reader.follow(block) for block in blocks[LEDGER_STEPS:]]

    output = "".join(step.stdout + step.stderr for step in steps)
    assert (json.loads(checked.stdout), red_pages) == ([], [])
    assert "56,800" in reader.previewed
    assert "3 | 2026-10-08,Fish pond rent,8OOO," in output
    for address, words in {
        "finance/2026-10": "57,700",
        "corrections": "Digits were swapped",
        "election/2026-09-20": "Zhou Jia",
        "village_rules/2026": "Do not dump rubbish",
        "subsidy/2026Q3--farmland": "Zhang Jia",
    }.items():
        page = tmp_path / "www/current/en/qingshi" / address / "index.html"
        assert words in page.read_text("utf-8")
    assert "See ../www/current/en/qingshi/finance/2026-10/index.html" in output
    assert re.findall(".*[\u3000-\u9fff\uff00-\uffef].*", output) == []
    assert [text for text in texts("start/tutorial", "text") if text not in output] == []


@pytest.mark.parametrize(
    ("readme", "candidate"), [("README", "Zhou Jia,Chair,421,elected"), ("README.zh", "周某甲,主任,421,当选")]
)
def test_the_csv_forms_that_a_readme_describes_are_read_without_a_finding(readme: str, candidate: str):
    rows = re.findall(r"(?m)^\|.*\| CSV \|(.*)", text_of(readme))
    forms = {"election": candidate, "village_rules": "1,Dogs,Keep dogs on a lead."}

    for (name, entry), row in zip(forms.items(), rows, strict=True):
        item = sample_config().catalogue.versions[name][-1]
        parts = {part: TableReader(schema) for part, schema in item.parts.items()}
        content = "\n".join([*re.findall("`(.*?)`", row), entry]).encode()
        _head, tables, findings = read_document(content, "2026.csv", TableReader(item.schema), parts)
        assert (len(tables[main_list(item.parts)]), findings) == (1, [])
