"""What a person entered: balances and totals that follow are folded, those that do not are told."""

from __future__ import annotations

from decimal import Decimal

import pytest

from generator.compare.changes.rows.manual_changes import ManualChanges, find_manual_changes, largest_of
from generator.compare.changes.rows.table_diff import TableDiff, compare_tables
from generator.compare.changes.rows.text_table import TextTable, parse_text_table
from generator.compare.diff.diff_phrases import effect_text, moves_text
from generator.core.config.catalogue.schemas import load_catalogue
from generator.core.config.settings import load_settings
from generator.core.values.item import DisclosureItem
from tests.support.chinese_sample import chinese_sample
from tests.support.sample import ROOT

LEDGER = "序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注\n"
BEFORE = LEDGER + (
    "001,2026-03-01,,上月结转,村集体,银行,上月结转,,,1000.00,\n"
    "002,2026-03-01,,上月结转,村委会,现金,上月结转,,,50.00,\n"
    "003,2026-03-05,记-001,办公用品,村集体,银行,办公费,,380.00,620.00,\n"
    "004,2026-03-09,记-002,收租金,村集体,银行,租赁收入,100.00,,720.00,\n"
)


@pytest.fixture(scope="module")
def items() -> dict[str, DisclosureItem]:
    catalogue = load_catalogue(ROOT, load_settings(chinese_sample()).categories)
    return {name: versions[-1] for name, versions in catalogue.versions.items()}


def entered(item: DisclosureItem, before: str, after: str) -> tuple[ManualChanges, TableDiff]:
    old, new = parse_text_table(before), parse_text_table(after)
    assert isinstance(old, TextTable)
    assert isinstance(new, TextTable)
    difference = compare_tables(old, new, item.schema)
    assert isinstance(difference, TableDiff), difference
    return find_manual_changes(difference, old, new, item.schema, item), difference


def cells(changes: ManualChanges) -> list[tuple[int, str, str, str]]:
    return [(row.after.line, c.column, c.before, c.after) for row in changes.changed for c in row.cells]


def edited(text: str, *edits: tuple[str, str]) -> str:
    for old, new in edits:
        assert old in text
        text = text.replace(old, new)
    return text


def test_balances_that_follow_are_one_line(items: dict[str, DisclosureItem]):
    after = edited(BEFORE, ("380.00,620.00", "308.00,692.00"), ("720.00", "792.00"))
    changes, _difference = entered(items["finance"], BEFORE, after)

    assert cells(changes) == [(4, "支出", "380.00", "308.00")]
    assert changes.followed == 2
    assert [effect_text(e, 2) for e in changes.effects] == ["影响村集体 银行 本期结余 +72.00 元，及此后 2 期"]
    assert moves_text(changes.moves) == "支出 -72.00 元"


def test_a_balance_that_does_not_follow_is_a_change_of_its_own(items: dict[str, DisclosureItem]):
    after = edited(BEFORE, ("380.00,620.00", "308.00,692.00"), ("720.00", "799.00"))
    changes, _difference = entered(items["finance"], BEFORE, after)

    assert cells(changes) == [(4, "支出", "380.00", "308.00"), (5, "结余", "720.00", "799.00")]


def test_a_carried_opening_is_reported_by_the_balance_alone(items: dict[str, DisclosureItem]):
    after = edited(BEFORE, (",1000.00", ",1072.00"), ("620.00", "692.00"), ("720.00", "792.00"))
    changes, _difference = entered(items["finance"], BEFORE, after)

    assert not changes
    assert changes.followed == 3
    assert [effect_text(e) for e in changes.effects] == [
        "村集体 银行 上期结余带来 +72.00 元，本期结余 +72.00 元"
    ]


def test_a_row_that_vanished_counts_with_its_money(items: dict[str, DisclosureItem]):
    after = edited(BEFORE, ("003,2026-03-05,记-001,办公用品,村集体,银行,办公费,,380.00,620.00,\n", ""))
    after = edited(after, ("720.00", "1100.00"))
    changes, _difference = entered(items["finance"], BEFORE, after)

    assert [row.line for row in changes.removed] == [4]
    assert [(m.net, m.moved) for m in changes.moves] == [(Decimal("-380.00"), Decimal("380.00"))]
    assert changes.effects[0].closing == Decimal("380.00")


