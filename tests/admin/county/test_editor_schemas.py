"""The editor's JSON Schemas mark slips, and leave sound files alone."""

from __future__ import annotations

import json
import shutil
from collections.abc import Iterator
from dataclasses import replace
from functools import cache
from pathlib import Path
from typing import Any

import pytest
import yaml
from jsonschema import Draft7Validator

from generator.admin.county.create_repository import write_repository_files
from generator.admin.county.editor_schemas import FOLDER, SETTINGS, editor_files
from generator.admin.migrations.upgrade_files import FileAction, editor_steps
from generator.core.config.county_config import load_config
from tests.support.chinese_sample import chinese_sample
from tests.support.manual.tables import named_below
from tests.support.sample import ROOT

sample_config = cache(lambda: load_config(chinese_sample()))
shipped = cache(lambda: editor_files(sample_config().catalogue.latest()))


def marks(schema: bytes, text: str) -> list[str]:
    errors = Draft7Validator(json.loads(schema)).iter_errors(yaml.load(text, yaml.BaseLoader))
    return ["/".join(map(str, error.path)) for error in errors]


def test_no_kind_of_file_in_the_sample_is_marked():
    problems_by_file = {
        file: marks(shipped()[path], file.read_text("utf-8"))
        for path, patterns in json.loads(shipped()[SETTINGS])["yaml.schemas"].items()
        for file in sorted(chinese_sample().glob(patterns[0]))[:2]
    }

    assert len(problems_by_file) > 30
    assert {file: wrong for file, wrong in problems_by_file.items() if wrong} == {}


@pytest.mark.parametrize(
    ("name", "text", "marked"),
    [
        ("election", "候选人: [{姓名: 甲, 得漂: 3}]", ["候选人/0/得漂"]),
        ("election", "候选人: [{姓名: 甲, 得票: 3o}]", ["候选人/0/得票"]),
        ("election", "候选人: [{姓名: 甲, 结果: 当先}]", ["候选人/0/结果"]),
        ("election", "选举日: 2026-13-01", ["选举日"]),
        ("election", "candidates: [{name: A, vots: 3}]", ["candidates/0/vots"]),
        ("election", "Title: x\ncandidates: [{Name: A, votes: 3, result: elected}]", []),
        ("election", "选举日: 2026年9月20日\n登记选民: 1,036人\n候选人: [{票数: 3, 结果: 是}]", []),
        ("village_rules", "条款: [爱护公物。, {第一章 总则: [不乱倒垃圾。]}]", []),
        ("village_rules", "条款: [爱护公物。]\n违约处理: 批评教育。", []),
        ("settings/township", "{name: 东山镇, code: '9999'}", ["code"]),
        ("settings/people", "editors: [{name: jia, role: 报账员, place: [dong]}]", ["editors/0"]),
    ],
)
def test_only_a_slip_is_marked(name: str, text: str, marked: list[str]):
    assert marks(shipped()[f"{FOLDER}/{name}.json"], text) == marked


def keys_in(schema: dict[str, Any]) -> Iterator[str]:
    for key, inner in schema.get("items", schema).get("properties", {}).items():
        yield from [f"{key}.{below}" for below in keys_in(inner)] or [key]


@pytest.mark.parametrize("name", ["county", "township", "village", "people", "privacy_allow"])
def test_the_editor_knows_the_settings_of_the_manual(name: str):
    documented = named_below("reference/settings", f"{name}.yaml")
    keys = {
        key.split(".")[0] if key.startswith(("categories.", "thresholds.")) else key for key in documented
    }

    assert set(keys_in(json.loads(shipped()[f"{FOLDER}/settings/{name}.json"]))) == keys


def test_an_upgrade_follows_the_schemas_of_the_county(tmp_path: Path):
    write_repository_files(tmp_path, {**shipped(), f"{FOLDER}/abolished.json": b"{}"})
    shutil.copytree(ROOT / "site_config/profiles", tmp_path / "site_config/profiles")
    schema = shutil.copytree(ROOT / "schemas", tmp_path / "schemas") / "notice.yaml"
    edited = schema.read_text("utf-8").replace("\nfields:\n", "\nfields:\n  - {name: 天气, type: string}\n")
    schema.write_text(edited, "utf-8")
    config = load_config(chinese_sample(), rules=tmp_path)
    settings = replace(config.settings, content=tmp_path / "content")

    gone, changed = editor_steps(replace(config, root=tmp_path, settings=settings))

    assert (gone.path, gone.action) == (f"{FOLDER}/abolished.json", FileAction.REMOVED)
    assert (marks(changed.before, "天气: 晴"), marks(changed.after, "天气: 晴")) == (["天气"], [])


def test_own_settings_of_the_editor_stay():
    customised, commented = b'{"editor.tabSize": 2, "yaml.schemas": {"own.json": "a.yaml"}}', b"// ours\n{}"

    merged = json.loads(editor_files(sample_config().catalogue.latest(), "records", customised)[SETTINGS])

    assert (merged["editor.tabSize"], merged["yaml.schemas"]["own.json"]) == (2, "a.yaml")
    assert merged["yaml.schemas"][f"{FOLDER}/election.json"][0] == "records/**/election/*.yaml"
    assert editor_files(sample_config().catalogue.latest(), "content", commented)[SETTINGS] == commented


def test_the_help_for_an_english_countys_settings_is_english():
    files = editor_files((), language="en")

    assert b"The county's name" in files[f"{FOLDER}/settings/county.json"]
    assert [path for path, content in files.items() if not content.isascii()] == []
