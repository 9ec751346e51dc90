"""Programs written for the first release: its classes and functions still do their work."""

from __future__ import annotations

import gzip
import io
import json
import pickle
import subprocess
import sys
import zipfile
from dataclasses import replace
from decimal import Decimal
from importlib import import_module
from pathlib import Path

import pytest
from generator.config.county_config import load_config
from openpyxl import Workbook

from generator._compat.table import former_names
from tests.support.chinese_sample import chinese_sample
from tests.support.sample import AS_OF, ROOT, lean_sample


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

    config = load_config(chinese_sample())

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


def test_a_workbook_s_parts_are_streamed_and_its_percents_notes_and_size_reported():
    from generator.sheets.refusals import TooLargeError
    from generator.sheets.xlsx_parts import Book, Styles, Targets, noted_rows, parse
    from generator.sheets.xlsx_structure import read_structure
    from openpyxl.comments import Comment

    workbook, file, large = Workbook(), io.BytesIO(), io.BytesIO()
    cell = workbook.active["B3"]
    cell.value, cell.number_format, cell.comment = 0.25, "0%", Comment("note", "clerk")
    workbook.save(file)
    workbook.active["ZZ9999"] = 1
    workbook.save(large)
    archive, book, styles, targets = zipfile.ZipFile(file), Book(), Styles(), Targets()

    parse(archive.open("xl/workbook.xml"), book.start)
    parse(archive.open("xl/styles.xml"), styles.start, styles.end)
    parse(archive.open("xl/_rels/workbook.xml.rels"), targets.start)
    structure = read_structure(file.getvalue())

    assert targets.path_of(book.sheets[0][2]) == "xl/worksheets/sheet1.xml"
    assert (styles.of_percents, list(noted_rows(archive))) == ({"1"}, [2])
    assert (structure.sheets[0].percents, structure.has_macros) == ({(2, 1)}, False)
    with pytest.raises(TooLargeError) as refusal:
        read_structure(large.getvalue())
    assert (refusal.value.reason, refusal.value.where) == ("area", "Sheet")


def test_a_released_constructor_makes_an_object_equal_to_today_s():
    from generator.pages.groups import GroupsView
    from generator.sheets.amounts import Amount, read_amount
    from generator.sheets.records import Desk

    assert read_amount("3元") == Amount(Decimal(3), has_unit=True) and isinstance(read_amount("3"), Amount)
    assert GroupsView("组", ()).title == "找自己家的，按组看："
    desk = Desk("grid", "item", "manner", {}, "speaker", {}, "reading")
    assert (desk.manner, desk.speaker, desk.reading) == ("manner", "speaker", "reading")


def test_a_period_s_view_keeps_its_downloads():
    from generator.pages.views import PeriodView

    view = PeriodView(*range(18), (("下载", "a.csv"),), *range(6), closed="撤并")

    assert (view.downloads, view.spreadsheet, view.home_url, view.closed) == (
        (("下载", "a.csv"),),
        "",
        5,
        "撤并",
    )


def test_no_view_that_a_county_s_template_reads_depends_on_the_table():
    # A build does not load the table, so a view's released fields must be its own.
    completed = [
        name
        for module, classes in former_names().classes.items()
        for name, changes in classes.items()
        if module.startswith("_internal.site.") and changes.members
    ]

    no_views = {
        "PageRenderer",
        "VillageData",
        "CachedPageGroup",
        "Things",
        "ThemeTemplate",
        "SandboxedTemplates",
    }
    assert set(completed) <= no_views


def test_functions_whose_results_grew_return_what_they_did(tmp_path: Path):
    from generator.checks.arithmetic import continuity
    from generator.checks.judgement import judge
    from generator.checks.laws import judge_sequence
    from generator.history.repository import NO_VERSIONS
    from generator.intake.package import Intake
    from generator.intake.walk import walk_county
    from generator.pages.book import open_book
    from generator.pages.item_page import category_lines
    from generator.pipeline.checking_drafts import checked

    config = load_config(lean_sample(tmp_path, "finance"))
    village = next(village for village in walk_county(config).villages if village.slug == "qingshi")
    package, findings = checked(village, [], config, AS_OF)
    first, second, third = Intake(config).read_package(village).resources[:3]
    book = open_book(judge(package, config, AS_OF), config, NO_VERSIONS)

    ((item, lines),) = category_lines(book, first.item.category)

    assert (item.name, bool(lines), findings) == ("finance", True, [])
    # Across a month declared 本期无 the balance is compared, and the skipped month's entries are missed.
    assert not list(judge_sequence([first, third], frozenset()))
    assert list(judge_sequence([first, third], frozenset({second.period})))
    assert list(continuity([first, third], {}, frozenset({second.period})))


def test_a_publisher_s_waiting_is_called_without_arguments():
    from generator.publish.publishing import Terms

    terms = replace(Terms(print, map, AS_OF, waiting=lambda: "called"), keep=9)

    assert (terms.waiting("4711"), terms.each, terms.keep) == ("called", map, 9)


def test_the_reviewers_locks_count_wrong_passphrases(tmp_path: Path):
    from generator.desk.reviewers import Reviewers

    assert "4" in str(Reviewers(grounds=None, home=tmp_path).locks.wrong("name", None))


def test_a_released_function_can_be_sent_to_another_process():
    from generator.intake.walk import walk_county

    assert pickle.loads(pickle.dumps(walk_county)) is walk_county


def test_a_subclass_overrides_a_method_under_its_released_name():
    from generator.desk.gate import Gate

    class ClosedGate(Gate):
        def admits(self, *arguments: object) -> str:
            return "closed"

    assert object.__new__(ClosedGate).is_allowed() == "closed"


def test_a_former_module_can_be_run(tmp_path: Path):
    commit = ["-c", "user.name=A", "-c", "user.email=a@example.org", "commit", "-qm", "secret"]
    for arguments in (["init", "-q"], [*commit, "--allow-empty"]):
        subprocess.run(["git", *arguments], cwd=tmp_path, check=True)
    command = [sys.executable, "-m", "generator.history.filtering"]

    subprocess.run(
        command, input=json.dumps({"values": ["secret"], "files": []}), text=True, cwd=tmp_path, check=True
    )

    assert b"secret" not in subprocess.check_output(["git", "log", "--format=%s"], cwd=tmp_path)
