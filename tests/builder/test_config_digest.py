"""Which files of the set-up make every village's site anew."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator._internal.build.digests import config_digest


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
