"""The script for merge requests: every step of it, with real git, in a county as a host checks it out."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path
from urllib.parse import urlsplit

import pytest
import yaml

from generator.check.reports.report_formats import MARKER
from tests.support.build.compiled import with_compiled_templates
from tests.support.copies import lay
from tests.support.counties import EXAMPLES, changed, county_at, lean, written
from tests.support.git.repositories import Repo, left_alone
from tests.support.pages.parsing import Parsed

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


@pytest.mark.soak
def test_a_sound_proposal_passes_with_a_preview_of_its_village_whatever_main_has(county: Repo):
    lay(EXAMPLES / "good/empty-register", county.root)
    changed(county.root, "content/dong/xi/finance/2026-02.csv", (",11800.00,", ",一万多,"))
    county.git("branch", "--force", "main", county.commit("别人的错"))
    changed(county.root, NOTICE, ("三组蓄水池清淤停水通知", "三组停水改到周五"))
    county.commit("改通知")
    with_compiled_templates(county.root)

    done, comment = checked(county)

    assert done.returncode == 0, done.stdout + done.stderr
    assert comment.startswith(MARKER)
    assert "2026-02.csv" not in comment
    assert not (county.root / "site/he").exists()
    page = (county.root / "site/xi/notice/2026-02-20/index.html").read_text(encoding="utf-8")
    assert "三组停水改到周五" in page
    assert (county.root / "build/check/gitlab.json").is_file()


def test_new_personal_text_fails_a_proposal_that_is_given_as_head(county: Repo):
    changed(county.root, NOTICE, ("三组蓄水池清淤停水通知", "低保户杨秀芝免收水费"))
    county.commit("改通知")

    done, _comment = checked(county, "HEAD")

    assert done.returncode == 1
    assert "[welfare]" in done.stdout


@pytest.mark.soak
def test_the_links_of_a_downloaded_preview_lead_to_pages_and_not_to_folders(county: Repo):
    changed(county.root, NOTICE, ("三组蓄水池清淤停水通知", "三组停水改到周五"))
    county.commit("改通知")
    with_compiled_templates(county.root)

    checked(county, CI="true")

    village = county.root.resolve() / "site/xi"
    targets = {
        (page.parent / link.path).resolve()
        for page in village.rglob("*.html")
        for link in map(urlsplit, Parsed(page.read_text("utf-8")).values("href"))
        if link.path and not link.scheme
    }
    assert village / "notice/2026-02-20/index.html" in targets
    assert [target for target in targets if target.is_dir()] == []


@pytest.mark.soak
def test_a_proposal_that_oversteps_fails_and_one_comment_says_both(county: Repo):
    changed(county.root, NOTICE, ("标题: ", "标题旁: "))
    written(county.root, "schemas/notes.md", "x\n")
    county.commit("改了不该改的")

    done, comment = checked(county)

    assert done.returncode == 1
    assert f"::error file={NOTICE}" in done.stdout
    assert "change-setup" in done.stdout
    assert comment.count(MARKER) == 1
    assert "change-setup" in comment
    assert "notice/2026-02-20.yaml" in comment
    assert not (county.root / "site").exists()


@pytest.mark.soak
@pytest.mark.parametrize("host", ["github", "gitlab"])
def test_the_job_after_the_publication_fails_for_its_own_push_alone(county: Repo, host: str):
    jobs = yaml.safe_load((FILES / f"{host}.yml").read_text(encoding="utf-8"))
    if host == "github":
        script = jobs["jobs"]["pushed"]["steps"][-1]["run"]
    else:
        (script,) = jobs["这次推送有没有带来错误"]["script"]
    changed(county.root, NOTICE, ("标题: ", "标题旁: "))
    breaking = county.commit("改坏了")
    written(county.root, "README.md", "说明\n")
    later = county.commit("别人的")

    def ends(before: str, after: str) -> int:
        given = {"SPAN": f"{before}..{after}", "CI_COMMIT_BEFORE_SHA": before, "CI_COMMIT_SHA": after}
        given["PATH"] = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
        return subprocess.call(["sh", "-c", script], cwd=county.root, env=left_alone() | given)

    assert (ends("main", breaking), ends(breaking, later)) == (1, 0)
