"""Rows are followed through new running numbers, and no real change is lost on the way."""

from __future__ import annotations

import random
from collections.abc import Sequence
from decimal import Decimal

import pytest

from generator.compare.changes.rows.file_diff import TableChange, compare_versions, is_entered
from generator.compare.diff.diff_text import diff_row_lines
from generator.core.config.county_config import CountyConfig, load_config
from generator.read.record_path import parse_record_path
from tests.support.chinese_sample import chinese_sample
from tests.support.flags.books import ledger

VILLAGE, MONTH = "content/qingxi/qingshi", "finance/2026-09.csv"
BROOM, PAPER = "2026-09-02,购扫把,办公费,,35.00", "2026-09-03,买纸,办公费,,310.00"
PIPES, LAND = "2026-09-10,买水管,维修养护,,1210.00", "2026-09-28,收征地补偿款,其他收入,260000.00,"


@pytest.fixture(scope="module")
def config() -> CountyConfig:
    return load_config(chinese_sample())


def month(*entries: str) -> str:
    return ledger(*entries, start="2026-09", end="2026-09")[MONTH]


def compared(config: CountyConfig, before: str, after: str, name: str = MONTH) -> TableChange:
    changes = compare_versions(
        before.encode(), after.encode(), parse_record_path(f"{VILLAGE}/{name}", config)
    )
    assert is_entered(changes)
    return changes.tables[0]


def edits(table: TableChange) -> tuple[list[int], list[int], list[tuple[int, str, str, str]]]:
    """Return the lines that came, those that went, and the changed cells."""
    manual = table.entered
    cells = [(row.after.line, c.column, c.before, c.after) for row in manual.changed for c in row.cells]
    return [row.line for row in manual.added], [row.line for row in manual.removed], cells


def test_an_inserted_row_is_the_only_one_listed_and_the_new_numbers_are_said(config: CountyConfig):
    table = compared(config, month(PAPER, PIPES, LAND), month(BROOM, PAPER, PIPES, LAND))

    assert edits(table) == ([3], [], [])
    assert [(move.column, move.moved) for move in table.entered.moves] == [("支出", 35)]
    assert list(diff_row_lines(table))[:2] == [
        "序号重编了：002～004 → 003～005",
        "凭证号重编了：记-001～记-003 → 记-002～记-004",
    ]


@pytest.mark.parametrize(
    ("land", "cells"),
    [
        (LAND.replace("260000", "26000"), [(4, "收入", "260000.00", "26000.00")]),
        (LAND.replace("征地", "青苗"), [(4, "摘要", "收征地补偿款", "收青苗补偿款")]),
        (LAND.replace("09-28", "09-29"), [(4, "日期", "2026-09-28", "2026-09-29")]),
        (
            LAND.replace("征地", "青苗").replace("260000", "26000"),
            [(4, "摘要", "收征地补偿款", "收青苗补偿款"), (4, "收入", "260000.00", "26000.00")],
        ),
    ],
)
def test_a_row_that_was_renumbered_and_edited_shows_its_edit(config: CountyConfig, land: str, cells: object):
    assert edits(compared(config, month(LAND), month(BROOM, land))) == ([3], [], cells)


def test_a_row_that_was_rewritten_under_its_number_is_a_changed_row(config: CountyConfig):
    table = compared(config, month(PAPER, LAND), month("2026-09-03,买泵,办公费,,3860.00", LAND))

    assert edits(table) == ([], [], [(3, "摘要", "买纸", "买泵"), (3, "支出", "310.00", "3860.00")])
    assert not table.entered.renumbered


@pytest.mark.parametrize(("added", "line", "written"), [((), 3, "记-001"), ((BROOM,), 4, "记-002")])
def test_a_voucher_that_did_not_move_with_its_row_is_a_changed_cell(
    config: CountyConfig, added: tuple[str, ...], line: int, written: str
):
    table = compared(config, month(PAPER), month(*added, PAPER).replace(written, "记-077"))

    assert edits(table)[2] == [(line, "凭证号", "记-001", "记-077")]


def test_a_new_row_is_not_matched_to_a_deleted_one_by_amount(config: CountyConfig):
    before = month(PAPER, LAND)

    after = before.replace("002,2026-09-03,记-001,买纸", "004,2026-09-03,记-003,买茶")

    assert edits(compared(config, before, after)) == ([3], [3], [])


def test_rows_appended_after_a_gap_are_not_taken_for_the_deleted_last_one(config: CountyConfig):
    after = (
        month(PAPER, LAND, "2026-09-29,买泵,办公费,,3860.00")
        .replace("004,2", "005,2")
        .replace("003,2", "004,2")
    )

    assert edits(compared(config, month(PAPER, PIPES), after)) == ([4, 5], [4], [])


def test_rows_that_share_no_day_text_or_amount_are_two_rows(config: CountyConfig):
    table = compared(config, month(PAPER, LAND), month(BROOM, LAND))

    assert edits(table) == ([3], [3], [])
    assert not table.is_replaced


def test_another_ledger_is_not_paired_by_its_opening_or_a_day_in_common(config: CountyConfig):
    head = "日期,摘要,收入,支出\n2026-09-01,上月结转,"
    before = f"{head}30000,\n2026-09-05,慰问,,3000\n2026-09-08,修路,,700\n"
    after = f"{head}52000,\n2026-09-05,工资,,2400\n2026-09-12,电费,,90\n"

    table = compared(config, before, after)

    assert edits(table) == ([2, 3, 4], [2, 3, 4], [])
    assert table.is_replaced


