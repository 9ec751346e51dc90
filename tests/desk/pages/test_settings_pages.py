"""The administrator changes the county's settings in the browser."""

from __future__ import annotations

import re
from html import unescape
from pathlib import Path

import pytest

from generator.audit.flags.flag_log import Step, StepKind, with_step
from generator.core.config.county_config import load_config
from generator.core.values.schemes import slug_of
from tests.support.desk.accounts import Desk, Person
from tests.support.desk.clerks import Page, git
from tests.support.flags.paid_twice import LOG, pay_twice, planted_flag
from tests.support.sample import AS_OF

pytestmark = pytest.mark.slow

FILE, LEDGER = "site_config/county.yaml", "content/qingxi/qingshi/finance/2026-09.csv"


@pytest.fixture
def administrator(desk) -> Person:
    return desk.person("administrator")


def send(person: Person, page: Page | str, typed: dict[str, object]) -> Page:
    """Send a page's form with the boxes that it shows, and those ``typed``."""
    html = (person.get(f"/settings/{page}") if isinstance(page, str) else page).html
    form: dict[str, list[str]] = {}
    for name, value in re.findall(r'<input (?:type="hidden" )?name="([^"]+)" value="([^"]*)"', html):
        form.setdefault(name, []).append(unescape(value))
    return person.post(re.findall(r'action="(/settings[^"]*)"', html)[0], form | typed)


def save(person: Person, page: Page | str, typed: dict[str, object]) -> str:
    """Confirm a change, and return the text of its preview."""
    preview = send(person, page, typed)
    assert preview.status == 200, preview.text
    confirmed = re.findall(r'name="confirmed" value="(.*?)"', preview.html)
    assert send(person, preview, {"act": "save", "confirmed": confirmed}).status == 302
    return preview.text


def refusal(page: Page) -> str:
    (sentence,) = re.findall(r'role="alert">(.*?)<', page.html)
    assert page.status in (409, 422)
    return str(sentence)


def add_column(county: Path, heading: str, cell: str) -> None:
    first, *rows = (county / LEDGER).read_text("utf-8").splitlines()
    lines = (f"{first},{heading}\n", *(f"{row},{cell}\n" for row in rows))
    (county / LEDGER).write_text("".join(lines), "utf-8")


def test_bad_input_gets_one_sentence_and_stays_in_its_box(administrator, county):
    before = (county / FILE).read_bytes()

    for page, name, text, expected in (
        ("county", "county.name", '"><script>县', "尖括号"),
        ("county", "county.name", "", "县的名称：必须填写"),
        ("county", "title", "=SUM(A1)", "公式"),
        ("county", "title", "长" * 300, "太长"),
        ("county", "site_url", "javascript:alert(1)", "应当是网站的地址"),
        ("contacts", "asking.email", "13812345678@example.com", "个人的电话"),
        ("contacts", "asking.sms", "12345", "也要列在县里的办公电话里"),
        ("contacts", "contactsphone", "打给老王", "座机号码"),
        ("subsidies", "subsidies", "惠农补贴", "写明是哪一种"),
        ("words", "income_wordsword", "光伏", "请填写「归到」"),
        ("thresholds", "thresholds.cash_limit", "50,00", "用数字写"),
        ("thresholds", "thresholds.cash_limit", "5.000元", "用数字写"),
        ("thresholds", "thresholds.cash_limit", "-2万", "用数字写"),
    ):
        refused = send(administrator, page, {name: text, "act": "save"})
        assert expected in refusal(refused)
        assert (refused.field(name), "<script>" in refused.html) == (text, False)
    assert (county / FILE).read_bytes() == before


def test_a_limit_is_typed_as_the_notice_writes_it(administrator):
    typed = {"thresholds.large_expense": "2.5万元", "thresholds.cash_limit": "1,000元"}

    preview = send(administrator, "thresholds", typed).text

    assert re.findall(r"改成 (\S+) 元", preview) == ["25000", "1000"]


def test_two_administrators_meet_only_in_the_same_box(desk, administrator, county):
    other = desk.person("administrator", name="另一位")
    form, preview = other.get("/settings"), send(other, "county", {"title": "乙的网站"})
    save(administrator, "county", {"title": "甲的网站"})

    save(other, form, {"county.name": "青禾县"})
    refused = send(other, preview, {"act": "save"})

    assert "别人刚改过" in refusal(refused)
    assert "别人改成了：甲的网站" in refused.text
    assert "原来 甲的网站 改成 乙的网站" in save(other, refused, {})
    assert load_config(county).settings.county_name == "青禾县"


