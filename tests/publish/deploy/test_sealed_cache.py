"""Whatever was pushed before, and whatever became of the cache, the site equals a build from nothing."""

from __future__ import annotations

import os
import shutil
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from unittest.mock import patch

import pytest

from generator.core.config.county_config import load_config
from generator.core.system.cache_database import open_database
from generator.core.system.cache_file import read_cache, write_cache
from generator.core.system.file_stats import RACY_NS
from generator.core.system.packed_text import pack_text, unpack_text
from generator.core.values.manifest import Manifest, read_manifest
from generator.core.values.site import AFTER
from generator.publish.builder import config_cache
from generator.publish.builder.built_sites import BuiltSites
from generator.publish.deploy.village_packs import Pack, Packer
from generator.read.folders.find_files import walk_county
from generator.read.registers.receipt_store import ReceiptFolder
from generator.render.mkdocs.page_frames import PageFrame
from tests.support.cli import cunwu
from tests.support.once import as_first_made
from tests.support.publish.cached_runs import (
    CACHE,
    OTHER,
    SITES,
    Pipeline,
    Server,
    begin_pipeline,
    pages,
    work_done,
)
from tests.support.publish.hooked_server import COUNTY, LISTED, NEIGHBOUR
from tests.support.publish.shown_county import AUGUST, HEAD, LEDGER, LIST, VILLAGE

pytestmark = pytest.mark.slow

PAGE, PART = "qingshi/finance/2026-08/index.html", "qingshi/manifest.json"
LIST_PAGE = "qingshi/subsidy/2026Q2--elderly/index.html"
MOBILE = "1391234" + "5670"


def _begin_server(folder: Path) -> None:
    Server(folder).begin()


@pytest.fixture
def pipeline(tmp_path_factory: pytest.TempPathFactory) -> Pipeline:
    return Pipeline(as_first_made(tmp_path_factory, begin_pipeline))


@pytest.fixture
def server(tmp_path_factory: pytest.TempPathFactory) -> Server:
    return Server(as_first_made(tmp_path_factory, _begin_server))


def test_after_each_of_a_series_of_pushes_the_site_equals_a_build_from_nothing(pipeline):
    def push() -> None:
        pipeline.send()
        pipeline.must_publish_as_from_nothing()

    row = "001,2026-09-03,记-001,清理水沟,村委会,银行,维修养护,,599.00,,\n"
    pipeline.write(f"{VILLAGE}/finance/2026-09.csv", HEAD + row)
    push()

    pipeline.now += timedelta(days=1)
    push()

    pipeline.write(AUGUST, LEDGER.replace("1000.00", "812.0o"))
    push()

    (pipeline.root / OTHER).unlink()
    push()
    assert "整份撤下" in pipeline.page("zhuyuan/corrections/index.html")


def rewrite(file: Path, old: str, new: str) -> None:
    """Replace a text by one of the same length, and keep the file's time."""
    stat, text = file.stat(), file.read_text("utf-8")
    assert old in text
    file.write_text(text.replace(old, new), "utf-8")
    os.utime(file, ns=(stat.st_atime_ns, stat.st_mtime_ns))


@contextmanager
def recorded_sites(work: Path) -> Iterator[BuiltSites]:
    with open_database(work / "build/state/cache.sqlite") as cache:
        yield BuiltSites(cache)


def vouch_for_village(work: Path) -> None:
    part = work / "site" / PART
    root, stats = read_manifest(part.read_bytes()).root, (part.stat().st_size, part.stat().st_mtime_ns)
    with recorded_sites(work) as sites:
        sites.save({"qingshi": replace(sites.get("qingshi"), root=root, stats={PART: stats})})


def forge_page_and_manifest(work: Path) -> None:
    site = work / "site"
    rewrite(site / PAGE, "维修东渠", "维修西渠")
    manifest = read_manifest((site / PART).read_bytes())
    files = manifest.files | {PAGE: pages(site)[PAGE]}
    (site / PART).write_bytes(Manifest(files, facts=manifest.facts).content())
    vouch_for_village(work)


