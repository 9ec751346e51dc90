"""Seals: they bind a list to every cell, and tell nothing of it without the salt."""

from __future__ import annotations

import hashlib
import hmac
import json
from dataclasses import replace
from decimal import Decimal

from hypothesis import given
from hypothesis import strategies as st

from generator.core.values.item import Field, TableSchema
from generator.core.values.list_commitment import commitment_of, group_totals_of, root_of
from generator.core.values.table import Table

SALT, OTHER = "5a" * 32, "a5" * 32
SCHEMA = TableSchema(
    (
        Field("户主", "string", {}),
        Field("人数", "integer", {}, unit="人"),
        Field("标准", "number", {}, role="standard"),
        Field("金额", "number", {}, role="amount", unit="元"),
    )
)


def table(*rows: tuple[str, int, str, str]) -> Table:
    """Return a list with these rows."""
    columns = list(zip(*rows, strict=True)) if rows else [()] * 4
    names = [field.name for field in SCHEMA.fields]
    kinds = (str, int, Decimal, Decimal)
    values = {n: [k(c) for c in column] for n, k, column in zip(names, kinds, columns, strict=True)}
    texts = {n: [str(c) for c in column] for n, column in zip(names, columns, strict=True)}
    return Table(SCHEMA, values, texts, range(2, 2 + len(rows)))


ROWS = (("田某甲", 2, "50.00", "100.00"), ("冉某乙", 1, "50.00", "50.00"), ("王某丙", 3, "50.00", "150.00"))


def slow_root(rows: list[tuple[str, ...]], salt: bytes) -> str:
    """Return the root as its definition has it, one level after the other."""
    level = []
    for index, row in enumerate(rows):
        row_salt = hmac.new(salt, index.to_bytes(8, "big"), hashlib.sha256).digest()
        text = json.dumps(row, ensure_ascii=False, separators=(",", ":"))
        level.append(hashlib.sha256(b"\0" + row_salt + text.encode()).digest())
    while len(level) > 1:
        above = []
        for left in range(0, len(level), 2):
            pair = level[left : left + 2]
            above.append(hashlib.sha256(b"\1" + pair[0] + pair[1]).digest() if len(pair) == 2 else pair[0])
        level = above
    return (level or [hashlib.sha256(b"\0" + salt).digest()])[0].hex()


def test_a_seal_counts_and_adds_up_what_can_be_added_up():
    commitment = commitment_of(table(*ROWS), SALT)

    assert commitment.rows == 3
    assert commitment.totals == {"人数": 6, "金额": Decimal("300.00")}


@given(st.lists(st.tuples(st.text(), st.integers(), st.just("1.00"), st.just("2.00")), max_size=20))
def test_the_root_is_that_of_its_definition(rows: list[tuple[str, int, str, str]]):
    texts = [tuple(map(str, row)) for row in rows]

    assert root_of(table(*rows), bytes.fromhex(SALT)) == slow_root(texts, bytes.fromhex(SALT))


def test_every_cell_every_order_and_the_salt_are_bound():
    root = commitment_of(table(*ROWS), SALT).root
    others = [
        commitment_of(table(*ROWS), OTHER).root,
        commitment_of(table(ROWS[1], ROWS[0], ROWS[2]), SALT).root,
        commitment_of(table(*ROWS[:2]), SALT).root,
        commitment_of(table(("田某丁", 2, "50.00", "100.00"), *ROWS[1:]), SALT).root,
        commitment_of(table(("田某甲", 2, "50", "100.00"), *ROWS[1:]), SALT).root,
        commitment_of(table(), SALT).root,
    ]

    assert len({root, *others}) == 7


def test_two_lists_with_the_same_row_share_no_hash():
    first, second = commitment_of(table(ROWS[0]), SALT), commitment_of(table(ROWS[0]), OTHER)

    assert first.totals == second.totals
    assert first.root != second.root


def paid(**groups: int) -> Table:
    """Return a list in which so many households of each group were paid by one standard."""
    schema = TableSchema(
        (
            Field("组", "string", {}, role="group"),
            Field("户主", "string", {}, role="person"),
            Field("单位", "string", {}, role="measure"),
            Field("标准", "number", {}, role="standard", unit="元"),
            Field("金额", "number", {}, role="amount", unit="元"),
        )
    )
    rows = [
        (group, f"户{n}", "亩", Decimal(110), Decimal(220)) for group in groups for n in range(groups[group])
    ]
    values = dict(zip([f.name for f in schema.fields], zip(*rows, strict=True), strict=True))
    texts = {name: [str(cell) for cell in column] for name, column in values.items()}
    return Table(schema, values, texts, range(2, 2 + len(rows)))


def test_a_seal_keeps_the_standard_and_what_each_group_was_paid():
    commitment = commitment_of(paid(一组=5, 二组=6), SALT)

    assert (commitment.standard, commitment.groups) == ({"亩": 110}, {"一组": 1100, "二组": 1320})


def test_no_group_total_is_kept_where_one_group_has_few_households():
    assert commitment_of(paid(一组=5, 二组=4, 三组=9), SALT).groups == {}


def test_one_household_with_many_rows_is_not_many_households():
    table = paid(一组=5, 二组=5)
    heads = ["户1"] * 5 + list(table.column("户主")[5:])

    assert group_totals_of(replace(table, values={**table.values, "户主": heads})) == {}


def test_a_masked_group_is_not_revealed_afterwards_either():
    table = paid(一组=5, 二组=6)
    fields = tuple(replace(f, privacy="hidden" if f.role == "group" else "") for f in table.schema.fields)

    assert group_totals_of(replace(table, schema=TableSchema(fields))) == {}


def test_a_seal_that_says_less_binds_its_list_and_one_that_says_otherwise_does_not():
    table = paid(一组=5, 二组=6)
    commitment = commitment_of(table, SALT)

    assert commitment.binds(table, SALT)
    assert replace(commitment, standard={}, groups={}).binds(table, SALT)
    assert not replace(commitment, groups={"一组": Decimal(1000), "二组": Decimal(1420)}).binds(table, SALT)
    assert not replace(commitment, root="0" * 64).binds(table, SALT)
