"""Guides: whom to ask and by when, proxy votes and homesteads say only what a rule in force says."""

from __future__ import annotations

from datetime import date

import pytest

from generator.core.values.finding import SetupError
from generator.render.answers.village_answers import village_answers
from generator.render.data.lookups.guides_in_force import next_change_of_guides
from generator.render.guides.whom_to_ask import reply_note
from tests.support.counties import with_copied_schemas
from tests.support.pages.drawing import SmallCounty, page_at
from tests.support.pages.parsing import Parsed


def text_of(site, url: str) -> str:
    return Parsed(page_at(site, url).content).text


def settle(county: SmallCounty, profile: str, asking: str = "") -> None:
    path = county.root / "site_config/county.yaml"
    text = path.read_text("utf-8").partition("\nasking:")[0].replace("chongqing", profile)
    path.unlink()
    path.write_text(f"{text}\nasking: {{{asking}}}\n", "utf-8")


def test_the_panel_says_when_an_answer_is_due_and_leads_to_the_long_form(sites):
    for url, basis in (("", ""), ("finance/2026-09/", "（《重庆市实施办法》第三十一条）")):
        page = Parsed(page_at(sites["qingshi"], url).content)

        assert f"3 日内应有答复{basis}。" in page.text
        assert any(href.endswith("qingshi/whom-to-ask/") for href in page.values("href"))


def test_a_community_is_not_promised_the_days_of_a_village(sites):
    assert "日内" not in text_of(sites["hexin"], "whom-to-ask/")


def test_a_county_s_own_rule_is_named(county: SmallCounty):
    settle(county, "zhejiang", 'reply_days: "7", anonymous: "false", basis: 云溪县问询办法')

    text = text_of(county.site(), "whom-to-ask/")

    assert "7 日内应有答复（云溪县问询办法）" in text
    assert "要留姓名（云溪县问询办法）" in text


def test_a_deadline_in_working_days_is_stated_in_working_days(county: SmallCounty):
    path = with_copied_schemas(county.root) / "schemas/law/CQ13.yaml"
    text = path.read_text("utf-8").replace("most_days", "most_workdays")
    path.unlink()
    path.write_text(text, "utf-8")

    note = reply_note(county.book())

    assert note.due == "提出异议后，3 个工作日内应有答复（《重庆市实施办法》第三十一条）。"
    assert note.brief == "提出异议后，3 个工作日内应有答复。"


def test_a_county_cannot_promise_days_without_naming_its_rule(county: SmallCounty):
    settle(county, "zhejiang", 'reply_days: "7"')

    with pytest.raises(SetupError, match=r"asking\.basis"):
        county.site()


def test_proxy_voting_is_told_by_the_law_in_force(sites, config):
    text = text_of(sites["qingshi"], "election/")

    assert "不得超过三人" in text
    assert "近亲属代投" not in text
    assert next_change_of_guides(config, "village", date(2025, 10, 1)) == date(2026, 1, 1)


def test_homesteads_say_how_to_apply_and_at_which_window(sites):
    text = text_of(sites["qingshi"], "homesteads/")

    for words in ("一户只能有一处", "《土地管理法》第六十二条", "3 号建设窗口", "申请表、村民小组意见"):
        assert words in text


def test_an_applicant_is_named_only_on_the_list_that_is_on_display(sites):
    site = sites["qingshi"]
    texts = {page.url: page.content.encode() for page in site.pages} | {f.path: f.content for f in site.files}

    def places(word: str) -> list[str]:
        return [url for url, content in texts.items() if word.encode() in content]

    assert places("丙氏檐宽") == places("茶园坡脚") == ["qingshi/homesteads/2026-10-12/"]
    assert places("甲氏屋梁") == places("核桃坪") == []


def test_search_is_offered_the_approvals_and_the_guides(books):
    answers = {(answer.item, answer.name): answer for answer in village_answers(books["qingshi"])}

    # 120 + 120 + 90 + 100
    assert "4 户，合计 430 平方米" in answers["homesteads", "summary"].with_details
    assert "3 号建设窗口" in answers["homesteads", "guide/apply"].lines[0].note
    assert "三日内答复" in answers["petitions", "guide/reply"].with_details
    assert answers["petitions", "guide/reply"].remarks == ("可以不留名（示范县村务问询办法）。",)
    assert answers["election", "guide/proxy"].source == "《村民委员会组织法》第十八条"
