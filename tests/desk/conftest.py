"""A clerk at a desk of their own."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.desk.accounts import Desk
from tests.support.desk.clerks import Clerk, one_village
from tests.support.desk.county import DeskCounty, machine
from tests.support.git.repositories import Repo


@pytest.fixture
def county(tmp_path: Path, request: pytest.FixtureRequest) -> Path:
    """Return one village, or the county that the test asks for with ``in_county``."""
    return getattr(request, "param", one_village)(tmp_path / "county")


@pytest.fixture
def clerk(county: Path, tmp_path: Path) -> Clerk:
    return Clerk(county, tmp_path / "home")


@pytest.fixture
def village(tmp_path: Path, far: Repo) -> DeskCounty:
    """Return a village's machine, cloned from the server of the test's own county."""
    return machine(tmp_path, far.root, "村")


@pytest.fixture
def township(tmp_path: Path, far: Repo) -> DeskCounty:
    """Return the machine of the township above it."""
    return machine(tmp_path, far.root, "乡镇")


@pytest.fixture
def desk(county: Path, tmp_path: Path) -> Desk:
    """Return a county's desk without any account."""
    return Desk(county, tmp_path / "home")
