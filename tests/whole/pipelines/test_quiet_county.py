"""GitHub's two workflows under act: pushes and the nightly run each publish without the other."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from generator.admin.county.template_files import NIGHTLY_WORKFLOW
from tests.support.git.repositories import Repo
from tests.support.github.act import run_with_act
from tests.support.github.host import READING_TOKEN, GitHub, running_github
from tests.support.github.issues import Issues, running_issues
from tests.support.publish.hooked_server import COUNTY, LISTED, POSTED_LIST, HookedServer
from tests.support.publish.shown_county import REGISTER

pytestmark = pytest.mark.soak

LIST_PAGE = "qingshi/subsidy/2026Q2--elderly/index.html"
ON_A_DATE = """import datetime, unittest.mock, generator.cli
clock = unittest.mock.Mock(wraps=datetime.datetime)
clock.now.return_value = datetime.datetime.fromisoformat("{day}T00:00Z")
with unittest.mock.patch("generator.commands.common_options.datetime", clock):
    generator.cli.main()
"""


@pytest.fixture
def github(tmp_path: Path) -> Iterator[GitHub]:
    with running_github(tmp_path / "github") as github:
        yield github


@pytest.fixture
def issues() -> Iterator[Issues]:
    with running_issues() as issues:
        yield issues


@pytest.fixture
def county(tmp_path: Path, github: GitHub) -> HookedServer:
    """Return a county that is not pushed yet, and whose list is on display until 2026-10-05."""
    county = HookedServer(tmp_path)
    county.make()
    lists = Repo(tmp_path / "private")
    (county.root / "content_private").rename(lists.root / "content")
    lists.commit("名单")
    lists.git("push", "--quiet", github.create("county-private").root, "main")
    address = github.url.replace("://", f"://ACCOUNT:{READING_TOKEN}@")
    github.secrets["CUNWU_PRIVATE"] = f"{address}ACCOUNT/county-private.git"
    county.edit(COUNTY, "content_private", "../county-private/content")
    county.edit(COUNTY, 'as_of: "2026-09-25"\n', "")
    # The tests of real hosts run this script; here it would change the tests' own packages.
    county.write("ci/install.sh", "")
    return county


def push(county: HookedServer, github: GitHub) -> None:
    county.commit()
    county.git("push", "--quiet", str(github.county.root), "main")


def run_on(day: str, event: str, github: GitHub, issues: Issues, code: int = 0) -> str:
    """Run what ``event`` starts on ``day``, and return the output."""
    program = github.folder / "on_a_date.py"
    program.write_text(ON_A_DATE.format(day=day), "utf-8")
    return run_with_act(github, event, f"{sys.executable} {program}", api=issues.url, code=code)


def names_online(github: GitHub) -> list[str]:
    assert (github.site / LIST_PAGE).is_file()
    served = b"".join(file.read_bytes() for file in github.site.rglob("*") if file.is_file())
    return [name for name in LISTED if name.encode() in served]


def test_a_push_publishes_without_the_nightly_workflow_and_warns(
    county: HookedServer, github: GitHub, issues: Issues
):
    (county.root / NIGHTLY_WORKFLOW).unlink()
    push(county, github)

    output = run_on("2026-10-01", "push", github, issues)

    assert names_online(github) == list(LISTED)
    assert "::warning::查不到每夜的运行" in output


def test_the_nightly_run_removes_an_expired_list(county: HookedServer, github: GitHub, issues: Issues):
    push(county, github)
    assert "cunwu-nightly.yml/enable" in run_on("2026-10-01", "push", github, issues)
    assert names_online(github) == list(LISTED)

    run_on("2026-10-06", "schedule", github, issues)
    assert names_online(github) == []


def test_the_nightly_run_takes_down_a_list_that_would_outlast_it(
    county: HookedServer, github: GitHub, issues: Issues
):
    county.edit(REGISTER, POSTED_LIST, POSTED_LIST.replace("2026-10-05", "2026-12-31"))
    push(county, github)
    run_on("2026-10-01", "push", github, issues)

    run_on("2026-11-20", "schedule", github, issues)
    assert names_online(github) == []

    county.git("pull", "--quiet", str(github.county.root), "main")
    push(county, github)
    run_on("2026-12-10", "push", github, issues)
    assert names_online(github) == list(LISTED)
    assert issues.all == []


def test_a_night_that_cannot_even_install_the_program_opens_an_issue(
    county: HookedServer, github: GitHub, issues: Issues
):
    county.write("ci/install.sh", "exit 1\n")
    push(county, github)

    run_on("2026-10-02", "schedule", github, issues, code=1)

    assert [issue["title"] for issue in issues.all] == ["每夜的发布失败了"]
