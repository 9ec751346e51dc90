"""The desk of one PC: somebody else admits a reviewer, and the server takes what the desk commits."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.core.config.people import load_staff
from generator.core.git.remote.catch_up import catch_up
from generator.desk.submission_service import GitRefusedError
from generator.desk.submissions.admission_request import AdmissionRequest
from generator.publish.push.push_rules import check_push
from tests.support.cli import cunwu
from tests.support.desk import county as counties
from tests.support.desk.cheap_keys import cheap_keys
from tests.support.desk.clerks import (
    PASSPHRASE,
    TARGET,
    Clerk,
    Page,
    enrolled,
    git,
    hand_in,
    ledger,
    waiting,
)
from tests.support.desk.county import COMMITTEE, MORNING, DeskCounty, machine, new_county
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow

OWN = "shuiqu-hetao-denglong"
TODAY = date(2026, 10, 20)
PEOPLE = """editors:
  - {name: sun, role: 报账员, places: [qingxi]}
keepers:
  - {name: admin, role: 县管理员}
reviewers:
"""


def asked(clerk: Clerk, places: str = "qingxi/qingshi", words: str = OWN, at: str = "/reviewers/new") -> Page:
    form = {"role": COMMITTEE, "places": places, "passphrase": words, "again": words, "act": "pass"}
    with cheap_keys():
        return clerk.post(at, form)


def request_at(clerk: Clerk) -> AdmissionRequest:
    (request,) = clerk.context.office.keys.waiting_admissions(clerk.context.clock().date())
    return request


def ask(county: DeskCounty) -> AdmissionRequest:
    with cheap_keys():
        return county.office.keys.ask_admission(COMMITTEE, ["qingxi/qingshi"], counties.PASSPHRASE, TODAY)


def names_at(county: DeskCounty) -> list[str]:
    return [reviewer.name for reviewer in county.office.keys.reviewers()]


@pytest.fixture
def far(tmp_path: Path) -> Repo:
    """Return the repository on the server of a county that lists its people and asks for a signature."""
    county = new_county(tmp_path)
    county.repo.write(
        "site_config/county.yaml", county.read("site_config/county.yaml") + b"sign_off: required\n"
    )
    county.repo.write("site_config/people.yaml", PEOPLE)
    county.repo.commit("名单")
    far = Repo(tmp_path / "far.git", bare=True)
    county.repo.git("push", "--quiet", str(far.root), "main")
    return far


@pytest.mark.parametrize("has_reviewer", [False, True])
def test_a_clerk_alone_gets_no_reviewer_and_publishes_nothing(clerk, county, has_reviewer):
    if has_reviewer:
        enrolled(clerk)
    hand_in(clerk, clerk.put_in("账.csv", ledger()))
    address, head = waiting(clerk), git(county, "rev-parse", "main")

    page = clerk.follow(asked(clerk, at=address))
    request = request_at(clerk)
    approval = {"reviewer": request.person.name, "passphrase": OWN, "code": request.code, "act": "pass"}
    answers = [clerk.post(url, approval).status for url in ("/reviewers/request", address)]

    assert "等批准" in page.text
    assert request.code in page.text
    assert request.check_number in page.text
    assert answers == [409, 409]
    assert git(county, "rev-parse", "main") == head


def test_the_desk_says_beforehand_who_must_admit_and_refuses_12345678(clerk):
    assert "第一位由县管理员批准" in clerk.get("/reviewers/new").text

    refused = asked(clerk, words="12345678")

    assert (refused.status, "密码不能全是数字" in refused.text) == (422, True)
    assert not (clerk.context.home / "keys").exists()


def test_the_administrator_admits_the_first_reviewer_who_then_approves(clerk, county):
    hand_in(clerk, clerk.put_in("账.csv", ledger()))
    page = clerk.follow(asked(clerk))
    request = request_at(clerk)
    assert request.check_number in clerk.get("/reviewers/new").text

    printed = cunwu("admit", request.code, "--root", county, "--yes").stdout

    assert f"{COMMITTEE}申请审核青石村，核对号 {request.check_number}" in printed
    assert "批准: 县管理员" in git(county, "log", "-1", "--format=%B")
    assert "已批准" in clerk.get(page.onward).text
    assert "等批准" not in clerk.get("/reviewers/new").text
    clerk.post(waiting(clerk), {"reviewer": request.person.name, "passphrase": OWN, "act": "pass"})
    assert (county / TARGET).is_file()
    assert cunwu("admit", request.code, "--root", county, "--yes").returncode == 1


@pytest.mark.parametrize(
    ("places", "words", "status"),
    [("qingxi/qingshi", PASSPHRASE, 302), ("qingxi/qingshi", OWN, 409), ("qingxi", PASSPHRASE, 409)],
)
def test_a_reviewer_admits_with_her_passphrase_and_only_for_her_own_places(clerk, places, words, status):
    enrolled(clerk)
    (first,) = clerk.context.office.keys.reviewers()
    page = clerk.follow(asked(clerk, places))

    form = {"code": request_at(clerk).code, "reviewer": first.name, "passphrase": words}

    assert page.has_field("passphrase") == (places == "qingxi/qingshi")
    assert clerk.post("/reviewers/request", form).status == status
    assert len(clerk.context.office.keys.reviewers()) == (2 if status == 302 else 1)


def test_a_code_that_is_cut_or_mistyped_is_refused(clerk):
    asked(clerk)
    code = request_at(clerk).code

    for wrong in (
        "",
        "申请",
        code[:-3],
        code[:20] + code[21:],
        code[:20] + code[20:40].swapcase() + code[40:],
    ):
        page = clerk.get(f"/reviewers/request?code={wrong}")
        assert (page.status, "申请码不全" in page.text) == (422, True)
    assert clerk.get(f"/reviewers/request?code={code[:30]}%0A{code[30:]}%20").status == 200


def test_only_a_keeper_admits_at_the_server_and_then_an_editor_can_send(tmp_path, far, village, monkeypatch):
    far.git("config", "cunwu.rules", "true")
    assert cunwu("privacy", "install-hook", "--server", far.root).returncode == 0
    office, start = machine(tmp_path, far.root, "县里"), far.git("rev-parse", "main")
    handed, request = village.hand_in(), ask(village)

    monkeypatch.setenv("CUNWU_USER", "sun")
    refused = cunwu("admit", request.code, "--root", village.root, "--yes")
    assert (refused.returncode, "change-setup" in refused.stderr) == (1, True)
    assert village.repo.git("rev-parse", "main") == far.git("rev-parse", "main") == start

    monkeypatch.setenv("CUNWU_USER", "admin")
    assert "服务器收下了" in cunwu("admit", request.code, "--root", office.root, "--yes").stdout
    assert names_at(office) == [request.person.name]

    monkeypatch.setenv("CUNWU_USER", "sun")
    village.office.sync.push()
    village.sign_off(handed.name, village.office.keys.reviewers()[0])
    village.office.sync.push()
    assert far.git("rev-parse", "main") == village.repo.git("rev-parse", "main")


def test_an_admission_keeps_its_signature_when_a_clone_catches_up(far, village, township):
    first = village.enrol()
    village.office.sync.push()
    township.office.sync.push()
    township.repo.write("README.md", "说明")
    township.repo.commit("说明")
    township.office.sync.push()
    village.office.keys.admit(ask(village), first.name, counties.PASSPHRASE, MORNING)

    village.repo.git("fetch", "--quiet")
    catch_up(village.root, "origin/main")

    assert check_push(village.root, "origin/main", "main", "sun") == []


def test_a_bundle_brings_a_reviewer_only_with_somebody_s_consent(tmp_path, village, township):
    other, request = township.enrol("qingxi", role="乡镇经管站"), ask(village)
    assert cunwu("admit", request.code, "--root", village.root, "--yes", "--offline").returncode == 0
    village.office.keys.admit(later := ask(village), request.person.name, counties.PASSPHRASE, MORNING)
    (bundle,) = village.office.sync.bundle(tmp_path / "优盘", TODAY)

    with pytest.raises(GitRefusedError, match="看不出是谁批准的"):
        township.office.sync.receive(bundle)
    cunwu("admit", request.code, "--root", township.root, "--yes", "--offline")
    township.office.sync.receive(bundle)

    assert sorted(names_at(township)) == sorted([other.name, request.person.name, later.person.name])


def test_a_new_county_names_its_administrator(tmp_path):
    options = ("--code", "999900", "--name", "安和县", "--administrator")

    assert cunwu("init", tmp_path / "wrong", *options, "老周").returncode == 2
    assert cunwu("init", tmp_path / "county", *options, "zhou").returncode == 0

    assert load_staff(tmp_path / "county").keeps("zhou")
