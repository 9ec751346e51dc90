"""A pipeline for GitLab Pages gives each text a .gz copy, and compresses only the villages that changed."""

from __future__ import annotations

import gzip
from datetime import timedelta
from pathlib import Path
from unittest.mock import patch

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.manifest import read_manifest
from generator.publish.deploy.village_packs import Pack, Packer
from generator.publish.storage import precompress
from generator.publish.storage.release_folders import files_below
from generator.read.folders.find_files import walk_county
from tests.support.once import as_first_made
from tests.support.publish.cached_runs import CACHE, OTHER, Pipeline
from tests.support.publish.hooked_server import LISTED

pytestmark = pytest.mark.slow

PAGE = "qingshi/finance/2026-08/index.html"
OTHER_PAGE = "zhuyuan/finance/2026-08/index.html"
LIST_PAGE = "qingshi/subsidy/2026Q2--elderly/index.html"


class GitLabPipeline(Pipeline):
    def deploy(self, code: int = 0, **variables: str) -> str:
        return super().deploy(code, CUNWU_PAGES="gitlab", **variables)

    def copies(self) -> dict[str, bytes]:
        """Return what each copy holds, by its original's path, after comparing it with that original."""
        site = self.www / "current"
        paths = files_below(site)
        originals = [path.removesuffix(".gz") for path in paths if path.endswith(".gz")]
        contents = {path: gzip.decompress((site / f"{path}.gz").read_bytes()) for path in originals}
        assert contents == {path: (site / path).read_bytes() for path in originals}
        pages = {path for path in paths if path.endswith(".html") and (site / path).stat().st_size > 1024}
        assert pages <= contents.keys()
        return contents

    def pack(self) -> Pack:
        """Return the pack of the village that has the list."""
        villages = {village.slug: village for village in walk_county(load_config(self.work)).villages}
        manifest = read_manifest((self.work / "site/qingshi/manifest.json").read_bytes())
        return Pack(villages["qingshi"], self.work / "build/state/packs" / manifest.root, manifest.files)


def _begin(folder: Path) -> None:
    pipeline = GitLabPipeline(folder)
    pipeline.connect()
    pipeline.deploy()


@pytest.fixture
def pipeline(tmp_path_factory: pytest.TempPathFactory) -> GitLabPipeline:
    return GitLabPipeline(as_first_made(tmp_path_factory, _begin))


def with_name(contents: dict[str, bytes]) -> list[str]:
    return [path for path, content in contents.items() if LISTED[0].encode() in content]


def test_only_the_changed_village_is_compressed_again(pipeline):
    pipeline.edit(OTHER, "修剪竹林", "修剪西林")
    pipeline.send()

    with patch.object(precompress, "gzipped", wraps=precompress.gzipped) as gzipped:
        pipeline.deploy()

    copies = pipeline.copies()
    compressed = {call.args[0] for call in gzipped.call_args_list}
    assert "修剪西林" in copies[OTHER_PAGE].decode()
    assert copies[OTHER_PAGE] in compressed
    assert not compressed & {copies[PAGE], copies[LIST_PAGE]}


def test_the_cache_shows_no_copy_of_a_list(pipeline):
    files = [file for name in CACHE for file in (pipeline.work / name).rglob("*") if file.is_file()]
    copy = (pipeline.www / f"current/{LIST_PAGE}.gz").read_bytes()

    assert LIST_PAGE in with_name(pipeline.copies())
    assert [file for file in files if copy in file.read_bytes()] == []


def test_an_expired_list_is_in_no_copy_and_its_pack_is_gone(pipeline):
    pack = pipeline.pack()
    pipeline.now += timedelta(days=11)
    pipeline.check_out()

    pipeline.deploy()

    assert with_name(pipeline.copies()) == []
    assert not pack.path.exists()


def test_a_takedown_after_a_refusal_has_copies_without_the_expired_list(pipeline):
    pipeline.write("README.md", "电话 1391234" + "5670\n")
    pipeline.now += timedelta(days=11)
    pipeline.send()

    pipeline.deploy()

    assert (pipeline.work / "build/problems").is_file()
    assert with_name(pipeline.copies()) == []


def test_a_pack_with_a_forged_copy_is_replaced(pipeline, tmp_path):
    pack = pipeline.pack()
    site = pipeline.www / "current"
    (site / f"{PAGE}.gz").write_bytes(gzip.compress(b"forged"))
    Packer(load_config(pipeline.work), site).pack(pack)
    pipeline.check_out()

    pipeline.deploy()

    assert "维修水渠" in pipeline.copies()[PAGE].decode()
    assert Packer(load_config(pipeline.work), tmp_path).unpack(pack)
