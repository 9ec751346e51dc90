"""Properties are tried with the same examples in every run of `make test`."""

from __future__ import annotations

import importlib.util
import sys
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st


def drawn() -> list[int]:
    """Return the numbers that a property is tried with."""
    numbers: list[int] = []

    @given(st.integers(0, 2**32))
    @settings(settings.get_profile("quick"), max_examples=300)
    def note(number: int) -> None:
        numbers.append(number)

    note()
    return numbers


def test_a_property_s_examples_do_not_depend_on_what_was_imported(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    before = drawn()
    file = tmp_path / "figures.py"
    file.write_text(f"FIGURES = {list(range(700_000, 700_500))}\n", encoding="utf-8")
    spec = importlib.util.spec_from_file_location("figures", file)
    module = importlib.util.module_from_spec(spec)
    monkeypatch.setitem(sys.modules, "figures", module)
    spec.loader.exec_module(module)

    assert drawn() == before
