"""The footer's link to the repository has a name that means something to a reader."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.config.settings import load_settings
from generator.render.mkdocs.mkdocs_config import load_configuration
from tests.support.pages.drawing import SmallCounty


@pytest.mark.parametrize(
    ("settings", "name"),
    [
        ("repo_url: https://git.example.invalid/county", "git.example.invalid"),
        ("repo_url: https://github.com/example/county", "GitHub"),
        ("repo_url: https://git.example.invalid/county\nrepo_name: Git", "Git"),
    ],
)
def test_an_unnamed_repository_is_named_after_its_host(tmp_path: Path, settings: str, name: str):
    county = SmallCounty(tmp_path, schemas=False)
    county.write("mkdocs.yml", f"site_name: Demo\ntheme: {{name: material}}\nplugins: [cunwu]\n{settings}\n")

    assert load_configuration(tmp_path, load_settings(tmp_path)).repo_name == name
