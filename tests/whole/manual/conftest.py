"""The manual, built once for all the tests that read it."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.once import made_once


def write_manual(folder: Path) -> None:
    done = cunwu("docs", folder)
    assert done.returncode == 0, done.stderr


@pytest.fixture(scope="session")
def manual(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the folder into which the manual was written."""
    return made_once(tmp_path_factory, "manual", write_manual)
