"""A county that is kept in English: its files, its title, and what its scripts and MkDocs print."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path

import pytest

from generator.admin.migrations.upgrade_files import plan_upgrade
from generator.core.config.county_config import load_config
from generator.core.config.engine_version import engine_version
from tests.support.cli import cunwu

pytestmark = pytest.mark.slow

CHINESE = "[\u4e00-\u9fff]"


def init(folder: Path, name: str) -> Path:
    done = cunwu("init", folder, "--english", "--code", "999900", "--name", name, "--engine", "cunwu")
    assert done.returncode == 0, done.stderr
    return folder


@pytest.fixture(scope="module")
def county(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return init(tmp_path_factory.mktemp("english") / "county", "Demo County")


def test_the_comments_of_settings_scripts_and_pipelines_are_english(county: Path):
    patterns = ("*", "ci/*.sh", "ci/*.txt", "site_config/*.yaml", ".git*/workflows/*")
    paths = [path for pattern in patterns for path in county.glob(pattern) if path.is_file()]
    text = "".join(path.read_text("utf-8") for path in paths)

    assert re.findall(f"# .*{CHINESE}.*", text) == [], "add them to admin/county/files/en/phrases.tsv"


def test_an_upgrade_keeps_the_files_in_english(county: Path):
    upgrade = plan_upgrade(county, engine_version())

    assert upgrade.steps == ()
    assert upgrade.new.language == "en"


def test_the_title_is_english(county: Path):
    config = load_config(county)

    assert config.settings.title == "Demo County Village and Community Disclosure"


@pytest.mark.parametrize(
    ("command", "expected"),
    [
        ("ci/check.sh", "Usage: sh ci/check.sh"),
        ("ci/check.sh base head clerk", "Failed: this change"),
        ("ci/publish.sh ../www", "the site is unchanged: missing-program was not found"),
        ("ci/install.sh", "has no hash"),
        ("ci/served.sh", "Usage: sh ci/served.sh"),
    ],
)
def test_the_scripts_print_english(
    county: Path, monkeypatch: pytest.MonkeyPatch, command: str, expected: str
):
    monkeypatch.setenv("CUNWU_LANG", "en")
    monkeypatch.setenv("CUNWU", "missing-program")

    done = subprocess.run(["sh", *command.split()], cwd=county, capture_output=True, text=True, check=False)

    assert expected in done.stderr
    assert not re.search(CHINESE, done.stdout + done.stderr)
