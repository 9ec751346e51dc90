"""Every key of the set-up is told in the manual, and nothing is told that no reader asks for."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import pytest
import yaml

from generator.admin.county.template_files import template_text
from generator.core.config.catalogue.due_dates import load_profile
from generator.core.config.catalogue.schemas import load_item
from generator.core.config.catalogue.statutes import load_statutes
from generator.core.config.county_config import load_config
from generator.core.config.own_site.mkdocs_file import MkDocsFile
from generator.core.config.people import load_staff
from generator.core.config.settings import load_settings
from generator.privacy.allowlist import load_allowances
from generator.read.folders.village_file import read_township, read_village
from tests.support.chinese_sample import chinese_sample
from tests.support.manual.asked import noted
from tests.support.manual.pages import CHINESE, text_of
from tests.support.manual.tables import named, named_below, rows_below
from tests.support.sample import ROOT

# Told by one process of ours to another; nobody sets them.
_INWARD = {
    "CUNWU_CARRIED",
    "CUNWU_NESTED",
    "CUNWU_PUBLISHING",
    "CUNWU_RECEIVED",
    "CUNWU_PASSPHRASE",
    "CUNWU_QUIET",
    "CUNWU_SCANNED",
}
_THRESHOLD = re.compile(r"threshold: *([a-z_]+)")
_ROLE = re.compile(r'role: *"?([a-z_]+)')
_VARIABLE = re.compile(r"\bCUNWU(?:_[A-Z]+)*\b")
_COUNTY = """county: {name: 示范县, code: "999900000000"}
title: 公开
disclosure_start: "2026-01-01"
categories: {finance: 财务}
contacts: [{title: 农经科, phone: 000-10010001}]
asking: {email: a@example.invalid}
thresholds: {tender: "1"}
income_words: [{word: 光伏, category: 经营收入}]
expense_words: [{word: 修路, category: 工程建设}]
"""
_VILLAGE = """slug: xi
name: 溪口村
code: "999901201000"
kind: village
contacts: [{title: 村委会, phone: 000-10010001}]
"""
_TOWNSHIP = '{name: 东山镇, code: "999901000000", contacts: [{title: 农经站, phone: 000-10010001}]}'
_PERSON = "{name: jia, role: 报账员, places: [dong/xi]}"
_PEOPLE = f"editors: [{_PERSON}]\nkeepers: [{_PERSON}]\nreviewers: [{_PERSON}]\n"
_ALLOWED = "allow: [{file: content/a.csv, kind: address, reason: 公告, role: 农经科}]\n"
_PROFILE = """name: 某省
due: {monthly: {days_after_end: "10", basis: X-1}, yearly: {workdays_after_end: "5", basis: X-1}}
items: {finance: {workdays_after_end: "5", basis: X-1}, notice: {days_after_end: "10", basis: X-1}}
"""
_LAW = """id: X
title: 某办法
short: 办法
valid_from: "2020-01-01"
articles: {"1": {title: 第一条, summary: 公布}}
"""
_FIELDS = (
    "[{name: 事项, type: string, constraints: {required: true}}, {name: 日子, type: date},"
    " {name: 数, type: integer}, {name: 甲, type: list}, {name: 乙, type: array}]"
)
_ENTITLEMENT = """  entitlement:
    {rate: 数, per_share: true, age_from: 数, age_to: 数,
     groups: {part: 明细, name: 事项, rate: 数, shares: 数, amount: 数}}
