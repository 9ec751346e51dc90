"""A name with an illness, with welfare or with a child: what is found, and what its masked wording is."""

from __future__ import annotations

import pytest

from generator.privacy.detectors.detect_personal_data import detect, detect_row
from generator.privacy.detectors.fact_words import may_state_facts, stated_facts
from generator.privacy.detectors.masking import masked_cells, masked_text
from generator.privacy.detectors.named_facts import named_hits
from generator.privacy.detectors.normalise import normalise
from generator.privacy.detectors.row_prefilter import may_mask_table
from generator.privacy.extractors.extract import read_file
from generator.privacy.redact.mask_files import masked_file
from generator.privacy.scan.leak_scanner import LeakScanner
from tests.support.counties import sample_config
from tests.support.privacy.summary_figures import HARMLESS, judged, summaries


def nothing_allowed(_column: str, _kind: str) -> bool:
    return False


@pytest.mark.parametrize(
    ("text", "kind", "masked"),
    [
        ("慰问李四癌症", "health", "慰问某某癌症"),
        ("付张三低保金", "welfare", "付某某低保金"),
        ("五保户周八丧葬费", "welfare", "五保户某某丧葬费"),
        ("同意吴十一纳入低保。", "welfare", "同意某某纳入低保。"),
        ("资助孤儿欧阳小雪", "minor", "资助孤儿某某"),
        ("李 明（低保户）", "welfare", "某某（低保户）"),
        ("村主任王建国看望患病的刘桂芳", "health", "村主任王建国看望患病的某某"),
        ("低保名单如下：\n王秀英\n刘德全", "welfare", "低保名单如下：\n某某\n某某"),
    ],
)
def test_the_masked_wording_loses_the_name_and_raises_no_finding(text: str, kind: str, masked: str):
    assert {hit.kind for hit in detect(text)} == {kind}
    assert masked_text(text) == masked
    assert detect(masked) == []


def test_a_name_in_one_cell_is_masked_for_the_fact_in_its_neighbour():
    assert masked_cells([("对方", "王秀英"), ("事由", "借款治病")]) == ["某某", "借款治病"]


def test_an_official_acting_in_office_is_not_masked():
    assert detect_row([("用印内容", "低保申请证明"), ("经办人", "王秀英")]) == []


def test_a_list_of_persons_keeps_its_names_and_its_purpose_and_loses_the_illness():
    row = [("户主", "王秀英"), ("类别", "低保"), ("备注", "患尿毒症")]

    assert masked_cells(row) == ["王秀英", "低保", "（不公开）"]
    assert detect_row([*row[:2], ("备注", "低保户")]) == []


def test_a_table_is_rewritten_only_in_the_row_that_names_somebody():
    table = '\ufeff摘要,支出\r\n"修路",1.00\r\n"付张三低保金,九月",2.00\r\n'

    assert masked_file("a.csv", table.encode(), nothing_allowed) == table.replace("张三", "某某").encode()


def test_a_document_is_rewritten_in_its_values_and_its_comments():
    text = "议题: 低保评议\n主持: 王建国\n决议: |-\n  同意刘桂芳、\n  陈大牛。\n# 李四患癌症\n"
    masked = "议题: 低保评议\n主持: 王建国\n决议: |-\n  同意某某、\n  某某。\n# 某某患癌症\n"

    assert masked_file("a.yaml", text.encode(), nothing_allowed) == masked.encode()


def test_a_document_whose_name_cannot_be_replaced_is_not_passed_off_as_masked():
    assert masked_file("a.yaml", '决议: "慰问\\u674e四癌症"\n'.encode(), nothing_allowed) is None


def test_the_quick_pass_rules_out_no_summary_that_states_a_fact():
    texts = [text for name in ("report", "tuning") for _sort, text, _names in summaries(name)]

    assert [t for t in texts if any(stated_facts(normalise(t))) and not may_state_facts(t)] == []


def test_the_quick_pass_rules_out_no_table_with_a_hit():
    for _sort, text, _names in summaries("tuning"):
        lead, _bar, note = text.partition("|")
        if named_hits([("摘要", lead), ("备注", note)]):
            assert may_mask_table(f"序号,摘要,备注\n1,修路,\n2,{lead},{note}\n"), text


