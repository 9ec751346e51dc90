"""The rows of two lists are matched by household."""

from __future__ import annotations

import pytest

from generator.compare.changes.rows.text_table import parse_text_table
from generator.compare.changes.snapshots import Snapshot
from generator.compare.diff.compare_lists import PrivateLists
from generator.compare.diff.list_diff import ListComparer
from tests.support.counties import sample_config


def compared(before: str, after: str):
    tables = []
    for rows in (before, after):
        lines = (f"{number:03},{row}" for number, row in enumerate(rows.split(), 1))
        tables.append(parse_text_table("\n".join(("编号,组,户主,金额,备注", *lines))))
    schema = sample_config().catalogue.versions["subsidy"][-1].schema
    return ListComparer(schema, shows_names=False).compare(*tables)


@pytest.mark.parametrize(
    ("after", "expected"),
    [
        ("1组,向某乙,60.00, 一组,田某甲,50,", []),
        ("一组,向某乙,60, 一组,白某丁,50,", [("removed", 2), ("added", 3)]),
        ("一组,田某甲,50, 一组,向某乙,70,", [("changed", 3)]),
        ("一组,田某甲,90, 一组,田某甲,50, 一组,向某乙,60,", [("added", 2)]),
        ("二组,田某甲,50, 一组,向某乙,60,", [("changed", 2)]),
        ("二组,田某甲,90, 一组,向某乙,60,", [("removed", 2), ("added", 2)]),
    ],
)
def test_only_joiners_leavers_and_changes_are_reported(after, expected):
    tables = compared("一组,田某甲,50, 一组,向某乙,60,", after).tables

    assert [(kind, row.line) for table in tables for kind, row, _cells in table.entered.by_line()] == expected


def test_a_changed_amount_goes_from_the_old_value_to_the_new_one():
    [table] = compared("一组,田某甲,50,", "一组,田某甲,70,").tables

    [row] = table.difference.changed
    assert [(cell.column, cell.before, cell.after) for cell in row.cells] == [("金额", "50", "70")]


def test_a_name_is_hidden_in_whichever_column_it_is():
    changes = compared("一组,田某甲,50,", "一组,田某甲,50,田某乙代领 田某丙,60,田某丁,")

    assert len(changes.tables[0].entered.by_line()) == 2
    assert "田某" not in repr(changes.tables[0].entered) + repr(changes.tables[0].difference)


def lists_changed(before: dict[str, str], after: dict[str, str]) -> list[tuple[str, str]]:
    """Return the stem and the kind of each entry in the diff of two private folders."""
    config = sample_config()
    folder = "content_private/dong/xi/subsidy"
    snapshots = []
    for files in (before, after):
        texts = {f"{folder}/{stem}.csv": f"户主,金额\n{rows}" for stem, rows in files.items()}
        snapshots.append(Snapshot("", texts, {path: text.encode() for path, text in texts.items()}.get))
    diff = PrivateLists(config, {}, (folder,)).between_versions(*snapshots)
    return [(file.subject.stem, file.kind) for file in diff.files]


PAID = "冉某戊,150\n牟某壬,100\n简某丙,80\n"


@pytest.mark.parametrize(
    ("stem", "rows", "expected"),
    [
        ("2026-09--dibao", PAID, [("2026-09--dibao", "changed")]),
        ("2026-09--dibao", PAID.replace("简某丙", "蒲某丁"), [("2026-09--dibao", "changed")]),
        (
            "2026-09--dibao",
            PAID + "蒲某丁,60\n",
            [("2026-08--dibao", "removed"), ("2026-09--dibao", "added")],
        ),
        ("2026-09--gaoling", PAID, [("2026-08--dibao", "removed"), ("2026-09--gaoling", "added")]),
    ],
    ids=["refiled", "a recipient is replaced", "the next month's list", "another scheme and month"],
)
def test_a_new_list_continues_a_deleted_one_only_if_its_public_figures_do(stem, rows, expected):
    assert lists_changed({"2026-08--dibao": PAID}, {stem: rows}) == expected
