"""Commands and hooks answer in the language of --lang, CUNWU_LANG or the county, in that order."""

from __future__ import annotations

import subprocess

import pytest

from generator.admin.county.template_files import template_text
from generator.commands.command_language import ENGLISH_HINT, command_language
from generator.core.config.staff_language import staff_language
from generator.core.git.hooks.hook_templates import scripts
from tests.support.cli import chinese_in, cunwu, use_locale
from tests.support.command_languages import county_with, is_english, server_of


@pytest.mark.parametrize(
    ("settings", "variable", "options", "expected"),
    [
        ("languages: [zh-Hans, en]\n# language: en", "", [], False),
        ("language: en", "", [], True),
        ('language: "en" # staff\r\n', "", [], True),
        ("language: en", "zh-Hans", [], False),
        ("language: en", "en", ["--lang", "zh-Hans"], False),
        ("language: zh-Hans", "en", [], True),
    ],
)
def test_the_first_stated_language_wins(tmp_path, monkeypatch, settings, variable, options, expected):
    monkeypatch.chdir(county_with(tmp_path, settings) / "site_config")
    monkeypatch.setenv("CUNWU_LANG", variable)

    assert is_english("check", *options) == expected


def test_the_county_of_root_wins_over_that_of_the_current_folder(tmp_path, monkeypatch):
    county_with(tmp_path / "chinese", "")
    monkeypatch.chdir(county_with(tmp_path / "english", "language: en"))

    assert not is_english("check", "--root=../chinese")


def test_a_county_that_is_named_wins_over_that_of_the_current_folder(tmp_path, monkeypatch):
    county_with(tmp_path / "english", "language: en")
    monkeypatch.chdir(county_with(tmp_path / "chinese", ""))

    assert is_english("upgrade", "../english")
    assert not is_english("import", "../english/site_config/county.yaml")


def test_a_server_command_follows_the_repository_that_it_is_given(tmp_path, monkeypatch):
    server = server_of(county_with(tmp_path / "county", "language: en"))
    monkeypatch.chdir(tmp_path)

    assert is_english("doctor", server.name)


def test_broken_settings_are_reported_in_the_language_that_they_set(tmp_path):
    done = cunwu("check", "--root", county_with(tmp_path, "language: en\ncounty: [\n"))

    assert done.returncode == 3
    assert "county.yaml" in done.stderr
    assert chinese_in(done.stderr) == []


@pytest.mark.parametrize(
    ("locale", "settings", "count"),
    [
        ("de_DE.UTF-8", "", 1),
        ("de_DE.UTF-8", "language: zh-Hans", 0),
        ("zh_TW.UTF-8", "", 0),
        ("C.UTF-8", "", 0),
        ("POSIX", "", 0),
    ],
)
def test_a_foreign_locale_gets_one_hint(tmp_path, monkeypatch, capsys, locale, settings, count):
    monkeypatch.chdir(county_with(tmp_path, settings))
    use_locale(monkeypatch, locale)

    with command_language(["cunwu", "sync"]), command_language(["cunwu", "check"]):
        assert capsys.readouterr().err.splitlines() == [ENGLISH_HINT] * count


@pytest.mark.parametrize("hook", ["pre-commit", "pre-receive"])
@pytest.mark.parametrize(("variable", "expected"), [("", "English"), ("zh-Hans", "Chinese")])
def test_the_shell_messages_of_a_hook_follow_the_same_order(tmp_path, monkeypatch, hook, variable, expected):
    county = county_with(tmp_path / "county", "language: 'en'\r\n")
    is_server = hook == "pre-receive"
    folder = server_of(county) if is_server else county
    head = dict(scripts(is_server))[hook].partition("guard()")[0]
    monkeypatch.setenv("CUNWU_LANG", variable)

    printed = subprocess.check_output(["sh", "-c", head + "either Chinese English"], cwd=folder, text=True)

    assert printed == expected


@pytest.mark.parametrize("script", ["check.sh", "install.sh", "publish.sh", "served.sh"])
@pytest.mark.parametrize(
    "settings", ["language: 'en' # staff\r\n", "language: english\n", "languages: [en]\n"]
)
def test_each_standalone_script_reads_the_setting_as_the_program_does(
    tmp_path, monkeypatch, script, settings
):
    county = county_with(tmp_path, settings)
    head = template_text(script).partition("either()")[0]
    monkeypatch.setenv("CUNWU_LANG", "")

    printed = subprocess.check_output(["sh", "-c", head + 'printf %s "$CUNWU_LANG"'], cwd=county, text=True)

    assert printed == staff_language(county)