def test_the_detector_finds_95_percent_of_made_up_summaries_with_2_percent_false():
    for sort, results in judged("report").items():
        right = sum(is_right for _text, is_right in results)
        assert (len(results), right >= (196 if sort == HARMLESS else 190)) == (200, True), sort


@pytest.mark.parametrize("word", ["尿毒症补助", "大病救助", "低保"])
def test_an_own_category_is_read_together_with_the_summary(word: str):
    table = f"摘要,类别,支出,经手人\n付沈白露,{word},500,钱守田\n"

    assert may_mask_table(table)
    assert masked_file("a.csv", table.encode(), nothing_allowed) == table.replace("沈白露", "某某").encode()


def test_a_list_loses_an_illness_that_is_written_as_its_category():
    assert masked_cells([("户主", "沈白露"), ("类别", "尿毒症救助")]) == ["沈白露", "（不公开）"]


def test_no_standard_category_masks_its_neighbour():
    for item in sample_config().catalogue.latest():
        named = ("户主", "王大勇家属代领") if item.is_private else ("摘要", "付王大勇工钱")
        for field in (field for field in item.all_fields if field.words or field.name == "类别"):
            for word in field.constraints.get("enum", ()):
                assert named_hits([named, (field.name, word)]) == [], word


def test_a_name_with_an_illness_is_masked_in_a_category_too():
    assert masked_cells([("摘要", "慰问"), ("类别", "慰问李建国癌症")]) == ["慰问", "慰问某某癌症"]


@pytest.mark.parametrize("journey", ["到县医院", "赴重庆市第一人民医院", "前往成都", "到卫生院"])
def test_a_patient_who_travels_is_not_taken_for_an_official_on_a_visit(journey: str):
    assert masked_text(f"付张建国{journey}治疗癌症路费") == f"付某某{journey}治疗癌症路费"
    assert "张建国" in masked_text(f"张建国{journey}看望癌症病人")


def test_a_pronoun_ties_an_illness_to_a_helper_unless_it_may_mean_the_person_helped():
    assert masked_text("请孙小梅带队清淤，她患尿毒症") == "请某某带队清淤，她患尿毒症"
    assert masked_text("孙小梅看望王某，她患尿毒症") == "孙小梅看望王某，她患尿毒症"


def test_a_person_for_whom_money_is_collected_is_masked_and_a_donor_is_not():
    assert masked_text("关于为孙茂才捐款的通知，他患白血病") == "关于为某某捐款的通知，他患白血病"
    assert masked_text("孙茂才捐款500元给低保户") == "孙茂才捐款500元给低保户"


@pytest.mark.parametrize(
    "text",
    [
        "看到留守儿童无人照看的，请告诉村委会，或者向公安机关报告。",
        "民政专干罗小平首先安排了低保年审、合作医疗费收缴。",
    ],
)
def test_ordinary_words_and_an_officer_who_speaks_raise_nothing(text: str):
    assert (detect(text), masked_text(text)) == ([], text)


def test_a_doubtful_name_is_questioned_but_not_masked():
    text = "孩子走失的，向公安机关报告"

    assert [hit.kind for hit in detect(text)] == ["doubtful-name"]
    assert masked_text(text) == text


def test_ordinary_words_in_the_place_of_a_name_are_masked():
    assert masked_text("慰问孤儿向光明") == "慰问孤儿某某"
    assert masked_text("给五保老人文学军买棉被") == "给五保老人某某买棉被"


def test_a_year_in_a_title_and_one_in_its_note_are_no_account():
    page = b"<a>Accounts for 2025<small>2025, months 10 to 12</small></a>"

    assert LeakScanner().scan("a.html", read_file("a.html", page), is_content=False) == []


@pytest.mark.parametrize("name", ["a.md", "a.txt"])
def test_a_text_is_rewritten_in_nothing_but_the_name(name: str):
    text = "# 村规民约\r\n\r\n**第一条** 慰问**李四**患癌症。\r\n"

    assert masked_file(name, text.encode(), nothing_allowed) == text.replace("李四", "某某").encode()


@pytest.mark.parametrize("link", ["[{name}]({address})", "{name}（{address}）"])
def test_the_address_of_a_link_does_not_part_a_name_from_a_fact(link: str):
    text = link.format(name="王建国", address=f"https://example.org/?{'a' * 80}") + "患癌症。"

    assert masked_file("a.md", text.encode(), nothing_allowed) == text.replace("王建国", "某某").encode()
