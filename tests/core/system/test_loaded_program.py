"""One look at the program's files serves both the cache's key and the guard against changed code."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.system.loaded_program import program_state, require_unchanged_program
from generator.core.values.finding import SetupError

FAR_FUTURE = 2**62


@pytest.fixture
def program(tmp_path: Path) -> Path:
    (tmp_path / "site/__pycache__").mkdir(parents=True)
    (tmp_path / "site/page.py").write_text("one", "utf-8")
    (tmp_path / "site/page.j2").write_text("one", "utf-8")
    return tmp_path


@pytest.mark.parametrize(
    ("name", "changes_stats", "changes_modules"),
    [
        ("page.py", True, True),
        ("new.py", True, True),
        ("page.j2", True, False),
        ("__pycache__/page.pyc", False, False),
    ],
)
def test_a_written_file_changes_what_depends_on_its_kind(
    program: Path, name: str, changes_stats: bool, changes_modules: bool
):
    before = program_state(program, FAR_FUTURE)

    (program / "site" / name).write_text("another", "utf-8")

    after = program_state(program, FAR_FUTURE)
    assert (after.stats != before.stats, after.modules != before.modules) == (changes_stats, changes_modules)


def test_the_stats_of_young_files_are_not_trusted(program: Path):
    assert program_state(program, 0).stats == ""


def test_the_stats_of_a_program_with_a_link_are_not_trusted(program: Path):
    (program / "other.j2").symlink_to(program / "site/page.j2")

    assert program_state(program, FAR_FUTURE).stats == ""


def test_changed_code_is_noticed_although_its_files_are_young(program: Path):
    require_unchanged_program(program_state(program, 0))
    (program / "site/page.py").write_text("another", "utf-8")

    with pytest.raises(SetupError):
        require_unchanged_program(program_state(program, 0))
