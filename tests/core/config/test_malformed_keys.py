"""A missing or mistyped key of a vocabulary or a setting is an error, never a traceback."""

from __future__ import annotations

import copy
import json
import random
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from generator.core.config.catalogue.schemas import load_item
from generator.core.config.county_config import load_config
from generator.core.config.people import load_staff
from generator.core.config.settings import load_settings
from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.core.values.finding import SetupError
from generator.privacy.allowlist import load_allowances
from generator.render.mkdocs.mkdocs_config import load_configuration
from tests.support.admission import admission_of
from tests.support.chinese_sample import chinese_sample
from tests.support.counties import written

pytestmark = pytest.mark.slow

KeyPath = tuple[str | int, ...]
SEED = 1
WRONG_VALUES = ("", "x", "-1", "true", ["x"], [["x"]], [{"x": "y"}], {"x": "y"}, {"x": ["y"]})
SETTINGS = "site_config/county.yaml"
MKDOCS = """site_name: Demo
site_url: https://example.invalid/
site_dir: build/mkdocs
docs_dir: docs
repo_url: https://example.invalid/records
copyright: Demo
plugins: [cunwu]
nav: [{Elsewhere: "https://example.invalid/"}]
extra: {generator: false}
extra_css: [assets/cunwu.css]
extra_javascript: [assets/cunwu.js]
theme: {name: material, custom_dir: site_config/theme, language: en, font: false, logo: a.svg,
  favicon: assets/cunwu.svg, palette: {primary: indigo}}
"""
WRITTEN = {
    "mkdocs.yml": MKDOCS,
    SETTINGS: (chinese_sample() / SETTINGS).read_text("utf-8"),
    "site_config/people.yaml": "keepers: [{name: jia, role: Clerk, places: [dong], accounts: [jia]}]",
    "site_config/privacy_allow.yaml": "allow: [{file: content/a.csv, kind: address, reason: x, role: y}]",
}


def key_paths(value: object, above: KeyPath = ()) -> Iterator[KeyPath]:
    if isinstance(value, dict | list):
        for key, inner in value.items() if isinstance(value, dict) else enumerate(value):
            yield (*above, key)
            yield from key_paths(inner, (*above, key))


def kind_of(path: KeyPath) -> KeyPath:
    """Return ``path`` without its positions and the names that the file's author chose."""
    return tuple(
        "*"
        if isinstance(key, int) or not key.isascii() or parent in ("answers", "articles", "guides")
        else key
        for parent, key in zip(("", *path), path, strict=False)
    )


def mistakes(document: object, path: KeyPath) -> Iterator[str]:
    """Yield the text of ``document`` with a key given each wrong value, then removed, then misspelt."""
    broken = copy.deepcopy(document)
    parent: Any = broken
    for key in path[:-1]:
        parent = parent[key]
    original = parent[path[-1]]
    for value in WRONG_VALUES:
        parent[path[-1]] = value
        yield json.dumps(broken, ensure_ascii=False)
    del parent[path[-1]]
    yield json.dumps(broken, ensure_ascii=False)
    if isinstance(parent, dict):
        parent[f"{path[-1]}x"] = original
        yield json.dumps(broken, ensure_ascii=False)


def faults(files: list[Path], load: Callable[[Path], object]) -> list[str]:
    """Break each kind of key once, and return the crashes and the errors that name no file or no key."""
    chance = random.Random(SEED)
    seen = set()
    problems = []
    refused = 0
    for file in files:
        load(file)
        text = file.read_text("utf-8")
        document = read_yaml(text).value
        for path in key_paths(document):
            if kind_of(path) in seen:
                continue
            seen.add(kind_of(path))
            broken = chance.choice(list(mistakes(document, path)))
            file.write_text(broken, "utf-8")
            try:
                load(file)
            except SetupError as error:
                refused += 1
                is_missing_file = error.problem == "缺少这个文件"
                if not (error.file and (error.key or is_missing_file)):
                    problems.append(f"{file.name} {path}: {error}")
            except Exception as error:
                problems.append(f"{file.name} {path}: {error!r}")
        file.write_text(text, "utf-8")
    assert refused
    return problems


def test_a_malformed_vocabulary_is_one_error_with_file_and_key(county: Path):
    categories = load_config(county).settings.categories

    def load(file: Path) -> None:
        paths = (f"schemas/{file.name}", f"schemas/vocabulary/{file.name}")
        admission = admission_of({SETTINGS: b""} | {path: (county / path).read_bytes() for path in paths})
        admission.objections(f"content/dong/xi/{file.stem}/2026.csv", "one,two\n张大山,2\n".encode())
        load_item(county / paths[0], county, categories)

    files = [county / f"schemas/vocabulary/{name}.yaml" for name in ("village_rules", "finance", "subsidy")]

    assert faults(files, load) == []


@pytest.mark.parametrize("pattern", [*WRITTEN, "site_config/profiles/chongqing.yaml", "schemas/law/*.yaml"])
def test_a_malformed_setting_is_one_error_with_file_and_key(county: Path, pattern: str):
    for name, text in WRITTEN.items():
        written(county, name, text)

    def load(file: Path) -> None:
        if file.name == "mkdocs.yml":
            load_configuration(county, load_settings(county))
            return
        load_staff(county)
        load_allowances(county)
        load_config(county)

    assert faults(sorted(county.glob(pattern)), load) == []
