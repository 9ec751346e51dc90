"""The two tiers of tests.

A test is in the second tier if it needs more than Python, git and sh (the fixture ``system_tools``, directly
or through another fixture), or if it is marked ``slow``. Every other test is in the first tier.
"""

from __future__ import annotations

import os
import re
import subprocess
import sys
from collections.abc import Iterator, Sequence
from functools import cache
from pathlib import Path

import pytest

TESTS = Path(__file__).parents[1]
FIRST, SYSTEM, BOTH = "first", "system", "both"

# Every test in these folders needs system tools. Their modules import the browser or the picture reader, so
# the first tier does not even collect them.
_SYSTEM_FOLDERS = ("whole/browser", "ocr", "whole/pipelines")
# Nor does it collect a file with this line. A third of the test files have it, and importing them is slow.
_ALL_SLOW = b"\npytestmark = pytest.mark.slow\n"
# The second tier collects only the files that name its mark, or a shared fixture that needs system tools.
_SYSTEM_FIXTURES = b"browser|cluster|credentials|installed|sample|scheduler|store"
_SYSTEM_ARGUMENT = rb'[( "](?:%b)[:,)"]' % _SYSTEM_FIXTURES
_SIGN_OF_SYSTEM_TESTS = re.compile(rb"mark\.slow|system_tools|" + _SYSTEM_ARGUMENT)
_PROGRAMS = ("git", "sh")
_START_PROCESS = subprocess.Popen.__init__


@pytest.fixture(scope="session")
def system_tools() -> None:
    """Let a test count on Linux, and on the programs, libraries and fonts of `make test-system`."""


def tier_of(item: pytest.Function) -> str:
    """Return the tier of a test."""
    needs_tools = "system_tools" in item.fixturenames or _is_in_system_folder(item.path)
    if needs_tools or item.get_closest_marker("slow"):
        return SYSTEM
    return FIRST


@cache
def _is_in_system_folder(path: Path) -> bool:
    return any(path.is_relative_to(TESTS / folder) for folder in _SYSTEM_FOLDERS)


@cache
def _may_have_system_tests(file: Path) -> bool:
    return _is_in_system_folder(file) or _SIGN_OF_SYSTEM_TESTS.search(file.read_bytes()) is not None


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--tier",
        choices=(FIRST, SYSTEM, BOTH),
        help="the tier to run; by default the first of the whole suite, and both of a folder or file",
    )


def pytest_configure(config: pytest.Config) -> None:
    is_whole = all(TESTS.is_relative_to(Path(argument).resolve()) for argument in config.args)
    config.option.tier = config.option.tier or (FIRST if is_whole else BOTH)


def pytest_report_header(config: pytest.Config) -> str:
    return f"tier: {config.option.tier}"


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    is_test_file = collection_path.match("test_*.py")
    if config.option.tier == FIRST:
        is_slow = is_test_file and _ALL_SLOW in collection_path.read_bytes()
        return True if is_slow or _is_in_system_folder(collection_path) else None
    if config.option.tier == SYSTEM and is_test_file and not _may_have_system_tests(collection_path):
        return True
    return None


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Function]) -> None:
    """Leave out the tests of the tier that was not asked for."""
    tiers = {item: tier_of(item) for item in items}
    for item, tier in tiers.items():
        if tier == SYSTEM and not _may_have_system_tests(item.path):
            raise pytest.UsageError(f"No tier would run {item.nodeid}: add its fixture to _SYSTEM_FIXTURES.")
    is_asked = {item: config.option.tier in (BOTH, tier) for item, tier in tiers.items()}
    config.hook.pytest_deselected(items=[item for item in items if not is_asked[item]])
    items[:] = [item for item in items if is_asked[item]]


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item: pytest.Function) -> Iterator[None]:
    """Let a first-tier test start only its own programs, also on a machine that has all the others."""
    if tier_of(item) == SYSTEM or item.get_closest_marker("soak"):
        return (yield)
    with pytest.MonkeyPatch.context() as patches:
        patches.setattr(subprocess.Popen, "__init__", _start_own_program)
        return (yield)


def _start_own_program(process: subprocess.Popen, args: str | Sequence[str], *rest, **options) -> None:
    command = args if isinstance(args, str | bytes | Path) else args[0]
    program = Path("sh" if options.get("shell") else os.fsdecode(command))
    # Beside Python lie the scripts of its packages: cunwu, pip.
    if program.name not in _PROGRAMS and program.parent != Path(sys.executable).parent:
        pytest.fail(f"a test of the first tier starts {program} without the fixture system_tools")
    _START_PROCESS(process, args, *rest, **options)
