"""cunwu privacy purge and install-hook: what they say, what they ask for, and what they refuse."""

from __future__ import annotations

from pathlib import Path

import pytest
from click.testing import CliRunner

from generator.commands.privacy.privacy_hooks import install_hook
from generator.privacy.purge.purge_record import read_purge_record, verify_record
from tests.support.git.repositories import Repo, allow, make_key
from tests.support.privacy.purging import ANSWERS, DONE, PERSON, PHONE, leaked, run

pytestmark = pytest.mark.slow


@pytest.fixture
def repository(tmp_path: Path) -> Repo:
    return leaked(tmp_path / "county")


def test_with_yes_it_removes_the_value_and_leaves_a_signed_record(repository: Repo, tmp_path: Path):
    key = make_key(tmp_path)
    allowed = allow(repository.root / "site_config/allowed_signers", "县管理员", key)
    repository.commit("允许的签名人")
    repository.git("remote", "add", "origin", tmp_path / "hub.git")

    done = run(repository, "--yes", "--key", key, *ANSWERS)

    assert done.exit_code == 0, done.output
    (path,) = (repository.root / "purges").glob("*.json")
    assert PHONE.encode() not in repository.stored()
    assert verify_record(path, allowed).holds
    assert read_purge_record(path).role == "县农经科管理员"
    assert "签名人 县管理员" in done.output
    assert "git push --force --all origin" in done.output
    assert PHONE not in done.output
    assert repository.git("status", "--porcelain") == ""


def test_a_key_that_cannot_sign_stops_it_before_anything_is_changed(repository: Repo, tmp_path: Path):
    before = repository.stored()

    done = run(repository, "--yes", "--key", make_key(tmp_path), *ANSWERS)

    assert done.exit_code != 0
    assert "allowed_signers" in str(done.exception)
    assert repository.stored() == before


def test_the_value_may_be_typed_and_is_not_shown(repository: Repo):
    done = run(repository, "--ask", *DONE)

    assert done.exit_code == 0, done.output
    assert PHONE not in done.output
    assert PHONE.encode() not in repository.stored()


def test_a_file_with_the_value_inside_the_repository_is_refused(repository: Repo):
    path = repository.write("values.txt", PHONE)

    done = run(repository, "--value-from", path, given="")

    assert done.exit_code == 1
    assert "不能放在仓库里" in done.output


@pytest.mark.parametrize(("given", "expected"), [("", "没有给出"), ("2026\n", "太短"), ("王\n", "太短")])
def test_no_value_and_a_value_too_short_are_refused(repository: Repo, given: str, expected: str):
    done = run(repository, given=given)

    assert (done.exit_code, expected in done.output) == (1, True)


def test_a_value_that_occurs_nowhere_is_reported_as_absent(repository: Repo):
    before = repository.git("rev-parse", "HEAD")

    done = run(repository, *DONE, given=f"{PERSON}\n")

    assert done.exit_code == 0
    assert "没有找到，什么也没有改" in done.output
    assert repository.git("rev-parse", "HEAD") == before


@pytest.mark.parametrize("left_out", ["--kind", "--role", "--reason"])
def test_purge_asks_for_the_facts_of_its_record(repository: Repo, left_out: str):
    at = ANSWERS.index(left_out)

    done = run(repository, "--yes", "--unsigned", *ANSWERS[:at], *ANSWERS[at + 2 :])

    assert done.exit_code == 1
    assert f"请写明 {left_out}" in done.output


@pytest.mark.parametrize("reason", [f"{PHONE} 误传", f"误传 {PERSON}"])
def test_a_reason_that_repeats_somebodys_number_is_refused(repository: Repo, reason: str):
    done = run(repository, "--yes", "--unsigned", *ANSWERS[:4], "--reason", reason)

    assert done.exit_code == 1
    assert "记录是公开的" in done.output
    assert reason not in done.output


def test_a_dirty_folder_is_refused_though_explained(repository: Repo):
    repository.write("content/a.csv", "改了")

    explained = run(repository)
    done = run(repository, *DONE)

    assert explained.exit_code == 0
    assert "现在还不能执行：有没提交的改动" in explained.output
    assert done.exit_code == 1
    assert "没有执行，什么也没有改" in done.output


def test_files_alone_need_no_value(repository: Repo):
    done = run(repository, "--file", "./content/a.csv", *DONE, given="")

    assert done.exit_code == 0, done.output
    assert repository.attempt("log", "--all", "--format=%H", "--", "content/a.csv").stdout == ""


@pytest.mark.parametrize("path", ["/etc/passwd", "../a.csv", "."])
def test_a_path_outside_the_repository_is_no_path(repository: Repo, path: str):
    assert run(repository, "--file", path, given="").exit_code == 2


def test_installing_hooks_says_where_they_are_and_what_became_of_others(repository: Repo):
    foreign = repository.root / ".git/hooks/pre-commit"
    foreign.write_text("#!/bin/sh\n", encoding="utf-8")

    first = CliRunner().invoke(install_hook, [str(repository.root)])
    second = CliRunner().invoke(install_hook, [str(repository.root)])

    assert "pre-commit.chained，仍会先运行" in first.output
    assert "commit-msg" in first.output
    assert second.output.count("已经装好，没有变化") == 4
