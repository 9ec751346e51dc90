"""Publishing deletes all of its own stale files, and nobody else's."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from generator.core.values.finding import SetupError
from generator.publish.mirrors.bucket_client import Bucket
from generator.publish.mirrors.bucket_index import INDEX, index_key_of
from generator.publish.mirrors.bucket_objects import BOOKKEEPING
from generator.publish.mirrors.sync_bucket import mirror
from generator.publish.storage.precompress import without_copies
from generator.publish.storage.release_folders import files_below
from generator.publish.storage.village_trees import TREES, garbage_collect
from tests.support.publish.buckets import Store
from tests.support.publish.released import County

LISTS = r"^/([^/]+/)?[^/]+/welfare_list/"
LIST = "qingshi/welfare_list/2026/index.html"
THEIRS = {"budget.xlsx", "scans/minutes.pdf", "qingshi/photo.jpg", "qingshi/welfare_list/notes.html"}


@pytest.fixture
def county(tmp_path: Path) -> County:
    county = County(tmp_path)
    for slug in ("qingshi", "hekou"):
        county.villages[slug][f"{slug}/welfare_list/2026/index.html"] = "names"
    return county


def publish(county: County, store: Store, endpoint: str = "", folder: str = "") -> set[str]:
    """Mirror a new release, and return its paths."""
    release = county.release()
    mirror(release, Bucket(f"s3://{store.name}/{folder}", endpoint or store.service, attempts=1), LISTS)
    return set(without_copies(files_below(release)))


def add(store: Store, *keys: str) -> None:
    for key in keys:
        store.client.put_object(Bucket=store.name, Key=key, Body=b"theirs")


def lose(store: Store, *beginnings: str) -> None:
    for key in store.paths():
        if key.startswith(beginnings):
            store.client.delete_object(Bucket=store.name, Key=key)


def site_keys(store: Store) -> set[str]:
    return {key for key in store.paths() if not key.startswith(BOOKKEEPING)}


def withdraw_files(county: County) -> None:
    del county.villages["hekou"]
    del county.villages["qingshi"][LIST]
    del county.villages["qingshi"]["qingshi/data/finance.csv"]


@pytest.mark.parametrize("key", ["scans/minutes.pdf", "index.html", "manifest.json"])
def test_a_bucket_with_other_files_is_refused_untouched(county: County, store: Store, key: str):
    add(store, key)

    with pytest.raises(SetupError, match=key):
        publish(county, store)

    assert store.contents() == {key: b"theirs"}


def test_a_site_in_a_folder_does_not_make_the_whole_bucket_ours(county: County, store: Store):
    publish(county, store, folder="other")

    with pytest.raises(SetupError, match="别的文件"):
        publish(county, store)


@pytest.mark.parametrize(
    ("lost", "is_interrupted"),
    [((), False), ((BOOKKEEPING, "manifest.json"), False), ((f"{BOOKKEEPING}objects/",), True)],
    ids=["nothing", "all", "villages"],
)
def test_only_our_stale_files_are_deleted(
    county: County, store: Store, failing, lost: tuple[str, ...], is_interrupted: bool
):
    publish(county, store)
    add(store, *THEIRS)
    withdraw_files(county)
    if is_interrupted:
        without_deletion = failing(lambda method, path, count: 403 if method == "POST" else 0)
        with pytest.raises(SetupError):
            publish(county, store, without_deletion.address)
    lose(store, *lost)

    paths = publish(county, store)

    assert site_keys(store) == paths | THEIRS
    assert [key for key in store.paths() if "hekou" in key] == []


def test_another_county_s_lists_survive_the_loss_of_our_index(county: County, store: Store):
    publish(county, store)
    publish(county, store, folder="other")
    before = site_keys(store)
    lose(store, BOOKKEEPING)

    publish(county, store)

    assert site_keys(store) == before


@pytest.mark.parametrize("has_versions", [False, True])
def test_versions_are_noticed_by_keys_that_may_not_read_the_setting(
    store: Store, failing, has_versions: bool
):
    if has_versions:
        store.client.put_bucket_versioning(Bucket=store.name, VersioningConfiguration={"Status": "Enabled"})
    front = failing(lambda method, path, count: 403 if "?version" in path else 0)

    assert Bucket(f"s3://{store.name}", front.address).keeps_versions() is has_versions
    assert not store.objects()


def test_a_service_without_the_second_version_of_listing_is_listed(store: Store, failing):
    add(store, "a.txt")
    front = failing(lambda method, path, count: 501 if "list-type" in path else 0)

    assert Bucket(f"s3://{store.name}", front.address, attempts=1).keys() == ["a.txt"]


def test_a_folder_keeps_other_files_beside_the_villages(county: County):
    county.release()
    theirs = county.target / TREES / "photos/a.jpg"
    theirs.parent.mkdir()
    theirs.write_bytes(b"theirs")

    garbage_collect(county.target)

    assert theirs.is_file()


def test_an_index_entry_without_a_digest_does_not_make_a_file_ours(county: County, store: Store):
    publish(county, store)
    add(store, *THEIRS)
    for key in (INDEX, index_key_of("qingshi/manifest.json")):
        index = json.loads(store.text(key))
        index["objects"] = dict.fromkeys([*index["objects"], *THEIRS], "")
        store.client.put_object(Bucket=store.name, Key=key, Body=json.dumps(index).encode())
    withdraw_files(county)

    paths = publish(county, store)

    assert site_keys(store) == paths | THEIRS
