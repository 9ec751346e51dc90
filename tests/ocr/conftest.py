"""What it takes to read pictures: the models in the test environment, and a place for what was read."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.ocr.reader import VARIABLE
from tests.support.ocr.models import MODELS


@pytest.fixture
def readings(tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Let pictures be read, and return the folder in which readings are kept."""
    folder = tmp_path_factory.mktemp("readings")
    monkeypatch.setenv(VARIABLE, str(MODELS))
    monkeypatch.setenv("XDG_CACHE_HOME", str(folder))
    return folder
