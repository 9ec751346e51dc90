"""Saved states from which a scenario starts: each is made once in a run, and a test gets a copy."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.copies import copy_whole
from tests.support.desk.clerks import Clerk, enrolled, hand_in, ledger, one_village, reviewed, waiting
from tests.support.new_counties import QINGXI, init_county
from tests.support.once import made_once
from tests.support.publish.published import publish_twice


@pytest.fixture
def empty_county(tmp_path: Path) -> Path:
    """Return a county as ``cunwu init`` leaves it, with 青石村 added and not yet committed."""
    root = init_county(tmp_path / "county", *QINGXI)
    village = ("qingxi", "qingshi", "青石村", "999901201000")
    done = cunwu("new-village", *village, "--first-month", "2026-08", "--root", root)
    assert done.returncode == 0, done.stderr
    return root


@pytest.fixture
def handed_in(tmp_path_factory: pytest.TempPathFactory, tmp_path: Path) -> Clerk:
    """Return the clerk of a desk at which October's ledger waits for its one reviewer."""
    return _clerk_in(_copy(tmp_path_factory, _hand_in, tmp_path))


@pytest.fixture
def approved(tmp_path_factory: pytest.TempPathFactory, tmp_path: Path) -> Clerk:
    """Return the clerk of that desk after the reviewer has signed."""
    return _clerk_in(_copy(tmp_path_factory, _approve, tmp_path))


@pytest.fixture
def published(tmp_path_factory: pytest.TempPathFactory, tmp_path: Path) -> Path:
    """Return a folder with a ``county`` that was published twice into ``www``."""
    return _copy(tmp_path_factory, publish_twice, tmp_path)


def _copy(factory: pytest.TempPathFactory, make: Callable[[Path], None], target: Path) -> Path:
    return copy_whole(made_once(factory, make.__name__, make), target)


def _clerk_in(folder: Path) -> Clerk:
    return Clerk(folder / "county", folder / "home")


def _hand_in(folder: Path) -> None:
    one_village(folder / "county")
    clerk = _clerk_in(folder)
    clerk.follow(hand_in(clerk, clerk.put_in("账.csv", ledger())))
    enrolled(clerk)


def _approve(folder: Path) -> None:
    _hand_in(folder)
    clerk = _clerk_in(folder)
    clerk.follow(reviewed(clerk, waiting(clerk)))
