"""Only files that equal the newest commit of the main branch pass the guard before a publication."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.finding import HaltError
from generator.publish.releases.record_hashes import committed_tree
from generator.publish.releases.source_guard import guard_sources
from tests.support.cli import cunwu
from tests.support.git.repositories import Repo
from tests.support.new_counties import QINGXI, init_county

LEDGER = "content/qingxi/qingshi/finance/2026-10.csv"
SETTINGS = "site_config/county.yaml"


@pytest.fixture
def county(tmp_path: Path) -> Repo:
    repo = Repo(init_county(tmp_path / "county", *QINGXI))
    repo.git("config", "core.hooksPath", "/dev/null")
    repo.write(LEDGER, "date,amount\n")
    repo.commit()
    return repo


def refused(county: Repo, branch: str = "") -> list[str]:
    config = load_config(county.root)
    is_committed = bool(committed_tree(config.settings.content))
    problems = guard_sources(config, branch, are_records_committed=is_committed)
    return [finding.place.file for finding in problems.findings]


def edit(county: Repo, file: str) -> None:
    county.write(file, (county.root / file).read_bytes() + b"\n")


@pytest.mark.slow
def test_a_draft_is_refused_unless_it_is_named_as_the_main_branch(county: Repo):
    county.git("switch", "--quiet", "--create", "draft")

    with pytest.raises(HaltError, match="git switch main"):
        refused(county)
    assert refused(county, "draft") == []


@pytest.mark.slow
def test_a_refused_first_publication_prints_only_its_reason(county: Repo):
    done = cunwu("publish", "../www", cwd=county.root)

    assert (done.returncode, len(done.stderr.splitlines())) == (3, 1)


@pytest.mark.parametrize(
    ("file", "flag"),
    [(LEDGER, "--no-skip-worktree"), (LEDGER, "--skip-worktree"), (SETTINGS, "--assume-unchanged")],
)
def test_an_edit_is_refused_even_if_git_overlooks_it(county: Repo, file: str, flag: str):
    county.git("update-index", flag, file)
    assert refused(county) == []

    edit(county, file)

    assert refused(county) == [file]


@pytest.mark.parametrize("file", [LEDGER, "mkdocs.yml"])
def test_a_file_that_a_sparse_checkout_lacks_is_refused(county: Repo, file: str):
    county.git("sparse-checkout", "set", "--no-cone", "/*", f"!/{file}")

    assert refused(county) == [file]


@pytest.mark.parametrize("is_ignored", [False, True])
def test_a_new_file_is_refused_only_if_a_build_reads_it(county: Repo, is_ignored: bool):
    read = ["docs/robots.txt", "site_config/theme/extra.css", LEDGER.replace("10", "11")]
    unread = ["docs/draft.md", "site_config/villages.csv", "site_config/allowed_signers", "notes.md"]
    for file in (*read, *unread, f"{LEDGER}~", "schemas/._finance.yaml"):
        county.write(file, "x\n")
    county.write(".git/info/exclude", "\n".join(read + unread) if is_ignored else "")

    assert refused(county) == read


def test_a_filtered_record_is_refused_and_a_filtered_download_is_not(county: Repo):
    county.git("config", "filter.shout.clean", "tr a-z A-Z")
    county.write(".git/info/attributes", "*.csv filter=shout\n")
    county.write("docs/form.csv", "name\n")
    county.git("add", "--renormalize", ".")
    county.commit()

    assert refused(county) == [LEDGER]


def test_a_county_without_git_passes_even_in_a_repository_that_ignores_it(county: Repo):
    shutil.rmtree(county.root / ".git")
    assert refused(county) == []

    around = Repo(county.root.parent)
    around.write(".gitignore", "/county*/\n")
    around.commit()

    assert refused(county) == []
