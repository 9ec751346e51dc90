"""The folders and modules that the source names as text exist. A wrong name would fail without an error."""

from __future__ import annotations

import sys
import tomllib
from datetime import date
from importlib.util import find_spec
from pathlib import Path

import pytest

from generator import PACKAGE_FOLDER
from generator.admin.county import po_export
from generator.admin.server import desk_gate
from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.commands.server import standby
from generator.core.config import staff_language
from generator.core.system import loaded_program
from generator.core.system.program_files import file_names
from generator.privacy import allowlist
from generator.publish.builder.build_paths import BuildPaths
from generator.publish.builder.digests import config_digest
from generator.render.templating.built_in_templates import FOLDERS, built_in_file
from tests.catalogue import POT
from tests.support.counties import written

ROOT = PACKAGE_FOLDER.parent
PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))
SCAN_FILES = (
    "privacy/detectors/bank_cards.py",
    "privacy/detectors/english/words.txt",
    "core/names/find_names.py",
    "read/formats/cells/meanings/void.yaml",
    "read/grids/columns/map_columns.py",
    "core/values/english_names.tsv",
)


def test_the_digest_of_the_privacy_rules_covers_every_layer_that_the_scan_may_import():
    layers = PROJECT["tool"]["importlinter"]["contracts"][0]["layers"]

    assert list(allowlist._SCAN_FOLDERS) == layers[layers.index("privacy") :]


@pytest.mark.parametrize("name", SCAN_FILES)
def test_a_change_to_the_scan_changes_the_digest_of_its_rules(tmp_path: Path, monkeypatch, name: str):
    content = (PACKAGE_FOLDER / name).read_text("utf-8")
    digests = set()
    for version, text in (("old", content), ("new", f"{content}\n")):
        written(tmp_path / version, name, text)
        monkeypatch.setattr(allowlist, "PACKAGE_FOLDER", tmp_path / version)
        digests.add(allowlist.ruleset_hash((), allowlist.Allowlist(), date.min))

    assert len(digests) == 2


@pytest.mark.parametrize(
    "name", [*SCAN_FILES, "render/templates/_frame.html.j2", "render/portal/villagers_guide/en.md"]
)
def test_a_change_to_the_reader_the_scan_or_a_template_changes_the_build_s_digest(
    tmp_path: Path, monkeypatch, name: str
):
    content = (PACKAGE_FOLDER / name).read_text("utf-8")
    monkeypatch.setattr(loaded_program, "PACKAGE_FOLDER", tmp_path / "generator")
    digests = set()
    for text in (content, f"{content}\n"):
        written(tmp_path / "generator", name, text)
        loaded_program.reread_engine_state()
        digests.add(config_digest(tmp_path / "county"))

    assert len(digests) == 2


def test_the_catalogue_has_messages_from_every_place_that_is_named_for_it():
    words = POT.read_text("utf-8").split()
    sources = {word for word in words if word.startswith("generator/")}
    places = [(start, "") for start in po_export._OFF_PAGE]
    places += [("generator/render/mkdocs/theme/", suffix) for suffix in (".html", ".js")]

    for start, end in places:
        assert any(source.startswith(start) and source.endswith(end) for source in sources), start + end


def test_every_template_of_the_sites_is_found_by_its_name():
    templates = [*(PACKAGE_FOLDER / "render").rglob("*.j2"), *(PACKAGE_FOLDER / "audit").rglob("*.j2")]
    names = {
        path: f"layouts/{path.name}" if path.parent.name == "layouts" else path.name for path in templates
    }

    assert [path for path, name in names.items() if built_in_file(name) != path] == []


def test_every_template_folder_has_templates_that_the_cache_knows_as_built_in():
    for folder in FOLDERS:
        assert any(folder.glob("*.j2")), folder
        assert folder.is_relative_to(PACKAGE_FOLDER)


def test_the_modules_that_a_standby_loads_exist():
    assert [name for name in standby._MODULES if find_spec(f"generator.{name}") is None] == []


def test_the_audit_step_preloads_the_red_flags():
    AUDIT_STEP.preload()

    assert "generator.audit.flags.read_flags" in sys.modules


def test_the_gate_reads_the_flags_where_the_build_writes_them():
    assert BuildPaths.below(Path()).flags == Path(desk_gate._FLAG_CACHE)


def test_the_program_s_own_checkout_is_recognised_by_a_file_that_it_has():
    assert (ROOT / staff_language._PROGRAM_SOURCE).is_file()


def test_the_wheel_s_patterns_cover_every_data_file_of_the_package():
    patterns = PROJECT["tool"]["setuptools"]["package-data"]
    packed = {PACKAGE_FOLDER / "py.typed"}
    for package in patterns.keys() - {"*"}:
        for pattern in patterns[package]:
            packed.update((ROOT / package.replace(".", "/")).glob(pattern))
    files = [PACKAGE_FOLDER / name for name in file_names(PACKAGE_FOLDER, "")]

    assert [path for path in files if path.suffix != ".py" and path not in packed] == []
