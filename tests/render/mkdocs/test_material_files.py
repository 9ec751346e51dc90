"""The page on architecture lists exactly those files of Material that a build reads."""

from __future__ import annotations

import re
import subprocess
import sys
from importlib.metadata import distribution
from pathlib import Path

import pytest

from tests.support.counties import county_at, lean, written
from tests.support.manual.pages import text_of

pytestmark = pytest.mark.slow

MATERIAL = distribution("mkdocs-material")
TEMPLATES = Path(str(MATERIAL.locate_file("material/templates"))).resolve()
GUIDE = text_of("internals/architecture")
SECTION = GUIDE.partition("\n## MkDocs and Material\n")[2].partition("\n## ")[0]
SETTINGS = """site_name: Example
site_dir: build/mkdocs
theme:
  name: material
  custom_dir: site_config/theme
  language: zh-CN
  logo: logo.svg
  palette: {primary: indigo}
nav: [about.md]
plugins: []
"""
# Runs the module that is named in the first argument, and notes each file that it opens.
WATCHED = """import os, runpy, sys
opened = open("../opened", "a", buffering=1, encoding="utf-8")
def note(event, arguments):
    if event == "open" and isinstance(arguments[0], (str, os.PathLike)):
        print(arguments[0], file=opened)
sys.addaudithook(note)
del sys.argv[0]
runpy.run_module(sys.argv[0], run_name="__main__")
"""


def files_read(command: str, county: Path) -> set[str]:
    """Return the files of Material's theme that ``command`` opens, without the modules that register it."""
    words = [sys.executable, "-c", WATCHED, *command.split()]
    done = subprocess.run(words, cwd=county, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    lines = (county.parent / "opened").read_text("utf-8").splitlines()
    paths = {Path(line).resolve() for line in lines if "material" in line and "__init__." not in line}
    return {path.relative_to(TEMPLATES).as_posix() for path in paths if path.is_relative_to(TEMPLATES)}


def test_a_build_reads_the_listed_files_and_no_others(tmp_path: Path):
    county = lean(county_at(tmp_path / "county"))
    written(county, "mkdocs.yml", SETTINGS)
    written(county, "docs/logo.svg", "<svg></svg>")
    written(county, "docs/about.md", "!!! note\n    Hello\n")
    template = '{% extends "base.html" %}{% block announce %}Hello{% endblock %}'
    written(county, "site_config/theme/main.html", template)
    listed = set(re.findall(r"^\| `(.+?)` \|", SECTION, re.MULTILINE))

    read = files_read("generator.cli build --workers 1", county)

    assert {re.sub(r"\.[0-9a-f]{8}\.", ".*.", name) for name in read} == listed


def test_the_licence_is_the_one_that_the_steps_name():
    licence = MATERIAL.read_text("licenses/LICENSE") or ""

    assert "MIT licence" in SECTION
    assert "`licenses/LICENSE`" in SECTION
    assert "Permission is hereby granted, free of charge" in licence