"""
_SCHEMA = f"""name: everything
title: 全部
fields: {_FIELDS}
parts: {{明细: {{fields: {_FIELDS}}}}}
disclosure:
  category: finance
  question: 有什么？
  layout: document
  cadence: event
  applies_to: [village]
  basis: {{village: []}}
  schemes: {{one: 一}}
  suggested: {{}}
  reminders:
    - {{on: 日子, say: "{{title}}"}}
    - {{from: 日子, say: "{{title}}"}}
    - {{until: display, say: "{{title}}"}}
  things: {{key: 事项, steps: {{日子: 开始}}}}
  in_force: {{from: 日子, ended: {{事项: [完]}}}}
  guides: {{apply: {{asked: [怎样申请？], articles: {{village: []}}, rows: {{item: other, about: 事}}}}}}
{_ENTITLEMENT}"""
# What lists persons is a table.
_LIST = (
    _SCHEMA.replace("name: everything", "name: persons")
    .replace("layout: document", "layout: list")
    .replace(f"parts: {{明细: {{fields: {_FIELDS}}}}}\n", "")
    .replace("  things: {key: 事项, steps: {日子: 开始}}\n", "")
    .replace("  in_force: {from: 日子, ended: {事项: [完]}}\n", "")
    .replace(_ENTITLEMENT, "")
    + "  private: true\n  names: {during: mask}\n  privacy: {事项: hidden}\n"
)


@pytest.fixture
def root(tmp_path: Path) -> Path:
    (tmp_path / "content/dong/xi").mkdir(parents=True)
    for path, text in {
        "site_config/county.yaml": _COUNTY,
        "site_config/people.yaml": _PEOPLE,
        "site_config/privacy_allow.yaml": _ALLOWED,
        "site_config/profiles/somewhere.yaml": _PROFILE,
        "content/dong/township.yaml": _TOWNSHIP,
        "content/dong/xi/village.yaml": _VILLAGE,
        "schemas/everything.yaml": _SCHEMA,
        "schemas/persons.yaml": _LIST,
        "schemas/law/X.yaml": _LAW,
    }.items():
        (tmp_path / path).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / path).write_text(text, encoding="utf-8")
    return tmp_path


def documented_names(page: str, heading: str) -> list[str]:
    return [name.replace("×", "*") for name in named_below(page, heading)]


def test_every_setting_of_the_county_is_documented(root: Path):
    with noted() as asked:
        load_settings(root)
    threshold_names = {
        f"thresholds.{name}" for path in (ROOT / "schemas").glob("*.yaml") for name in thresholds(path)
    }

    assert threshold_names
    assert sorted(documented_names("reference/settings", "county.yaml")) == sorted(
        asked - {"thresholds.*"} | threshold_names
    )


def thresholds(path: Path) -> list[str]:
    return _THRESHOLD.findall(path.read_text(encoding="utf-8"))


def test_every_key_of_a_village_and_a_township_is_documented(root: Path):
    config = load_config(chinese_sample())
    with noted() as of_village:
        read_village(root / "content/dong/xi", config, "dong")
    with noted() as of_township:
        read_township(root / "content/dong", config)

    assert sorted(documented_names("reference/settings", "village.yaml")) == sorted(of_village)
    assert sorted(documented_names("reference/settings", "township.yaml")) == sorted(of_township)


def test_every_key_of_people_allowances_and_profiles_is_documented(root: Path):
    with noted() as people:
        load_staff(root)
    with noted() as allowed:
        load_allowances(root)
    with noted() as profile:
        load_profile(root, "somewhere", 15)

    assert sorted(documented_names("reference/settings", "people.yaml")) == sorted(people)
    assert sorted(documented_names("reference/settings", "privacy_allow.yaml")) == sorted(allowed)
    assert sorted(documented_names("reference/settings", "profiles")) == sorted(profile)


def test_every_key_of_the_base_configuration_is_documented():
    # The file offers further keys as comments.
    text = re.sub(r"^( *)# (?=[a-z_]+:)", r"\1", template_text("mkdocs.yml"), flags=re.MULTILINE)

    assert set(leaves(yaml.safe_load(text))) <= set(documented_names("guides/theming", "Settings"))
    assert documented_names("zh/guides/theming", "设置") == documented_names("guides/theming", "Settings")


@pytest.mark.parametrize("verdict", ["yes", "no"])
def test_the_table_of_mkdocs_settings_agrees_with_the_warnings(root: Path, verdict: str):
    keys = [
        key for row in rows_below("guides/theming", "Settings") if row[1] == verdict for key in named(row[0])
    ]

    assert keys
    for key in keys:
        setting = key.replace(".", ": {") + ": x" + "}" * key.count(".")
        (root / "mkdocs.yml").write_text(f"plugins: [cunwu]\n{setting}\n", encoding="utf-8")
        is_ignored = re.search("不采用这一项|不起作用", "".join(MkDocsFile(root).warnings)) is not None
        assert is_ignored == (verdict == "no"), key


def leaves(options: Mapping[str, Any], above: str = "") -> Iterator[str]:
    for key, value in options.items():
        if isinstance(value, dict):
            yield from leaves(value, f"{above}{key}.")
        else:
            yield f"{above}{key}"


def test_every_variable_of_the_environment_is_documented():
    texts = [path for path in (ROOT / "generator").rglob("*") if path.suffix in (".py", ".sh", ".yml", ".j2")]
    used = {name for path in texts for name in _VARIABLE.findall(path.read_text(encoding="utf-8"))}

    assert sorted(documented_names("reference/settings", "Environment variables")) == sorted(used - _INWARD)


def test_every_property_of_a_schema_is_documented(root: Path):
    with noted() as asked:
        for name in ("everything", "persons"):
            load_item(root / f"schemas/{name}.yaml", root, {"finance": "财务"})
    item, part, column, bounds, disclosure = set(), set(), set(), set(), set()
    row = {key.removeprefix("row.") for key in asked if key.startswith("row.")}
    for key in {re.sub(r"\brow\..*", "row", key) for key in asked}:
        if key.startswith("parts.*.fields."):
            part.add("fields")
        elif key.startswith("parts."):
            part.add(key.removeprefix("parts.*."))
        elif key.startswith("fields.constraints."):
            bounds.add(key.removeprefix("fields.constraints."))
        elif key.startswith("fields."):
            column.add(key.removeprefix("fields."))
        elif key.startswith("disclosure."):
            disclosure.add(key.removeprefix("disclosure."))
        else:
            item.add(key)

    assert sorted(documented_names("reference/schemas", "Top level")) == sorted(
        item | {"fields", "parts", "disclosure"}
    )
    assert sorted(documented_names("reference/schemas", "Parts")) == sorted(part)
    assert sorted(documented_names("reference/schemas", "Collapsed rows")) == sorted(row)
    assert sorted(documented_names("reference/schemas", "Fields")) == sorted(
        (column - bounds) | {"constraints"}
    )
    assert sorted(documented_names("reference/schemas", "Constraints")) == sorted(bounds)
    assert sorted(documented_names("reference/schemas", "Disclosure")) == sorted(disclosure)


def test_every_property_of_an_act_is_documented(root: Path):
    with noted() as asked:
        load_statutes(root)

    assert sorted(documented_names("reference/schemas", "Statutes")) == sorted(asked)


def test_every_role_is_documented():
    texts = [path.read_text(encoding="utf-8") for path in (ROOT / "schemas").glob("*.yaml")]

    assert sorted(documented_names("reference/schemas", "Roles")) == sorted(
        {role for text in texts for role in _ROLE.findall(text)}
    )


def documented_keys(page: str) -> list[str]:
    """Return the keys in the first column of a page's tables, without the placeholders of answers."""
    cells = re.findall(r"(?m)^\| (.*?) \|", text_of(page))
    return sorted(key for cell in cells for key in named(cell) if not key.startswith("{"))


@pytest.mark.parametrize("page", ["reference/settings", "reference/schemas"])
def test_a_translated_reference_documents_the_same_keys(page: str):
    assert documented_keys(CHINESE + page) == documented_keys(page)