def test_a_subsidy_shows_the_names_on_its_list_and_then_cannot_be_removed(administrator, county):
    for path in list(county.glob("content*/qingxi/qingshi/subsidy/*--elderly.*")):
        path.rename(path.with_name(path.name.replace("elderly", slug_of("龙舟训练补助", {}))))

    preview = save(administrator, "subsidies", {"subsidies": ["龙舟训练补助", "舞狮补助"]})

    assert "1 份只公开合计的名单，改后在公示期里显示姓名" in preview
    assert "去掉 舞狮补助" in save(administrator, "subsidies", {"subsidies": "龙舟训练补助"})
    assert "已经有 1 份名单" in refusal(send(administrator, "subsidies", {"subsidies": "", "act": "save"}))


def test_a_column_that_tables_have_stays_unshown(administrator, county):
    add_column(county, "手续费", "1.50")

    assert "改后能通过检查" in save(administrator, "words", {"unshown": "手续费"})
    assert "不能照常公开" in refusal(send(administrator, "words", {"unshown": "", "act": "save"}))


def test_a_mobile_number_that_a_table_quotes_stays_an_offices(administrator, county):
    office = {"contactstitle": "值班室", "contactsphone": "13812345678", "contactshours": ""}
    assert "确是公用的值班手机" in save(administrator, "contacts", office)
    add_column(county, "咨询", "13812345678")

    refused = send(administrator, "contacts", office | {"contactsphone": "12345", "act": "save"})

    assert "青石村已有的表里写着原来的号码" in refusal(refused)


def test_the_auditor_sees_which_account_changed_what_after_a_restart_and_git_does_not(desk, county):
    administrator = desk.person("administrator", name="农经站二号")
    save(administrator, "county", {"county.name": "青禾县"})
    save(
        administrator,
        "contacts",
        {"contactstitle": "值班室", "contactsphone": "13812345678", "contactshours": ""},
    )

    history = Desk(county, desk.context.home).person("auditor").get("/settings/history").text

    assert "县的名称 2026-10-20 09:30 · 农经站二号 原来 示范县 改成 青禾县" in " ".join(history.split())
    assert ("值班室" in history, "13812345678" in history) == (True, False)
    assert "农经站二号" not in git(county, "log")


@pytest.mark.parametrize("name", ["重度残疾人护理补贴", "春风补助"])
def test_every_added_subsidy_needs_a_confirmation(administrator, county, name):
    preview = send(administrator, "subsidies", {"subsidies": name})
    assert f"领「{name}」的人，姓名会在公示期里登在网上" in preview.text

    assert send(administrator, preview, {"act": "save"}).status == 422
    assert name not in load_config(county).settings.words.subsidies
    assert send(administrator, preview, {"act": "save", "confirmed": name}).status == 302
    assert name in load_config(county).settings.words.subsidies


def test_the_boxes_show_what_is_due_and_the_preview_what_stops_being_overdue(administrator, county):
    for path in county.glob("content/qingxi/qingshi/finance/2026-09*"):
        path.unlink()
    ticked = re.findall(r'name="items" value="(\w+)" checked', administrator.get("/settings/items").html)
    assert set(ticked) == set(load_config(county).catalogue.versions)

    preview = send(administrator, "items", {"items": [name for name in ticked if name != "finance"]})

    assert "不再标为逾期：1 份 青石村财务收支（2026年9月）" in " ".join(preview.text.split())
    assert send(administrator, "items", {"items": []}).status == 422


def test_the_preview_counts_the_open_questions_that_lose_their_flag(administrator, county):
    flag = planted_flag(pay_twice(county))
    assert flag.name == "split-spending"
    (county / LOG).write_bytes(with_step(b"", Step.on(flag, StepKind.ASK, AS_OF, "审计")))

    previews = [
        send(administrator, "thresholds", {"thresholds.large_expense": limit}) for limit in ("5000", "50000")
    ]

    assert ["疑点不再列出：1 个" in preview.text for preview in previews] == [False, True]
