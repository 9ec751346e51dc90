"""A list goes online when its commitment is merged, and its page claims only the days since then."""

from __future__ import annotations

import re
import shutil
from pathlib import Path

import pytest

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.commands.common_options import CLOCK, effective_date
from generator.commands.terminal import TERMINAL
from generator.core.git.remote.push_outcome import Outcome
from generator.publish.deploy.deploy_county import deploy_county
from generator.publish.deploy.deploy_job import DeployJob
from tests.support.cli import cunwu
from tests.support.git.repositories import Repo
from tests.support.once import as_first_made
from tests.support.publish.hooked_server import COUNTY, LISTED, NEIGHBOUR, POSTED_LIST, HookedServer
from tests.support.publish.shown_county import PERSONS, REGISTER

pytestmark = pytest.mark.slow

ROWS = "content/qingxi/qingshi/subsidy/2026Q2--elderly.csv"
JOINER = "向某丙"


class Pipeline(HookedServer):
    """Today is 25 September 2026. A list is registered as online from 20 September to 5 October."""

    @property
    def lists(self) -> Repo:
        return Repo(self.folder / "private")

    def deploy(self, address: str = "") -> Outcome:
        if self.git("status", "--porcelain"):
            self.commit()
        today = effective_date(None, None)
        job = DeployJob(self.root, self.www, today, lists_address=address, summary=self.folder / "summary")
        return deploy_county(job, audit_step=AUDIT_STEP, clock=CLOCK, console=TERMINAL).outcome

    def propose_correction(self) -> None:
        self.git("switch", "--quiet", "--create", "request")
        self.lists.write(ROWS, PERSONS.replace(LISTED[0], JOINER).encode())
        self.lists.write(ROWS.replace("elderly", "farmland"), PERSONS.encode())
        self.run("privacy", "seal")
        self.lists.commit("更正")
        self.commit()
        self.git("switch", "--quiet", "main")

    def text(self) -> str:
        return re.sub("<[^>]*>|\u2060", "", self.served("subsidy/2026Q2--elderly/index.html"))

    def advice(self) -> list[str]:
        summary = self.folder / "summary"
        return re.findall("cunwu (register .*)", summary.read_text("utf-8")) if summary.exists() else []


def _make(folder: Path) -> None:
    county = Pipeline(folder)
    county.make_small()
    shutil.rmtree(county.root / NEIGHBOUR)
    (county.root / "content_private").rename(county.lists.root / "content")
    county.lists.commit("名单")
    county.edit(COUNTY, "content_private", "../private/content")
    county.edit(REGISTER, POSTED_LIST, POSTED_LIST.replace("村委会公开栏", "仅网上公示"))
    county.commit()


@pytest.fixture
def county(tmp_path_factory: pytest.TempPathFactory) -> Pipeline:
    return Pipeline(as_first_made(tmp_path_factory, _make))


def test_a_request_changes_nothing_until_it_is_merged(county: Pipeline):
    county.deploy()
    county.propose_correction()

    assert county.deploy() == Outcome.UNCHANGED
    county.verify()
    county.run("reproduce", "HEAD^", county.www / "current", "--workers", "1")

    county.git("merge", "--quiet", "request")
    assert county.deploy() == Outcome.PUBLISHED
    assert JOINER in county.text()
    assert LISTED[0] not in county.text()


def test_a_name_purged_from_the_superseded_version_leaves_the_site(county: Pipeline):
    county.lists.write(ROWS, PERSONS.replace(LISTED[0], JOINER).encode())
    county.lists.commit("更正")
    county.deploy()
    assert LISTED[0] in county.text()
    value = county.folder / "value"
    value.write_text(LISTED[0], "utf-8")
    options = ("--kind", "name", "--role", "管理员", "--reason", "误列", "--unsigned", "--yes")

    cunwu("privacy", "purge", "--value-from", value, *options, cwd=county.lists.root)
    county.deploy()

    assert LISTED[0] not in county.lists.git("log", "--all", "--patch")
    assert [path for path in county.www.rglob("*.html") if LISTED[0] in path.read_text("utf-8")] == []
    assert JOINER not in county.text()


def test_a_list_merged_after_its_last_day_stays_closed_until_somebody_opens_it(county: Pipeline):
    county.edit(COUNTY, "2026-09-25", "2026-10-10")
    county.deploy()
    assert [words for words in (LISTED[0], "9月20日", "按时") if words in county.text()] == []

    (command,) = county.advice()
    county.run(*command.split())
    county.deploy()

    assert LISTED[0] in county.text()
    assert "网上公示截止日：2026年10月25日" in county.text()
    assert county.advice() == [command]
