"""Starting: a verb loads what it needs and no more."""

from __future__ import annotations

import subprocess
import sys

import pytest

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    "verb",
    [
        "commands.county.check",
        "check.reports.county_check",
        "commands.county.items",
        "commands.clerk.import_sheets",
    ],
)
def test_a_verb_that_prints_no_page_does_not_load_mkdocs(verb: str):
    code = f"import sys, generator.{verb}; print('mkdocs' in sys.modules)"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)

    assert done.stdout.strip() == "False"


@pytest.mark.parametrize("verb", ["auditor.verify", "clerk.sync_county", "county.check"])
def test_the_commands_of_a_push_start_without_heavy_imports(verb: str):
    code = f"import sys, generator.commands.{verb}; print(*sys.modules)"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)

    heavy = {"jinja2", "generator.check.registry", "generator.importer"}
    assert heavy & set(done.stdout.split()) == set()
