"""A commit message that names a person on a private list is stopped before it becomes public."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.git.hooks.install_hooks import install_hooks
from generator.core.git.repository import GitRefusedError
from generator.desk.submissions.privacy_check import reject_listed_names
from generator.privacy.scan.scan_message import names_listed_person
from tests.support.git.first_records import VILLAGE, NewCounty
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow

STEM = f"{VILLAGE}/subsidy/2026-05--elderly"
LIST = f"../county-private/{STEM}.csv"
NAMED = "更正\n\nCorrection-Reason: 沈月娥的金额录错"


@pytest.fixture
def county(tmp_path: Path) -> NewCounty:
    county = NewCounty(tmp_path)
    county.write(LIST, "户主,金额\n沈月娥,50\n文明,50\nMary Stone,50\n次仁卓玛,50\n")
    return county


def test_only_the_name_of_a_recipient_counts(county: NewCounty):
    expected = {
        NAMED: True,
        "Correct Mary Stone's amount": True,
        "王建国的票数录错": False,
        "文明村奖金": False,
        "Fix\n\nSigned-off-by: Mary Stone <mary@example.org>": False,
    }

    assert {text: names_listed_person([text], county.root) for text in expected} == expected


def test_the_commit_hook_refuses_a_name_that_the_correction_has_removed(county: NewCounty):
    Repo(county.root.parent / "county-private").commit("名单")
    county.write(LIST, "户主,金额\n文明,50\n")
    county.git("config", "--unset", "core.hooksPath")

    refused = county.attempt("commit", "--allow-empty", "--message", NAMED)

    assert refused.returncode == 1
    assert "listed-name" in refused.stderr
    assert "沈月娥" not in refused.stderr


def test_a_name_is_found_in_a_message_in_gbk(county: NewCounty, tmp_path: Path):
    message = tmp_path / "message"
    message.write_bytes(NAMED.encode("gbk"))

    assert "listed-name" in county.run("privacy", "scan", "--message", message, code=1)


def test_a_push_is_stopped_by_an_unusual_name_unless_the_commit_is_public_already(county: NewCounty):
    county.write(f"{STEM}.sealed.yaml", 'rows: "4"\n')
    named = county.commit("改次仁卓玛金额")
    scopes = (("--range", f"{named}~1..{named}"), ("--history",))

    for scope in scopes:
        assert "listed-name" in county.run("privacy", "scan", *scope, code=1)
    county.git("update-ref", "refs/remotes/origin/main", named)
    for scope in scopes:
        assert "listed-name" in county.run("privacy", "scan", *scope, code=0)


def test_a_server_compares_a_push_with_its_own_lists(county: NewCounty, tmp_path: Path):
    hub = Repo(tmp_path / "hub.git", bare=True)
    county.git("push", hub.root, "main")
    install_hooks(hub.root, is_server=True, force=False)
    hub.git("config", "cunwu.work", county.root)
    county.commit(NAMED)

    refused = county.attempt("push", hub.root, "main")

    assert refused.returncode == 1
    assert "listed-name" in refused.stderr


def test_the_desk_refuses_a_name_from_a_list_outside_the_submission(county: NewCounty):
    with pytest.raises(GitRefusedError, match="名单"):
        reject_listed_names("沈月娥的金额录错", (), county.root)
