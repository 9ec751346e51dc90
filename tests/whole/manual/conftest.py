"""The manual, built once for all the tests that read it."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.cli import cunwu


@pytest.fixture(scope="session")
def manual(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the folder into which the manual was written."""
    folder = tmp_path_factory.mktemp("manual") / "pages"
    done = cunwu("docs", folder)
    assert done.returncode == 0, done.stderr
    return folder
