"""A pipeline that publishes to a bucket: which villages stay packed, and what a failed upload leaves."""

from __future__ import annotations

import json
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.manifest import read_manifest
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import read_log
from generator.publish.deploy.deploy_job import PROBLEMS_NOTE
from generator.publish.deploy.deploy_mirrors import villages_in_bucket
from generator.publish.mirrors.bucket_client import Bucket
from tests.support.once import as_first_made
from tests.support.publish.buckets import Store, new_store, use_made_up_keys
from tests.support.publish.cached_runs import OTHER, SITES, Pipeline, begin_pipeline, work_done
from tests.support.publish.fronts import start_website
from tests.support.publish.hooked_server import COUNTY, LISTED, NEIGHBOUR
from tests.support.publish.shown_county import VILLAGE

PAGE = "qingshi/finance/2026-08/index.html"
MANIFEST = "site/qingshi/manifest.json"
SHOWN = "site/qingshi/shown.json"
DAMAGED = b"damaged"


LIST_PAGE = "qingshi/subsidy/2026Q2--elderly/index.html"


@pytest.fixture(scope="module")
def store(system_tools: None, service: str) -> Iterator[Store]:
    with pytest.MonkeyPatch.context() as monkeypatch:
        use_made_up_keys(monkeypatch)
        store = new_store(service)
        store.make_public()
        monkeypatch.setenv("CUNWU_BUCKET", f"s3://{store.name}")
        monkeypatch.setenv("CUNWU_ENDPOINT", service)
        monkeypatch.setenv("CUNWU_PAUSES", "0")
        yield store


@pytest.fixture(scope="module")
def pipeline(tmp_path_factory: pytest.TempPathFactory, store: Store) -> Iterator[Pipeline]:
    """Yield a pipeline that has uploaded its site. That takes seconds, so the tests share it.

    They may run in any order, so each must end with a run that published.
    """
    website = start_website(store.service)
    with pytest.MonkeyPatch.context() as monkeypatch:
        # Other modules start from the same saved state, and have no bucket.
        monkeypatch.delenv("CUNWU_BUCKET")
        monkeypatch.delenv("CUNWU_ENDPOINT")
        pipeline = Pipeline(as_first_made(tmp_path_factory, begin_pipeline))
    pipeline.append(COUNTY, f"site_url: {website.address}/{store.name}/\n")
    set_office_phone(pipeline, "000-87650001")
    pipeline.send()
    pipeline.deploy()
    yield pipeline
    website.end()


def set_office_phone(pipeline: Pipeline, phone: str) -> None:
    file = f"{NEIGHBOUR}/village.yaml"
    lines = (pipeline.root / file).read_text("utf-8").splitlines(keepends=True)
    settings = "".join(line for line in lines if not line.startswith("contacts:"))
    pipeline.write(file, f'{settings}contacts: [{{title: 村委会, phone: "{phone}"}}]\n')


def push_to_other_village(pipeline: Pipeline) -> None:
    pipeline.edit(OTHER, "修剪", "修剪竹")
    pipeline.send()


def unchanged_village(store: Store) -> dict[str, bytes]:
    return {key: content for key, content in store.site().items() if key.startswith("qingshi/")}


def damage_pack(pipeline: Pipeline) -> Path:
    """Damage the unchanged village's pack and return it: a run that opens the pack must write a new one."""
    root_hash = json.loads((pipeline.work / MANIFEST).read_bytes())["root"]
    pack = pipeline.work / "build/state/packs" / root_hash
    pack.write_bytes(DAMAGED)
    return pack


def test_an_unchanged_village_is_not_unpacked_and_its_files_stay_in_the_bucket(pipeline, store):
    before = unchanged_village(store)
    push_to_other_village(pipeline)
    pack = damage_pack(pipeline)

    assert "cunwu-status: published" in pipeline.deploy()

    assert pack.read_bytes() == DAMAGED
    assert "修剪竹" in store.text(PAGE.replace("qingshi", "zhuyuan"))
    assert PAGE in before
    assert unchanged_village(store) == before
    assert VILLAGE not in read_log((pipeline.work / LOG).read_bytes())[0][-1].shown
    # The release lacks the village's pages, so no later run may find it.
    assert not list(pipeline.www.rglob("manifest.json"))


def test_the_nightly_run_replaces_a_damaged_pack_and_a_lost_page(pipeline, store):
    store.client.delete_object(Bucket=store.name, Key=PAGE)
    pipeline.check_out()
    pack = damage_pack(pipeline)

    pipeline.deploy(GITHUB_EVENT_NAME="schedule")

    assert pack.read_bytes() != DAMAGED
    assert PAGE in store.paths()


def test_a_village_whose_cache_does_not_match_the_seal_is_built_again(pipeline, store):
    before = unchanged_village(store)
    push_to_other_village(pipeline)
    pack = damage_pack(pipeline)
    file = pipeline.work / SHOWN
    # The file stays valid, so only its hash shows the change.
    file.write_bytes(file.read_bytes().replace(b"2026", b"2025", 1))

    assert "cunwu-status: published" in pipeline.deploy()

    assert pack.read_bytes() != DAMAGED
    assert unchanged_village(store) == before


def test_an_unchanged_village_is_scanned_when_the_rules_become_stricter(pipeline):
    # The former number is no longer allowed on any page.
    set_office_phone(pipeline, "000-87650002")
    pipeline.send()

    _rendered, scanned, _is_verified = work_done(pipeline)

    assert scanned == SITES


def test_no_village_stays_packed_for_a_bucket_that_was_emptied(pipeline, store):
    config = load_config(pipeline.work)
    release = read_manifest(store.text("manifest.json").encode())
    filled, empty = (Bucket(f"s3://{store.name}/{folder}", store.service) for folder in ("", "empty"))

    assert villages_in_bucket(filled, config, release) == set(release.parts.values())
    assert villages_in_bucket(empty, config, release) == set()


def test_wrong_keys_log_nothing_and_the_next_run_publishes(pipeline, failing):
    log = (pipeline.root / LOG).read_bytes()
    push_to_other_village(pipeline)

    output = pipeline.deploy(1, CUNWU_ENDPOINT=failing(lambda method, path, count: 403).address)

    assert "cunwu-status: not-published" in output
    assert (pipeline.root / LOG).read_bytes() == log
    pipeline.check_out()
    assert "cunwu-status: published" in pipeline.deploy()


def test_an_expired_list_leaves_the_bucket_after_a_failed_upload_and_a_refused_commit(
    pipeline, store, failing
):
    pipeline.now += timedelta(days=11)
    push_to_other_village(pipeline)
    read_only = failing(lambda method, path, count: 403 if method == "PUT" else 0)
    assert "cunwu-status: unverified" in pipeline.deploy(CUNWU_ENDPOINT=read_only.address)
    assert (pipeline.work / PROBLEMS_NOTE).is_file()
    assert VILLAGE in read_log((pipeline.work / LOG).read_bytes())[0][-1].shown
    assert LISTED[0] in store.text(LIST_PAGE)
    pipeline.append(COUNTY, "title: [\n")
    pipeline.send()

    output = pipeline.deploy()

    assert "cunwu-status: not-published" in output
    assert not store.has_text(LISTED[0])
    assert PAGE in store.paths()
    pipeline.edit(COUNTY, "title: [\n", "")
    pipeline.send()
    assert "cunwu-status: published" in pipeline.deploy()
