"""The county's desk: a supervisor's key follows the account, and what it signed stays valid."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from generator.core.config.people import load_staff, without_person
from generator.desk.pages.sign_in.supervisor_keys import new_key, retire_unused_keys
from generator.publish.push.push_rules import check_push
from tests.support.desk.accounts import PASSWORD, Desk, Person
from tests.support.desk.cheap_keys import cheap_keys
from tests.support.desk.clerks import NOW, TARGET, git, hand_in, in_county, lean_git_county, ledger, waiting

pytestmark = pytest.mark.slow

OTHER = "yuzhou-banli-shanpo"
PEOPLE = """editors:
  - {name: sun, role: 报账员, places: [qingxi]}
keepers:
  - {name: admin, role: 县管理员}
"""


def account_of(desk: Desk, person: Person):
    return desk.county_desk.accounts.named(person.name)


def listed(county: Path) -> list[str]:
    return [person.name for person in load_staff(county).reviewers]


def keys_at(desk: Desk) -> list[str]:
    return sorted(path.name for path in (desk.context.home / "keys").iterdir() if not path.suffix)


def change(desk: Desk, person: Person, act: str):
    return desk.person("administrator").post(f"/accounts/{account_of(desk, person).number}", {"act": act})


@pytest.mark.parametrize(("act", "reason"), [("close", "停用了账号"), ("reset", "重设了密码")])
def test_a_key_is_retired_at_once_and_its_signatures_still_verify(desk, county, act, reason):
    (county / "site_config/people.yaml").write_text(PEOPLE, encoding="utf-8")
    with (county / "site_config/county.yaml").open("a", encoding="utf-8") as settings:
        settings.write("sign_off: required\n")
    git(county, "add", "site_config")
    git(county, "commit", "--quiet", "--message=名单")
    start = git(county, "rev-parse", "main").strip()
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor", name="laozhao")
    hand_in(clerk, clerk.put_in("账.csv", ledger()))
    supervisor.post(waiting(supervisor), {"act": "pass", "passphrase": PASSWORD})
    approval, signer = git(county, "rev-parse", "main").strip(), account_of(desk, supervisor).signer

    change(desk, supervisor, act)

    assert (listed(county), keys_at(desk), (county / TARGET).is_file()) == ([], [], True)
    setting = f"gpg.ssh.allowedSignersFile={county / 'site_config/allowed_signers'}"
    assert git(county, "-c", setting, "log", "-1", "--format=%G? %GS", approval) == f"G {signer}\n"
    history = git(county, "log", "--patch", f"{start}..main")
    assert "批准: 县管理员的邀请" in history
    assert reason in history
    assert "laozhao" not in history
    assert check_push(county, start, "main", "desk", is_desk=True) == []
    assert [finding.code for finding in check_push(county, start, "main", "desk")] == ["user-unknown"]


def test_a_reset_and_a_new_password_each_make_a_new_key(desk, county):
    supervisor = desk.person("supervisor")
    signers = [account_of(desk, supervisor).signer]

    supervisor.accept(re.findall(r"/invitation/[\w-]+", change(desk, supervisor, "reset").html)[0])
    signers.append(account_of(desk, supervisor).signer)
    with cheap_keys():
        supervisor.post("/account", {"current": PASSWORD, "password": OTHER, "again": OTHER})
    signers.append(account_of(desk, supervisor).signer)

    assert len(set(signers)) == 3
    assert listed(county) == keys_at(desk) == signers[-1:]
    lines = (county / "site_config/allowed_signers").read_text(encoding="utf-8").splitlines()
    assert [line.split()[0] for line in lines] == signers


def test_a_key_left_by_a_stop_is_retired_and_a_key_of_one_pc_is_not(desk, county):
    account = account_of(desk, desk.person("supervisor"))
    with cheap_keys():
        older = desk.context.office.keys.enrol("乡镇经管站", ["qingxi"], OTHER, NOW)
        new_key(desk.context, account, OTHER)

    assert retire_unused_keys(desk.context) == ""

    assert listed(county) == keys_at(desk) == [account.signer, older.name]


def test_a_key_is_deleted_even_if_the_list_cannot_be_written_yet(desk, county):
    supervisor, people = desk.person("supervisor"), county / "site_config/people.yaml"
    before = people.read_bytes()
    people.write_bytes(before + b"# x\n")

    page = change(desk, supervisor, "reset")

    assert "审核人名单还没有更新" in page.text
    assert "/invitation/" in page.text
    assert keys_at(desk) == []
    people.write_bytes(before)
    assert (retire_unused_keys(desk.context), listed(county)) == ("", [])


def test_a_reviewer_written_over_several_lines_is_taken_out_alone():
    kept = "reviewers:\r\n  # 注\r\n  - {name: a-b, role: 甲, places: [.]}\r\n"
    gone = "  - name: a\r\n    role: 乙\r\n    places:\r\n      - qingxi\r\n"

    assert without_person((kept + gone).encode(), "a") == kept.encode()
    assert without_person(b"reviewers: [{name: a, role: b, places: [.]}]\n", "a") is None


def test_the_administrator_sees_a_supervisor_who_was_taken_off_the_list(desk, county):
    _clerk, supervisor, administrator = map(desk.person, ("clerk", "supervisor", "administrator"))
    account, people = account_of(desk, supervisor), county / "site_config/people.yaml"
    assert "不能审核" not in administrator.get("/accounts").text
    people.write_bytes(without_person(people.read_bytes(), account.signer) or b"")
    git(county, "commit", "--quiet", "--all", "--message=删去")

    board, address = administrator.get("/"), f"/accounts/{account.number}"

    assert "青石村缺审核的" in board.text
    assert "请按「重设密码」" in board.text
    assert address in board.html
    assert "不能审核" in administrator.get("/accounts").text
    assert "请按「重设密码」" in administrator.get(address).text
    supervisor.accept(
        re.findall(r"/invitation/[\w-]+", administrator.post(address, {"act": "reset"}).html)[0]
    )
    assert "青石村缺" not in administrator.get("/").text


@in_county(lean_git_county)
def test_the_administrator_sees_an_account_whose_village_has_ended_or_is_gone(desk, county):
    clerk, administrator = desk.person("clerk"), desk.person("administrator")
    address = f"/accounts/{account_of(desk, clerk).number}"
    with (county / "content/qingxi/qingshi/village.yaml").open("a", encoding="utf-8") as village:
        village.write('valid_to: "2026-01-31"\n')
    assert "村已撤销" in administrator.get(address).text

    git(county, "mv", "content/qingxi/qingshi", "content/qingxi/qingshi2")
    git(county, "commit", "--quiet", "--all", "--message=搬")

    assert "负责范围已失效" in administrator.get("/accounts").text
    assert all("请按「停用」，另发邀请" in administrator.get(page).text for page in ("/", address))
