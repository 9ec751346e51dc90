"""``upgrade`` deletes the copies that nothing needs, and tries the templates that a build does not use."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.commands.county.upgrade_theme import copy_deletions, template_failures
from generator.render.templating.own_assets import PACKAGE_THEME
from tests.support.build.furnished import furnished
from tests.support.counties import written
from tests.support.sample import AS_OF

THEME = "site_config/theme"


def test_unedited_assets_are_deleted_unless_still_imported(tmp_path: Path):
    for name in ("assets/cunwu.js", "styles/print.css", "styles/tokens.css"):
        written(tmp_path, f"{THEME}/{name}", (PACKAGE_THEME / name).read_text("utf-8"))
    written(tmp_path, f"{THEME}/assets/own.css", '@import "../styles/tokens.css";')

    deleted = [step.path for step in copy_deletions(tmp_path)]

    assert deleted == [f"{THEME}/assets/cunwu.js", f"{THEME}/styles/print.css"]


@pytest.mark.slow
def test_a_poster_template_is_named_if_it_fails(tmp_path: Path):
    root = furnished(tmp_path / "county")
    written(root, f"{THEME}/poster.html.j2", "{{ neutral_view.gone }}")

    (failure,) = template_failures(root, AS_OF)

    assert "poster.html.j2" in failure
