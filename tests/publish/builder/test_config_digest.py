"""Which files of the set-up make every village's site anew."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.system import file_stats, loaded_program
from generator.publish.builder.digests import config_digest


@pytest.mark.parametrize(
    ("name", "rebuilds"),
    [("people.yaml", False), ("allowed_signers", False), ("county.yaml", True), ("theme/people.yaml", True)],
)
def test_a_new_reviewer_rebuilds_no_village_and_any_other_setting_does(
    tmp_path: Path, name: str, rebuilds: bool
):
    (tmp_path / "site_config/theme").mkdir(parents=True)
    before = config_digest(tmp_path)

    (tmp_path / "site_config" / name).write_text("# 改了\n", encoding="utf-8")

    assert (config_digest(tmp_path) != before) is rebuilds


@pytest.mark.parametrize("too_young", [0, 10**12])
def test_a_changed_template_of_the_program_changes_the_digest(tmp_path: Path, monkeypatch, too_young: int):
    monkeypatch.setattr(file_stats, "RACY_NS", too_young)
    monkeypatch.setattr(loaded_program, "PACKAGE_FOLDER", tmp_path)
    (tmp_path / "page.j2").write_text("one", "utf-8")
    before = config_digest(tmp_path)

    (tmp_path / "page.j2").write_text("another", "utf-8")
    loaded_program.reread_engine_state()

    assert config_digest(tmp_path) != before
