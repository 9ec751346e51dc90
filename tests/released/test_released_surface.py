"""Programs written for any release: every name and member is found, and every call still binds."""

from __future__ import annotations

import inspect
import subprocess
import sys
from collections.abc import Iterator, Sequence
from importlib import import_module
from typing import Any

import pytest

from generator._compat.former_calls import accepting
from tests.released.surface import Released, members_of, released
from tests.support.sample import ROOT


def bound(function: Any, arguments: Sequence[Any], keywords: dict[str, Any]) -> dict[str, Any]:
    """Return which of today's parameters gets which argument of a call, without making the call."""
    if inspect.isclass(function):
        if function.__init__ is object.__init__:
            # That one claims to take anything.
            return dict(inspect.signature(function).bind(*arguments, **keywords).arguments)
        function, arguments = function.__init__, ("self", *arguments)
    elif inspect.ismethod(function):
        function, arguments = function.__func__, ("cls", *arguments)
    while "translation" in vars(function):
        arguments, keywords = function.translation(arguments, keywords)
        function = function.__wrapped__
    return dict(inspect.signature(function).bind(*arguments, **keywords).arguments)


def takes(function: Any, parameters: Sequence[str]) -> bool:
    """Return whether ``function`` takes the released ``parameters`` alike by position and by name."""
    instance = [name for name in parameters if name == "self" or name.startswith("/")]
    plain = [name for name in parameters if not name.startswith("*") and name not in instance]
    positional = [name.rstrip("=") for name in plain if not name.startswith(":")]
    keywords = {name.strip(":="): name for name in plain if name.startswith(":")}
    required = {name.lstrip(":"): name for name in plain if not name.endswith("=")}
    try:
        bound(function, instance, required)
        by_name = bound(function, instance, {**dict(zip(positional, positional, strict=True)), **keywords})
        return bound(function, [*instance, *positional], keywords) == by_name
    except (TypeError, ValueError):
        return False


def breaks(surface: Sequence[Released]) -> Iterator[str]:
    for one in surface:
        try:
            found = import_module(f"generator.{one.module}")
            found = getattr(found, one.name) if one.name else found
            if one.member and (one.parameters is not None or one.member not in members_of(found)):
                found = getattr(found, one.member)
        except (ImportError, AttributeError):
            yield f"{one.place} is gone"
            continue
        if one.parameters is not None and not takes(found, one.parameters):
            yield f"{one.place} no longer takes ({' '.join(one.parameters)})"


@pytest.mark.parametrize("release", [1, 2, 3, 4, 5, 6, 7])
@pytest.mark.usefixtures("system_tools")  # the picture reader has released names too
def test_every_released_name_and_member_takes_its_released_arguments(release: int):
    broken = list(breaks(released(release)))

    assert not broken, "\n".join(broken)


def test_a_new_required_parameter_another_order_or_another_name_counts_as_a_break():
    assert takes(lambda row, why=1, *, extra=2: None, ["row", "why"])
    assert not takes(lambda row, why, extra: None, ["row", "why"])
    assert not takes(lambda why, row: None, ["row", "why"])
    assert not takes(lambda row, why: None, ["row", "why="])
    assert not takes(lambda row, reason: None, ["row", "why"])
    assert takes(accepting(lambda row, reason: None, {"why": "reason"}), ["row", "why"])


def test_a_former_module_lists_and_hands_out_all_its_names():
    names: dict[str, object] = {}

    exec("from generator.importer.open_file import *", names)

    assert "open_workbook" in names and "open_workbook" in dir(import_module("generator.importer.open_file"))


def test_an_object_that_the_api_returns_has_its_released_members():
    code = (
        "from pathlib import Path; from generator.api import open_county; county = open_county(Path());"
        "from generator._internal.checks.check_village import CheckedVillage as C;"
        "print(C(None, ('due',), None, None).duties)"
    )

    run = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True, cwd=ROOT)

    assert run.stdout == "('due',)\n"
