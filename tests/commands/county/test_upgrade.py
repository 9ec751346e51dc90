"""cunwu upgrade: the last line that it prints when there is nothing to write."""

from __future__ import annotations

from pathlib import Path

from generator.admin.county.create_repository import EngineVersion, engine_files, write_repository_files
from generator.admin.county.engine_lock import FILE, lock_of
from generator.admin.migrations.upgrade_files import plan_upgrade
from generator.commands.county.upgrade import _already_upgraded
from tests.support.counties import written

VERSION = "0.1.0"
REQUIREMENT = f"cunwu=={VERSION}"
SCRIPT = "ci/publish.sh"


def current_county(root: Path) -> Path:
    files = engine_files(EngineVersion(VERSION, REQUIREMENT, ("gitlab",)))
    write_repository_files(root, files | {FILE: lock_of(VERSION, REQUIREMENT, ("gitlab",), files).content()})
    return root


def test_a_current_county_has_nothing_to_change(tmp_path: Path):
    plan = plan_upgrade(current_county(tmp_path), VERSION)

    assert _already_upgraded(plan) == "已经是 0.1.0 版，没有要改的"


def test_an_edited_file_is_left_to_be_merged_by_hand(tmp_path: Path):
    written(current_county(tmp_path), SCRIPT, "# ours\n")

    assert "不会自动合并" in _already_upgraded(plan_upgrade(tmp_path, VERSION))
