"""Programs written for the second release: every name is found, and every call still binds."""

from __future__ import annotations

from functools import reduce
from importlib import import_module
from pathlib import Path

from tests.released.surface import parameters_of

RELEASED = [line.split() for line in Path(__file__).with_name("surface-2.txt").read_text().splitlines()]


def takes(today: list[str], released: list[str]) -> bool:
    """Return whether every call that fitted the ``released`` parameters fits those of ``today``."""
    positional = [name for name in released if not name.startswith((":", "**"))]
    in_order = all(now in (then, f"{then}=") for then, now in zip(positional, today, strict=False))
    known = {name.strip(":=*") for name in released}
    optional = {name.strip(":=*") for name in today if name.endswith("=") or name.startswith("*")}
    names = {name.strip(":=*") for name in today}
    defaults = {name.strip(":=*") for name in released if name.endswith("=")}
    return in_order and known <= names and (names - known) | defaults <= optional


def test_every_name_and_member_of_the_second_release_takes_its_released_arguments():
    broken = []
    for place, *released in RELEASED:
        module, _, path = place.partition(":")
        try:
            found = reduce(getattr, path.split("."), import_module(module))
        except (ImportError, AttributeError):
            broken.append(f"{place} is gone")
            continue
        if released and not takes(parameters_of(found), released):
            broken.append(f"{place} took {released}, takes {parameters_of(found)}")

    assert broken == []


def test_a_new_required_parameter_or_another_order_counts_as_a_break():
    assert takes(["row", "why=", ":extra="], ["row", "why"])
    assert not takes(["row", "why", "extra"], ["row", "why"])
    assert not takes(["why", "row"], ["row", "why"])


def test_a_moved_module_hands_out_all_its_names_at_once():
    names: dict[str, object] = {}

    exec("from generator.importer.open_file import *", names)

    assert "open_workbook" in names
