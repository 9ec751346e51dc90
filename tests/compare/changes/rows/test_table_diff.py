"""Row differences: what counts as a change, what does not, and what is refused instead of guessed."""

from __future__ import annotations

import csv
import io
from collections import Counter

import pytest
from hypothesis import given
from hypothesis import strategies as st

from generator.compare.changes.rows.table_diff import TableDiff, compare_tables
from generator.compare.changes.rows.text_table import (
    CompareProblem,
    TextTable,
    normalise_number,
    parse_text_table,
)
from generator.core.values.item import TableSchema
from tests.support.keyed_table import KEYED

LOOSE = TableSchema(KEYED.fields)
HEAD = "编号,姓,金额\n"


def table(text: str) -> TextTable:
    parsed = parse_text_table(text)
    assert isinstance(parsed, TextTable), parsed
    return parsed


def compared(before: str, after: str, schema: TableSchema = KEYED) -> TableDiff:
    difference = compare_tables(table(before), table(after), schema)
    assert isinstance(difference, TableDiff), difference
    return difference


def refused(before: str, after: str, schema: TableSchema = KEYED) -> CompareProblem:
    tables = [parse_text_table(before), parse_text_table(after)]
    for result in tables:
        if isinstance(result, CompareProblem):
            return result
    result = compare_tables(tables[0], tables[1], schema)  # type: ignore[arg-type]
    assert isinstance(result, CompareProblem)
    return result


def cells(difference: TableDiff) -> list[tuple[int, str, str, str]]:
    """Return each changed cell as line, column, before, after."""
    return [(row.after.line, c.column, c.before, c.after) for row in difference.changed for c in row.cells]


def test_a_changed_cell_is_reported_by_its_row_and_column():
    difference = compared(HEAD + "1,甲,8\n2,乙,9\n", HEAD + "1,甲,8\n2,乙,90\n")

    assert cells(difference) == [(3, "金额", "9", "90")]
    assert difference.unchanged == 1


def test_rows_that_come_and_go_are_reported_with_their_lines():
    difference = compared(HEAD + "1,甲,8\n2,乙,9\n", HEAD + "1,甲,8\n3,丙,7\n")

    assert [(row.line, row.cells) for row in difference.added] == [(3, ("3", "丙", "7"))]
    assert [(row.line, row.cells) for row in difference.removed] == [(3, ("2", "乙", "9"))]


@pytest.mark.parametrize(
    "after",
    [
        HEAD + "2,乙,9\n1,甲,8\n",
        "金额,姓,编号\n8,甲,1\n9,乙,2\n",
        HEAD + "1,甲,8.00\n2,乙,+09\n",
        HEAD + '"1","甲","8"\n2,"乙",9\n',
        (HEAD + "1,甲,8\n2,乙,9\n").replace("\n", "\r\n"),
        (HEAD + "1,甲,8\n2,乙,9").replace("\n", "\r"),
        "\ufeff" + HEAD + "1,甲,8\n2,乙,9\n\n,,\n\n",
    ],
    ids=["rows", "columns", "numbers", "quotes", "crlf", "cr", "blank rows"],
)
def test_another_way_of_writing_is_no_change(after: str):
    assert not compared(HEAD + "1,甲,8\n2,乙,9\n", after)


def test_another_order_of_rows_is_reported_and_changes_nothing():
    difference = compared(HEAD + "1,甲,8\n2,乙,9\n", HEAD + "2,乙,9\n1,甲,8\n")

    assert difference.is_reordered
    assert not difference


def test_words_that_look_like_numbers_stay_words():
    assert cells(compared(HEAD + "1,007,8\n", HEAD + "1,7,8\n")) == [(2, "姓", "007", "7")]


def test_a_key_of_several_columns_is_matched_as_a_whole():
    schema = TableSchema(KEYED.fields, ("编号", "金额"))
    difference = compared(HEAD + "1,甲,8\n1,乙,9\n", HEAD + "1,丙,9.0\n1,甲,8\n", schema)

    assert cells(difference) == [(2, "姓", "乙", "丙")]


def test_without_a_key_rows_are_matched_by_all_they_hold_and_counted():
    difference = compared(HEAD + "1,甲,8\n1,甲,8\n2,乙,9\n", HEAD + "2,乙,9.0\n1,甲,8\n3,丙,1\n", LOOSE)

    assert [row.cells for row in difference.removed] == [("1", "甲", "8")]
    assert [row.cells for row in difference.added] == [("3", "丙", "1")]


def test_a_column_under_a_known_other_name_is_renamed_and_not_lost():
    difference = compared("编号,户主,金额\n1,甲,8\n", HEAD + "1,乙,8\n")

    assert difference.columns.renamed == (("户主", "姓"),)
    assert cells(difference) == [(2, "姓", "甲", "乙")]


def test_columns_that_come_and_go_are_reported():
    difference = compared("编号,姓,旧\n1,甲,x\n", "编号,新,姓\n1,y,甲\n")

    assert (difference.columns.added, difference.columns.removed) == (("新",), ("旧",))
    assert difference.columns.names == ("编号", "新", "姓", "旧")
    assert not difference.changed


