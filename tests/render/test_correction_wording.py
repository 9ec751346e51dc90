"""A public correction names its rows and writes its figures as the record's own page does."""

from __future__ import annotations

import pytest

from generator.compare.changes.rows.file_diff import FileChanges, compare_versions
from generator.compare.changes.rows.plain_cells import without_free_text
from generator.compare.changes.rows.redaction import without_words
from generator.compare.corrections.correction_kinds import Correction, CorrectionKind
from generator.compare.corrections.row_sentences import row_sentences
from generator.read.record_path import RecordPath, parse_record_path
from tests.support.pages.drawing import SmallCounty
from tests.support.sample import AS_OF

CHAIR = "{轮次: 首次投票, 姓名: 周某甲, 职务: 主任, 得票: 20}"
RUN_OFF = "{轮次: 另行选举, 姓名: 周某甲, 职务: 主任, 得票: 31}"
PASSAGE = "{条号: 无, 内容: 交20元。}"
CHAPTERS = "{章: 卫生, 条: 1, 内容: 扫地。}, {章: 河湾, 条: 1, 内容: 护渠。}, {条: 2, 内容: 交20元。}"


@pytest.fixture(scope="module")
def config(tmp_path_factory: pytest.TempPathFactory):
    return SmallCounty(tmp_path_factory.mktemp("wording") / "county").book(AS_OF).config


@pytest.fixture
def rules(config) -> RecordPath:
    return parse_record_path("content/yunxi/liuhe/village_rules/2026.yaml", config)


def raise_to_25(text: str, subject: RecordPath) -> FileChanges:
    return compare_versions(text.encode(), text.replace("20", "25").encode(), subject)


def sentences(changes: FileChanges, subject: RecordPath) -> list[str]:
    correction = Correction(subject.path, subject, AS_OF, CorrectionKind.CHANGED, AS_OF, changes)
    return list(row_sentences(correction, frozenset()))


@pytest.mark.parametrize(
    ("rows", "name"),
    [
        (CHAIR, "周某甲（主任）"),
        ("{姓名: 周某甲, 得票: 20}", "周某甲"),
        (f"{CHAIR}, {RUN_OFF}", "周某甲（首次投票，主任）"),
    ],
)
def test_a_candidate_is_named_without_empty_cells_or_the_only_round(config, rows: str, name: str):
    election = parse_record_path("content/yunxi/liuhe/election/2026-09-20.yaml", config)

    assert sentences(raise_to_25(f"候选人: [{rows}]", election), election) == [f"候选人 {name}：20 → 25票"]


@pytest.mark.parametrize(
    ("rows", "name"),
    [
        ("扫地。, 交20元。", "第二条"),
        ("扫地。, {标题: 水费, 内容: 交20元。}", "第二条（水费）"),
        ("{条号: 无, 内容: 扫地。}, 交20元。", "第一条"),
        (f"扫地。, {PASSAGE}", "正文"),
        (CHAPTERS, "河湾 第二条"),
    ],
)
def test_an_article_is_cited_as_on_its_page(rules: RecordPath, rows: str, name: str):
    assert sentences(raise_to_25(f"条款: [{rows}]", rules), rules) == [f"{name}：交20元。 → 交25元。"]


def test_a_withdrawn_passage_gets_no_number(rules: RecordPath):
    assert rules.item
    changes = without_free_text(raise_to_25(f"条款: [扫地。, {PASSAGE}]", rules), rules.item, ())

    assert sentences(changes, rules) == ["正文：…20元… → …25元…"]


def test_an_unchanged_amount_is_not_shown_as_the_change_of_a_withdrawn_article(rules: RecordPath):
    assert rules.item
    before = "条款: [酒席不超过20桌，随礼不超过200元。]"
    edited = compare_versions(before.encode(), before.replace("20桌", "25桌").encode(), rules)

    (sentence,) = sentences(without_free_text(edited, rules.item, ()), rules)

    assert "200" not in sentence
    assert "不再显示" in sentence


def test_a_masked_word_does_not_return_in_a_cited_chapter(rules: RecordPath):
    (sentence,) = sentences(without_words(raise_to_25(f"条款: [{CHAPTERS}]", rules), ["河湾"]), rules)

    assert "河湾" not in sentence
