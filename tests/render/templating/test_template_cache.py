"""Processes share compiled templates, but only through a folder that nobody else can write."""

from __future__ import annotations

import tempfile
from pathlib import Path

import jinja2
import pytest
from jinja2.sandbox import SandboxedEnvironment

from generator.render.templating import template_cache
from generator.render.templating.built_in_templates import TEMPLATES
from generator.render.templating.template_cache import TemplateCache

BUILT_IN = TEMPLATES / "page.html.j2"


@pytest.fixture(autouse=True)
def _own_temporary_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    monkeypatch.setattr(template_cache, "_compiled", {})


def is_compiled_by_new_process(
    kind: type[jinja2.Environment] = jinja2.Environment, path: Path = BUILT_IN
) -> bool:
    """Load a template with nothing in memory, and return whether it had to be compiled."""
    template_cache._compiled.clear()
    compiled = []

    # Jinja evaluates a filter of a constant while it compiles.
    def noted(text: str) -> str:
        compiled.append(text)
        return text

    environment = kind(loader=jinja2.FunctionLoader(lambda _name: ("{{ 'page' | noted }}", str(path), None)))
    environment.filters["noted"] = noted
    environment.bytecode_cache = TemplateCache(environment)
    assert environment.get_template(path.name).render() == "page"
    return bool(compiled)


def test_a_template_is_compiled_once_for_all_processes():
    assert is_compiled_by_new_process()
    assert not is_compiled_by_new_process()


def test_the_sandbox_runs_no_code_that_was_compiled_without_it():
    is_compiled_by_new_process()

    assert is_compiled_by_new_process(SandboxedEnvironment)
    assert not is_compiled_by_new_process(SandboxedEnvironment)


def test_another_version_of_the_program_compiles_again(monkeypatch: pytest.MonkeyPatch):
    is_compiled_by_new_process()
    monkeypatch.setattr(template_cache, "_program_digest", lambda: "another version")

    assert is_compiled_by_new_process()


def test_a_custom_template_is_not_stored(tmp_path: Path):
    is_compiled_by_new_process(SandboxedEnvironment, tmp_path / "own.html.j2")

    assert list(tmp_path.rglob("*.cache")) == []


@pytest.mark.parametrize("mark", [".git", "site_config"])
def test_compiled_templates_in_a_repository_are_not_run(tmp_path: Path, mark: str):
    is_compiled_by_new_process()
    (tmp_path / mark).mkdir()

    assert is_compiled_by_new_process()


def test_a_link_in_place_of_the_folder_is_not_followed(tmp_path: Path):
    is_compiled_by_new_process()
    (folder,) = tmp_path.iterdir()
    folder.symlink_to(folder.rename(tmp_path / "elsewhere"))

    assert is_compiled_by_new_process()


@pytest.mark.parametrize("length", [0, 20, 200])
def test_a_file_that_was_cut_short_is_replaced(tmp_path: Path, length: int):
    is_compiled_by_new_process()
    (file,) = tmp_path.rglob("*.cache")
    file.write_bytes(file.read_bytes()[:length])

    assert is_compiled_by_new_process()
    assert not is_compiled_by_new_process()
