"""Names are online only while a nightly run can be trusted to remove them, and no village is blamed."""

from __future__ import annotations

import json
import os
import shutil
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, time, timedelta
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from unittest.mock import patch

import pytest

from generator.core.values.publication_log import NAME as LOG
from generator.core.values.resource import ONLINE
from tests.support.git.repositories import Repo
from tests.support.once import as_first_made
from tests.support.publish.hooked_server import COUNTY, LISTED, NEIGHBOUR, POSTED_LIST, HookedServer
from tests.support.publish.shown_county import LIST, PERSONS, REGISTER
from tests.support.web_answers import answering

pytestmark = pytest.mark.slow

FIRST_DAY = date(2026, 10, 1)
TOKEN = "comment-token"
PUSH, NIGHT = ({"GITHUB_EVENT_NAME": event} for event in ("push", "schedule"))
# The stems of two lists. Both begin on day 0; one ends on day 58, the other on day 79.
SHORT, LONG = "2026Q2--elderly", "2026Q3--elderly"


def on(number: int) -> date:
    return FIRST_DAY + timedelta(days=number)


def register_line(stem: str, first: int, last: int) -> str:
    line = POSTED_LIST.replace(SHORT, stem).replace("村委会公开栏", ONLINE)
    return line.replace("2026-09-20,2026-10-05", f"{on(first)},{on(last)}")


class Host(HookedServer):
    """Publishes from a new clone into an empty folder, as GitHub and GitLab do."""

    def send(self, day: int) -> None:
        Repo(self.root).commit_at(f"{on(day)}T12:00:00+08:00")
        self.git("push", "--quiet", "origin", "main")

    def add_english(self) -> None:
        self.append(COUNTY, "languages: [zh-Hans, en]\n")
        self.send(0)

    def deploy(self, day: int, variables: dict[str, str]) -> str:
        for folder in (self.work.parent, self.www):
            shutil.rmtree(folder, ignore_errors=True)
        self.git("clone", "--quiet", "--no-local", str(self.store), str(self.work))
        pipeline = {"CI": "1", "CUNWU_STAGED": "1", "CUNWU_PRIVATE": str(self.folder / "private")}
        pipeline["GIT_COMMITTER_DATE"] = f"{on(day)}T13:00:00+08:00"
        with patch("generator.commands.common_options.datetime", wraps=datetime) as clock:
            clock.now.return_value = datetime.combine(on(day), time(5), UTC)
            with patch.dict(os.environ, pipeline | variables):
                done = self.on_server("deploy", self.www)
            assert done.returncode == 0, done.stdout + done.stderr
        return done.stderr

    def list_page(self, stem: str, language: str = "") -> str:
        return self.page(f"{language}qingshi/subsidy/{stem}/index.html")

    def online(self) -> list[str]:
        return [stem for stem in (SHORT, LONG) if LISTED[0] in self.list_page(stem)]

    def site_text(self) -> str:
        files = (file for file in (self.www / "current").rglob("*") if file.is_file())
        return "".join(file.read_text("utf-8", "replace") for file in files if file.suffix != ".css")

    def is_uncorrected(self) -> bool:
        return "暂无更正" in self.page("qingshi/corrections/index.html")

    def expiring(self, day: int) -> list[str]:
        """Return the stems of the lists whose rows ``privacy expire`` would delete."""
        output = self.run("privacy", "expire", "--dry-run", "--as-of", str(on(day)))
        return [stem for stem in (SHORT, LONG) if stem in output]


def _make(folder: Path) -> None:
    county = Host(folder)
    lists = Repo(folder / "private")
    county.make_small()
    shutil.rmtree(county.root / NEIGHBOUR)
    county.write(LIST.replace(SHORT, LONG), PERSONS)
    county.edit(REGISTER, POSTED_LIST, register_line(SHORT, 0, 58) + register_line(LONG, 0, 79))
    county.run("privacy", "seal")
    (county.root / "content_private").rename(lists.root / "content")
    lists.commit("名单")
    county.edit(COUNTY, "content_private", "../private/content")
    county.edit(COUNTY, 'demo: "true"\nas_of: "2026-09-25"\n', "profile: chongqing\n")
    Repo(county.store, bare=True)
    county.git("remote", "add", "origin", str(county.store))
    county.send(0)


@pytest.fixture
def county(tmp_path_factory: pytest.TempPathFactory) -> Host:
    return Host(as_first_made(tmp_path_factory, _make))


