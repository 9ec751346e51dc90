"""A village that a pipeline's bucket has already stays packed, unless something must reach its pages."""

from __future__ import annotations

import json
import os
from datetime import timedelta
from pathlib import Path

import pytest

from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import read_log
from tests.support.once import as_first_made
from tests.support.publish.buckets import Store, release_files
from tests.support.publish.cached_runs import OTHER, SITES, Pipeline, begin_pipeline, work_done
from tests.support.publish.hooked_server import COUNTY, LISTED, NEIGHBOUR
from tests.support.publish.shown_county import VILLAGE

PAGE = "qingshi/finance/2026-08/index.html"
ARCHIVE = "build/state/sealed.zip"
MANIFEST = "site/qingshi/manifest.json"
SHOWN = "site/qingshi/shown.json"
DAMAGED = b"damaged"


@pytest.fixture
def pipeline(
    tmp_path_factory: pytest.TempPathFactory, store: Store, site_url: str, monkeypatch: pytest.MonkeyPatch
) -> Pipeline:
    """Return a pipeline that has uploaded its site to ``store``."""
    pipeline = Pipeline(as_first_made(tmp_path_factory, begin_pipeline))
    monkeypatch.setenv("CUNWU_BUCKET", f"s3://{store.name}")
    monkeypatch.setenv("CUNWU_ENDPOINT", store.service)
    monkeypatch.setenv("CUNWU_PAUSES", "0")
    pipeline.append(COUNTY, f"site_url: {site_url}\n")
    set_office_phone(pipeline, "000-87650001")
    pipeline.send()
    pipeline.deploy()
    return pipeline


def set_office_phone(pipeline: Pipeline, phone: str) -> None:
    file = f"{NEIGHBOUR}/village.yaml"
    lines = (pipeline.root / file).read_text("utf-8").splitlines(keepends=True)
    settings = "".join(line for line in lines if not line.startswith("contacts:"))
    pipeline.write(file, f'{settings}contacts: [{{title: 村委会, phone: "{phone}"}}]\n')


def push_to_other_village(pipeline: Pipeline) -> None:
    pipeline.edit(OTHER, "修剪东林", "修剪茶园")
    pipeline.send()


def damage_pack(pipeline: Pipeline) -> Path:
    """Damage the unchanged village's pack and return it: a run that opens the pack must write a new one."""
    root_hash = json.loads((pipeline.work / MANIFEST).read_bytes())["root"]
    pack = pipeline.work / "build/state/packs" / root_hash
    pack.write_bytes(DAMAGED)
    return pack


def unchanged_village(store: Store) -> dict[str, bytes]:
    return {key: content for key, content in store.site().items() if key.startswith("qingshi/")}


def test_an_unchanged_village_is_not_unpacked_and_its_files_stay_in_the_bucket(pipeline, store):
    before = unchanged_village(store)
    push_to_other_village(pipeline)
    pack = damage_pack(pipeline)

    assert "cunwu-status: published" in pipeline.deploy()

    assert pack.read_bytes() == DAMAGED
    assert store.has_text("修剪茶园")
    assert PAGE in before
    assert unchanged_village(store) == before


def test_a_village_that_stayed_packed_stays_packed_in_the_next_run_too(pipeline):
    push_to_other_village(pipeline)
    pipeline.deploy()
    pipeline.edit(OTHER, "修剪茶园", "修剪果园")
    pipeline.send()
    pack = damage_pack(pipeline)

    assert "cunwu-status: published" in pipeline.deploy()

    assert pack.read_bytes() == DAMAGED


def test_the_log_names_no_change_of_a_packed_village(pipeline):
    push_to_other_village(pipeline)

    pipeline.deploy()

    entries, _faults = read_log((pipeline.work / LOG).read_bytes())
    assert VILLAGE in entries[0].shown
    assert VILLAGE not in entries[-1].shown


def test_a_release_without_the_pages_of_a_packed_village_is_deleted(pipeline):
    push_to_other_village(pipeline)

    pipeline.deploy()

    assert not os.path.lexists(pipeline.www / "current")
    assert not list(pipeline.www.rglob("manifest.json"))


@pytest.mark.parametrize("altered", [ARCHIVE, SHOWN])
def test_a_village_whose_cache_does_not_match_the_seal_is_built_again(pipeline, store, altered: str):
    before = unchanged_village(store)
    push_to_other_village(pipeline)
    pack = damage_pack(pipeline)
    file = pipeline.work / altered
    # The JSON files stay valid, so only their hashes show the change.
    file.write_bytes(file.read_bytes().replace(b"2026", b"2025", 1))

    assert "cunwu-status: published" in pipeline.deploy()

    assert pack.read_bytes() != DAMAGED
    assert unchanged_village(store) == before


def test_an_unchanged_village_s_list_leaves_the_bucket_when_it_expires(pipeline, store):
    assert store.has_text(LISTED[0])
    pipeline.now += timedelta(days=11)
    push_to_other_village(pipeline)

    pipeline.deploy()

    assert not store.has_text(LISTED[0])
    assert PAGE in unchanged_village(store)


def test_an_unchanged_village_is_scanned_when_the_rules_become_stricter(pipeline):
    # The former number is no longer allowed on any page.
    set_office_phone(pipeline, "000-87650002")
    pipeline.send()

    _rendered, scanned, _is_verified = work_done(pipeline)

    assert scanned == SITES


def test_the_nightly_run_uploads_a_page_that_an_unchanged_village_has_lost(pipeline, store):
    before = unchanged_village(store)
    store.client.delete_object(Bucket=store.name, Key=PAGE)
    pipeline.check_out()

    pipeline.deploy(GITHUB_EVENT_NAME="schedule")

    assert unchanged_village(store) == before


def test_the_nightly_run_replaces_a_damaged_pack(pipeline):
    pipeline.check_out()
    pack = damage_pack(pipeline)

    pipeline.deploy(GITHUB_EVENT_NAME="schedule")

    assert pack.read_bytes() != DAMAGED


def test_a_push_fills_a_bucket_that_was_emptied(pipeline, store):
    for key in store.objects():
        store.client.delete_object(Bucket=store.name, Key=key)
    push_to_other_village(pipeline)

    pipeline.deploy()

    assert PAGE in unchanged_village(store)
    assert store.site() == release_files(pipeline.www)
