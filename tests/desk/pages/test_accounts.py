"""Accounts at the county's desk: invitations, passwords, sessions and their administration."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from generator.desk.accounts.passwords import password_problem
from tests.support.cli import cunwu
from tests.support.desk.accounts import ADDRESS, PASSWORD, QINGSHI, Desk, Person
from tests.support.desk.clerks import Page, git

OTHER_PASSWORD = "maodou-tiechan-yusan"


def link_on(page: Page) -> str:
    return re.findall(rf"{ADDRESS}(/invitation/[\w-]+)", page.html)[0]


def invited(administrator: Person, name: str = "小王", role: str = "clerk", place: str = QINGSHI) -> Page:
    return administrator.post("/accounts", {"login": name, "role": role, "place": place})


def page_of(desk: Desk, person: Person) -> str:
    return f"/accounts/{desk.county_desk.accounts.named(person.name).number}"


def test_an_invitation_works_once_and_opening_it_uses_nothing_up(desk):
    link = link_on(invited(desk.person("administrator")))
    first, second = desk.browser(), desk.browser()

    assert "青石村的报账员" in second.get(link).text
    assert first.accept(link).status == 302
    refused = second.accept(link, OTHER_PASSWORD)

    assert (refused.status, "已经用过了" in refused.text) == (410, True)
    assert (first.is_signed_in(), second.is_signed_in()) == (True, False)
    assert second.sign_in("小王").status == 302


def test_an_invitation_expires_after_three_days(desk):
    link = link_on(invited(desk.person("administrator")))

    desk.wait(days=3, seconds=-1)
    assert desk.browser().get(link).status == 200
    desk.wait(seconds=1)

    assert "过期了" in desk.browser().accept(link).text
    assert desk.browser().sign_in("小王", "").status == 401


@pytest.mark.parametrize(
    "password",
    [
        *("12345678", "88888888", "１２３４５６７８", "password1", "woaini1314", "qwertyuiop", "a1b2c3"),
        *("13800000000", "w13800000000", "li19650312", "qingshi2026", "cunwugongkai", "一二三四五六七八"),
    ],
)
def test_a_guessable_password_is_refused(password):
    assert password_problem(password, ["qingshi"])


@pytest.mark.parametrize("password", [PASSWORD, "合成的密码一二三", "hetao denglong 7", "长" + "x7Kq-" * 30])
def test_a_password_of_several_words_is_taken(password):
    assert password_problem(password, ["qingshi"]) == ""


def test_the_file_of_accounts_holds_no_password_or_token_and_the_history_no_name(desk, county, tmp_path):
    link = link_on(invited(desk.person("administrator"), "监委老赵", "supervisor"))
    desk.browser().accept(link)
    path = tmp_path / "home/accounts.sqlite"

    assert b"$argon2id$" in path.read_bytes()
    assert [text for text in (PASSWORD, link.rpartition("/")[2]) if text.encode() in path.read_bytes()] == []
    assert path.stat().st_mode & 0o007 == 0
    assert "老赵" not in git(county, "log", "--all", "--patch")


@pytest.mark.parametrize(
    ("name", "role", "place", "sentence"),
    [
        ("ＣＬＥＲＫ 1", "clerk", QINGSHI, "已经有了"),
        ("小李", "clerk", "qingxi", "只管一个村"),
        ("小李", "supervisor", "../qingxi", "负责范围"),
        ("小李", "owner", QINGSHI, "岗位"),
        ("李", "clerk", QINGSHI, "登录名要"),
    ],
)
def test_a_wrong_invitation_is_refused_with_its_reason(desk, name, role, place, sentence):
    administrator = desk.person("administrator")
    invited(administrator, "clerk1")

    page = invited(administrator, name, role, place)

    assert (page.status, sentence in page.text, len(desk.county_desk.accounts.all())) == (422, True, 2)


def test_an_administrator_needs_a_code_that_was_not_used_before(desk):
    administrator, browser = desk.person("administrator"), desk.browser()

    assert browser.sign_in(administrator.name, form={"code": administrator.code()}).status == 401
    desk.wait(minutes=5)
    assert browser.sign_in(administrator.name).status == 401
    assert browser.sign_in(administrator.name, OTHER_PASSWORD, {"code": administrator.code()}).status == 401
    assert browser.sign_in(administrator.name, form={"code": administrator.code()}).status == 302
    assert desk.browser().sign_in(administrator.name, form={"code": administrator.code()}).status == 401


def test_an_administrators_invitation_takes_the_code_of_the_app(desk):
    link = link_on(invited(desk.person("administrator"), "老周", "administrator", ""))
    person = desk.browser()
    person.code_secret = re.findall(r'id="code-secret">([^<]+)', person.get(link).html)[0].replace(" ", "")

    assert person.accept(link, code="").status == 422
    assert person.accept(link, code=person.code()).status == 302


def test_five_wrong_passwords_stop_that_address_and_not_the_owner_elsewhere(desk):
    clerk, stranger = desk.person("clerk"), desk.browser("203.0.113.9")

    statuses = [stranger.sign_in(clerk.name, f"wrong-{number}").status for number in range(5)]

    assert statuses == [401] * 5
    assert stranger.sign_in(clerk.name.upper()).status == 429
    assert desk.browser().sign_in(clerk.name).status == 302


def test_twenty_wrong_passwords_from_many_addresses_stop_the_name(desk):
    clerk = desk.person("clerk")
    for number in range(20):
        desk.browser(f"203.0.113.{number}").sign_in(clerk.name, "wrong")

    assert desk.browser().sign_in(clerk.name).status == 429


def test_a_wrong_name_and_a_wrong_password_get_the_same_answer(desk):
    clerk = desk.person("clerk")

    assert desk.browser().sign_in("nobody").text == desk.browser().sign_in(clerk.name, "wrong").text


def test_a_session_ends_after_two_idle_hours_and_after_twelve_busy_ones(desk):
    busy, idle = desk.person("clerk"), desk.person("auditor")
    answers = []
    for hour in range(1, 13):
        desk.wait(hours=1)
        answers.append(busy.is_signed_in())
        if hour == 2:
            assert not idle.is_signed_in()

    assert answers == [True] * 11 + [False]


def test_a_copied_cookie_is_void_after_signing_out(desk):
    clerk, thief = desk.person("clerk"), desk.browser()
    host = ADDRESS.removeprefix("https://")
    cookie = clerk.client.get_cookie("__Host-cunwu-county", domain=host)
    thief.client.set_cookie(cookie.key, cookie.value, domain=host)
    assert (cookie.secure, cookie.http_only, thief.is_signed_in()) == (True, True, True)

    clerk.post("/sign-out")

    assert not thief.is_signed_in()


def test_a_form_from_another_site_is_not_held_for_after_signing_in(desk):
    refused = desk.browser().post(f"/works/{'0' * 16}/drop", token="forged")

    assert (refused.status, refused.has_field("held")) == (401, False)


def test_signing_in_leads_to_no_other_site(desk: Desk):
    clerk = desk.person("clerk")

    for target in ("//example.invalid", "/\\example.invalid", "https://example.invalid", "/\t/x"):
        assert desk.browser().sign_in(clerk.name, form={"next": target}).onward == "/", target


def test_a_reset_voids_password_and_sessions_at_once(desk):
    administrator, clerk = desk.person("administrator"), desk.person("clerk")

    link = link_on(administrator.post(page_of(desk, clerk), {"act": "reset"}))

    assert (clerk.is_signed_in(), clerk.sign_in(clerk.name).status) == (False, 401)
    assert clerk.accept(link, OTHER_PASSWORD).status == 302
    assert f"{administrator.name} 重设了密码" in clerk.get("/account").text


def test_a_closed_account_can_neither_sign_in_nor_use_its_invitation(desk):
    administrator, clerk = desk.person("administrator"), desk.person("clerk")
    link = link_on(administrator.post(page_of(desk, clerk), {"act": "reset"}))

    assert 'value="close"' not in administrator.get(page_of(desk, clerk)).html
    assert 'value="close"' in administrator.get(f"{page_of(desk, clerk)}?act=close").html

    administrator.post(page_of(desk, clerk), {"act": "close"})

    assert (clerk.accept(link).status, clerk.sign_in(clerk.name).status) == (410, 401)


def test_an_administrator_ends_the_sessions_of_a_lost_phone(desk):
    administrator, clerk = desk.person("administrator"), desk.person("clerk")

    administrator.post(page_of(desk, clerk), {"act": "sign-out"})

    assert (clerk.is_signed_in(), clerk.sign_in(clerk.name).status) == (False, 302)


def test_an_administrator_cannot_close_the_own_account(desk):
    administrator = desk.person("administrator")

    assert administrator.post(page_of(desk, administrator), {"act": "close"}).status == 422
    assert administrator.is_signed_in()


def test_a_new_password_takes_the_old_one_and_ends_the_other_sessions(desk):
    clerk, phone = desk.person("clerk"), desk.browser()
    phone.sign_in(clerk.name)
    form = {"password": OTHER_PASSWORD, "again": OTHER_PASSWORD}

    assert clerk.post("/account", form | {"current": "wrong"}).status == 422
    assert clerk.post("/account", form | {"current": PASSWORD}).status == 302

    assert (clerk.is_signed_in(), phone.is_signed_in()) == (True, False)
    assert [phone.sign_in(clerk.name, text).status for text in (PASSWORD, OTHER_PASSWORD)] == [401, 302]


def test_five_wrong_passwords_stop_a_change_of_password(desk):
    clerk = desk.person("clerk")
    form = {"password": OTHER_PASSWORD, "again": OTHER_PASSWORD}

    statuses = [clerk.post("/account", form | {"current": "wrong"}).status for _ in range(5)]

    assert statuses == [422] * 5
    assert clerk.post("/account", form | {"current": PASSWORD}).status == 429


@pytest.mark.parametrize("address", ["http://tianbao.example.invalid", "https://other.example.invalid"])
def test_the_desk_answers_only_at_its_own_encrypted_address(desk, address):
    assert desk.browser().client.get("/sign-in", base_url=address).status_code == 403


def test_the_command_invites_an_administrator(desk, county: Path, tmp_path: Path):
    options = ("--root", str(county), "--home", str(tmp_path / "home"), "--invite", "老周")

    printed = cunwu("desk", *options, "--address", f"{ADDRESS}/").stdout

    assert "全县的县管理员" in desk.browser().get(re.findall(r"/invitation/\S+", printed)[0]).text
    assert cunwu("desk", *options, "--address", "http://tianbao.example.invalid").returncode == 2
