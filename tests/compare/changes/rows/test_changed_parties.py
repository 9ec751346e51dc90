"""A correction that names another party counts with the money of its row."""

from __future__ import annotations

from datetime import date

import pytest

from generator.compare.changes.rows.file_diff import compare_versions
from generator.compare.changes.rows.redaction import without_words
from generator.compare.corrections.correction_kinds import Correction, CorrectionKind
from generator.compare.corrections.moved_money import moved_money
from generator.core.config.county_config import load_config
from generator.core.config.translations import load_language
from generator.core.language import use_language
from generator.read.record_path import parse_record_path
from tests.support.chinese_sample import chinese_sample
from tests.support.sample import ROOT

DAY = date(2026, 10, 16)
PROJECT = "projects/2026.csv", "项目号,项目,施工单位,合同价\n2026-01,水渠,{},80000.00\n"
TENDER = "tenders/2026-05-01.yaml", "项目: 水渠\n中选单位: {}\n中选价: 80000.00\n"


def moved(name: str, text: str, before: str, after: str, hidden: tuple[str, ...] = ()) -> object:
    subject = parse_record_path(f"content/qingxi/qingshi/{name}", load_config(chinese_sample()))
    changes = compare_versions(text.format(before).encode(), text.format(after).encode(), subject)
    with use_language(load_language(ROOT, "en")):
        changes = without_words(changes, hidden)
    return moved_money(Correction(subject.path, subject, DAY, CorrectionKind.CHANGED, DAY, changes))


@pytest.mark.parametrize(
    ("name", "text"),
    [
        PROJECT,
        ("contracts/2026.csv", "合同号,标的,承包方,合同总额\n2026-01,鱼塘,{},80000.00\n"),
        ("receivables/2026Q3.csv", "编号,对方,事由,应收\nY01,{},租金,80000.00\n"),
        TENDER,
    ],
)
def test_another_party_counts_with_the_amount_beside_it(name: str, text: str):
    assert moved(name, text, "宏达建筑公司", "周大海施工队") == 80000


@pytest.mark.parametrize(("name", "text"), [PROJECT, TENDER])
@pytest.mark.parametrize("after", ["宏达建筑公司", ""])
def test_a_party_that_was_hidden_in_any_language_counts_for_nothing(name: str, text: str, after: str):
    assert moved(name, text, "周大海", after, hidden=("周大海",)) == 0


@pytest.mark.parametrize(
    ("before", "after", "amount"),
    [
        ("宏达建筑公司", "平川县宏达建筑有限公司", 0),
        ("宏大建筑公司", "宏达建筑公司", 0),
        ("", "宏达建筑公司", 0),
        ("待定", "宏达建筑公司", 0),
        ("周大海", "周某某", 0),
        ("宏达建筑公司", "", 80000),
        ("自建", "宏达建筑公司", 80000),
    ],
)
def test_a_changed_name_moves_money_only_if_the_party_changes(before: str, after: str, amount: int):
    assert moved(*PROJECT, before, after) == amount


@pytest.mark.parametrize(
    ("before", "after", "money"),
    [("900,", "900,400", 0), ("900,400", "900,700", 0), ("900,400", "900,300", 100), ("900,", "950,400", 50)],
)
def test_the_progress_of_a_plan_moves_no_money(before: str, after: str, money: int):
    assert moved("finance_plan/2026.csv", "行次,项目,现计划,已完成\n1,修路,{}\n", before, after) == money
