"""Colours and type sizes are defined once, in styles/tokens.css."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from generator.render.templating.own_assets import PACKAGE_THEME, compact

SHEETS = sorted(path for path in PACKAGE_THEME.rglob("*.css") if path.stem != "tokens")
COLOUR = re.compile(r"#[0-9a-f]{3,8}\b|\b(?:rgb|hsl)a?\(|\b(?:white|black)\b")
# 1rem is the body text. A size in em or vw only scales a token, and paper is measured in points.
SIZE = re.compile(r"(?<![\d.])(?!1rem)[\d.]+(?:rem|px)")


def declarations(path: Path) -> list[tuple[str, str]]:
    return re.findall(r"(?<=[{;])([\w-]+):([^;{}]+)(?=[;}])", compact(path.read_bytes(), ".css").decode())


@pytest.mark.parametrize("path", SHEETS, ids=lambda path: path.name)
def test_a_sheet_defines_no_colour(path: Path):
    assert [value for _name, value in declarations(path) if COLOUR.search(value)] == []


@pytest.mark.parametrize("path", SHEETS, ids=lambda path: path.name)
def test_a_sheet_defines_no_type_size(path: Path):
    sizes = [value for name, value in declarations(path) if name in ("font", "font-size")]

    assert list(filter(SIZE.search, sizes)) == []
