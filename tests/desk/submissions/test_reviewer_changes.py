"""Who may change the lists of reviewers by a push: with real git, real keys and the server's hook."""

from __future__ import annotations

from datetime import UTC, datetime
from pathlib import Path

import pytest

from generator.core.git.locked_keys import make_locked_key, unlock
from generator.core.git.repository import CommitAuthor, Repository
from generator.publish.push.push_rules import check_push
from tests.support.cli import cunwu
from tests.support.desk.cheap_keys import cheap_keys
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow

PEOPLE, SIGNERS, COUNTY = (
    f"site_config/{name}" for name in ("people.yaml", "allowed_signers", "county.yaml")
)
SETTINGS = 'county: {name: 示范县, code: "999900000000"}\ncontent: content\n'
STAFF = """editors:
  - {name: sun-2026, role: 报账员, places: [qingxi]}
keepers:
  - {name: admin, role: 县管理员}
reviewers:
"""
FIRST = "  - {name: first, role: 监督委员会, places: [qingxi/qingshi]}\n"
KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI" + "A" * 43
RECORD = "content/baiyun/hexin/finance/2026-01.csv"


class Lists:
    """A county with one reviewer, who has a key."""

    def __init__(self, folder: Path) -> None:
        self.repo = Repo(folder / "county")
        with cheap_keys():
            self.line = f'first namespaces="git" {make_locked_key(folder / "key", "first", "x")}\n'
        for path, text in ((COUNTY, SETTINGS), (PEOPLE, STAFF + FIRST), (SIGNERS, self.line)):
            self.repo.write(path, text)
        self.repo.write("schemas/finance.yaml", "fields: []\n")
        self.start, self.key = self.repo.commit("起点"), unlock(folder / "key", "x")

    def commit(self, files: dict[str, str], *parents: str, is_signed: bool = False) -> str:
        parents = parents or (self.start,)
        contents = {path: text.encode() for path, text in files.items()}
        author, key = CommitAuthor("甲", datetime(2026, 10, 20, tzinfo=UTC)), self.key if is_signed else None
        return Repository(self.repo.root).commit(
            parents[0], contents, "改\n", author, parents=parents, key=key
        )

    def adding(self, name="new-ab12", more="", use="git", places="qingxi/qingshi") -> dict[str, str]:
        return {
            PEOPLE: f"{STAFF}{FIRST}  - {{name: {name}, role: 监督委员会, places: [{places}]{more}}}\n",
            SIGNERS: f'{self.line}{name} namespaces="{use}" {KEY}\n',
        }

    def codes(self, tip: str, user: str = "sun-2026", old: str = "") -> set[str]:
        findings = check_push(self.repo.root, old or self.start, tip, user, is_desk=user == "desk")
        return {finding.code for finding in findings}


@pytest.fixture
def lists(tmp_path: Path) -> Lists:
    return Lists(tmp_path)


def test_adding_a_reviewer_needs_a_signature_for_the_same_places(lists):
    assert lists.codes(lists.commit(lists.adding(), is_signed=True)) == set()
    assert lists.codes(lists.commit(lists.adding())) == {"change-setup"}
    assert lists.codes(lists.commit(lists.adding(places="qingxi"), is_signed=True)) == {"change-setup"}
    assert lists.codes(lists.commit({PEOPLE: STAFF}, is_signed=True)) == {"change-setup"}
    assert lists.codes(lists.commit(lists.adding()), "admin") == set()


def test_a_retired_reviewer_admits_nobody_and_no_merge_brings_her_back(lists):
    retired, admission = lists.commit({PEOPLE: STAFF}), lists.commit(lists.adding(), is_signed=True)
    without_her = {path: text.replace(FIRST, "") for path, text in lists.adding().items()}
    aside = lists.commit({"content/qingxi/qingshi/finance/2026-01.csv": "1"})

    assert lists.codes(lists.commit(without_her, retired, admission), old=retired) == {"change-setup"}
    assert lists.codes(lists.commit({PEOPLE: STAFF + FIRST}, retired, aside), old=retired) == {"change-setup"}


def test_the_servers_desk_changes_records_and_reviewers_and_no_rules(lists):
    permitted = [{RECORD: "1", "mappings/baiyun/hexin.yaml": "{}"}, lists.adding(places="."), {PEOPLE: STAFF}]
    forbidden = [
        {COUNTY: f"{SETTINGS}sign_off: optional\n"},
        {"schemas/finance.yaml": "name: finance\n"},
        {PEOPLE: STAFF.replace("[qingxi]", "[.]") + FIRST},
        {PEOPLE: STAFF + FIRST.replace("qingxi/qingshi", ".")},
        {SIGNERS: ""},
        lists.adding(use="git,cunwu-purge"),
        lists.adding(name="sun-2026"),
        lists.adding(name="root"),
        lists.adding(more=", accounts: [sun]"),
    ]

    assert [lists.codes(lists.commit(files), "desk") for files in permitted] == [set()] * 3
    assert [lists.codes(lists.commit(files), "desk") for files in forbidden] == [{"change-setup"}] * 9


def test_the_servers_desk_changes_only_the_settings_of_its_form(lists):
    settings = f"{SETTINGS}subsidies: [舞狮补助]\n"
    foreign = lists.commit({COUNTY: f"{settings}private_hosts: [a.invalid]\n"})
    tips = (lists.commit({COUNTY: settings}), foreign, lists.commit({COUNTY: settings}, foreign))

    assert [lists.codes(tip, "desk") for tip in tips] == [set(), {"change-setup"}, {"change-setup"}]
    assert lists.codes(tips[0]) == {"change-setup"}


def test_the_servers_desk_still_needs_a_second_signature(lists):
    strict = lists.commit({COUNTY: f"{SETTINGS}sign_off: required\n"})

    assert lists.codes(lists.commit({RECORD: "1"}, strict), "desk", strict) == {"sign-off-missing"}


def test_the_name_desk_has_these_rights_only_on_a_server_with_a_desk(lists, tmp_path, monkeypatch):
    far = Repo(tmp_path / "far.git", bare=True)
    lists.repo.git("push", "--quiet", str(far.root), "main")
    far.git("config", "cunwu.rules", "true")
    assert cunwu("privacy", "install-hook", "--server", far.root).returncode == 0
    pushing = ("push", str(far.root), f"{lists.commit({RECORD: '1'})}:refs/heads/main")
    monkeypatch.setenv("CUNWU_USER", "desk")

    assert "user-unknown" in lists.repo.attempt(*pushing).stderr
    far.git("config", "cunwu.desk", "true")
    assert lists.repo.attempt(*pushing).returncode == 0
