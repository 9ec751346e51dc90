"""After an upload, a pipeline reads the site back at its public address."""

from __future__ import annotations

from datetime import date, timedelta
from pathlib import Path

import pytest

from generator.core.config.site_address import SERVED_AT
from generator.core.system.console import Console
from generator.core.values.finding import HaltError
from generator.core.values.publication_log import NAME as LOG
from generator.publish.deploy.deploy_job import DeployJob
from generator.publish.deploy.verify_bucket import require_pages_removed, share_of, verify_bucket
from generator.publish.mirrors.bucket_client import Bucket
from generator.publish.mirrors.sync_bucket import mirror
from tests.support.counties import written
from tests.support.publish.buckets import Store, release_files
from tests.support.publish.released import County
from tests.support.web_answers import answering

DAY = date(2026, 10, 6)
LISTS = "/subsidy/"


@pytest.fixture
def bucket(tmp_path: Path, store: Store) -> Bucket:
    release = County(tmp_path).release()
    (tmp_path / "www/current").symlink_to(release)
    filled = Bucket(f"s3://{store.name}", store.service)
    mirror(release, filled, LISTS)
    return filled


def test_a_deleted_list_that_a_cache_still_serves_is_named(tmp_path: Path, store: Store, bucket, failing):
    deleted = "hekou/data/subsidy-2026q2.csv"
    store.make_public()
    cache = failing(lambda method, path, count: 200 if path.endswith(deleted) else 0, index_page="index.html")
    written(tmp_path, "mkdocs.yml", f"site_url: {cache.address}/{store.name}/\n")

    with pytest.raises(HaltError, match=f"有 1 个文件.*{deleted}"):
        verify_bucket(DeployJob(tmp_path, tmp_path / "www", DAY), bucket, [deleted], Console(print, print))


def test_a_bucket_without_index_pages_fails_at_a_village_s_address(tmp_path: Path, store: Store, bucket):
    store.make_public()
    written(tmp_path, "mkdocs.yml", f"site_url: {store.service}/{store.name}/\n")
    job = DeployJob(tmp_path, tmp_path / "www", DAY, pauses=(0,))

    with pytest.raises(HaltError, match=f"{store.name}/hekou/ .*index.html"):
        verify_bucket(job, bucket, [], Console(print, print))


def test_a_bucket_with_index_pages_passes(tmp_path: Path, store: Store, bucket, failing):
    store.make_public()
    website = failing(lambda method, path, count: 0, index_page="index.html")
    site_url = f"{website.address}/{store.name}/"
    written(tmp_path, "mkdocs.yml", f"site_url: {site_url}\n")
    messages: list[str] = []

    verify_bucket(DeployJob(tmp_path, tmp_path / "www", DAY), bucket, [], Console(messages.append, print))

    assert site_url in messages[0]


def test_the_night_restores_a_file_that_was_deleted_from_the_bucket(tmp_path: Path, store: Store, bucket):
    store.client.delete_object(Bucket=store.name, Key="hekou/index.html")
    job = DeployJob(tmp_path, tmp_path / "www", DAY, is_scheduled=True, pauses=(0,))
    warnings: list[str] = []

    verify_bucket(job, bucket, [], Console(print, warnings.append))

    assert "hekou/index.html" in warnings[0]
    assert store.site() == release_files(job.target)


def test_successive_nights_read_every_file_once_and_the_lists_each_time():
    paths = [f"hekou/{number}.html" for number in range(5000)]
    listed = "hekou/subsidy/2026Q2/index.html"

    read = [path for night in range(3) for path in share_of([*paths, listed], LISTS, DAY + timedelta(night))]

    assert sorted(read) == sorted([*paths, listed, listed, listed])


def test_a_site_that_was_left_on_pages_is_reported_until_it_is_gone(tmp_path: Path):
    statuses = iter([200, 404])

    def answer(request) -> None:
        request.send_response(next(statuses))
        request.end_headers()
        request.wfile.write(b"1\n")

    written(tmp_path, LOG, "1\n2\n")
    with answering(answer) as address:
        written(tmp_path, SERVED_AT, f"site_url: {address}\n")

        with pytest.raises(HaltError, match="还有以前的网站"):
            require_pages_removed(tmp_path, tmp_path)
        require_pages_removed(tmp_path, tmp_path)
