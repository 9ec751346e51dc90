"""Closed pages: what takes the place of a list in a release that outlives its display."""

from __future__ import annotations

import json
from datetime import date
from pathlib import Path

from generator.core.config.county_config import load_config
from generator.core.values.manifest import Manifest, manifest_of
from generator.core.values.site import File
from generator.publish.builder.write_output import write_files
from generator.publish.display_periods import PublicationRegisters
from generator.publish.releases.remove_expired_lists import remove_expired_lists
from generator.publish.storage.village_trees import (
    DisplayedList,
    begin_tree,
    link_tree,
    place_tree,
)
from tests.support.counties import county_at
from tests.support.publish.published import DATA, LIST, shown_in

PACKAGE, PART = "xi/data/datapackage.json", "xi/manifest.json"


def test_an_older_release_gets_a_notice_and_loses_the_download_of_its_rows(tmp_path: Path):
    ledger = {"path": "finance-2026-02.csv", "schema": "schema-of-then.json"}
    package = json.dumps({"resources": [{"path": Path(DATA).name}, ledger]})
    files = [
        File(path, text.encode()) for path, text in {LIST: "田某", DATA: "田某", PACKAGE: package}.items()
    ]
    manifest, release = manifest_of(files), tmp_path / "releases/1"
    tree = begin_tree(tmp_path, PART, manifest.root, manifest.files)
    write_files(tree.files, [*files, File(PART, manifest.content())], ())
    displayed = DisplayedList("subsidy", "2025Q4--elderly", "2026-01-25", (LIST, DATA))
    link_tree(release, place_tree(tree.update_metadata(rules_digest="", lists=(displayed,), register="")))
    (release / "manifest.json").write_bytes(Manifest({}, {PART: manifest.root}).content())
    registers = PublicationRegisters(load_config(county_at(tmp_path / "county")))

    remove_expired_lists(tmp_path, release, date(2026, 3, 1), registers)

    assert shown_in(release) == []
    assert "公示期已满（到2026年1月25日为止）" in (release / LIST).read_text("utf-8")
    assert json.loads((release / PACKAGE).read_bytes()) == {"resources": [ledger]}
