"""A county to build, and a build of it."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.build import furnished
from tests.support.build.light import build, light_county
from tests.support.copies import copy_whole
from tests.support.counties import changed
from tests.support.once import made_once


@pytest.fixture
def county(tmp_path: Path) -> Path:
    """Return the light part of the sample county."""
    return light_county(tmp_path / "county")


@pytest.fixture(scope="session")
def sample_once(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the light part of the sample county, which was built and is not to be changed."""
    return made_once(tmp_path_factory, "light", lambda root: build(light_county(root)))


@pytest.fixture
def built_county(sample_once: Path, tmp_path: Path) -> Path:
    """Return a copy of one's own of the light part of the sample county that was built."""
    return copy_whole(sample_once, tmp_path / "county")


@pytest.fixture(scope="session")
def built(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a small county that was built and is not to be changed."""
    return made_once(tmp_path_factory, "small", lambda root: furnished.build(furnished.furnished(root)))


@pytest.fixture(scope="session")
def noted(tmp_path_factory: pytest.TempPathFactory) -> dict[str, bytes]:
    """Return the pages of a clean build of the small county after its ledger was changed."""
    root = furnished.furnished(tmp_path_factory.mktemp("noted") / "county")
    changed(root, furnished.LEDGER, furnished.NOTE)
    furnished.build(root)
    return furnished.pages(root)


@pytest.fixture
def copied(built: Path, tmp_path: Path) -> Path:
    """Return a small county of one's own that was built."""
    return copy_whole(built, tmp_path / "county")
