"""The two tiers of tests: the first needs Python, git and sh, the second all else.

A test is of the second tier if it lies in one of ``_SYSTEM_FOLDERS``, takes one of ``_SYSTEM_FIXTURES``, or
lies in one of ``_ROAD_FOLDERS`` and takes a temporary folder. Fixtures of its fixtures count.
A test that Hypothesis runs is a sweep without asking for that fixture.
"""

from __future__ import annotations

import os
import sys
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest
from hypothesis import is_hypothesis_test

TESTS = Path(__file__).parents[1]
FIRST, SYSTEM, BOTH = "first", "system", "both"

# Their modules import the browser or the picture reader, so the first tier does not even collect them.
_SYSTEM_FOLDERS = ("end_to_end", "formats/ocr", "pipelines")
_SYSTEM_FIXTURES = frozenset({"system_tools", "sample", "sweep"})
# What needs a disk here walks a whole road; tests/scenarios/ holds the first tier's walks.
_ROAD_FOLDERS = (
    *("audit", "bench", "builder", "commands", "desk", "exports", "git", "history", "importer"),
    *("manual", "publish", "scaffold", "security", "server", "site/mkdocs", "test_installing.py"),
)
_PROGRAMS = ("git", "sh")

_is_guarding = False


@pytest.fixture(scope="session")
def system_tools() -> None:
    """Let a test count on Linux, and on the programs, libraries and fonts of `make test-system`."""


@pytest.fixture(scope="session")
def sweep() -> None:
    """Let a test try a rule on random or oversized input, or on every item or day in turn."""


def tier_of(item: pytest.Function) -> str:
    """Return the tier of a test."""
    path, fixtures = item.path, item.fixturenames
    is_property = is_hypothesis_test(item.obj) or item.get_closest_marker("hypothesis")
    is_walk = _lies_in(path, _ROAD_FOLDERS) and "tmp_path_factory" in fixtures
    needs_more = _lies_in(path, _SYSTEM_FOLDERS) or not _SYSTEM_FIXTURES.isdisjoint(fixtures)
    return SYSTEM if is_walk or needs_more or is_property else FIRST


@cache
def _lies_in(path: Path, folders: tuple[str, ...]) -> bool:
    return any(path.is_relative_to(TESTS / folder) for folder in folders)


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--tier",
        choices=(FIRST, SYSTEM, BOTH),
        help="the tier to run; by default the first of the whole suite, and both of a folder or file",
    )


def pytest_configure(config: pytest.Config) -> None:
    is_whole = all(TESTS.is_relative_to(Path(argument).resolve()) for argument in config.args)
    config.option.tier = config.option.tier or (FIRST if is_whole else BOTH)
    sys.addaudithook(_refuse_other_programs)


def pytest_report_header(config: pytest.Config) -> str:
    return f"tier: {config.option.tier}"


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    return True if config.option.tier == FIRST and _lies_in(collection_path, _SYSTEM_FOLDERS) else None


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Function]) -> None:
    """Leave out the tests of the tier that was not asked for."""
    is_asked = {item: config.option.tier in (BOTH, tier_of(item)) for item in items}
    config.hook.pytest_deselected(items=[item for item in items if not is_asked[item]])
    items[:] = [item for item in items if is_asked[item]]


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item: pytest.Function) -> Iterator[None]:
    """Hold a test of the first tier to its programs, also on a machine that has all the others."""
    global _is_guarding  # noqa: PLW0603 (an audit hook cannot be taken away)
    _is_guarding = tier_of(item) == FIRST and not item.get_closest_marker("soak")
    try:
        return (yield)
    finally:
        _is_guarding = False


def _refuse_other_programs(event: str, arguments: tuple[object, ...]) -> None:
    if event != "subprocess.Popen" or not _is_guarding:
        return
    program = Path(os.fsdecode(arguments[0]))
    # Beside Python lie the scripts of its packages: cunwu, pip.
    if program.name not in _PROGRAMS and program.parent != Path(sys.executable).parent:
        pytest.fail(f"a test of the first tier starts {program} without the fixture system_tools")