def test_a_spoiled_cache_changes_nothing_that_a_server_publishes(server):
    server.edit(OTHER, "1000.00", "900.00")
    server.send()

    forge_page_and_manifest(server.work)

    server.must_publish_as_from_nothing()


def test_an_edited_archive_changes_nothing_that_a_pipeline_publishes(pipeline, tmp_path):
    pipeline.edit(OTHER, "1000.00", "900.00")
    pipeline.send()
    archive = pipeline.work / "build/state/sealed.zip"
    shutil.unpack_archive(archive, archive.parent)
    with recorded_sites(pipeline.work) as sites:
        site = sites.get("qingshi")
        text = unpack_text(site.summary)
        assert "2026-08" in text
        sites.save({"qingshi": replace(site, summary=pack_text(text.replace("2026-08", "2026-07")))})

    shutil.move(shutil.make_archive(str(tmp_path / "new"), "zip", archive.parent), archive)

    pipeline.must_publish_as_from_nothing()


def correct_and_wait(pipeline: Pipeline, old: str, new: str) -> None:
    pipeline.edit(OTHER, old, new)
    pipeline.send()
    time.sleep(RACY_NS / 1e9)  # nothing is cached about a file that was written a moment ago


def test_a_new_clone_reuses_the_sealed_settings_and_frames_until_a_setting_changes(pipeline):
    correct_and_wait(pipeline, "东林", "西林")
    pipeline.deploy()
    correct_and_wait(pipeline, "西林", "南林")
    for file in (pipeline.work / "build/state/templates").glob("frames-*"):
        write_cache(file, read_cache(file).replace(b"</body>", b"forged</body>"))

    with (
        patch.object(config_cache, "read_config", wraps=config_cache.read_config) as read_config,
        patch.object(PageFrame, "of", wraps=PageFrame.of) as new_frame,
    ):
        pipeline.deploy()

    assert (read_config.call_count, new_frame.call_count) == (0, 0)
    pipeline.check_out()
    pipeline.must_publish_as_from_nothing()

    pipeline.edit(COUNTY, "\ntitle: ", "\ntitle: 新")
    correct_and_wait(pipeline, "南林", "北林")
    pipeline.must_publish_as_from_nothing()


def pack_in(cache: Path, work: Path) -> Pack:
    """Return the pack of the village that has the list, with all the files of its manifest."""
    (village,) = (village for village in walk_county(load_config(work)).villages if village.slug == "qingshi")
    manifest = read_manifest((cache / "site" / PART).read_bytes())
    return Pack(village, cache / "build/state/packs" / manifest.root, manifest.files)


def spoil_packs(work: Path, old: Path) -> None:
    stale = pack_in(work, work).path
    truncated, folder = sorted(set(stale.parent.iterdir()) - {stale})
    shutil.copyfile(pack_in(old, work).path, stale)
    os.truncate(truncated, 200)
    folder.unlink()
    folder.mkdir()


def test_a_spoiled_pack_changes_nothing_that_is_published_and_is_replaced(pipeline, tmp_path):
    pipeline.check_out()
    spoil_packs(pipeline.work, pipeline.folder / "old")

    pipeline.must_publish_as_from_nothing()

    assert Packer(load_config(pipeline.work), tmp_path).unpack(pack_in(pipeline.work, pipeline.work))


def test_a_file_that_was_added_to_a_pack_is_not_unpacked(pipeline, tmp_path):
    pack = pack_in(pipeline.work, pipeline.work)
    config = load_config(pipeline.work)
    Packer(config, pipeline.www / "current").pack(pack._replace(files={"index.html": "", **pack.files}))

    assert Packer(config, tmp_path).unpack(pack)
    assert pages(tmp_path) == pack.files


def test_a_pack_stays_closed_without_the_village_s_lists(pipeline, tmp_path):
    shutil.rmtree(pipeline.work.parent / "private/content/qingxi")

    assert not Packer(load_config(pipeline.work), tmp_path).unpack(pack_in(pipeline.work, pipeline.work))
    assert pages(tmp_path) == {}


def test_a_runner_that_serves_the_site_caches_no_name_in_any_language(pipeline):
    pipeline.variables = ("CI",)
    pipeline.append(COUNTY, "languages: [zh-Hans, en]\n")
    pipeline.send()

    pipeline.deploy()

    assert LISTED[0] in pipeline.page(f"en/{LIST_PAGE}")
    assert cached_names(pipeline) == []


