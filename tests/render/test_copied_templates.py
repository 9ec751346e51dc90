"""Unedited copies of templates are ignored, and the log records only the county's edits."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from pathlib import Path

import pytest

from generator.core.language.embedded_messages import with_chinese_messages
from generator.core.values.shown_records import VILLAGE, read_aspects
from generator.publish.builder.county_appearance import read_county_appearance
from generator.render.data.village_data import VillageData
from generator.render.renderer import Renderer
from generator.render.templating.built_in_templates import TEMPLATES
from generator.render.village.shown_aspects import ShownAspects

pytestmark = pytest.mark.slow

LAYOUTS = [f"layouts/{name}" for name in ("_page", "ledger", "list", "document", "election")]
THEME = "site_config/theme"


@pytest.fixture(scope="module")
def village(books: dict[str, VillageData]) -> VillageData:
    """Return Qingshi with one record of each layout, and one list of persons."""
    checked = books["qingshi"].checked_village
    by_layout = {
        (resource.item.layout, resource.item.is_private): resource for resource in checked.package.resources
    }
    package = replace(checked.package, resources=tuple(by_layout.values()))
    return replace(books["qingshi"], checked_village=checked._replace(package=package))


def copy_templates(root: Path, names: Iterable[str]) -> None:
    (root / THEME / "layouts").mkdir(parents=True)
    (root / "mkdocs.yml").write_text("site_name: Demo\ntheme: {name: material}\n", "utf-8")
    for name in names:
        source = (TEMPLATES / f"{name}.html.j2").read_text("utf-8")
        (root / THEME / f"{name}.html.j2").write_text(with_chinese_messages(source), "utf-8")


def edit(root: Path, name: str, old: str, new: str) -> None:
    path = root / THEME / f"{name}.html.j2"
    source = path.read_text("utf-8")
    assert old in source
    path.write_text(source.replace(old, new), "utf-8")


def changed_records(root: Path, village: VillageData) -> dict[str, str]:
    """Return the logged state of each record whose page the county's templates change."""
    aspects = ShownAspects(read_county_appearance(root), Renderer(root / THEME), Renderer(TEMPLATES))
    records = {name: read_aspects(text) for name, text in aspects.of(village).records.items()}
    del records[VILLAGE]
    return {name: record.get("state", "") for name, record in records.items() if "look" in record}


def test_an_edited_copy_that_omits_the_rows_is_logged_as_cut(tmp_path: Path, village: VillageData):
    copy_templates(tmp_path, ["layouts/_page"])
    edit(tmp_path, "layouts/_page", "{{ neutral_view.table }}", "")

    assert set(changed_records(tmp_path, village).values()) == {"cut"}


def test_a_county_with_only_unedited_copies_has_no_custom_templates(tmp_path: Path):
    copy_templates(tmp_path, LAYOUTS)

    assert read_county_appearance(tmp_path).templates == ()
    assert Renderer(tmp_path / THEME).is_stock