def test_the_rows_that_moved_most_money_come_first(items: dict[str, DisclosureItem]):
    after = edited(BEFORE, ("380.00,620.00", "381.00,619.00"), ("100.00,,720.00", "900.00,,1519.00"))
    changes, difference = entered(items["finance"], BEFORE, after)

    lines = [row.after.line for row in largest_of(changes, difference, items["finance"].schema)]  # type: ignore[union-attr]
    assert lines == [5, 4]


SUMMARY = "行次,主体,类别,项目,金额,说明\n"


def test_totals_that_follow_are_left_out_and_alone_they_are_reported(items: dict[str, DisclosureItem]):
    before = SUMMARY + "1,村集体,收入,租赁收入,100.00,\n2,村集体,收入,合计,100.00,\n"
    both = SUMMARY + "1,村集体,收入,租赁收入,130.00,\n2,村集体,收入,合计,130.00,\n"
    alone = SUMMARY + "1,村集体,收入,租赁收入,100.00,\n2,村集体,收入,合计,130.00,\n"

    assert cells(entered(items["finance_summary"], before, both)[0]) == [(2, "金额", "100.00", "130.00")]
    assert cells(entered(items["finance_summary"], before, alone)[0]) == [(3, "金额", "100.00", "130.00")]


@pytest.mark.parametrize(
    ("before", "after"),
    [("", "1,村集体,收入,租赁收入,30.00,\n"), ("1,村集体,收入,租赁收入,30.00,\n", "")],
    ids=["a row more", "a row less"],
)
def test_a_total_follows_rows_that_came_or_went_and_keeps_what_was_written_beside_it(
    items: dict[str, DisclosureItem], before: str, after: str
):
    total = "2,村集体,收入,合计,{},{}\n"
    old = SUMMARY + before + total.format("100.00", "")
    changes, _difference = entered(
        items["finance_summary"], old, SUMMARY + after + total.format("130.00", "核")
    )

    assert changes
    assert [(column, now) for _line, column, _was, now in cells(changes)] == [("说明", "核")]
    assert (len(changes.added), len(changes.removed), changes.followed) == (bool(after), bool(before), 1)


@pytest.mark.parametrize("row", ["2,村集体,收入,租赁收入,30.00,\n"])
def test_a_row_that_came_or_went_alone_was_entered(items: dict[str, DisclosureItem], row: str):
    first = SUMMARY + "1,村集体,收入,利息,1.00,\n"

    assert entered(items["finance_summary"], first, first + row)[0]
    assert entered(items["finance_summary"], first + row, first)[0]
    assert not entered(items["finance_summary"], first, first)[0]


def test_rows_that_moved_as_much_stand_in_the_order_of_their_lines(items: dict[str, DisclosureItem]):
    rows = [f"{number},村集体,收入,项目{number},{{}},\n" for number in range(1, 5)]
    before, after = (SUMMARY + "".join(rows).format(*[text] * 4) for text in ("1.00", "2.00"))
    changes, difference = entered(items["finance_summary"], before, after)

    ordered = largest_of(changes, difference, items["finance_summary"].schema)
    assert [row.after.line for row in ordered] == [2, 3, 4, 5]  # type: ignore[union-attr]


def test_a_series_that_names_a_person_is_not_named(items: dict[str, DisclosureItem]):
    item = items["points"]
    names = [field.name for field in item.schema.fields]
    example = {f.name: f.example for f in item.schema.fields}
    rows = [",".join(example[name] for name in names)]
    before = ",".join(names) + "\n" + rows[0] + "\n"
    balance = item.schema.name_of("balance")
    assert balance is not None
    after = before.replace(example[balance], str(Decimal(example[balance]) + 5))
    changes, _difference = entered(item, before, after)

    assert [effect.series for effect in changes.effects] == [""]


@pytest.mark.parametrize(
    ("category", "name"),
    [("租赁收入", "收入"), ("银行存款", "「收入」栏的合计"), ("借入款", "「收入」栏的合计")],
)
def test_added_money_is_called_income_only_if_it_is_earned(
    items: dict[str, DisclosureItem], category: str, name: str
):
    after = BEFORE + f"005,2026-03-10,记-003,到账,村集体,银行,{category},200.00,,920.00,\n"
    changes, _difference = entered(items["finance"], BEFORE, after)

    assert moves_text(changes.moves) == f"{name} +200.00 元"
