"""The desk keeps a YAML table in its format."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.desk.clerks import Clerk, enrolled, git, hand_in, reviewed, waiting
from tests.support.desk.rows import VILLAGE, register_year, send
from tests.support.yaml_tables import converted

QUESTION = {"渠道": "微信", "类别": "财务", "承办": "村委会", "结果": "办理中", "受理日": "2026-11-19"}


@pytest.fixture
def county(tmp_path: Path) -> Path:
    root = register_year(tmp_path / "county")
    table = root / VILLAGE / "petitions/2026.csv"
    entries = converted(table.read_text("utf-8"), key="entries")
    table.with_suffix(".yaml").write_text(f"# 诉求\nyear: 2026\n{entries}", "utf-8")
    table.unlink()
    git(root, "add", "--all")
    git(root, "commit", "--quiet", "--message", "Convert the questions to YAML")
    return root


@pytest.mark.soak
def test_rows_from_the_form_are_appended_to_the_yaml_file(clerk: Clerk, county: Path):
    folder = county / VILLAGE / "petitions"
    before = (folder / "2026.yaml").read_text("utf-8")

    for words in ("路灯何时修", "水费怎么算"):
        hand_in(clerk, send(clerk, clerk.get("/rows/qingshi/petitions/form"), {**QUESTION, "诉求": words}))
    enrolled(clerk)
    assert reviewed(clerk, waiting(clerk)).status == 302

    after = (folder / "2026.yaml").read_text("utf-8")
    assert after.startswith(before)
    assert "诉求: 路灯何时修" in after
    assert "诉求: 水费怎么算" in after
    assert not (folder / "2026.csv").exists()
