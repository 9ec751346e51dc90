"""A sync sends neither a damaged receipt nor one that was erased."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.publish.office import Office, commit, git

pytestmark = pytest.mark.slow


@pytest.fixture
def office(tmp_path: Path) -> Office:
    return Office(tmp_path)


def test_an_erased_receipt_leaves_the_server_and_no_stale_clone_sends_it_again(office: Office):
    stored = office.attach()
    blob = git(office.root, "hash-object", stored).strip()
    commit(office.root)
    office.run("sync")
    stale = shutil.copytree(office.root, office.folder / "stale/county")

    office.run("attach", "--erase", stored.name[:8])
    commit(office.root)
    office.run("sync")
    cunwu("sync", cwd=stale)

    for folder in (office.root, stale, office.folder / "srv/county-work", office.www / "current"):
        assert not list(folder.rglob(stored.name))
    for folder in (office.carrier, office.lists, office.root, office.folder / "srv/county-work/county"):
        git(folder, "cat-file", "-e", blob, may_fail=True)


def test_a_damaged_receipt_that_cannot_be_sent_is_reported(office: Office):
    office.attach().write_bytes(b"damaged")
    commit(office.root)

    done = cunwu("sync", cwd=office.root)

    assert done.returncode == 1
    assert "损坏了，没有送出" in done.stderr
