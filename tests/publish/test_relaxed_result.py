"""The schema of the year's result no longer requires a dividend; published results must not notice."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml

from generator.core.values.shown_records import NAME, read_shown
from tests.support.cli import cunwu
from tests.support.sample import lean_sample

pytestmark = pytest.mark.slow

RESULT = "distribution/2025.yaml"


def logged_aspects(root: Path) -> str:
    cunwu("build", "--workers", "1", cwd=root)
    return read_shown((root / "site/qingshi" / NAME).read_bytes()).records[RESULT]


def test_a_published_result_is_logged_alike_under_the_schema_of_0_4(tmp_path: Path):
    root = lean_sample(tmp_path / "county", "distribution", "collective_registration")
    today = logged_aspects(root)
    path = root / "schemas/distribution.yaml"
    schema = yaml.safe_load(path.read_text("utf-8"))
    del schema["disclosure"]["laws"]["required_with"]
    for field in schema["fields"]:
        if field["name"] in ("通过日期", "通过会议", "份额总数", "每份分配"):
            field.setdefault("constraints", {})["required"] = True
    path.write_text(yaml.safe_dump(schema, allow_unicode=True, sort_keys=False), "utf-8")
    (root / "site/qingshi" / NAME).unlink()

    assert "rules" in today
    assert logged_aspects(root) == today
