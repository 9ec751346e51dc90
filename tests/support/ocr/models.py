"""Where the test environment keeps the models that read pictures."""

from __future__ import annotations

from pathlib import Path

MODELS = Path(__file__).parents[3] / "build" / "models" / "rapidocr" / "models"