def test_a_runner_that_keeps_releases_closes_lists_after_starting_from_a_staged_cache(pipeline):
    pipeline.check_out()
    pipeline.variables = ("CI",)
    pipeline.deploy()
    first = (pipeline.www / "current").resolve()
    assert LISTED[0] in (first / LIST_PAGE).read_text("utf-8")
    replacement = (first / f"{LIST_PAGE}{AFTER}").read_bytes()

    pipeline.now += timedelta(days=30)
    pipeline.deploy()

    assert (first / LIST_PAGE).read_bytes() == replacement


def test_a_preview_that_starts_from_the_cache_has_every_page_of_the_changed_village(pipeline):
    published = {path for path in pages(pipeline.www / "current") if path.startswith("zhuyuan/")}
    pipeline.edit(OTHER, "修剪东林", "修剪西林")
    pipeline.send()
    shutil.rmtree(pipeline.work.parent / "private/content/qingxi")

    with pipeline.clock():
        done = cunwu("build", "--preview", "HEAD~1...HEAD", cwd=pipeline.work)

    assert done.returncode == 0, done.stdout + done.stderr
    assert published | {"index.html"} <= pages(pipeline.work / "site").keys()
    assert "修剪西林" in (pipeline.work / "site/zhuyuan/finance/2026-08/index.html").read_text("utf-8")


def test_only_a_withdrawn_office_phone_rescans_every_village(server):
    settings = (server.root / NEIGHBOUR / "village.yaml").read_text("utf-8").replace("contacts: []\n", "")
    scanned = []
    for phone in ("000-87650001", "000-87650002"):
        server.write(
            f"{NEIGHBOUR}/village.yaml", f'{settings}contacts: [{{title: 村委会, phone: "{phone}"}}]\n'
        )
        server.send()
        scanned.append(work_done(server)[1])

    assert scanned == [{"zhuyuan"}, SITES]


def test_a_receipt_that_is_fetched_again_is_no_change_but_a_repaired_one_is(tmp_path):
    first, second, name = ReceiptFolder(tmp_path / "a"), ReceiptFolder(tmp_path / "b"), "ab/ab.jpg"
    first.put(name, b"picture")
    time.sleep(0.02)
    second.put(name, b"picture")
    assert first.stat_text(name) == second.stat_text(name)

    second.put(name, b"picture")
    assert first.stat_text(name) != second.stat_text(name)


def cached_names(pipeline: Pipeline) -> list[Path]:
    """Return the cached files that show a listed name."""
    files = [file for name in CACHE for file in (pipeline.work / name).rglob("*") if file.is_file()]
    assert any(file.parent.name == "packs" for file in files)
    return [file for file in files if LISTED[0].encode() in file.read_bytes()]


def test_no_cached_file_shows_a_listed_name(pipeline):
    assert cached_names(pipeline) == []


def withhold_village(pipeline) -> None:
    listed = pipeline.work.parent / LIST.replace("content_private", "private/content")
    listed.write_text(listed.read_text("utf-8").replace("150.00,", f"150.00,{MOBILE}"), "utf-8")


def test_a_code_host_keeps_its_site_while_a_published_village_is_withheld(pipeline):
    withhold_village(pipeline)
    pipeline.check_out()

    assert "--drop qingshi" in pipeline.deploy(1)
    assert not (pipeline.www / "current").exists()


def test_a_village_that_is_withheld_and_dropped_is_not_quoted_from_the_cache(pipeline):
    withhold_village(pipeline)
    clone = pipeline.work.with_name("administrator")
    pipeline.git("clone", "--quiet", str(pipeline.store), str(clone))
    with pipeline.clock():
        cunwu("build", "--workers", "1", cwd=clone)
        dropped = cunwu("publish", "../www", "--drop", "qingshi", "--push", cwd=clone)
    assert dropped.returncode == 0, dropped.stderr
    pipeline.check_out()

    pipeline.must_publish_as_from_nothing()

    assert not (pipeline.www / "current" / PAGE).exists()
