"""Annotations name a file by its path in the repository, also when the county is in a subfolder."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.git.repositories import Repo

LEDGER = "records/content/qingxi/qingshi/finance/2026-10.csv"
PEOPLE = "records/site_config/people.yaml"


@pytest.fixture
def repo(empty_county: Path, tmp_path: Path) -> Repo:
    """Return a repository with a county in records/, whose last commit adds a ledger with an error."""
    (empty_county / ".git").rename(tmp_path / "former.git")
    repository = Repo(tmp_path / "repository")
    empty_county.rename(repository.root / "records")
    repository.write(PEOPLE, "editors:\n  - {name: clerk, role: 报账员, places: [qingxi/qingshi]}\n")
    repository.commit()
    repository.write(LEDGER, "日期,摘要,收入,支出\n2026-10-08,鱼塘租金,三千,\n")
    repository.commit()
    return repository


def annotated_errors(repo: Repo, *options: str) -> set[str]:
    done = cunwu("check", "--root", "records", "--format", "github", *options, cwd=repo.root)
    return set(re.findall("^::error file=([^,]*),", done.stdout, re.MULTILINE))


def test_github_s_annotation_has_the_subfolder(repo: Repo):
    assert annotated_errors(repo) == {LEDGER}


def test_gitlab_s_report_has_the_subfolder_and_json_does_not(repo: Repo):
    gitlab = cunwu("check", LEDGER, "--root", "records", "--format", "gitlab", cwd=repo.root)
    plain = cunwu("check", LEDGER, "--root", "records", "--format", "json", cwd=repo.root)

    assert {issue["location"]["path"] for issue in json.loads(gitlab.stdout)} == {LEDGER}
    assert {finding["file"] for finding in json.loads(plain.stdout)} == {LEDGER.removeprefix("records/")}


def test_a_request_s_errors_and_forbidden_changes_have_the_subfolder_once(repo: Repo):
    repo.write("notes.md", "Notes\n")
    repo.write("records/README.md", "Records\n")
    repo.commit()

    files = annotated_errors(repo, "--as", "clerk", "--range", "HEAD~2..HEAD", "--proposed")

    assert files == {LEDGER, "notes.md", "records/README.md"}


def test_an_unknown_author_is_reported_at_the_county_s_list_of_people(repo: Repo):
    assert annotated_errors(repo, "--as", "stranger", "--range", "HEAD^..HEAD") == {PEOPLE}
