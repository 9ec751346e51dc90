"""The villages of a release in a bucket: each is known by a part of the index that is its own."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from generator.core.values.manifest import NAME as MANIFEST
from generator.publish.mirrors.bucket_client import Bucket
from generator.publish.mirrors.bucket_index import INDEX, index_key_of
from generator.publish.mirrors.bucket_objects import BOOKKEEPING
from generator.publish.mirrors.sync_bucket import SyncResult, mirror
from generator.publish.storage.precompress import without_copies
from generator.publish.storage.release_folders import files_below
from tests.support.publish.buckets import Store
from tests.support.publish.released import VILLAGES, County

pytestmark = pytest.mark.usefixtures("credentials")

PASSING = r"^/[^/]+/(welfare_list)/"


def site_in(folder: Path) -> dict[str, bytes]:
    return {path: (folder / path).read_bytes() for path in without_copies(files_below(folder))}


def held(store: Store) -> dict[str, bytes]:
    return {key: content for key, content in store.contents().items() if not key.startswith(BOOKKEEPING)}


def brought(release: Path, store: Store, endpoint: str = "") -> SyncResult:
    return mirror(release, Bucket(f"s3://{store.name}", endpoint or store.service, attempts=1), PASSING)


@pytest.fixture
def county(tmp_path: Path) -> County:
    return County(tmp_path)


def in_one_index(store: Store) -> dict[str, str]:
    """Write the index of a bucket as it was when it was one; return the marks in it."""
    contents = store.contents()
    marks: dict[str, str] = dict(json.loads(contents[INDEX])["objects"])
    for slug in VILLAGES:
        place_of = index_key_of(f"{slug}/{MANIFEST}")
        marks |= json.loads(contents[place_of])["objects"]
        store.client.delete_object(Bucket=store.name, Key=place_of)
    content = json.dumps({"form": 2, "objects": marks}).encode()
    store.client.put_object(Bucket=store.name, Key=INDEX, Body=content)
    return marks


def test_an_index_that_was_one_is_distinguished_and_no_object_is_sent_again(county: County, store: Store):
    release = county.release()
    brought(release, store)
    store.client.put_object(Bucket=store.name, Key="gone/index.html", Body=b"old")
    marks = in_one_index(store) | {"gone/index.html": "0" * 64}
    content = json.dumps({"form": 2, "objects": marks}).encode()
    store.client.put_object(Bucket=store.name, Key=INDEX, Body=content)

    done = brought(release, store)

    assert (done.put, done.gone, done.same) == (0, 1, 12)
    assert held(store) == site_in(release)
    again = brought(release, store)
    assert (again.put, again.gone, again.same) == (0, 0, 12)


def test_a_village_that_is_gone_is_taken_away_with_its_part_of_the_index(county: County, store: Store):
    brought(county.release(), store)
    del county.villages["hekou"]
    # Whoever kept the address is led on by a page of the county's.
    release = county.release()

    done = brought(release, store)

    assert (done.put, done.gone, done.same) == (1, 3, 8)
    assert held(store) == site_in(release)
    assert [key for key in store.objects() if "hekou" in key] == []


def test_a_village_whose_part_of_the_index_is_lost_is_made_right_again(county: County, store: Store):
    brought(county.release(), store)
    place_of = index_key_of(f"qingshi/{MANIFEST}")
    store.client.put_object(Bucket=store.name, Key=place_of, Body=b"{broken")
    county.villages["qingshi"]["qingshi/data/new.csv"] = county.villages["qingshi"].pop(
        "qingshi/data/finance.csv"
    )
    release = county.release()

    brought(release, store)

    assert held(store) == site_in(release)
