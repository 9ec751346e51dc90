"""Without a stated language, a county's commands print Chinese, and all others follow the locale."""

from __future__ import annotations

import os
import shutil
from pathlib import Path

import pytest

from generator.admin.county.create_repository import create_private_repository
from generator.commands.command_language import command_language
from generator.core.git.run_git import try_git
from generator.core.language.system_language import is_chinese_language_id
from tests.support.cli import cunwu, use_locale
from tests.support.command_languages import county_with, is_english, server_of


@pytest.fixture(autouse=True)
def plain_locale(tmp_path, monkeypatch):
    use_locale(monkeypatch, "C")
    monkeypatch.chdir(tmp_path)


def make_checkout(folder: Path) -> Path:
    (folder / "generator").mkdir()
    (folder / "generator/cli.py").touch()
    return folder


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({"LANG": ""}, True),
        ({"LANG": "C.UTF-8"}, True),
        ({"LANG": "de_DE.UTF-8"}, True),
        ({"LANG": "zh_CN.UTF-8"}, False),
        ({"LANG": "zh_TW.UTF-8"}, False),
        ({"LANG": "zh_CN.UTF-8", "LC_ALL": "C"}, True),
        ({"LANG": "en_US.UTF-8", "LC_MESSAGES": "zh_CN.UTF-8"}, False),
        ({"LANG": "zh_CN.UTF-8", "CUNWU_LANG": "en"}, True),
        ({"LANG": "en_US.UTF-8", "CUNWU_LANG": "zh-Hans"}, False),
    ],
)
def test_outside_a_county_only_a_chinese_locale_gets_chinese(monkeypatch, variables, expected):
    for name, value in variables.items():
        monkeypatch.setenv(name, value)

    assert is_english("--help") == expected


@pytest.mark.parametrize(
    ("language_id", "expected"), [(0x0804, True), (0x0404, True), (0x0409, False), (0x0414, False)]
)
def test_the_display_language_of_windows_is_chinese_in_any_region(language_id, expected):
    assert is_chinese_language_id(language_id) == expected


@pytest.mark.parametrize(
    ("settings", "expected"),
    [('demo: "true"', True), ('demo: "true"\nlanguage: zh-Hans', False), ("", False)],
)
def test_a_checkout_follows_the_locale_unless_it_is_a_real_county(tmp_path, settings, expected):
    make_checkout(county_with(tmp_path, settings))

    assert is_english("check") == expected


def test_a_demo_county_outside_a_checkout_stays_chinese(tmp_path):
    county_with(tmp_path, 'demo: "true"')

    assert not is_english("check")


@pytest.mark.parametrize(("setting", "expected"), [("", False), ("language: en", True)])
def test_a_private_repository_has_the_language_of_its_county(tmp_path, monkeypatch, setting, expected):
    county_with(tmp_path / "county", f'private_content: "../lists/content"\n{setting}')
    create_private_repository(tmp_path / "lists")
    (tmp_path / "lists/README.md").unlink()
    monkeypatch.chdir(tmp_path / "lists/content")

    assert is_english("privacy", "scan") == expected


@pytest.mark.parametrize(("language", "expected"), [("zh-Hans", False), ("en", True)])
def test_a_private_repository_on_its_own_is_known_by_its_readme(tmp_path, language, expected):
    create_private_repository(tmp_path / "lists", language)

    assert is_english("privacy", "scan", "lists") == expected


@pytest.mark.parametrize("folder", ["county.git/hooks", "county-private.git", "county-desk", "county-work"])
def test_the_folders_of_a_chinese_countys_server_stay_chinese(tmp_path, monkeypatch, folder):
    server_of(county_with(tmp_path / "county", ""))
    (tmp_path / folder).mkdir(exist_ok=True)

    assert not is_english("desk", f"--home={folder}")
    monkeypatch.chdir(folder)
    assert not is_english("--help")


@pytest.mark.parametrize("folder", ["county.git", "county-desk"])
@pytest.mark.parametrize(("setting", "expected"), [("", False), ("language: en", True)])
def test_a_server_has_its_countys_language_for_a_user_who_does_not_own_it(
    tmp_path, monkeypatch, folder, setting, expected
):
    clone = county_with(tmp_path / "county", setting)
    repository = server_of(clone)
    try_git(repository, "config", "cunwu.work", str(clone.rename(tmp_path / "builds")))
    (tmp_path / folder).mkdir(exist_ok=True)
    monkeypatch.setattr(os, "geteuid", lambda: repository.stat().st_uid + 1, raising=False)
    monkeypatch.setenv("GIT_TEST_ASSUME_DIFFERENT_OWNER", "1")

    assert is_english("install-server", folder) == expected


def test_a_server_before_its_first_push_belongs_to_no_county(tmp_path):
    try_git(tmp_path, "init", "--bare", "county.git")

    assert is_english("doctor", "county.git")


def test_a_command_that_a_hook_starts_is_inside_a_county(monkeypatch):
    monkeypatch.setenv("CUNWU_NESTED", "1")

    assert not is_english("privacy", "scan")


def test_a_child_command_keeps_the_language_of_its_parents_locale(monkeypatch):
    use_locale(monkeypatch, "zh_CN.UTF-8")

    with command_language(["cunwu", "install-server"]):
        use_locale(monkeypatch, "C")
        assert not is_english("install-server")


def test_the_locale_does_not_become_a_stated_language_for_hooks():
    with command_language(["cunwu", "init", "new"]):
        assert not os.environ["CUNWU_LANG"]


@pytest.fixture
def checkout(tmp_path):
    """Return a checkout whose one village has a ledger with an error."""
    root = tmp_path / "checkout"
    source = Path(__file__).parents[2]
    for name in ("schemas", "site_config/profiles", "content/riverside"):
        shutil.copytree(source / name, root / name)
    shutil.copy(source / "site_config/county.yaml", root / "site_config")
    [village] = (root / "content/riverside").glob("*/")
    (village / "finance/2026-10.csv").write_text("date,description,income\nsoon,Rent,5\n")
    return make_checkout(root)


def test_a_written_report_ignores_the_locale_but_its_steps_follow_it(checkout, monkeypatch):
    steps = cunwu("check", "--verbose", "--output", "../plain.txt", cwd=checkout).stderr
    use_locale(monkeypatch, "zh_CN.UTF-8")
    cunwu("check", "--output", "../chinese.txt", cwd=checkout)

    assert "Reading riverside/" in steps
    assert (checkout / "../plain.txt").read_bytes() == (checkout / "../chinese.txt").read_bytes()
