"""Every publication, rollback and night updates the noted copies, and none holds up the main site."""

from __future__ import annotations

import json
import os
import subprocess
from datetime import UTC, datetime
from pathlib import Path
from unittest.mock import patch

import pytest

from generator.admin.health.mirror_health import examine_mirrors
from generator.admin.health.server_health import Health, _last_night
from generator.core.system.console import Console
from generator.publish.erasure.sweep import LEFT_OVER, sweep_county
from generator.publish.mirrors.known_mirrors import NOTE, KnownMirror, known_mirrors, note_mirror
from generator.publish.mirrors.update_mirrors import update_mirrors
from generator.publish.storage.release_folders import files_below
from tests.support.cli import cunwu
from tests.support.once import as_first_made
from tests.support.publish.buckets import Store, release_files
from tests.support.publish.erasure import NAME, holders
from tests.support.publish.hooked_server import COUNTY, LISTED
from tests.support.publish.listed_county import county_with_list
from tests.support.publish.machines import ssh_server
from tests.support.publish.shown_county import AUGUST, ShownCounty
from tests.support.web_answers import answering

pytestmark = pytest.mark.slow

LIST_PAGE = "qingshi/subsidy/2026Q2--elderly/index.html"
SECRET = "made-up-secret"
BRANCH = KnownMirror(branch="pages")


def _make(folder: Path) -> None:
    county_with_list(folder).commit()


@pytest.fixture
def county(tmp_path_factory: pytest.TempPathFactory) -> ShownCounty:
    """A county whose first release has no list, and whose second shows one."""
    return ShownCounty(as_first_made(tmp_path_factory, _make))


def bucket_of(store: Store, endpoint: str = "") -> KnownMirror:
    return KnownMirror(bucket=f"s3://{store.name}", endpoint=endpoint or store.service)


def update(county: ShownCounty, *named: KnownMirror) -> list[str]:
    """Update the copies, and return the warnings."""
    warnings: list[str] = []
    update_mirrors(county.root, county.www, named, Console(print, warnings.append))
    return warnings


def deploy(county: ShownCounty, **variables: str) -> subprocess.CompletedProcess[str]:
    county.commit()
    with patch.dict(os.environ, variables):
        return cunwu("deploy", county.www, cwd=county.root)


def branch_has_names(county: ShownCounty) -> bool:
    return bool(county.git("log", "--format=%h", "-S", LISTED[0], "pages"))