@pytest.mark.parametrize(("right", "slip"), [("850", "85O"), ("52000", "52OOO")])
def test_an_unreadable_amount_is_listed_and_moves_no_money(config: CountyConfig, right: str, slip: str):
    sound = "日期,摘要,收入,支出\n2026-09-01,上月结转,52000,\n2026-09-05,清运,,850\n"
    versions = (sound, sound.replace(right, slip))

    for before, after in (versions, versions[::-1]):
        table = compared(config, before, after)
        assert slip in "".join(diff_row_lines(table))
        assert (table.entered.moves, table.entered.effects, table.entered.unreadable) == ((), (), 1)


def test_a_number_with_letters_runs_too(config: CountyConfig):
    head = "编号,岗位,发放金额\n"
    before, after = "B01,主任,9000\nB02,会计,6000\n", "B01,会计,6000\n"

    assert edits(compared(config, head + before, head + after, "cadre_pay/2026Q3.csv")) == ([], [2], [])


def test_a_renumbered_statement_shows_its_changed_amount(config: CountyConfig):
    head = "行次,主体,类别,项目,金额\n"
    before, after = "1,村集体,支出,办公费,300\n", "1,村集体,支出,水电费,20\n2,村集体,支出,办公费,900\n"

    table = compared(config, head + before, head + after, "finance_summary/2026Q3.csv")

    assert edits(table) == ([2], [], [(3, "金额", "300.00", "900.00")])


@pytest.mark.parametrize(("item", "head"), [("contracts", "合同号,标的"), ("special_funds", "编号,资金名称")])
def test_a_number_that_others_cite_is_never_only_renumbered(config: CountyConfig, item: str, head: str):
    table = compared(config, f"{head}\n001,鱼塘\n", f"{head}\n002,鱼塘\n", f"{item}/2026.csv")

    assert edits(table) == ([2], [2], [])


def numbered(rows: Sequence[tuple[str, str, int]]) -> str:
    lines = (f"{at:03},{day},记-{at:03},{words},{paid}\n" for at, (day, words, paid) in enumerate(rows, 1))
    return "序号,日期,凭证号,摘要,支出\n" + "".join(lines)


def test_only_what_was_inserted_deleted_or_edited_counts_however_the_rows_are_moved(config: CountyConfig):
    chance = random.Random(35)
    for _round in range(25):
        amounts = chance.sample(range(1, 100_000), 20)
        rows = [(f"2026-09-{chance.randint(1, 4):02}", f"事{n}", paid) for n, paid in enumerate(amounts)]
        before, fresh = rows[: chance.randint(4, 12)], rows[-chance.randint(1, 3) :]
        after = list(before)
        if chance.random() < 0.5:
            came, gone = fresh, []
            for row in came:
                after.insert(chance.randint(0, len(after)), row)
        else:
            came, gone = [], [after.pop(chance.randrange(len(after))) for _row in fresh]
        raised = chance.choice((0, 1, 5000))
        at = chance.choice([at for at, row in enumerate(after) if row in before])
        after[at] = (*after[at][:2], after[at][2] + raised)
        if chance.random() < 0.5:
            chance.shuffle(after)

        manual = compared(config, numbered(before), numbered(after)).entered

        assert sorted(row.cells[3] for row in manual.added) == sorted(row[1] for row in came)
        assert sorted(row.cells[3] for row in manual.removed) == sorted(row[1] for row in gone)
        assert [cell.column for row in manual.changed for cell in row.cells] == ["支出"] * bool(raised)
        assert manual.moves[0].moved == raised + sum(row[2] for row in (*came, *gone))


def test_the_listed_changes_turn_the_old_rows_into_the_new_however_alike_they_are(config: CountyConfig):
    chance = random.Random(36)
    for _round in range(25):
        before, after = (
            [
                (f"2026-09-0{chance.randint(1, 2)}", chance.choice("甲乙丙"), chance.choice((5, 70, 900)))
                for _row in range(chance.randint(1, 7))
            ]
            for _version in range(2)
        )
        if before == after:
            continue
        manual = compared(config, numbered(before), numbered(after)).entered

        rows = {line: {"日期": a, "摘要": b, "支出": str(c)} for line, (a, b, c) in enumerate(before, 2)}
        for row in manual.removed:
            del rows[row.line]
        for change in manual.changed:
            rows[change.before.line] |= {cell.column: cell.after for cell in change.cells}
        entries = [(row["日期"], row["摘要"], Decimal(row["支出"])) for row in rows.values()]
        entries += [(row.cells[1], row.cells[3], Decimal(row.cells[8])) for row in manual.added]
        assert sorted(entries) == sorted(after)
        net = sum((move.net for move in manual.moves), Decimal(0))
        assert net == sum(row[2] for row in after) - sum(row[2] for row in before)


def test_two_amounts_changed_under_their_vouchers_are_not_told_as_a_moved_row(config: CountyConfig) -> None:
    before, after = (
        month(*(f"2026-09-18,砍草,环境卫生,,{x}.00" for x in two)) for two in ((300, 450), (450, 600))
    )

    changed = [(3, "支出", "300.00", "450.00"), (4, "支出", "450.00", "600.00")]
    assert edits(compared(config, before, after)) == ([], [], changed)


def test_one_corrected_entry_beside_carried_openings_is_no_other_ledger(config: CountyConfig):
    book = "日期,摘要,账户,收入,支出\n2026-09-01,上月结转,银行,{0}000,\n2026-09-01,上月结转,现金,{0}00,\n"
    book += "2026-09-05,清运,银行,,{0}5\n"

    assert edits(compared(config, book.format(8), book.format(9)))[:2] == ([], [])
