"""Programs written for the first release: its classes and functions still do their work."""

from __future__ import annotations

import gzip
import io
import subprocess
import sys
from importlib import import_module
from pathlib import Path

import pytest
from generator.config.county_config import load_config
from openpyxl import Workbook

from tests.support.sample import AS_OF, ROOT


def test_a_released_class_is_today_s_class_and_no_copy():
    from generator.history.git import run_git  # type: ignore[import-not-found]
    from generator.intake.walk import County  # type: ignore[import-not-found]

    assert run_git.__module__ == "generator._internal.git.run_git"
    assert County.__module__ == "generator._internal.records.find_files"


def test_a_name_that_never_was_is_an_import_error():
    with pytest.raises(ImportError):
        import_module("generator.history.nothing")
    with pytest.raises(ImportError):
        exec("from generator.intake.walk import nothing")


def test_the_command_line_reads_no_former_name():
    code = "import sys, generator.cli; print('generator._compat' in sys.modules)"
    run = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True, cwd=ROOT)

    assert run.stdout == "False\n"


def test_constructors_and_members_answer_to_their_released_names():
    from generator.publish.displays import Registers  # type: ignore[import-not-found]

    config = load_config(ROOT)

    assert Registers(promises=config).promises is config
    assert Registers(config=config).config is config


def test_an_argument_that_is_no_longer_needed_is_accepted_in_its_former_place():
    from generator.publish.publishing import Terms  # type: ignore[import-not-found]
    from generator.publish.verifying import verify_site  # type: ignore[import-not-found]

    assert Terms(print, map, AS_OF).day == Terms(scan=print, each=map, day=AS_OF).day == AS_OF
    assert [finding.code for finding in verify_site({}.get, each=print)] == ["site-no-manifest"]
    with pytest.raises(TypeError):
        verify_site({}.get, never_was=print)


def test_a_workbook_is_still_read_from_its_bytes():
    from generator.sheets.grid import percent_cell
    from generator.sheets.xlsx_file import read_grids
    from generator.sheets.xlsx_parts import column_index
    from generator.sheets.xlsx_structure import read_structure

    book, file = Workbook(), io.BytesIO()
    book.active["AB1"] = 0.25
    book.save(file)

    (grid,) = read_grids(file.getvalue(), read_structure(file.getvalue()))

    assert percent_cell(grid.rows[0][column_index("AB")]).text == "25%"


def test_helpers_of_publishing_take_their_released_arguments(tmp_path: Path):
    from generator.publish.locking import locked
    from generator.publish.web import unpacked

    with locked(tmp_path, lambda: None):
        assert (tmp_path / ".lock").is_file()
    assert (unpacked(gzip.compress(b"page")), unpacked(b"broken")) == (b"page", b"")


def test_a_method_that_is_no_longer_needed_can_still_be_called():
    from generator.pipeline.crew import LocalCrew

    crew = LocalCrew(2, hand=None)
    crew.begin([], None)

    assert crew.workers == 2
