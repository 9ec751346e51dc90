"""Where 本期无 and a table meet in one period, or a part meets the whole, everybody is told so."""

from __future__ import annotations

from io import BytesIO

import pytest

from tests.support.desk.accounts import PASSWORD, Desk, Person
from tests.support.desk.clerks import Clerk, enrolled, hand_in, ledger, reviewed, waiting, work_of
from tests.support.desk.questions import answer

pytestmark = pytest.mark.slow

APPROVE = {"act": "pass", "passphrase": PASSWORD}
OCTOBER = "finance/2026-10"


def nothing(person: Person, period: str) -> str:
    """Declare a period 本期无, and return the address of its review."""
    assert person.post("/nil", {"village": "qingshi", "period": period}).status == 302
    person.desk.wait(minutes=1)
    return waiting(person)


def group_list(group: str, surname: str) -> bytes:
    rows = (f"{group},{surname}某{name},300" for name in "甲乙丙")
    return "\n".join(("青石村2026年第四季度高龄津贴发放表", "组,户主,金额", *rows, "合计,,900")).encode()


def test_a_ledger_that_gave_way_to_a_nil_return_can_still_be_handed_in(desk: Desk):
    clerk = desk.person("clerk")
    nothing(desk.person("township", "qingxi"), OCTOBER)
    sheet = clerk.put_in("账.csv", ledger())
    work, clash = work_of(sheet), hand_in(clerk, sheet)
    assert "内容相同" not in clash.text
    assert "那一份登记的是「本期无」" in clash.text

    paths = {"paths": clash.field("paths")}
    home = clerk.follow(clerk.post(f"{work}/give-up", {"version": clash.field("version"), **paths}))
    assert not any(words in home.text for words in ("另交了一份", "没认出村的"))
    kept = clerk.get(work)
    assert "还是要交" in kept.text
    clerk.post(f"{work}/give-up", {"version": kept.field("version"), "act": "resume", **paths})

    assert hand_in(clerk, kept, over=paths["paths"]).status == 302


def test_a_replaced_nil_return_cannot_be_passed_and_is_never_called_the_same(desk: Desk):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    nil = nothing(desk.person("township", "qingxi"), OCTOBER)
    sheet = clerk.put_in("账.csv", ledger())
    table = hand_in(clerk, sheet, over=hand_in(clerk, sheet).field("paths")).onward
    assert 'value="pass"' not in supervisor.get(nil).html
    assert "先交的内容：原来是「本期无」" in supervisor.get(table).text

    supervisor.post(table, APPROVE)

    assert "这一份登记的是「本期无」" in supervisor.post(nil, APPROVE).text


def test_a_nil_return_and_a_named_table_of_its_period_know_of_each_other(desk: Desk):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    nil = nothing(clerk, OCTOBER)
    table = hand_in(clerk, clerk.put_in("账.csv", ledger(), period="2026-10", slug="bank")).onward
    assert all("一份是「本期无」，一份有内容" in supervisor.get(address).text for address in (nil, table))

    supervisor.post(table, APPROVE)

    assert supervisor.post(nil, APPROVE).status == 409


def test_one_groups_list_replaces_anothers_only_when_the_clerk_says_so(clerk: Clerk):
    enrolled(clerk)
    reviewed(clerk, hand_in(clerk, clerk.put_in("一组.csv", group_list("一组", "田"))).onward)

    page = clerk.put_in("二组.csv", group_list("二组", "冉"))
    assert "原有 3 行，其中 3 行（一组）这张表里没有" in page.text
    assert "都对上了" not in page.text
    assert "没有可以提交的表" in clerk.get(f"{work_of(page)}/submit").text

    form = {name: page.field(name) for name in ("of.0", "spelling.0")}
    page = answer(clerk, page, "words", **form, **{"word.0": "不要了"})
    assert hand_in(clerk, page, reason="交错了组").status == 302


def test_a_second_groups_list_is_told_that_it_would_displace_the_waiting_one(clerk: Clerk):
    enrolled(clerk)
    first = hand_in(clerk, clerk.put_in("一组.csv", group_list("一组", "田"))).onward
    sheet = clerk.put_in("二组.csv", group_list("二组", "冉"))

    clash = hand_in(clerk, sheet)
    assert "有 3 行（一组）您的表里没有" in clash.text
    assert "别人" not in clash.text

    both = [
        (BytesIO(group_list(*household)), f"{household[0]}.csv")
        for household in (("一组", "田"), ("二组", "冉"))
    ]
    sheet = clerk.follow(clerk.post("/works", {"files": both}))
    clash = hand_in(clerk, sheet)
    assert "加 3 行" in clash.text
    assert "您的表里没有" not in clash.text

    reviewed(clerk, hand_in(clerk, sheet, over=clash.field("over")).onward)
    assert 'value="pass"' not in clerk.get(first).html
