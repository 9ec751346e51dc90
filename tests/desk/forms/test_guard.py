"""What a person sees when a form is outdated, repeated or refused, and after a change of language."""

from __future__ import annotations

import re
from concurrent.futures import ThreadPoolExecutor
from html import unescape
from io import BytesIO

import pytest

from tests.support.desk.accounts import PASSWORD, Desk, Person
from tests.support.desk.clerks import Clerk, Page, hand_in, ledger, waiting, work_of
from tests.support.desk.documents import begun, shown_fields
from tests.support.desk.packets import approve_all
from tests.support.desk.receipts import PICTURE
from tests.support.desk.rows import ShownForm

pytestmark = pytest.mark.slow

INVITATION = re.compile(r"/invitation/([\w-]+)")
ROW = "/records/qingshi/finance/2026-09/002"


def hidden_fields(page: Page, action: str) -> dict[str, str]:
    """Return the hidden fields of the form that ``page`` sends to ``action``."""
    content = re.findall(rf'<form[^>]* action="{action}"(.*?)</form>', page.html, re.DOTALL)[0]
    fields = re.findall(r'type="hidden" name="([^"]+)" value="([^"]*)"', content)
    return {name: unescape(value) for name, value in fields}


def language_link(page: Page) -> str:
    return unescape(re.findall(r'href="(/language/en[^"]*)"', page.html)[0])


def in_english(person: Person, page: Page) -> Page:
    return person.follow(person.get(language_link(page)))


def reset_form(desk: Desk) -> tuple[Person, dict[str, str]]:
    """Return the administrator, and the form with which she resets a clerk's passphrase."""
    desk.person("clerk")
    administrator = desk.person("administrator")
    return administrator, hidden_fields(administrator.get("/accounts/1"), "/accounts/1") | {"act": "reset"}


def test_reloading_a_reset_shows_the_same_invitation_and_signs_nobody_out(desk: Desk):
    administrator, form = reset_form(desk)
    link = INVITATION.search(administrator.post("/accounts/1", form).html)[0]
    clerk = desk.browser()
    clerk.accept(link)

    reloaded = administrator.follow(administrator.post("/accounts/1", form))

    assert link in reloaded.html
    assert clerk.is_signed_in()


def test_a_reset_is_not_repeated_after_a_restart(desk: Desk):
    administrator, form = reset_form(desk)
    link = INVITATION.search(administrator.post("/accounts/1", form).html)[0]
    administrator.client.application = Desk(desk.context.root, desk.context.home).app

    reloaded = administrator.post("/accounts/1", form)

    assert (reloaded.status, "已经另发了邀请" in reloaded.text) == (409, True)
    assert desk.browser().get(link).status == 200


def test_an_invitation_survives_a_change_of_language_but_enters_no_address_or_cookie(desk: Desk):
    administrator, form = reset_form(desk)
    invited = administrator.post("/accounts/1", form)
    secret = INVITATION.search(invited.html)[1]

    english = in_english(administrator, invited)

    assert "Give the invitation to" in english.text
    assert secret in english.html
    assert secret not in f"{language_link(invited)} {english.onward} {invited.headers} {english.headers}"
    with administrator.client.session_transaction(base_url=desk.county_desk.address) as session:
        assert session
        assert secret not in repr(session)


def test_a_kept_page_opens_only_in_its_session_and_for_half_an_hour(desk: Desk):
    administrator, form = reset_form(desk)
    address = administrator.post("/accounts/1", form).headers["Content-Location"]
    others = (desk.browser(), desk.person("administrator", name="另一位"))

    assert [other.get(address).status for other in others] == [302, 302]
    assert administrator.get(address).status == 200
    desk.wait(minutes=30)
    assert "不再保留" in administrator.follow(administrator.get(address)).text


def test_asking_again_needs_words_and_a_file_without_words_has_its_link(desk: Desk):
    auditor = desk.person("auditor", "qingxi")
    flag = auditor.post(ROW, hidden_fields(auditor.get(ROW), ROW) | {"text": "为什么这样多"}).onward
    form = hidden_fields(auditor.get(flag), flag)

    empty = auditor.post(flag, form | {"step": "ASK", "text": " "})
    auditor.post(flag, form | {"step": "REMIND", "files": (BytesIO(PICTURE), "发票.jpg")})

    assert (empty.status, "请写明要问村里什么" in empty.text) == (422, True)
    assert "/flags/files/qingshi/" in auditor.get(flag).html


def test_a_reason_outlives_the_session_and_the_passphrase_does_not(desk: Desk):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    hand_in(clerk, clerk.put_in("账.csv", ledger()))
    address = waiting(supervisor)
    form = hidden_fields(supervisor.get(f"{address}/return"), address)
    desk.wait(hours=3)

    page = supervisor.post(
        address, form | {"act": "return", "reason": "缺第三张发票", "passphrase": PASSWORD}
    )

    assert (page.status, "缺第三张发票" in page.text, PASSWORD in page.html) == (401, True, False)


def test_a_form_that_was_held_for_signing_in_is_still_about_the_state_of_its_page(desk: Desk):
    clerk = desk.person("clerk")
    left_open = clerk.follow(hand_in(clerk, clerk.put_in("账.csv", ledger())))
    action = waiting(clerk).replace("/review/", "/done/") + "/undo"
    desk.wait(hours=3)
    approve_all(desk.person("supervisor"))

    refused = clerk.post(action, hidden_fields(left_open, action) | {"reason": "交错了"})
    resume = clerk.sign_in(clerk.name, form={name: refused.field(name) for name in ("next", "held")})
    page = clerk.post(action, hidden_fields(resume, action))

    assert (page.status, "交错了" in page.text) == (409, True)


def test_a_slow_autosave_does_not_conflict_with_its_own_window(clerk: Clerk):
    page = begun(clerk, "notice")
    form = ShownForm(page)
    # The answer to the autosave has not arrived, so the window still sends the version that it opened with.
    assert clerk.post(form.action, form.values | {"field.标题": "停水", "act": "keep"}).status == 200

    saved = clerk.follow(clerk.post(form.action, form.values | {"field.标题": "停水通知"}))
    late = clerk.post(form.action, form.values | {"field.标题": "停水通", "act": "keep"})

    assert late.status == 409
    assert shown_fields(clerk.get(work_of(saved)))["标题"] == "停水通知"


def test_two_clicks_at_once_begin_one_draft(clerk: Clerk):
    form = hidden_fields(clerk.get("/forms"), "/documents") | {"item": "notice", "village": "qingshi"}

    with ThreadPoolExecutor(2) as browser:
        first, second = browser.map(lambda _click: clerk.post("/documents", form), range(2))

    assert first.onward == second.onward
    assert len(clerk.context.drafts()) == 1


def test_a_form_without_a_stamp_does_nothing(clerk: Clerk):
    page = clerk.post("/documents", {"item": "notice", "village": "qingshi", "stamp": ""})

    assert (page.status, clerk.context.drafts()) == (400, [])
