"""cunwu words, and the language in which the verbs speak."""

from __future__ import annotations

import html
import re
import subprocess
from pathlib import Path

import pytest

from generator.cli import verbs
from generator.commands.county.manual_parts import commands_of
from tests.support.cli import chinese_in, cunwu
from tests.support.sample import lean_sample, since_august

pytestmark = pytest.mark.slow


def asked(language: str, *arguments: str, cwd: Path) -> subprocess.CompletedProcess[str]:
    """Run a verb that is asked to speak ``language``."""
    return cunwu(*arguments, "--lang", language, cwd=cwd)


def test_a_translation_stays_when_the_file_is_written_anew(small: Path):
    cunwu("words", "bo", cwd=small)
    sheet = small / "site_config/locale/bo.po"
    text = sheet.read_text(encoding="utf-8")
    sheet.write_text(
        text.replace('msgid "公开日历"\nmsgstr ""', 'msgid "公开日历"\nmsgstr "ལོ་ཐོ།"'), encoding="utf-8"
    )
    first = sheet.read_text(encoding="utf-8")
    result = cunwu("words", "bo", cwd=small)

    assert "ལོ་ཐོ།" in first
    assert "已译 1 条" in result.stdout
    assert sheet.read_text(encoding="utf-8").count("ལོ་ཐོ།") == 1


def test_missing_translations_are_listed_and_set_the_exit_code(county: Path):
    schema = county / "schemas/finance.yaml"
    text = schema.read_text(encoding="utf-8")
    schema.write_text(text.replace("question: ", "question: 又", 1), encoding="utf-8")
    result = cunwu("words", "en", "--missing", cwd=county)

    assert result.returncode == 1
    assert len(result.stdout.splitlines()) == 1
    assert result.stdout.startswith("又")


def test_a_message_that_nobody_says_is_named(small: Path):
    folder = small / "site_config/locale"
    folder.mkdir()
    (folder / "en.po").write_text('msgid ""\nmsgstr ""\n\nmsgid "没有这句话"\nmsgstr "x"\n', encoding="utf-8")

    assert "没有这句话" in cunwu("words", "en", "--missing", cwd=small).stderr


def test_findings_are_worded_in_the_language_asked_for_by_every_worker(tmp_path: Path):
    county = since_august(lean_sample(tmp_path, "finance", villages=("qingxi/qingshi", "qingxi/zhuyuan")))
    for workers in ("1", "2"):
        result = asked("en", "check", "--workers", workers, cwd=county)
        assert "is missing for September 2026" in result.stdout
        assert "3 places" in result.stdout
        assert "逾期" not in result.stdout


def test_a_comment_names_columns_and_choices_in_english_that_the_file_may_use(tmp_path: Path):
    small = lean_sample(tmp_path, "village_rules")
    rules = small / "content/qingxi/qingshi/village_rules/2026.yaml"
    rules.parent.mkdir(exist_ok=True)
    text = "replaces: 2021\nadopted: 2026-09-25\narticles: [Keep dogs in.]\n"
    text += "stages: [{stage: %s, date: 2026-09-01}]\n"
    rules.write_text(text % "Writing", "utf-8")
    comment = html.unescape(asked("en", "check", str(rules), "--format", "markdown", cwd=small).stdout)
    rules.write_text(text % "Drafting", "utf-8")

    assert "“stage”" in comment
    assert ", Drafting," in comment
    assert asked("en", "check", str(rules), cwd=small).returncode == 0


def test_every_help_is_english_but_for_quoted_words():
    for path, _command in [("cunwu", None), *commands_of(verbs)]:
        output = cunwu("--lang=en", *path.split()[1:], "--help").stdout

        assert output.startswith("Usage: "), path
        assert chinese_in(re.sub("“[^”]*”", "", output)) == [], path
    assert "For English, add --lang en" in cunwu("--help").stdout


def test_a_language_that_does_not_exist_is_one_message(small: Path):
    result = asked("xx", "items", cwd=small)

    assert result.returncode == 3
    assert "xx" in result.stderr
    assert "Traceback" not in result.stderr
