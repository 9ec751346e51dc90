"""Starting: a verb loads what it needs and no more."""

from __future__ import annotations

import subprocess
import sys

import pytest

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("modules", "heavy"),
    [
        (("check.reports.county_check", "commands.county.items", "commands.clerk.import_sheets"), {"mkdocs"}),
        (
            ("commands.auditor.verify", "commands.clerk.sync_county", "commands.county.check"),
            {"mkdocs", "jinja2", "generator.check.registry", "generator.importer"},
        ),
    ],
    ids=["commands without pages", "commands of a push"],
)
def test_commands_start_without_heavy_imports(modules: tuple[str, ...], heavy: set[str]):
    imports = "".join(f"import generator.{module}\n" for module in modules)

    loaded = subprocess.check_output(
        [sys.executable, "-c", f"{imports}import sys; print(*sys.modules)"], text=True
    )

    assert heavy & set(loaded.split()) == set()
