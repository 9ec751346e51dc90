"""The script for merge requests: every step of it, with real git, in a county as a host checks it out."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.counties import changed, county_at, lean, written
from tests.support.git.repositories import Repo, left_alone

pytestmark = pytest.mark.slow

FILES = Path(__file__).parents[3] / "generator/admin/county/files"
NOTICE = "content/dong/xi/notice/2026-02-20.yaml"
PEOPLE = """editors:
  - {name: dongxi, role: 西村报账员, places: [dong/xi], accounts: ["@dongxi"]}
reviewers:
"""


@pytest.fixture
def county(tmp_path: Path) -> Repo:
    repo = Repo(tmp_path / "county")
    lean(county_at(repo.root))
    written(repo.root, "site_config/people.yaml", PEOPLE)
    written(repo.root, ".gitignore", "/site/\n/site-audit/\n/build/\n")
    for name, goal in (("check.sh", "ci/check.sh"), ("mkdocs.yml", "mkdocs.yml")):
        written(repo.root, goal, (FILES / name).read_text(encoding="utf-8"))
    repo.commit("起点")
    repo.git("checkout", "--quiet", "-b", "mine")
    return repo


def checked(
    county: Repo, head: str = "mine", **variables: str
) -> tuple[subprocess.CompletedProcess[str], str]:
    """Return how the script ended on what the branch proposes, and the comment that it wrote."""
    done = subprocess.run(
        ["sh", "ci/check.sh", "main", head, "dongxi"],
        cwd=county.root,
        env=left_alone()
        | variables
        | {"CUNWU": str(Path(sys.executable).with_name("cunwu")), "CUNWU_FORMAT": "github"},
        capture_output=True,
        text=True,
        check=False,
    )
    return done, (county.root / "build/check/comment.md").read_text(encoding="utf-8")


def test_new_personal_text_fails_a_proposal_that_is_given_as_head(county: Repo):
    changed(county.root, NOTICE, ("三组蓄水池清淤停水通知", "低保户杨秀芝免收水费"))
    county.commit("改通知")

    done, _comment = checked(county, "HEAD")

    assert done.returncode == 1
    assert "[welfare]" in done.stdout
