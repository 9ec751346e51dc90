"""A publishing folder that an erasure has not reached is reported, and left as it is."""

from __future__ import annotations

from pathlib import Path

from generator.core.system.console import Console
from generator.publish.erasure.sweep import sweep_other_folders
from generator.publish.mirrors.known_mirrors import note_target
from generator.publish.storage.release_folders import RELEASES, name_of
from tests.support.git.repositories import Repo


def test_another_folder_with_a_release_from_before_an_erasure_is_named(tmp_path: Path):
    county = Repo(tmp_path / "county")
    county.write("site_config/erased_receipts.txt", f"{'a' * 64} 有人脸\n")
    folder = tmp_path / "old"
    release = folder / RELEASES / name_of(1, "0" * 64)
    release.mkdir(parents=True)
    note_target(county.root, folder)
    console = Console(print, print)

    (message,) = sweep_other_folders(county.root, None, [], console)

    assert f"cunwu publish {folder} --push" in message
    assert release.is_dir()
    assert list(sweep_other_folders(county.root, folder, [], console)) == []
