"""Guides: whom to ask and by when, proxy votes and homesteads say only what a rule in force says."""

from __future__ import annotations

import re
from datetime import date

import pytest

from generator.core.values.finding import SetupError
from generator.render.answers.village_answers import village_answers
from generator.render.data.lookups.guides_in_force import next_change_of_guides
from tests.support.pages.drawing import SmallCounty, page_at
from tests.support.pages.parsing import Parsed

HOMESTEADS = (
    "编号,组,申请人,建房类型,位置,申请面积,批准面积,地类,转用文号,讨论日,公示起,公示止,批准日,批准书号\n"
)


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


def test_without_a_rule_no_days_and_no_anonymity_are_promised(county: SmallCounty):
    settle(county, "zhejiang")

    text = text_of(county.site(), "whom-to-ask/")

    assert "日内" not in text
    assert "没有写明能不能不留名" in text
    assert "《村民委员会组织法》第三十六条" in text


def test_a_county_s_own_rule_is_named(county: SmallCounty):
    settle(county, "zhejiang", 'reply_days: "7", anonymous: "false", basis: 云溪县问询办法')

    text = text_of(county.site(), "whom-to-ask/")

    assert "7 日内应有答复（云溪县问询办法）" in text
    assert "要留姓名（云溪县问询办法）" in text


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


def test_a_village_without_homesteads_owes_none_and_still_says_how_to_apply(county: SmallCounty):
    obligations = county.book().checked_village.obligations

    assert [entry for entry in obligations if entry.item.name == "homesteads"] == []
    assert "一户只能有一处" in text_of(county.site(), "whom-to-ask/")


def test_an_approval_before_its_notice_or_on_farmland_without_conversion_is_found(county: SmallCounty):
    county.put_private(
        "homesteads/2026-10-12.csv",
        HOMESTEADS
        + "001,一组,田某甲,新建,,90,90,建设用地,,2026-08-20,2026-08-24,2026-09-03,2026-08-30,\n"
        + "002,一组,田某乙,新建,,90,90,农用地,,2026-08-20,2026-08-24,2026-09-03,2026-10-09,\n",
    )

    findings = {(f.place.line, f.code) for f in county.book().checked_village.findings}

    assert {(2, "date-order"), (3, "required-when")} <= findings


def test_search_is_offered_the_approvals_and_the_guides(books):
    answers = {(answer.item, answer.name): answer for answer in village_answers(books["qingshi"])}

    # 120 + 120 + 90 + 100
    assert "4 户，合计 430 平方米" in answers["homesteads", "summary"].with_details
    assert "3 号建设窗口" in answers["homesteads", "guide/apply"].lines[0].note
    assert "三日内答复" in answers["petitions", "guide/reply"].with_details
    assert answers["petitions", "guide/reply"].remarks == ("可以不留名（示范县村务问询办法）。",)
    assert answers["election", "guide/proxy"].source == "《村民委员会组织法》第十八条"


def test_without_a_contact_the_home_page_offers_no_other_ways(county: SmallCounty):
    for name in ("site_config/county.yaml", "content/yunxi/liuhe/village.yaml"):
        path = county.root / name
        text = re.sub(r"(?m)^contacts:.*\n(?:[ -].*\n)*", "", path.read_text("utf-8"))
        path.unlink()
        path.write_text(text, "utf-8")

    text = text_of(county.site(), "")

    assert "该怎么问" in text
    assert "还能怎么问" not in text