def test_a_table_that_was_empty_gains_all_its_rows():
    difference = compared("", HEAD + "1,甲,8\n2,乙,9\n")

    assert [row.line for row in difference.added] == [2, 3]


def test_the_same_key_twice_is_refused_with_both_lines():
    refusal = refused(HEAD + "1,甲,8\n2,乙,9\n", HEAD + "1,甲,8\n2,乙,9\n3,丁,1\n2,丙,7\n")

    assert (refusal.line, refusal.column) == (5, "编号")
    assert "第 3 行和第 5 行" in refusal.reason


def test_a_refusal_repeats_no_cell():
    assert "440101" not in refused(HEAD + "440101,甲,8\n440101,乙,9\n", HEAD + "1,甲,8\n").reason


@pytest.mark.parametrize("header", ["编号,姓,姓\n", "编号,户主,姓名\n"], ids=["name", "two spellings"])
def test_the_same_column_twice_is_refused(header: str):
    refusal = refused(header + "1,甲,乙\n", header + "1,甲,丙\n")

    assert refusal.line == 1


def test_a_missing_key_column_is_refused():
    assert refused(HEAD + "1,甲,8\n", "姓,金额\n甲,8\n").column == "编号"


def test_a_row_of_other_length_is_refused_at_its_line():
    assert refused(HEAD + "1,甲,8\n2,乙\n", HEAD).line == 3


def test_a_quotation_mark_that_is_never_closed_is_refused():
    assert isinstance(parse_text_table(HEAD + '1,"甲,8\n2,乙,9\n'), CompareProblem)


def test_a_cell_may_go_over_several_lines():
    difference = compared(HEAD + '1,"甲\n乙",8\n2,丙,9\n', HEAD + '1,"甲\n乙",8\n2,丁,9\n')

    assert cells(difference) == [(3, "姓", "丙", "丁")]


def test_a_cell_that_is_one_quotation_mark_is_no_blank_row():
    assert len(table('甲\n""""\n""\n')) == 1


# Cells that csv must quote, and numbers in several spellings.
CELLS = st.sampled_from(["", "甲", "a,b", 'say "so"', "line\nline", "8", "8.0", "08", "-8", "8.5", "x"])
KEYS = st.sampled_from(["1", "2", "3", "4", "5", "a,1", 'q"'])
ROWS = st.lists(st.tuples(KEYS, CELLS, CELLS), max_size=6)


def written(columns: list[str], rows: list[tuple[str, ...]], *, quotes: bool, end: str) -> str:
    buffer = io.StringIO()
    writer = csv.writer(buffer, lineterminator=end, quoting=csv.QUOTE_ALL if quotes else csv.QUOTE_MINIMAL)
    writer.writerows([columns, *rows])
    return buffer.getvalue()


def meaning(row: tuple[str, ...]) -> tuple[str, ...]:
    return (row[0], row[1], normalise_number(row[2]))


@given(old=ROWS, new=ROWS, quotes=st.booleans(), swap=st.booleans(), end=st.sampled_from(["\n", "\r\n"]))
def test_keyed_rows_are_as_a_plain_dictionary_says(old, new, quotes, swap, end):
    """The slow obvious way: one dictionary for each version, cell by cell."""
    before, after = ({row[0]: meaning(row) for row in rows} for rows in (old, new))
    columns = ["编号", "姓", "金额"]
    order = [2, 0, 1] if swap else [0, 1, 2]
    shuffled = [tuple(row[i] for i in order) for row in new]
    tables = (
        table(written(columns, old, quotes=False, end="\n")),
        table(written([columns[i] for i in order], shuffled, quotes=quotes, end=end)),
    )
    difference = compare_tables(*tables, KEYED)
    has_twice = len(before) != len(old) or len(after) != len(new)
    if isinstance(difference, CompareProblem):
        assert has_twice
        return
    if has_twice:
        # Nothing has to be matched where nothing differs, or where all rows are new.
        assert (
            not old
            or not new
            or written(columns, old, quotes=True, end="") == written(columns, new, quotes=True, end="")
        )
        return
    key = difference.columns.names.index("编号")
    assert {row.cells[key] for row in difference.added} == after.keys() - before.keys()
    assert {row.cells[key] for row in difference.removed} == before.keys() - after.keys()
    expected = {
        (name, column)
        for name in before.keys() & after.keys()
        for column, was, now in zip(columns, before[name], after[name], strict=True)
        if was != now
    }
    assert {(row.after.cells[key], c.column) for row in difference.changed for c in row.cells} == expected


@given(old=ROWS, new=ROWS, quotes=st.booleans())
def test_rows_without_a_key_are_as_counting_says(old, new, quotes):
    tables = [
        table(written(["编号", "姓", "金额"], rows, quotes=quotes and rows is new, end="\n"))
        for rows in (old, new)
    ]
    difference = compare_tables(*tables, LOOSE)
    assert isinstance(difference, TableDiff)
    before, after = Counter(map(meaning, old)), Counter(map(meaning, new))

    # A row that holds nothing at all is no row.
    nothing = ("", "", "")
    before.pop(nothing, None)
    after.pop(nothing, None)
    assert Counter(meaning(row.cells) for row in difference.added) == after - before
    assert Counter(meaning(row.cells) for row in difference.removed) == before - after