@dataclass
class GitLab:
    """A project's schedules, which only the token for comments may read."""

    url: str = ""
    refs: list[str] = field(default_factory=list)

    def answer(self, request: BaseHTTPRequestHandler) -> None:
        is_allowed = request.headers["PRIVATE-TOKEN"] == TOKEN
        is_found = request.path.startswith("/projects/12/pipeline_schedules?")
        request.send_response(200 if is_allowed and is_found else 401)
        request.end_headers()
        schedules = [{"ref": ref, "cron": "17 4 * * *", "active": True} for ref in self.refs]
        request.wfile.write(json.dumps(schedules).encode())

    def run(self, source: str = "push", token: str = TOKEN) -> dict[str, str]:
        project = {"CI_API_V4_URL": self.url.rstrip("/"), "CI_PROJECT_ID": "12"}
        return project | {"CI_PIPELINE_SOURCE": source, "CUNWU_COMMENT": token}


@pytest.fixture
def gitlab() -> Iterator[GitLab]:
    gitlab = GitLab()
    with answering(gitlab.answer) as gitlab.url:
        yield gitlab


def test_after_50_quiet_days_on_github_a_long_list_is_offline_until_the_next_push(county: Host):
    county.add_english()
    county.deploy(0, PUSH)
    county.deploy(49, NIGHT)
    assert county.online() == [SHORT, LONG]

    output = county.deploy(50, NIGHT)
    assert county.online() == [SHORT]
    assert county.is_uncorrected()
    assert f"qingshi/subsidy/{LONG}" in output
    assert SHORT not in output
    assert "暂不显示姓名" in county.list_page(LONG)
    assert "Names are not shown for now" in county.list_page(LONG, "en/")

    # The log's commit of day 50 is not a push by a person.
    county.deploy(59, NIGHT)
    assert [name for name in LISTED if name in county.site_text()] == []

    county.write("README.md", "新的说明\n")
    county.send(70)
    county.deploy(70, PUSH)
    assert county.online() == [LONG]
    assert county.is_uncorrected()
    assert f'data-until="{on(79)}"' in county.list_page(LONG)

    county.deploy(80, NIGHT)
    assert county.online() == []
    assert county.is_uncorrected()
    assert "On display online from" not in county.list_page(LONG, "en/")
    assert "On display online from" in county.list_page(SHORT, "en/")


def test_a_list_is_paused_even_while_the_newest_commit_is_refused(county: Host):
    county.deploy(0, PUSH)
    county.append(COUNTY, "title: [\n")
    county.send(1)

    output = county.deploy(51, NIGHT)

    assert county.online() == [SHORT]
    assert county.is_uncorrected()
    assert f"qingshi/subsidy/{LONG}" in output


def test_on_gitlab_a_new_list_waits_for_a_schedule_and_then_gets_all_its_days(county: Host, gitlab: GitLab):
    county.add_english()
    gitlab.refs = ["refs/heads/other"]
    output = county.deploy(0, gitlab.run())
    assert [name for name in LISTED if name in county.site_text()] == []
    assert "Pipeline schedules" in output
    assert "CUNWU_COMMENT" not in output
    assert "网上公示还没有开始" in county.list_page(SHORT)
    assert "online display has not begun" in county.list_page(SHORT, "en/")
    assert county.expiring(70) == []

    gitlab.refs = ["refs/heads/main"]
    output = county.deploy(70, gitlab.run())
    assert county.online() == [SHORT, LONG]
    assert county.is_uncorrected()
    assert "cunwu register" not in output

    county.deploy(128, gitlab.run("schedule"))
    assert f'data-until="{on(128)}"' in county.list_page(SHORT)
    assert county.expiring(128) == []

    county.deploy(129, gitlab.run("schedule"))
    assert county.online() == [LONG]
    assert county.is_uncorrected()
    assert county.expiring(129) == [SHORT]

    county.deploy(150, gitlab.run("schedule"))
    # The second quarter's list was registered too late. The third quarter's was due on day 14, and waited.
    assert "Published 78 days late" in county.list_page(SHORT, "en/")
    assert "days late" not in county.list_page(LONG, "en/")


def test_a_list_waits_for_an_active_schedule_and_ends_on_a_date_registered_later(
    county: Host, gitlab: GitLab
):
    # Somebody runs an inactive schedule by hand.
    output = county.deploy(0, gitlab.run("schedule"))

    assert county.online() == []
    assert "Pipeline schedules" in output

    gitlab.refs = ["main"]
    county.deploy(10, gitlab.run("schedule"))
    county.edit(REGISTER, register_line(LONG, 0, 79), register_line(LONG, 0, 19))
    county.send(20)

    county.deploy(20, gitlab.run("schedule"))

    assert county.online() == [SHORT]


def test_a_list_that_is_online_already_does_not_wait(county: Host, gitlab: GitLab):
    county.deploy(0, {})

    county.deploy(1, gitlab.run())

    assert county.online() == [SHORT, LONG]
    assert "hold=" not in county.page(LOG)


def test_a_list_is_paused_even_while_the_private_repository_cannot_be_read(county: Host):
    county.deploy(0, PUSH)

    county.deploy(50, NIGHT | {"CUNWU_PRIVATE": str(county.folder / "gone")})

    assert county.online() == []
    assert county.is_uncorrected()