def drop_keys(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("AWS_ACCESS_KEY_ID")
    monkeypatch.delenv("AWS_SECRET_ACCESS_KEY")


def test_the_night_takes_an_expired_list_out_of_every_copy(county, store, tmp_path, monkeypatch):
    with ssh_server(tmp_path / "ssh") as (who, ssh):
        machine = KnownMirror(machine=f"{who}:{tmp_path}/far", ssh=ssh)
        assert update(county, bucket_of(store), machine, KnownMirror(branch="pages", forgets=True)) == []
        assert LISTED[0] in store.text(LIST_PAGE)
        assert branch_has_names(county)
        county.run("copies", county.www, "--store-keys", f"s3://{store.name}")
        drop_keys(monkeypatch)
        county.edit(COUNTY, "2026-09-25", "2026-10-06")

        night = deploy(county, CUNWU_NIGHT="1")

        assert night.returncode == 0, night.stderr
        assert [reading.state for reading in examine_mirrors(county.root)] == [Health.GOOD] * 3
    assert not store.has_text(LISTED[0])
    assert not branch_has_names(county)
    assert store.site() == release_files(county.www) == release_files(tmp_path / "far")


def test_a_refused_bucket_is_not_noted(county, store):
    store.client.put_object(Bucket=store.name, Key="budget.xlsx", Body=b"theirs")

    (warning,) = update(county, bucket_of(store))

    assert "budget.xlsx" in warning
    assert not known_mirrors(county.www)


def test_a_bucket_that_starts_versioning_holds_no_lists(county, store):
    update(county, bucket_of(store))
    store.client.put_bucket_versioning(Bucket=store.name, VersioningConfiguration={"Status": "Enabled"})
    county.edit(COUNTY, "2026-09-25", "2026-10-06")

    expired = deploy(county, CUNWU_NIGHT="1")

    assert expired.returncode == 1
    assert "旧版本" in expired.stderr
    assert store.site() == release_files(county.www)
    assert not store.has_text(LISTED[0])
    county.edit(COUNTY, "2026-10-06", "2026-09-25")
    deploy(county)
    assert any(LISTED[0].encode() in content for content in release_files(county.www).values())
    assert not store.has_text(LISTED[0])


def test_a_branch_that_held_a_list_before_the_note_knew_of_forgetting_loses_it(county):
    update(county, KnownMirror(branch="pages", forgets=True))
    (county.www / NOTE).write_text('{"line": 2, "mirror": {"branch": "pages"}}\n', "utf-8")

    county.run("rollback", county.www)

    assert not branch_has_names(county)


def test_any_other_branch_gets_the_site_without_its_lists(county):
    county.run("rollback", county.www)
    update(county, BRANCH)

    notices = county.publish()

    held = county.git("ls-tree", "-r", "--name-only", "pages").split("\n")
    missing = set(files_below(county.www / "current")) - set(held)
    assert "--forget" in notices
    assert not branch_has_names(county)
    assert missing
    assert all("subsidy" in path for path in missing)
    assert county.git("rev-list", "--count", "pages") == "2"


def test_a_copy_that_fails_is_named_and_stops_neither_the_site_nor_the_next_copy(county, store):
    note_mirror(county.www, KnownMirror(bucket="s3://gone", endpoint=store.service), 2)
    update(county, KnownMirror(branch="pages", forgets=True))
    county.edit(COUNTY, "2026-09-25", "2026-10-06")

    done = deploy(county, CUNWU_NIGHT="1")

    assert (done.returncode, done.stdout.splitlines()[-1]) == (1, "cunwu-status: unverified")
    assert done.stderr.count("没有这个存储桶") == 1
    assert "--forget s3://gone" in done.stderr
    assert not branch_has_names(county)


@pytest.mark.parametrize(("status", "code"), [(403, "SignatureDoesNotMatch"), (400, "ExpiredToken")])
def test_bad_keys_get_a_message_without_them_and_are_not_stored(county, store, monkeypatch, status, code):
    def refuse(request) -> None:
        request.send_response(status)
        request.end_headers()
        request.wfile.write(f"<Error><Code>{code}</Code><Message>{SECRET}</Message></Error>".encode())

    monkeypatch.setenv("AWS_SECRET_ACCESS_KEY", SECRET)
    with answering(refuse) as address:
        note_mirror(county.www, bucket_of(store, address), 2)
        done = cunwu("copies", county.www, "--store-keys", f"s3://{store.name}", cwd=county.root)

    assert done.returncode == 3
    assert "请检查密钥" in done.stderr
    assert SECRET not in done.stderr
    assert "没有存下密钥" in county.run("copies", county.www)


def test_missing_keys_are_not_fetched_from_a_metadata_service(county, store, failing, monkeypatch):
    stand_in = failing(lambda method, path, count: 404)
    monkeypatch.setenv("AWS_CONTAINER_CREDENTIALS_FULL_URI", stand_in.address)
    drop_keys(monkeypatch)

    (warning,) = update(county, bucket_of(store))

    assert "没有密钥" in warning
    assert stand_in.asked == []


def test_upgrade_and_doctor_name_a_bucket_without_stored_keys(county, store, monkeypatch):
    note_mirror(county.www, bucket_of(store), 2)
    drop_keys(monkeypatch)
    advice = f"--store-keys s3://{store.name}"

    readings = json.loads(cunwu("doctor", "--format", "json", cwd=county.root).stdout)["readings"]

    assert [reading["state"] for reading in readings if advice in reading["told"]] == ["bad"]
    assert advice in county.run("upgrade")


def test_forgetting_a_copy_deletes_its_note_and_its_private_keys(county, store, monkeypatch):
    monkeypatch.setenv("AWS_SECRET_ACCESS_KEY", SECRET)
    note_mirror(county.www, bucket_of(store), 2)
    county.run("copies", county.www, "--store-keys", f"s3://{store.name}")
    keys = county.root / ".git/cunwu-buckets/keys.json"
    assert SECRET in keys.read_text()
    assert keys.stat().st_mode & 0o077 == 0

    county.run("copies", county.www, "--forget", f"s3://{store.name}")

    assert SECRET not in keys.read_text()
    assert known_mirrors(county.www) == {}


def test_a_token_in_the_address_of_a_remote_is_not_printed(county):
    with answering(lambda request: request.send_error(404)) as address:
        remote = address.replace("://", f"://{SECRET}@")
        note_mirror(county.www, KnownMirror(branch="pages", remote=remote), 2)

        (warning,) = update(county)
        listing = county.run("copies", county.www)

    assert "连不上" in warning
    assert "连不上" in listing
    assert SECRET not in warning + listing


def test_the_doctor_reports_a_failed_copy_of_an_unchanged_site_until_it_is_updated(county):
    update(county, KnownMirror(branch="pages", forgets=True))
    county.git("branch", "--move", "pages", "away")
    update(county)
    assert [reading.state for reading in examine_mirrors(county.root)] == [Health.BAD]

    county.git("branch", "--move", "away", "pages")
    update(county)
    assert [reading.state for reading in examine_mirrors(county.root)] == [Health.GOOD]


@pytest.mark.parametrize(("status", "words"), [("unverified", "已经发布"), ("not-published", "没有发布成")])
def test_the_doctor_tells_a_failed_copy_from_a_night_that_did_not_publish(tmp_path, status, words):
    (tmp_path / "cunwu-night.txt").write_text(f"cunwu-status: {status}\n", "utf-8")

    reading = _last_night(tmp_path, datetime.now(UTC))

    assert reading.state is Health.BAD
    assert words in reading.message


def test_copies_says_when_it_runs_in_a_clone_that_does_not_publish(county, tmp_path):
    note_mirror(county.www, BRANCH, 2)
    county.git("clone", ".", str(tmp_path / "other"))

    assert "发布用的仓库" in county.run("copies", county.www, "--root", tmp_path / "other")
    assert "发布用的仓库" not in county.run("copies", county.www)


def publish_name(county: ShownCounty) -> None:
    county.edit(AUGUST, "维修水渠", f"付{NAME}修渠")
    county.publish()


def purge_name(county: ShownCounty) -> None:
    county.commit()
    county.write("../name", NAME)
    why = ("--kind", "name", "--role", "县管理员", "--reason", "误写姓名", "--unsigned", "--yes")
    county.run("privacy", "purge", "--value-from", "../name", *why)


def test_an_erasure_ends_a_rollback_and_reaches_every_mirror(county):
    publish_name(county)
    county.edit(AUGUST, NAME, "工钱")
    county.publish()
    county.run("rollback", county.www)
    update(county, KnownMirror(branch="pages", forgets=True))
    assert county.git("log", "--format=%h", "-S", NAME, "pages")
    purge_name(county)

    done = deploy(county)

    assert done.returncode == 0, done.stderr
    assert holders(county.www) == []
    assert not county.git("log", "--all", "--format=%h", "-S", NAME)


def test_a_site_or_a_mirror_from_before_an_erasure_is_reported_until_it_is_renewed(county, store):
    publish_name(county)
    purge_name(county)
    assert not sweep_county(county.root, county.www, Console(print, print))
    note_mirror(county.www, KnownMirror(bucket="s3://gone", endpoint=store.service), 3)

    for _run in range(2):
        done = deploy(county)
        assert done.returncode == 1
        assert ["s3://gone" in line for line in done.stderr.splitlines() if LEFT_OVER in line] == [True]


def test_a_refused_commit_with_broken_settings_does_not_stop_a_copy(county, store):
    note_mirror(county.www, bucket_of(store), 1)
    county.append(COUNTY, "title: [\n")

    done = deploy(county)

    assert "cunwu-status: not-published" in done.stdout
    assert store.site() == release_files(county.www)
