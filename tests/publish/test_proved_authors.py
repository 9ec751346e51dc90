"""A correction is by the account that pushed it or the key that signed it, whatever its commit claims."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path

import pytest

from generator.core.git.proved_authors import authors_by_path, known_pushes
from tests.support.git.authors import commit, key_at
from tests.support.git.repositories import Repo, left_alone, without_hooks
from tests.support.publish.shown_county import AUGUST, REGISTER, ShownCounty


@pytest.mark.slow
@pytest.mark.usefixtures("standby")
def test_two_pushes_that_go_out_together_keep_each_its_own_account(tmp_path: Path):
    county, store = ShownCounty(tmp_path), tmp_path / "county.git"
    county.begin()
    county.commit()
    county.run("install-server", store, county.www, "--no-night")
    county.git("remote", "add", "origin", str(store))

    def push(account: str) -> None:
        command = ["git", "-C", str(county.root), "push", "--quiet", "origin", "HEAD:main"]
        subprocess.run(command, env=left_alone() | {"CUNWU_USER": account}, capture_output=True, check=True)

    # Without a target the server takes pushes and publishes nothing, as after a publication that failed.
    subprocess.run(["git", "-C", store, "config", "--unset", "cunwu.target"], check=True)
    county.edit(AUGUST, "1000.00", "9000.00")
    with without_hooks(store):
        push("admin")
    county.commit("--author", "村务监督委员会 <a@example.invalid>")
    push("clerk")
    subprocess.run(["git", "-C", store, "config", "cunwu.target", county.www], check=True)
    county.edit(REGISTER, "村委会公开栏", "村口")
    county.commit()
    push("secretary")
    county.git("pull", "--quiet", "origin", "main")

    assert [
        (correction["kind"], correction["author"], correction["role"]) for correction in county.corrections()
    ] == [
        ("改动", "账号 clerk 推送", "村务监督委员会"),
        ("登记改了", "账号 secretary 推送", ""),
    ]
    assert len(county.last_line()) <= 1_000


@pytest.mark.usefixtures("system_tools")
def test_a_key_counts_only_if_it_was_allowed_before(tmp_path: Path):
    repo = Repo(tmp_path / "county")
    (known, by_known), (brought, by_brought) = key_at(tmp_path / "known"), key_at(tmp_path / "brought")
    old = commit(repo, "site_config/allowed_signers", f"clerk {known}")
    commit(repo, "a.csv", "1", *by_known)
    commit(repo, "site_config/allowed_signers", f"clerk {known}auditor {brought}")
    new = commit(repo, "b.csv", "1", *by_brought)

    authors = authors_by_path(repo.root, old, new, ())

    assert (authors["a.csv"], authors["b.csv"]) == ({"key:clerk"}, {"?"})


@pytest.mark.parametrize(
    ("environment", "author"),
    [
        ({"GITHUB_EVENT_NAME": "push", "GITHUB_ACTOR": "clerk"}, "account:clerk"),
        ({"GITHUB_EVENT_NAME": "schedule", "GITHUB_ACTOR": "clerk"}, "?"),
        ({"CI_PIPELINE_SOURCE": "push", "GITLAB_USER_LOGIN": "a clerk@example.invalid"}, "account:a_clerk"),
        ({"CI_PIPELINE_SOURCE": "schedule", "GITLAB_USER_LOGIN": "clerk"}, "?"),
    ],
)
def test_a_code_host_names_the_author_of_its_push_and_of_no_earlier_commit(
    tmp_path: Path, environment: dict[str, str], author: str
):
    repo = Repo(tmp_path / "county")
    served, before, after = (commit(repo, name, "1") for name in ("a.csv", "b.csv", "c.csv"))
    event = tmp_path / "event.json"
    event.write_text(json.dumps({"before": before, "after": after}))
    push = {"GITHUB_EVENT_PATH": str(event), "CI_COMMIT_BEFORE_SHA": before, "CI_COMMIT_SHA": after}

    authors = authors_by_path(repo.root, served, after, known_pushes(repo.root, environment | push))

    assert authors == {"b.csv": {"?"}, "c.csv": {author}}
