"""A document in an imported folder is given the village of its folder, or else the one that it names."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.values.village import Village
from generator.importer.folders.sort_files import FolderFile, sort_file
from generator.importer.recognise.import_context import ImportContext
from generator.importer.recognise.table_identity import CountyIndex, GivenIdentity
from tests.support.counties import sample_config
from tests.support.importer.word_files import word_file

WILLOW = Village("liushu", "柳树村", "999901201000", "village", "he", "he/liushu")
BRIDGE = Village("shiqiao", "石桥村", "999901202000", "village", "he", "he/shiqiao")


@pytest.mark.parametrize(
    ("folder", "title", "villages"),
    [
        ("柳树村", "停水通知", (WILLOW,)),
        ("通知", "石桥村停水通知", (BRIDGE,)),
        # The title names a village outside the county, so the folder must not decide.
        ("柳树村", "枫林村停水通知", ()),
    ],
)
def test_a_document_is_sorted_by_its_folder_or_its_title(
    tmp_path: Path, folder: str, title: str, villages: tuple[Village, ...]
):
    path = tmp_path / "a.docx"
    path.write_bytes(word_file(title, "明天上午停水。"))
    context = ImportContext(CountyIndex(sample_config().catalogue.versions, (WILLOW, BRIDGE)))

    sorted_file = sort_file(FolderFile(path, path.name, (folder,)), GivenIdentity(), context)

    assert sorted_file.villages == villages
