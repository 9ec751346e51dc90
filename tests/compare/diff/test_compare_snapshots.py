"""The summary of a diff counts the money of each edit once."""

from __future__ import annotations

from collections.abc import Mapping
from random import Random

import pytest

from generator.compare.changes.snapshots import Snapshot
from generator.compare.diff.compare_snapshots import SnapshotDiff, compare_states
from generator.compare.diff.diff_text import comparison_lines
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.values.village import Village
from tests.support.chinese_sample import chinese_sample
from tests.support.privacy.generators import mobile

VILLAGE = Village("xi", "西村", "999901201000", "village", "dong", "dong/xi")
FOLDER = "content/dong/xi/finance"
EXPENSE = ("支出", "元")
HEAD = "日期,账户,摘要,收入,支出,结余\n"
BANK = "2026-10-01,银行,上月结转,,,52000\n2026-10-08,银行,鱼塘租金,8000,,\n"
CASH = "2026-10-01,现金,上月结转,,,9000\n2026-10-09,现金,扫帚,,60,\n"
CANAL = "2026-10-20,银行,修水渠,,3200,\n"
CANAL_IN_CASH = CANAL.replace("银行", "现金")
IN_OCTOBER = {"2026-10": BANK + CANAL, "2026-11": "2026-11-01,银行,上月结转,,,56800\n"}
IN_NOVEMBER = {
    "2026-10": BANK,
    "2026-11": "2026-11-01,银行,上月结转,,,60000\n2026-11-02,银行,修水渠,,3200,\n",
}


@pytest.fixture(scope="module")
def config() -> CountyConfig:
    return load_config(chinese_sample())


def snapshot(ledgers: Mapping[str, str]) -> Snapshot:
    """Return a state with the village's ledgers, which are given as rows by file name."""
    texts = {f"{FOLDER}/{stem}.csv": HEAD + rows for stem, rows in ledgers.items()}
    contents = {path: text.encode() for path, text in texts.items()}
    return Snapshot("", texts, contents.get)


def compared(
    config: CountyConfig, before: Mapping[str, str], after: Mapping[str, str], below: tuple[str, ...] = ()
) -> SnapshotDiff:
    return compare_states(snapshot(before), snapshot(after), config, {}, below=below, villages=[VILLAGE])


def test_an_entry_that_moves_to_another_period_is_in_the_total_movement_once(config: CountyConfig):
    comparison = compared(config, IN_OCTOBER, IN_NOVEMBER)

    assert comparison.money == {EXPENSE: (0, 3200)}


def test_an_entry_that_moves_to_another_period_is_among_the_largest_changes_once(config: CountyConfig):
    comparison = compared(config, IN_OCTOBER, IN_NOVEMBER)

    assert [(change.compared.subject.path, change.weight) for change in comparison.largest] == [
        (f"{FOLDER}/2026-10.csv", 3200)
    ]


def test_a_moved_entry_counts_where_it_arrives_if_only_that_file_is_compared(config: CountyConfig):
    comparison = compared(config, IN_OCTOBER, IN_NOVEMBER, below=(f"{FOLDER}/2026-11.csv",))

    assert comparison.money == {EXPENSE: (3200, 3200)}


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ({"2026-10": BANK + CANAL + CASH}, {"2026-10": BANK + CASH + CANAL_IN_CASH}),
        (
            {"2026-10 银行": BANK + CANAL, "2026-10 现金": CASH},
            {"2026-10 银行": BANK, "2026-10 现金": CASH + CANAL_IN_CASH},
        ),
    ],
    ids=["in one file", "in another file"],
)
def test_an_entry_that_moves_to_another_book_changes_no_money_column(
    config: CountyConfig, before: dict[str, str], after: dict[str, str]
):
    comparison = compared(config, before, after)

    assert comparison.money == {}
    assert comparison.amount == 3200


def test_new_rules_are_quoted_and_a_new_ledger_is_only_summed_up(config: CountyConfig):
    rules = "通过日期: 2026-10-01\n条款: [渡船限载十人。, 船工张某手机 {number}。]\n"
    number = mobile(Random(1))
    texts = {
        "content/dong/xi/village_rules/2026.yaml": rules.format(number=number),
        f"{FOLDER}/2026-10.csv": HEAD + BANK,
    }
    after = Snapshot("", texts, {path: text.encode() for path, text in texts.items()}.get)

    report = "\n".join(comparison_lines(compare_states(snapshot({}), after, config, {}, villages=[VILLAGE])))

    assert "渡船限载十人。" in report
    assert number not in report
    assert "鱼塘租金" not in report
